using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Which alerts should have fired after a kill at 20 s. A state must last 10 s longer than a rule waits.</summary>
internal sealed class SilentAlertTests
{
    [Test]
    public void Silent_AmongRulesThatTheRunCannotJudge_IsNone()
    {
        var unjudged = OutOfSync with { NotJudged = "This run has no such series." };

        Assert.That(SilentIn(new Story(), unjudged, new("DiskFull", "disk_free < 1", S(0))), Is.Empty);
    }

    // What a single evaluation saw is noise.
    [TestCase(22, 30, null)]
    [TestCase(25, 38, 8)]
    [TestCase(25, null, 20)]
    public void Silent_AfterPendingTwice_HasTheLongerTime(int firstUntil, int? secondUntil, double? lasted)
    {
        var (story, patient) = (new Story(), new EvaluatedRule("Patient", "up == 0", S(60)));
        story.Add(Raised(patient, 22, firstUntil) with { Fired = null });
        story.Add(Raised(patient, 30, 30) with { Fired = null, Until = secondUntil * S(1) });
        story.Add(Raised(Offline, 22, 44));

        var silent = SilentIn(story, patient, Offline).SingleOrDefault();

        Assert.That(silent?.Lasted, Is.EqualTo(lasted is { } seconds ? S(seconds) : (TimeSpan?)null));
    }

    [Test]
    public void Alert_ThatIsOnlyPendingBeforeTheFault_HasNotFiredEarly()
    {
        var story = new Story();
        story.Add(Evaluated(OutOfSync));
        story.Add(Raised(OutOfSync, at: 12, until: 14) with { Fired = null });

        Assert.That(AlertReactions.Check(story.Trial).OfType<EarlyAlertsFact>(), Is.Empty);
    }

    [Test]
    public void Alert_ThatFiresOnlyForALaterFault_IsSilentForTheFirst()
    {
        var story = Killed().Lead(21, 1, [1, 3]).Do(40, Fault.Kill, FaultStory.C);
        story.Add(Evaluated(OutOfSync));
        story.Add(Raised(OutOfSync, at: 42, until: 49));

        var faults = AlertReactions.Check(story.Trial).OfType<FaultAlertsFact>();

        Assert.That(faults.Select(fault => fault.Silent.Count), Is.EqualTo((int[])[1, 0]));
    }

    private static readonly EvaluatedRule Offline = new("Offline", "kafka_offline_partitions_count > 0", S(5));
    private static readonly EvaluatedRule BelowMinimum = new("BelowMinimum", "kafka_under_min_isr > 0", S(5));
    private static readonly EvaluatedRule OutOfSync = new("OutOfSync", "kafka_under_replicated > 0", S(5));

    // Many clusters number their brokers from 0. No broker reports the replicas of a partition without a leader.
    [TestCase(0, 3, new string[0])]
    [TestCase(0, 2, new[] { "OutOfSync" })]
    [TestCase(0, 1, new[] { "BelowMinimum", "OutOfSync" })]
    [TestCase(-1, 1, new[] { "Offline" })]
    public void Silent_ForOnePartitionOfThree_AreTheAlertsOfItsState(int leader, int inSync, string[] alerts)
    {
        var story = Killed().Lead(25, leader + 1, [.. Enumerable.Range(1, inSync)]).Lead(45, 1, [1, 2, 3]);

        var silent = SilentIn(NumberedFromZero(story), Offline, BelowMinimum, OutOfSync);

        Assert.That(silent.Select(alert => alert.Rule.Alert), Is.EqualTo(alerts));
        Assert.That(silent.Select(alert => alert.Lasted), Has.All.EqualTo(S(20)));
    }

    [TestCase(39, 0)]
    [TestCase(41, 1)]
    public void Silent_AfterAShortOutage_NeedsTimeToSeeIt(int until, int count) =>
        Assert.That(SilentIn(Killed().Lead(25, 1, [1, 3]).Lead(until, 1, [1, 2, 3]), OutOfSync), Has.Count.EqualTo(count));

