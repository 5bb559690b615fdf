using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A pass must prove that something was at risk.</summary>
internal sealed class UntestedTests
{
    private const string Follower = "zookeeper-a-1";
    private const string Leader = "zookeeper-b-1";
    private const string Empty = "kafka-c-2";

    private static readonly Limit<long> None = Limit.AtMost(0L);

    private static readonly Dictionary<string, Expectations> Stated = new()
    {
        ["quorum"] = new(QuorumSurvives: true),
        ["quorum.elected-within"] = new(QuorumElectedWithin: S(20)),
        ["leaders.elected-within"] = new(LeadersElectedWithin: S(20)),
        ["recovered-within"] = new(RecoveredWithin: S(20)),
        ["recovers-by-itself"] = new() { RecoversByItself = true },
        ["elections-at-most"] = new() { ElectionsAtMost = 1 },
        ["stale-leader-at-most"] = new() { StaleLeaderAtMost = S(5) },
        ["false-health-at-most"] = new() { FalseHealthAtMost = S(15) },
        ["split-brain"] = new() { ForbidsSplitBrain = true },
        ["producer.unavailable-at-most"] = new(UnavailableAtMost: S(20)),
        ["producer.lost"] = new(Lost: None),
        ["producer.duplicated"] = new(Duplicated: None),
        ["producer.reordered"] = new(Reordered: None),
        ["producer.failed"] = new() { Failed = None },
        ["consumer.delivered-within"] = new() { DeliveredWithin = S(60) },
        ["clients.producer.unavailable-at-most"] = OfClient("producer", new(S(20), null, null)),
        ["clients.producer.p99-at-most"] = OfClient("producer", new(null, S(20), null)),
        ["clients.readers.delivered-within"] = OfClient("readers", new(null, null, S(60))),
    };

    private static IEnumerable<string> Keys => Stated.Keys;

    private static IEnumerable<string> KeysThatALostZoneTests => Keys.Except(["stale-leader-at-most", "split-brain"]);

    [TestCaseSource(nameof(Keys))]
    public void Expectation_FaultHitsOnlyAnEmptyBroker_IsNotTested(string key) =>
        Assert.That(Missed(PauseOfEmptyBroker().Consume(), Stated[key]), Has.Some.EndsWith($" expect.{key}."));

    [TestCaseSource(nameof(KeysThatALostZoneTests))]
    [Slow]
    public void Expectation_ZoneOfAllLeadersIsLost_IsTested(string key) =>
        Assert.That(Missed(new Story().Consume(), Stated[key]), Is.Empty);

    [TestCaseSource(nameof(Keys))]
    public void Expectation_OlderHistory_KeepsItsVerdict(string key)
    {
        var story = PauseOfEmptyBroker().Consume();
        story.Change<RunStarted>(_ => true, started => started with { Format = 10 });
        Assert.That(Missed(story, Stated[key]), Has.None.Contains("expect."));
    }

    [TestCase("quorum")]
    [TestCase("elections-at-most")]
    [TestCase("recovers-by-itself")]
    [TestCase("producer.unavailable-at-most")]
    [TestCase("producer.lost")]
    [TestCase("false-health-at-most")]
    public void UpperLimit_FaultCouldHaveBrokenItButDidNot_IsTested(string key) =>
        Assert.That(Missed(SlowLink(Follower), Stated[key]), Is.Empty);

    [TestCase("quorum.elected-within", "No fault tested a failover of the quorum's leader.")]
    [TestCase("leaders.elected-within", "No partition lost its leader.")]
    [TestCase("recovered-within", "No replica fell out of sync, and no node dropped out.")]
    [TestCase("stale-leader-at-most", "No quorum leader was replaced while its process lived.")]
    [TestCase("consumer.delivered-within", "The scenario has no consumer.")]
    public void Limit_WhatItMeasuresNeverBegan_IsNotTested(string key, string missing) => Assert.That(
        Missed(SlowLink(Follower), Stated[key]), Is.EqualTo((string[])[$"{missing} So the run says nothing about expect.{key}."]));

    [Test]
    public void QuorumLost_VoterIsOnlySlow_IsNotTested() =>
        Assert.That(Missed(SlowLink(Follower), new(QuorumSurvives: false)), Has.One.EndsWith("expect.quorum."));

