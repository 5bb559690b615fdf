using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>In every stored run, an excuse covers its own kind of harm, and hides no other.</summary>
internal sealed class StoredExcuseTests
{
    private static readonly Limit<long> None = Limit.AtMost(0L);
    private static readonly TimeSpan NoTime = TimeSpan.FromMilliseconds(100);

    private static readonly ExcusedBy[] AllExcuses =
        [ExcusedBy.HostExit, ExcusedBy.BusyMachine, ExcusedBy.NoProof, ExcusedBy.Twin];

    [Test, BothTiers]
    [Slow]
    public async Task Anomalies_BesideEachExcuse_Fail()
    {
        var strict = new Expectations(Lost: None, Duplicated: None, Reordered: None);

        var verdicts =
            from stored in await SampleAsync()
            let spoiled = PlantedHarm.With(stored.Run, topic: null, PlantedHarm.Anomalies)
            where spoiled is not null
            from excuse in AllExcuses
            let run = PlantedHarm.With(spoiled, excuse)
            from finding in Check(run, strict, [.. PlantedHarm.Anomalies, "moved", "inconsistent-offsets"])
            select (stored.Name, excuse, finding.Property, finding.Verdict);

        var byHasFailed = verdicts.ToLookup(found => found.Verdict == Verdict.Failed);
        Assert.That(byHasFailed[true], Is.Not.Empty);
        Assert.That(byHasFailed[false], Is.Empty);
    }

