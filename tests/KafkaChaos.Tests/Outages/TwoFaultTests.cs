using System.Net;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Real runs of two faults at once. What the terminal tells of each is pinned in its <c>result.txt</c>.</summary>
internal sealed class TwoFaultTests
{
    private const string SmallSurvivor = "disk-fails-and-survivor-is-too-small";
    private const string StartBeforeDns = "kraft-starts-before-dns";

    [TestCase("broker-dies-while-replicas-move", "2")]
    [TestCase(SmallSurvivor, "1 2")]
    [TestCase(StartBeforeDns, "1 2")]
    [TestCase("new-leader-never-hears-of-it", "1 2")]
    [TestCase("zookeeper-stops-before-kafka", "1 2")]
    [TestCase("disk-fills-during-a-patch", "1 2")]
    [TestCase("broker-restarts-without-zookeepers-name", "1 2")]
    public async Task Cause_OfTheDamage_RestsOnTheRightSteps(string name, string steps) =>
        Assert.That(string.Join(' ', RunSummary.Of((await ReadAsync(name)).Judge()).Steps), Is.EqualTo(steps));

    [Test]
    public async Task OldSession_ThatNoLogConfirms_IsOnlyLikely()
    {
        var run = await ReadAsync("killed-again-during-recovery");
        var withoutLogs = run with { History = new History(run.History.Events.Where(happened => happened is not RepeatedError)) };

        Assert.That(run.Judge().Impact!.Stalls[0].Why, Does.Contain("and could not register again before its old session ended"));
        Assert.That(withoutLogs.Judge().Impact!.Stalls[0].Why, Does.Contain("and probably could not register again"));
    }

    [Test]
    public async Task Writing_ThatReturnsPartitionByPartition_DidNotAllStopForTheLongestTime() => Assert.That(
        (await ReadAsync("voter-is-cut-off-while-another-is-dead")).Judge().Outage,
        Does.Contain("All writing stopped until the undo (up to 19.8 s)."));

    [Test]
    public async Task Stall_WithUncleanElections_IsNotBlamedOnWhoMayLead() => Assert.That(
        (await ReadAsync("follower-hangs-and-leader-dies")).Judge().Impact!.Stalls[0].Why, Does.Not.Contain("may lead"));

    [TestCase(SmallSurvivor)]
    [TestCase(StartBeforeDns)]
    public async Task Story_InEveryReport_IsTheSame(string name)
    {
        var run = await ReadAsync(name);
        var (judgement, summary) = (run.Judge(), RunSummary.Of(run.Judge()));
        string[] parts =
            [summary.Sentence.Split(". ")[0], summary.Why!, summary.Remedy!, .. summary.Timeline.Select(entry => entry.Text)];
        var entry = new BatchEntry(name, [new(1, BatchOutcomes.Of(judgement), summary, TimeSpan.Zero, judgement.WithoutTrial())]);

        var page = WebUtility.HtmlDecode(Regex.Replace(RunPage.Of(run, judgement), "<[^>]*>", "")).Replace('\u00A0', ' ');
        var junit = JUnitReport.Of(new BatchResult("suite", default, TimeSpan.Zero, [entry], IsCancelled: false));
        Assert.That(parts.Where(part => !page.Contains(part, StringComparison.Ordinal)), Is.Empty);
        Assert.That(parts.Where(part => !WebUtility.HtmlDecode(junit).Contains(part, StringComparison.Ordinal)), Is.Empty);
        Assert.That(BatchDocument.Story(entry).Quote(), Is.SupersetOf([summary.Sentence, $"why: {summary.Why}", $"do: {summary.Remedy}"]));
    }

    [Test]
    public async Task Story_OfAVerdictFile_IsThatOfItsRun()
    {
        var judgement = (await ReadAsync(SmallSurvivor)).Judge();
        var file = Path.GetTempFileName();
        try
        {
            await VerdictFile.WriteAsync(file, judgement, CancellationToken.None);

            Assert.That(Printed(await VerdictFile.ReadAsync(file, CancellationToken.None)), Is.EqualTo(Printed(judgement)));
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Test]
    public async Task AcknowledgedRecords_JustAfterTheChangeOfLeader_AreExplained() =>
        Assert.That((await StoredOutages.JudgeAsync("deposed-leader-goes-on")).Impact!.UnexplainedRecords, Is.Zero);

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadAsync(Path.Combine("two-faults", name));

    private static string Printed(Judgement judgement)
    {
        using var terminal = new StringWriter();
        Shown.Result(StandardOutput.Plain(terminal), judgement, "runs/20270101T000000Z-a-scenario-with-a-long-name/report.html");
        return terminal.ToString();
    }
}