    [Test]
    public void StaleLeader_LeaderIsKilled_IsNotTested() =>
        Assert.That(Missed(new Story(), Stated["stale-leader-at-most"]), Has.Count.EqualTo(1));

    [Test]
    public void StaleLeader_LeaderLivesAndStepsDownInTime_IsTested()
    {
        var story = new Story();
        story.Remove<NodeProcess>(process => process.Node == Leader);
        Assert.That(Missed(story, Stated["stale-leader-at-most"]), Is.Empty);
    }

    [Test]
    public void FalseHealth_FaultIsShorterThanTheLimitAndStallsNobody_IsNotTested() =>
        Assert.That(Missed(SlowLink(Follower, until: 24), Stated["false-health-at-most"]), Has.Count.EqualTo(1));

    [TestCase("producer.unavailable-at-most", false)]
    [TestCase("producer.duplicated", false)]
    [TestCase("producer.lost", true)]
    public void ProducerLimit_NoRecordIsSentDuringTheFault_IsTestedOnlyForEarlierRecords(string key, bool isTested)
    {
        var story = Calm(interval: 6).Slow(FaultStory.A, delay: 0.1).Do(21, Fault.Heal, FaultStory.A);
        Assert.That(Missed(story, Stated[key]), Has.Count.EqualTo(isTested ? 0 : 1));
    }

    [Test]
    public void RecoversByItself_FaultEndsBeforeTheNextWrite_IsNotTested()
    {
        var story = Calm().Do(20.1, Fault.Pause, FaultStory.A).Do(20.4, Fault.Resume, FaultStory.A);
        Assert.That(Missed(story, Stated["recovers-by-itself"]), Has.One.StartsWith("A fault was undone before"));
    }

    [Test]
    public void Steps_HitOnlyAnEmptyBroker_AreNotTested() => Assert.That(
        Missed(PauseOfEmptyBroker(), new()), Is.EqualTo((string[])["No fault hit a voter, the controller, or a broker with a replica."]));

    [Test]
    public void Steps_StopAControllerWithoutReplicas_AreTested()
    {
        var story = WithEmptyBroker().Do(20, Fault.Stop, Empty).Do(30, Fault.Start, Empty);
        story.Add(new ControllerSeen(S(8.9), 4, 2) { At = S(9) });
        story.Add(new ControllerSeen(S(20.4), 1, 3) { At = S(20.5) });
        story.Change<FaultApplied>(applied => applied.Fault == Fault.Stop, applied => applied with { Effect = S(21), Seen = S(21) });
        Assert.That(Missed(story, Stated["producer.lost"]), Is.Empty);
    }

    [Test]
    public void Steps_NoneWasReached_AreLeftToBite()
    {
        var story = Calm();
        story.Scenario = story.Scenario with { Steps = new Story().Scenario.Steps };
        Assert.That(Missed(story, new()), Has.None.StartsWith("No fault hit"));
    }

    [Test]
    public void Leaders_OnlyAFollowerIsHitAndNothingIsStated_IsNotTestedAndPasses()
    {
        var story = Calm().Lead(12, 2, [1, 2, 3]).Do(20, Fault.Pause, FaultStory.A).Do(22, Fault.Resume, FaultStory.A);
        Assert.That(story.Find("leaders").IsSkipped);
    }

    [Test]
    public void Checks_FaultMissesWhatTheyJudge_AreNotTestedAndPass()
    {
        var story = Calm().Do(20, Fault.Pause, FaultStory.A).Do(22, Fault.Resume, FaultStory.A);
        story.ProbeThrough(Follower);
        Assert.That(
            story.Judge().Findings.Where(finding => finding.IsSkipped).Select(finding => finding.Property),
            Is.EqualTo((string[])
            [
                "unexpected-exits", "quorum-leadership", "znode-loss", "session-reads", "controller", "leaders",
                "aborted-read",
            ]));
    }

    [Test]
    public void Checks_ZoneOfAllLeadersIsLost_AreAllTestedButThoseOfFailedSends()
    {
        var judgement = new Story().Transact().Consume().CompeteForLocks().Judge();
        Assert.That(
            judgement.NotTested.Select(finding => finding.Property),
            Is.EqualTo((string[])["aborted-read", "consumed-aborted"]));
    }

