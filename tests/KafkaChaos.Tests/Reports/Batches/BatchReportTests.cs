using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class BatchReportTests
{
    private static readonly BatchResult Batch = Sample.Batch(
        new("passes", [Run(BatchOutcome.Passed, "Fine.")]),
        new("doubtful", [Run(BatchOutcome.Inconclusive, "Busy."), Run(BatchOutcome.Passed, "Fine.")]),
        new("no-room", [new(1, BatchOutcome.NotStarted, new("No room.", "/: 1 MB", "Make room."), TimeSpan.Zero, null)]),
        new("loses", [Run(BatchOutcome.Failed, "5 records | were lost.")]));

    [Test]
    public void TheSummaryBeginsWithTheWorst()
    {
        var (console, text) = Plain(100);
        Shown.Batch(console, Batch, "runs/suite.html");
        Assert.That(Seen(text), Is.EqualTo(
            """
            1 of 4 scenarios failed, 1 got no result, 2 passed.

            FAILED  loses  62 s
            5 records | were lost.
            Report: runs/sample/report.html

            NOT STARTED  no-room
            No room.
              why   /: 1 MB
              do    Make room.

              passed  passes  62 s
              passed  doubtful  62 s  (inconclusive, passed)

            Report: runs/suite.html

            """));
    }

    [Test]
    public void GitHubGetsASectionAndAnAnnotationForEachScenarioThatNeedsSomebody()
    {
        Assert.That(GitHubReport.Summary(Batch), Does.Contain("## FAILED  loses  62 s\n\n5 records \\| were lost.\n"));
        Assert.That(GitHubReport.Annotations(Batch), Is.EqualTo((string[])["::error title=loses%3A failed::5 records | were lost.", "::error title=no-room%3A not started::No room.%0Awhy: /: 1 MB%0Ado: Make room."]));
    }

    [Test]
    public void JUnitHasASuiteForEachScenarioWithoutTriesThatWereRepeated()
    {
        var suites = XDocument.Parse(JUnitReport.Of(Batch)).Root!.Elements().ToList();
        Assert.That(suites.Select(suite => $"{(string?)suite.Attribute("name")} {(string?)suite.Attribute("failures")} {(string?)suite.Attribute("errors")}"), Is.EqualTo((string[])["passes 0 0", "doubtful 0 0", "no-room 0 1", "loses 1 0"]));
    }

    [Test]
    public void ToJUnitAKnownFailureIsSkipped()
    {
        var suite = XDocument.Parse(JUnitReport.Of(Sample.Batch(new BatchEntry("known", [Run(BatchOutcome.Failed, "Lost.") with { Outcome = BatchOutcome.Known, Summary = new("Lost.", "Known until 2027-01-31.", null) }])))).Root!;
        Assert.That((string?)suite.Attribute("failures"), Is.EqualTo("0"));
        Assert.That((string?)suite.Descendants("skipped").Single().Attribute("message"), Is.EqualTo("Known until 2027-01-31. Lost."));
    }

    private static BatchRun Run(BatchOutcome outcome, string sentence)
    {
        var verdict = outcome switch { BatchOutcome.Failed => Verdict.Failed, BatchOutcome.Passed => Verdict.Passed, _ => Verdict.Inconclusive };
        return new(1, outcome, new(sentence, null, null), TimeSpan.FromSeconds(62), Judgement(new Finding("lost", verdict, sentence, [], [])) with { Folder = "runs/sample" });
    }
}
