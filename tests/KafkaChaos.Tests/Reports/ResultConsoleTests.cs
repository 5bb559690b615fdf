using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

public sealed class ResultConsoleTests
{
    private static readonly Finding Lost = new("lost", Verdict.Failed, "2,423 of 3,551 acknowledged records were lost.", [], [])
    {
        Cause = "Both copies of every partition were in site east, which lost power at 74.2 s.",
        Remedy = "Put one broker in zone c.",
    };

    /// <summary>How a run that went well is spoiled.</summary>
    private static readonly Dictionary<string, Action<Story>> Runs = new()
    {
        ["lost"] = story => story.Remove<ReadRecord>(read => read is { Partition: 1, Sequence: 30 }),
        ["in doubt"] = story => story.Add(
            new NodeProcess("kafka-c-1", ProcessChange.Exited, "exit code 137, out of memory")
            { At = At(49), ExitCode = 137, OomKilled = true }),
        ["cut off"] = story => story.Keep(story.Events.Where(happened => happened.At <= At(30))),
    };

    [Test]
    public void Result_WithSeveralFailures_TellsTheLossAndNamesTheOthers()
    {
        var recovery = new Finding("recovery", Verdict.Failed, "kafka-a-1 did not come back.", [], []);

        Assert.That(Printed(Judgement(new("quorum", Verdict.Passed, "fine", [], []), recovery, Lost)), Is.EqualTo(
            """
            FAILED  sample
            2,423 of 3,551 acknowledged records were lost.
              why   Both copies of every partition were in site east, which lost power at 74.2 s.
              do    Put one broker in zone c.

            1 more check failed: recovery. 1 passed.
            Report: runs/x

            """));
    }

    [Test]
    public void Result_WithoutALoss_LeadsWithTheLimitThatTheUserStated()
    {
        var derived = new Finding("availability", Verdict.Failed, "Writing stopped.", [], []);
        var stated = new Finding("consumer-delay", Verdict.Failed, "Records came late.", [], []) { Fact = new StatedLimit() };

        Assert.That(RunSummary.Of(Judgement(derived, stated)).Check, Is.EqualTo("consumer-delay"));
        Assert.That(RunSummary.Of(Judgement(derived, stated, Lost)).Check, Is.EqualTo("lost"));
    }

    [Test]
    public void PlainPass_OfALostZone_TellsTheQuorumItsLeaderAndTheWait()
    {
        var lines = Printed(new Story().Judge()).Trim().Split('\n');

        Assert.That(lines[1], Does.Match(@"^The quorum survived, and zookeeper-\w-1 leads it now\. Producers stalled up to [\d.]+ s\."));
        Assert.That($"{lines[1]} {lines[2]}", Does.EndWith("The ISR fell to its minimum of 2."));
        Assert.That(lines, Has.Some.Match(@"^ +\d+\.\d s  step 1 killed zone b$").And.None.Contain("why"));
        Assert.That(lines, Has.Length.AtMost(14));
    }

    [Test]
    public void Failure_WithoutACause_ShowsAnExampleAndGuessesNone()
    {
        var unexplained = Lost with { Cause = null, Remedy = null, Evidence = [new(At(3), "delivery report", "orders/1 #7 is gone")] };

        Assert.That(Printed(Judgement(unexplained)), Does.Contain("were lost.\n  do ").And.Contain("\n  3.0 s  orders/1 #7 is gone\n"));
    }

    [TestCase("lost", "FAILED", "1 of 222 acknowledged records")]
    [TestCase("in doubt", "INCONCLUSIVE", "kafka-c-1")]
    [TestCase("cut off", "INCONCLUSIVE", "cut off at 30 s")]
    public void Result_OfASpoiledRun_BeginsWithWhatHappened(string run, string verdict, string words)
    {
        var story = new Story();
        Runs[run](story);

        var lines = Printed(story.Judge(), width: 200).Trim().Split('\n');

        Assert.That(lines[0], Is.EqualTo($"{verdict}  lose-a-zone"));
        Assert.That(lines[1], Does.Contain(words));
    }

    [Test]
    public void Summary_OfSeveralDoubts_TellsTheFirst()
    {
        var aborted = new Finding("completed", Verdict.Inconclusive, "The run was aborted.", [], []);
        var judgement = Judgement(aborted, new("lost", Verdict.Inconclusive, "Nothing was read.", [], []));

        Assert.That(Printed(judgement), Does.Contain("\nThe run was aborted.\n")
            .And.Contain("1 more inconclusive").And.Not.Contain("Nothing"));
    }

    [Test]
    public void Result_WhenEveryCheckFailsAtLength_CutsTheirWordsAndNamesEach()
    {
        var wordy = string.Join(' ', Enumerable.Repeat("something", 200));
        var checks = Property.All.Select(check => check.Name).ToList();
        var findings = checks.Select(check => new Finding(check, Verdict.Failed, wordy, [], []) { Cause = wordy, Remedy = wordy });

        var text = Printed(Judgement([.. findings]), width: 120);

        Assert.That(text.Split("something"), Has.Length.AtMost(160), text);
        Assert.That(text.Split([' ', ',', '.', '\n']), Is.SupersetOf(checks.Except([SplitBrain.Property])));
    }

    [Test]
    public async Task Result_OfALossAndAnOutage_HasEachFigureOnceAndNamesTheTopic()
    {
        var text = Printed(await Outages.StoredOutages.JudgeAsync("replays/zookeeper-network-flaps"), width: 200);

        Assert.That(text.Split("69 of 945"), Has.Length.EqualTo(2), text);
        Assert.That(text.Split("9.7 s"), Has.Length.EqualTo(2), text);
        Assert.That(text, Does.Contain("Lost from pushes. Longest stall: writing 1.1 s."));
    }

    [TestCase("stalled for 5 s.", "5 s", true)]
    [TestCase("stalled for 15 s, and 0.5 s", "5 s", false)]
    [TestCase("orders/2 was lost", "orders", true)]
    [TestCase("orders.eu/2 and old-orders were lost", "orders", false)]
    public void Has_PartOfALongerWord_DoesNotCount(string text, string words, bool has) =>
        Assert.That(Brevity.Has(text, words), Is.EqualTo(has));

    private static string Printed(Judgement judgement, int width = 100)
    {
        var (console, text) = Plain(width);
        Shown.Result(console, judgement, "runs/x");
        return Seen(text);
    }

    private sealed record StatedLimit : Fact
    {
        public StatedLimit()
            : base("consumer-delay", Verdict.Failed) => IsLimitStated = true;
    }
}