    [Test, BothTiers]
    public async Task Kills_ByTheHost_NeverPassAndFailNoPassedCheckAndHideNoLoss()
    {
        var killing = (await SampleAsync()).FindAll(stored =>
            !stored.Run.History.IsWatched && stored.Run.History.Faults.Steps.Any(step => step.Fault == Fault.Kill));

        Assert.That(killing, Is.Not.Empty);
        using var scope = Assert.EnterMultipleScope();
        foreach (var (name, run) in killing)
        {
            var (before, after) = (Failed(run.Judge()), PlantedHarm.WithKillsByTheHost(run).Judge());
            var losses = before.Where(check => Property.Named(check)!.Rank.AmongLosses is not null);

            var exits = after.Findings.Single(finding => finding.Property == "unexpected-exits");
            Assert.That(exits.Verdict, Is.EqualTo(Verdict.Inconclusive), name);

            // Without the kill, a derived limit is shorter, and the other faults alone may break it.
            var unpassed = run.Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed).Select(finding => finding.Property);
            Assert.That(Failed(after), Is.SubsetOf(unpassed).And.SupersetOf(losses), $"{name}: {after}");
            Assert.That(after.Findings.Select(finding => finding.ReasonCode), Has.No.Member("checker-error"), name);
        }
    }

    [Test, BothTiers]
    [Slow]
    public async Task Limits_BrokenWhileTheHostHasAllNodesDown_AreInconclusive()
    {
        string[] timed =
        [
            "quorum-windows", "controller", "leaders", "availability", "consumer-delay", "consumer-availability",
            "false-health", "stale-leader", "elections", "failed-sends", "restarts", "rebuild", "service-progress",
        ];
        var narrow = new Expectations(QuorumElectedWithin: NoTime, LeadersElectedWithin: NoTime)
        {
            UnavailableAtMost = 20 * NoTime, DeliveredWithin = 20 * NoTime, ConsumerUnavailableAtMost = 20 * NoTime,
            FalseHealthAtMost = NoTime, StaleLeaderAtMost = NoTime, ElectionsAtMost = 0, Failed = None,
            RestartsAreHarmless = true,
        };

        var verdicts =
            from stored in await SampleAsync()
            where !stored.Run.History.IsWatched && !stored.Run.Scenario.Topology.StatesLimits
            from finding in Check(PlantedHarm.With(stored.Run, ExcusedBy.HostExit), narrow, timed)
            where finding.Verdict == Verdict.Failed || finding.Fact!.Objections.Count > 0
            select (stored.Name, finding.Verdict, finding.Statement);

        var byIsInDoubt = verdicts.ToLookup(found => found.Verdict == Verdict.Inconclusive);
        Assert.That(byIsInDoubt[true], Is.Not.Empty);
        Assert.That(byIsInDoubt[false], Is.Empty);
    }

    [Test]
    public async Task Quorum_HostEndsAVoterBesideAStalledDisk_IsInconclusiveByThatExit()
    {
        var run = await StoredOutages.JudgeAsync("others/host-exit-beside-a-stall");

        Assert.That(run.Verdict, Is.EqualTo(Verdict.Inconclusive));
        var quorum = run.Findings.Single(finding => finding.Property == "quorum");
        Assert.That(quorum.Cause, Does.StartWith("zookeeper-a-1 ended"));
    }

    [Test]
    public async Task Outage_BeginsWithTheHostsKillBesideAStalledLeader_IsInconclusive()
    {
        var run = PlantedHarm.WithKillsByTheHost(await StoredOutages.ReadAsync("leader-answers-but-commits-nothing"));

        Assert.That(run.Judge().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    // The plan predicts an outage for the twin of orders, and also a loss for that of scratch.
    [Test]
    public async Task Anomaly_OnATwinAfterItsPredictedDamage_Fails(
        [Values("orders", "scratch")] string topic,
        [ValueSource(typeof(PlantedHarm), nameof(PlantedHarm.Anomalies))] string anomaly)
    {
        var run = PlantedHarm.With(await Testing.TwinTests.ReadSessionAsync(), $"kafkachaos-twin-of-{topic}", anomaly)!;

        Assert.That(Failed(run.Judge()), Has.Member(anomaly));
    }

    [TestCase(200, Verdict.Passed, Description = "only the predicted outage")]
    [TestCase(50, Verdict.Failed, Description = "it never ends")]
    [TestCase(88, Verdict.Failed, Description = "a second one")]
    public async Task Availability_OfATwin_IsExcusedOnlyForThePredictedOutage(int silentFrom, Verdict verdict)
    {
        var stored = await Testing.TwinTests.ReadSessionAsync();
        var end = stored.History.Of<SendOperation>().Max(send => send.At);
        var events = stored.History.Events.Select(recorded =>
            recorded is SendOperation { Topic: "kafkachaos-twin-of-orders" } send && send.At.TotalSeconds > silentFrom
                ? send with { At = end, Outcome = Outcome.Unknown, Offset = null, Error = "timed out" }
                : recorded);
        var run = PlantedHarm.WithEvents(stored, events.OrderBy(recorded => recorded.At));

        var finding = Check(run, new(UnavailableAtMost: TimeSpan.FromSeconds(12)), "availability").Single();

        Assert.That(finding.Verdict, Is.EqualTo(verdict), finding.Statement);
    }

    [TestCase(Fault.StallDisk, Verdict.Passed)]
    [TestCase(Fault.SlowDisk, Verdict.Failed)]
    public async Task Availability_OfATwinThatNeedsEveryBroker_IsNotExcusedByASlowOne(Fault fault, Verdict verdict)
    {
        var stored = await StoredOutages.ReadAsync("broker-with-a-stalled-disk");
        var topology = stored.Scenario.Topology;
        var twins = topology.Topics
            .Select(topic => topic with { TwinOf = ["own"], MinInsyncReplicas = topic.Replication });
        var run = PlantedHarm.WithEvents(
            stored with { Scenario = stored.Scenario with { Topology = topology with { Topics = [.. twins] } } },
            stored.History.Events.Select(recorded => recorded switch
            {
                FaultRequested { Fault: Fault.StallDisk } request => request with { Fault = fault },
                FaultApplied { Fault: Fault.StallDisk } effect => effect with { Fault = fault },
                _ => recorded,
            }));

        var finding = Check(run, new(UnavailableAtMost: TimeSpan.FromSeconds(10)), "availability").Single();

        Assert.That(finding.Verdict, Is.EqualTo(verdict), finding.Statement);
    }

    private static IEnumerable<Finding> Check(RecordedRun run, Expectations expect, params string[] checks)
    {
        var trial = Trials.Prepare(run.Scenario with { Expect = expect }, run.History).Trial;
        return checks.SelectMany(check => Property.Named(check)!.Judge(trial));
    }

    private static HashSet<string> Failed(Judgement run) =>
        [.. run.Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property)];

    private static async Task<List<(string Name, RecordedRun Run)>> SampleAsync()
    {
        var names = EveryStoredRunTests.SampledHistories;
        var paths = names.Select(name => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", name));
        return [.. names.Zip(await Task.WhenAll(paths.Select(StoredOutages.ReadFileAsync)))];
    }
}
