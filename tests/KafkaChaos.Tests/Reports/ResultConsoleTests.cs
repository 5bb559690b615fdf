using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class ResultConsoleTests
{
    private static readonly Finding Lost = new("lost", Verdict.Failed, "2,423 of 3,551 acknowledged records were lost. The scenario allows no loss.", [], [])
    {
        Cause = "Both copies of every partition were in site east, which lost power at 74.2 s.",
        Remedy = "Put one broker in zone c.",
    };

    [Test]
    public void TheWorstFindingIsToldWithItsCauseAndWhatToDo()
    {
        var (console, text) = Plain(100);
        var other = new Finding("recovery", Verdict.Failed, "kafka-a-1 did not come back.", [], []);
        ResultConsole.Write(console, Judgement(new("quorum", Verdict.Passed, "fine", [], []), other, Lost), "runs/x/report.html");
        Assert.That(Seen(text), Is.EqualTo(
            """

            FAILED  sample
            2,423 of 3,551 acknowledged records were lost. The scenario allows no loss.

              why     Both copies of every partition were in site east, which lost power at 74.2 s.
              do      Put one broker in zone c.
              failed  kafka-a-1 did not come back.

            1 other check passed.
            Report: runs/x/report.html

            """));
    }

    [Test]
    public void WhatPassedSaysHowLongItTook()
    {
        var (console, text) = Plain(100);
        ResultConsole.Write(console, Judgement(new("lost", Verdict.Passed, "None was lost.", [], []), new("quorum", Verdict.Passed, "It took 1 s.", [], []), new("harness", Verdict.Passed, "fine", [], [])), "runs/x");
        Assert.That(Seen(text), Is.EqualTo("\nPASSED  sample\nNone was lost.\n\n  quorum  It took 1 s.\n\n3 checks passed.\nReport: runs/x\n"));
    }

    [Test]
    public void OfSeveralFaultsTheOneNearestToItsLimitIsTold()
    {
        var (console, text) = Plain(100);
        Finding Took(string statement, double? seen) => new("quorum", Verdict.Passed, statement, [], []) { Measured = seen is { } value ? new(value, KafkaChaos.Model.Comparison.AtMost, 6, "s") : null };
        ResultConsole.Write(console, Judgement(Took("Both are judged together.", null), Took("It took 1 s.", 1), Took("It took 3 s.", 3), Took("It took 2 s.", 2)), "runs/x");
        Assert.That(Seen(text), Does.Contain("\n  quorum  The worst of 4: It took 3 s.\n\n"));
    }

    [Test]
    public void AFailureWithoutACauseShowsAnExample()
    {
        var (console, text) = Plain(100);
        ResultConsole.Write(console, Judgement(Lost with { Cause = null, Remedy = null, Evidence = [new(At(3), "delivery report", "orders/1 #7 is gone")] }), "runs/x");
        Assert.That(Seen(text), Does.Contain("The scenario allows no loss.\n\n  example  +3.000 s  orders/1 #7 is gone\n"));
    }

    /// <summary>How a run that went well is spoiled.</summary>
    private static readonly Dictionary<string, Action<Story>> Runs = new()
    {
        ["passed"] = _ => { },
        ["lost"] = story => story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 30 }),
        ["refuted"] = story => story.Remove<PartitionState>(state => state.Partition == 1 && state.At > At(20)),
        ["in doubt"] = story => story.Add(new NodeProcess("kafka-c-1", ProcessChange.Exited, "exit code 137, out of memory") { At = At(49), ExitCode = 137, OomKilled = true }),
        ["cut off"] = story => story.Keep(story.Events.Where(one => one.At <= At(30))),
    };

    /// <summary>What is seen first must do without the rest.</summary>
    [TestCase("passed", "PASSED  lose-a-zone\n\n  step 1")]
    [TestCase("lost", "FAILED  lose-a-zone\n1 of 222 acknowledged records were lost. The scenario allows no loss.")]
    [TestCase("refuted", "FAILED  lose-a-zone\n")]
    [TestCase("in doubt", "INCONCLUSIVE  lose-a-zone\n1 process exit was not caused by a step: kafka-c-1 at 49 s")]
    [TestCase("cut off", "INCONCLUSIVE  lose-a-zone\nThe run was cut off at 30 s, while the load ran.\n\n  why")]
    public void ARunIsToldOnOneScreen(string run, string begin)
    {
        var (console, text) = Plain(120);
        var story = new Story();
        Runs[run](story);
        ResultConsole.Write(console, story.Judge(), "runs/x/report.html");
        TestContext.Out.WriteLine(Seen(text));
        var lines = Seen(text).Trim().Split('\n');
        Assert.That(lines[1], Does.StartWith("Records lost: "));
        Assert.That(string.Join('\n', [lines[0], .. lines[2..]]), Does.StartWith(begin));
        Assert.That(lines, Has.Length.LessThanOrEqualTo(24));
    }

    [Test]
    public void WhatIsInDoubtIsSoForTheFirstReason()
    {
        var summary = RunSummary.Of(Judgement(new("completed", Verdict.Inconclusive, "The run was aborted.", [], []), new("lost", Verdict.Inconclusive, "Nothing was read.", [], [])));
        Assert.That(summary.Sentence, Is.EqualTo("The run was aborted."));
    }

    [Test]
    public void ACauseThatTheSentenceHasIsNotRepeated()
    {
        var (console, text) = Plain(100);
        var aborted = new Finding("completed", Verdict.Inconclusive, "The run was aborted: the disk is full.", [], []) { Cause = "The disk is full." };
        ResultConsole.Write(console, Judgement(aborted, aborted with { Property = "lost", Statement = "Nothing was read." }), "runs/x/report.html");
        Assert.That(Seen(text).Split("disk is full"), Has.Length.EqualTo(2));
        Assert.That(Seen(text), Does.Not.Contain("Nothing was read."));
    }

    [Test]
    public void NoResultIsLongerThanTwentyLines()
    {
        var (console, text) = Plain(100);
        ResultConsole.Write(console, Judgement([Lost, .. Enumerable.Range(0, 30).Select(number => new Finding($"check-{number}", Verdict.Inconclusive, new string('x', 150), [], []))]), "runs/x");
        Assert.That(Seen(text).Trim().Split('\n'), Has.Length.LessThanOrEqualTo(20));
        Assert.That(Seen(text), Does.Contain("26 more checks did not pass. 0 other checks passed."));
    }
}