    [Test]
    public void Silent_ForATopicWithOneReplica_IsNone()
    {
        var story = Killed();
        var topology = story.Scenario.Topology;
        TopicLayout[] topics = [.. topology.Topics, new("logs", 1, 1, 1)];
        story.Scenario = story.Scenario with { Topology = topology with { Topics = topics } };
        story.Add(new PartitionState("logs", 0, S(9.4), 1, 0, [1], 1) { At = S(9.5) });

        Assert.That(SilentIn(story, BelowMinimum, OutOfSync), Is.Empty);
    }

    [TestCase("kafka_under_replicated >= 1", 1)]
    [TestCase("kafka_under_replicated > 10", 0)]
    public void Silent_WithAThreshold_IsOnlyARuleForASinglePartition(string expression, int count) =>
        Assert.That(SilentIn(new Story(), OutOfSync with { Expression = expression }), Has.Count.EqualTo(count));

    [Test]
    public void Rule_ThatIsDead_IsToldAsDeadAndNeverAsSilentOrFired()
    {
        var (story, dead) = (new Story(), OutOfSync with { Dead = "Nothing makes that metric." });
        story.Add(Evaluated(dead, Offline));
        story.Add(Raised(dead, at: 12, until: 14));

        var facts = AlertReactions.Check(story.Trial).ToList();

        Assert.That(facts.OfType<DeadAlertsFact>().Single().Rules, Is.EqualTo(new[] { dead }));
        Assert.That(facts.OfType<EarlyAlertsFact>(), Is.Empty);
        Assert.That(facts.OfType<FaultAlertsFact>().Single().Silent, Is.Empty);
    }

    [TestCase(18, 1)]
    [TestCase(46, 0)]
    public void Silent_AfterAnEarlierFiring_IsOnlyAnAlertThatHadEnded(int until, int count)
    {
        var story = new Story();
        story.Add(Raised(OutOfSync, at: 11, until));

        Assert.That(SilentIn(story, OutOfSync), Has.Count.EqualTo(count));
    }

    [TestCase(false, AlertSubject.NoZooKeeperQuorum)]
    [TestCase(true, AlertSubject.NoRaftQuorum)]
    public void Silent_WithoutAQuorum_IsOnlyTheAlertOfTheClustersOwn(bool isKRaft, AlertSubject subject)
    {
        var story = isKRaft ? KRaftStory.Of() : new Story();
        story.Change<QuorumWrite>(
            write => write.Invoked > S(20) && write.Invoked < S(40),
            write => write with { Outcome = Outcome.Unknown, Version = null, Error = "timed out" });

        var silent = SilentIn(
            story, new("NoZooKeeper", "absent(quorum_size)", S(0)), new("NoRaft", "raft_metrics_current_leader < 0", S(0)));

        Assert.That(silent.Select(alert => alert.Subject), Is.EqualTo(new[] { subject }));
    }

    private static Story Killed() => FaultStory.Quiet().Do(20, Fault.Kill, FaultStory.B);

    private static Story NumberedFromZero(Story story)
    {
        var topology = story.Scenario.Topology;
        var nodes = topology.Nodes.Select(node => node.IsBroker ? node with { Id = node.Id - 1 } : node);
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. nodes] } };
        story.Change<PartitionState>(
            _ => true, state => state with { Leader = state.Leader - 1, InSync = Lower(state.InSync) });
        story.Change<ReplicaAssignment>(_ => true, placed => placed with { Replicas = Lower(placed.Replicas) });
        story.Change<BrokerRegistration>(_ => true, seen => seen with { Broker = seen.Broker - 1 });
        story.Change<ControllerSeen>(_ => true, seen => seen with { Broker = seen.Broker - 1 });
        return story;

        static int[] Lower(IEnumerable<int> brokers) => [.. brokers.Select(broker => broker - 1)];
    }

    private static AlertsEvaluated Evaluated(params EvaluatedRule[] rules) => new(rules, S(5), S(51), S(2)) { At = S(52) };

    private static AlertRaised Raised(EvaluatedRule rule, int at, int until) =>
        new(rule.Alert, new Dictionary<string, string>(), S(at + 1), S(until)) { At = S(at) };

    private static List<SilentAlert> SilentIn(Story story, params EvaluatedRule[] rules)
    {
        story.Add(Evaluated(rules));
        return [.. AlertReactions.Check(story.Trial).OfType<FaultAlertsFact>().Single().Silent];
    }
}