    [TestCase(1, true)]
    [TestCase(5, false)]
    public void Atomicity_NoRecordIsSentDuringTheFault_IsTestedOnlyIfATransactionStayedOpen(int length, bool isSkipped)
    {
        var story = Calm(interval: 6).Transact(length).Slow(FaultStory.A, delay: 0.1).Do(21, Fault.Heal, FaultStory.A);
        Assert.That(story.Find("transaction-atomicity").IsSkipped, Is.EqualTo(isSkipped));
    }

    [Test]
    public void Locks_NoSessionEverLosesToAnother_AreNotTested()
    {
        var story = new Story().CompeteForLocks();
        story.Remove<LockOperation>(operation => operation.Outcome == Outcome.Failed);
        Assert.That(Missed(story, new()), Has.One.StartsWith("No session of the lock load"));
    }

    [TestCase(10, false, true)]
    [TestCase(300, false, false)]
    [TestCase(10, true, false)]
    public void SilentAlert_WithItsWait_IsTestedOnlyIfItHadTimeToFire(int wait, bool isPendingAtEnd, bool isTested)
    {
        var story = new Story();
        story.Add(new AlertsEvaluated([new("NodeDown", "up == 0", S(wait))], S(5), S(51), S(2)) { At = S(52) });
        story.Add(new AlertRaised("NodeDown", new Dictionary<string, string>(), null, isPendingAtEnd ? null : S(47)) { At = S(45) });
        var silent = new Expectations { Alerts = new Dictionary<string, TimeSpan?> { ["NodeDown"] = null } };
        Assert.That(Missed(story, silent), Has.Count.EqualTo(isTested ? 0 : 1));
    }

    [TestCase("quorum", false)]
    [TestCase("leaders.elected-within", false)]
    [TestCase("recovered-within", true)]
    [TestCase("producer.unavailable-at-most", true)]
    [TestCase("producer.lost", true)]
    public void Expectation_OfAWatchedRestart_IsTestedOnlyIfItIsSeenFromOutside(string key, bool isTested) =>
        Assert.That(Missed(WatchedStory.Of(), Stated[key]), Has.Count.EqualTo(isTested ? 0 : 1));

    /// <returns>The statements of the required tests that didn't take place.</returns>
    private static List<string> Missed(Story story, Expectations stated)
    {
        story.Scenario = story.Scenario with { Expect = stated };
        var required = story.Judge().NotTested.Where(finding => finding.Verdict == Verdict.Inconclusive);
        return [.. required.Select(finding => finding.Statement)];
    }

    /// <summary>A run without faults, in which every record is acknowledged at once.</summary>
    private static Story Calm(double interval = 0.5)
    {
        var story = FaultStory.Quiet();
        var load = new Story(interval: interval);
        story.Scenario = story.Scenario with { Load = load.Scenario.Load };
        story.Keep(story.Events.Where(happened => !IsOfRecords(happened)).Concat(load.Events.Where(IsOfRecords)));
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + S(0.005) });
        return story;

        static bool IsOfRecords(HistoryEvent happened) => happened is SendOperation or ReadRecord or ReadEnded;
    }

    private static Story SlowLink(string node, double until = 40) => Calm().Slow(node, delay: 0.1).Do(until, Fault.Heal, node);

    private static Story PauseOfEmptyBroker() => WithEmptyBroker().Do(20, Fault.Pause, Empty).Do(23, Fault.Resume, Empty);

    private static Story WithEmptyBroker()
    {
        var story = Calm();
        var topology = story.Scenario.Topology;
        var grown = topology with { Nodes = [.. topology.Nodes, new(Empty, NodeKind.Kafka, 4, "c")] };
        story.Scenario = story.Scenario with { Topology = grown };
        story.Add(new BrokerRegistration(4, S(7.9), true, 104) { At = S(8) });
        return story;
    }

    private static Expectations OfClient(string name, ClientLimits limits) =>
        new() { Clients = new Dictionary<string, ClientLimits> { [name] = limits } };
}
