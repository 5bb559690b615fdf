using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class NotTestedReportTests
{
    private const string Note = "31 inputs were waiting when it was killed";

    private static readonly Finding Noted =
        FindingText.Found(Verdict.Passed, "lost", "None was lost.") with { Note = Note };
    private static readonly Finding Optional = FindingText.NotTested("controller", "No fault hit the controller.", false);
    private static readonly Finding Required = FindingText.NotTested("leaders", "No fault hit a leader.", true);

    private static readonly Judgement Green = Judgement(Noted, Optional);
    private static readonly Judgement Untested = Judgement(Noted, Optional, Required);

    [Test]
    public void Result_OptionalTestMissed_CountsItApartFromThoseThatPassed() =>
        Assert.That(
            Result(Green),
            Does.StartWith("PASSED").And.Contain($"\n{Note}.\n").And.Contain("\n1 check passed, 1 not tested."));

    [Test]
    public void Result_RequiredTestMissed_IsTheReason() =>
        Assert.That(Result(Untested), Does.StartWith("INCONCLUSIVE  sample\nNot tested: No fault hit a leader.\n"));

    [Test]
    public void Result_RequiredTestMissedBesideAFailure_IsCounted() => Assert.That(
        Result(Judgement(FindingText.Found(Verdict.Failed, "lost", "One was lost."), Required)),
        Does.Contain(", 1 not tested."));

    [Test]
    public void AllChecks_TestsMissed_NamesEach()
    {
        var (console, text) = Plain(140);
        Shown.Checks(console, Untested, "runs/x", 3);
        Assert.That(
            Seen(text),
            Does.Match(@"not tested +controller failover \(controller\): No fault hit the controller")
                .And.Match("NOT TESTED +leaders: No fault hit a leader")
                .And.Contain("INCONCLUSIVE  1 check inconclusive, 1 passed, 1 not tested  (exit"));
    }

    [Test]
    public void Batch_TestsMissed_EverySummaryHasTheReasonTheNoteAndTheChecks()
    {
        var batch = Batch(Entry("green", Green), Entry("untested", Untested));
        var (console, text) = Plain(140);
        Shown.Batch(console, batch, "suite.html");
        string[] summaries = [Seen(text), GitHubReport.Summary(batch), Shown.Page(batch)];
        Assert.That(
            summaries,
            Has.All.Contain("Not tested: No fault hit a leader.").And.All.Contain($"{Note}. Not tested: controller failover."));
    }

    [TestCase("lost", true)]
    [TestCase("controller", false)]
    public void KnownFailure_RunPasses_IsCalledGoneOnlyIfItsCheckWasTested(string check, bool isCalledGone)
    {
        var (_, summary) = KnownFailures.Weigh(Green, [new("sample", [check], "a bug", DateOnly.MaxValue)], DateOnly.MinValue);
        Assert.That(summary.Remedy is not null, Is.EqualTo(isCalledGone));
    }

    [Test]
    public void JUnit_TestsMissed_RequiredIsAnErrorAndOptionalIsSkipped()
    {
        var cases = XDocument.Parse(JUnitReport.Of([(Untested, TimeSpan.Zero)])).Descendants("testcase");
        var told = cases.Select(test => test.Elements().Single())
            .Select(inner => $"{inner.Name}/{inner.Attribute("type")?.Value}: {inner.Value.Split('\n')[0]}");
        Assert.That(told, Is.EqualTo((string[])
        [
            $"system-out/: {Note}",
            "skipped/not tested: Not tested. No fault hit the controller.",
            "error/not tested: Not tested: No fault hit a leader.",
        ]));
    }

    [Test]
    public void GitHub_TestsMissed_ListsThemAndWarnsOnlyOfTheRequired() => Assert.Multiple(() =>
    {
        Assert.That(GitHubReport.Summary(Untested), Does.EndWith(
            $"""
            {Note}.

            <details><summary>The checks that did not pass</summary>

            - not tested: controller failover (controller): No fault hit the controller.
            - **NOT TESTED**: leaders: No fault hit a leader.

            </details>

            1 check passed.

            """));
        Assert.That(GitHubReport.Annotations(Untested).Single(), Does.EndWith("::Not tested. No fault hit a leader."));
    });

    [Test]
    public void RunPage_TestsMissed_ShowsThemApartFromThoseThatPassed()
    {
        var trial = new Story().Judge().Trial!;
        var run = new RecordedRun(trial.Scenario, trial.History, new Dictionary<string, string>());
        Assert.Multiple(() =>
        {
            Assert.That(
                RunPage.Of(run, Green),
                Does.Contain($"<p>{Note}.</p>").And.Contain("Every check that was tested passed")
                    .And.Contain("1 check not tested").And.Contain("No fault hit the controller.").And.Contain("1 check passed"));
            Assert.That(RunPage.Of(run, Untested), Does.Contain("Inconclusive:</span> Not tested: No fault hit a leader."));
        });
    }

    [Test]
    public async Task VerdictFile_TestsMissed_KeepsThemForTheTypedResult()
    {
        var path = Path.GetTempFileName();
        try
        {
            await VerdictFile.WriteAsync(path, Untested, CancellationToken.None);
            var read = await VerdictFile.ReadAsync(path, CancellationToken.None);
            Assert.Multiple(() =>
            {
                Assert.That(read.NotTested.Select(finding => finding.Property), Is.EqualTo((string[])["controller", "leaders"]));
                Assert.That(read.ToString(), Does.Contain("leaders not tested: No fault hit a leader."));
            });
        }
        finally
        {
            File.Delete(path);
        }
    }

    private static BatchEntry Entry(string name, Judgement judgement) =>
        new(name, [new BatchRun(1, BatchOutcomes.Of(judgement), RunSummary.Of(judgement), At(30), judgement)]);

    private static string Result(Judgement judgement)
    {
        var (console, text) = Plain(140);
        Shown.Result(console, judgement, "runs/x");
        return Seen(text);
    }
}
