using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

internal sealed class StoredOutageTests
{
    [TestCaseSource(typeof(OutageAnswers), nameof(OutageAnswers.Names))]
    public async Task Outage_AsItWasRecorded_GetsTheRightAnswer(string name) =>
        OutageAnswers.AssertRight(name, await StoredOutages.ReadAsync(name));

    [TestCase("five-voters-listed-three-run", "All writing stopped")]
    [TestCase("offsets-with-one-replica", "Reading by billing stopped")]
    public async Task ExpectedOutage_InEveryReport_ComesFirstAndIsNotGreen(string name, string outage)
    {
        var run = (await StoredOutages.ReadAsync(name)).AllowingOutages();
        var judgement = run.Judge();
        using var terminal = new StringWriter();
        Shown.Result(StandardOutput.Plain(terminal), judgement, "report.html");
        var page = RunPage.Of(run, judgement);

        Assert.That(ExitCode.Of(judgement.Verdict), Is.Zero);
        Assert.That(FirstLines(terminal.ToString()), Does.StartWith("PASSED with expected damage").And.Contain(outage));
        Assert.That(FirstLines(judgement.ToString()), Does.Contain(outage));
        Assert.That(FirstLines(GitHubReport.Summary(judgement)), Does.Contain(outage));
        Assert.That(JUnitReport.Of([(judgement, TimeSpan.Zero)]), Does.Match($"<skipped [^>]*{outage}"));
        Assert.That(page, Does.Contain("Passed with expected damage").And.Contain(outage));
        Assert.That(VerdictWords.Tone(judgement), Is.Not.EqualTo(Verdict.Passed));
        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(BatchOutcome.Damaged));
    }

    [Test]
    public async Task ExpectedOutage_InTheListOfRuns_IsNotJustPassed()
    {
        var runs = Directory.CreateTempSubdirectory("kafkachaos-runs-");
        try
        {
            var verdict = Path.Combine(runs.CreateSubdirectory("outage").FullName, "verdict.json");
            var run = await StoredOutages.ReadAsync("five-voters-listed-three-run");
            await VerdictFile.WriteAsync(verdict, run.AllowingOutages().Judge(), default);
            using var terminal = new StringWriter();

            TerminalRenderer.Write(StandardOutput.Plain(terminal), KeptRunsDocument.Of(await new KeptRuns(runs.FullName).AllAsync(default), ""));

            Assert.That(terminal.ToString(), Does.Contain("passed with expected damage").And.Match(@"The\s+quorum\s+was\s+lost"));
        }
        finally
        {
            runs.Delete(recursive: true);
        }
    }

    [TestCase("deposed-leader-goes-on", "went on acknowledging with acks=1", "Unexplained: 115")]
    [TestCase("restart-meets-its-old-session", "before its old session ended", "had not finished")]
    [TestCase("coordinator-loses-power", "Before that, kafka-north-1 was down", "kafka-south-1 was not elected")]
    public async Task Explanation_OfARealRun_AgreesWithTheLogsOfItsNodes(string name, string right, string wrong)
    {
        var run = await StoredOutages.ReadAsync(name);

        Assert.That(RunPage.Of(run, run.Judge()), Does.Contain(right).And.Not.Contain(wrong));
    }

    // The verdict, the three numbers, and the first sentence.
    private static string FirstLines(string text) =>
        string.Join('\n', text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Take(3));
}
