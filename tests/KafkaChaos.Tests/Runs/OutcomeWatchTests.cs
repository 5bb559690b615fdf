using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>A real zone is away for 20 s. Its leaders are replaced after 7 s, and a consumer reads all partitions.</summary>
internal sealed class OutcomeWatchTests
{
    private static readonly Look Written = new(true, "");

    // A write that succeeds before the cluster has reacted says nothing.
    [TestCase(3, false), TestCase(7, false), TestCase(10, true), TestCase(19, true)]
    public async Task Outcome_SecondsAfterTheKill_IsKnownOnceEveryClientHasCarriedOn(int seconds, bool isKnown)
    {
        var look = OutcomeWatch.Look(await SoFarAsync(seconds, isMissing: _ => false), Written);

        Assert.That(look.Holds, Is.EqualTo(isKnown), look.Seen);
    }

    [TestCase(10), TestCase(19)]
    public async Task Outcome_ReaderOfOnePartitionHangs_IsNotKnown(int seconds)
    {
        var look = OutcomeWatch.Look(await SoFarAsync(seconds, recorded => recorded is ConsumedRecord { Partition: 4 }), Written);

        Assert.That(look.Holds, Is.False);
        Assert.That(look.Seen, Does.EndWith("has not read on in orders/4"));
    }

    [Test]
    public async Task Outcome_GroupReadsOnButDoesNotCommit_IsNotKnown()
    {
        var run = await StoredOutages.ReadAsync("coordinator-replaced");

        var look = OutcomeWatch.Look(SoFar(run, 10, recorded => recorded is GroupCommit { Group: "billing" }), Written);

        Assert.That(look, Is.EqualTo(new Look(false, "group billing has not committed again")));
    }

    [Test]
    public async Task Outcome_OutageThatNobodyPredicted_IsNeverKnown()
    {
        var stalled = new Look(false, "orders/4");

        var look = OutcomeWatch.Look(await SoFarAsync(19, recorded => recorded is SendOperation { Partition: 4 }), stalled);

        Assert.That(look, Is.EqualTo(stalled));
    }

    [TestCase("orders", true), TestCase("payments", false)]
    public async Task Outcome_OutageThatNobodyPredicted_IsKnownIfTheScenarioAllowsIt(string allowed, bool isKnown)
    {
        var run = await StoredOutages.ReadAsync("broker-with-a-stalled-disk");
        var scenario = run.Scenario with { Expect = run.Scenario.Expect with { MayStop = new MayStop { Topics = [allowed] } } };

        var look = OutcomeWatch.Look(SoFar(run with { Scenario = scenario }, 29, _ => false), new(false, "orders/0"));

        Assert.That(look.Holds, Is.EqualTo(isKnown), look.Seen);
    }

    [TestCase(1.5, 0, false), TestCase(0, 0.6, true)]
    public async Task Outcome_OfASlowLink_IsOpenOnlyWhileTheBacklogGrows(double seconds, double growth, bool isOpen)
    {
        var run = await StoredOutages.ReadAsync("slow-follower-breaks-the-latency-goal");
        var fault = run.History.Of<FaultRequested>().First().At;
        var events = run.History.Events.Select(recorded => recorded is SendOperation send && send.Invoked > fault
            ? send with { At = send.Invoked + TimeSpan.FromSeconds(seconds) + growth * (send.Invoked - fault) }
            : recorded);
        var slowed = run with { History = new History(events.OrderBy(recorded => recorded.At)) };

        var open = OpenOutcomes.Of(SoFar(slowed, 8, _ => false), awaitsElections: false);

        Assert.That(open.Contains("ticker falls further behind"), Is.EqualTo(isOpen));
    }

    private static async Task<Trial> SoFarAsync(int secondsAfterKill, Func<HistoryEvent, bool> isMissing)
    {
        var folder = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", "format-28");
        return SoFar(await StoredOutages.ReadFileAsync(Path.Combine(folder, "history.jsonl.gz")), secondsAfterKill, isMissing);
    }

    private static Trial SoFar(RecordedRun run, int secondsAfterKill, Func<HistoryEvent, bool> isMissing)
    {
        var kill = run.History.Of<FaultRequested>().First().At;
        var now = kill + TimeSpan.FromSeconds(secondsAfterKill);
        var events = run.History.Events.Where(recorded => recorded.At <= now && (recorded.At < kill || !isMissing(recorded)));
        return new(run.Scenario, new History(events), run.Scenario.Expect);
    }
}
