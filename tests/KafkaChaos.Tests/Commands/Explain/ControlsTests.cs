using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool.Explain;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.Explaining.FakeRuns;

namespace KafkaChaos.Tests.Commands.Explaining;

/// <summary>Each scenario that <c>explain</c> runs differs from the first in one thing only.</summary>
internal sealed class ControlsTests
{
    [Test]
    public void WithoutEachFault_TwoOverlap_TheOtherKeepsItsTimes()
    {
        var controls = Without("""
            - { after: 2s, as: crash, kill: { node: A } }
            - { after: 3s, restart: { node: B, wait: nothing } }
            - { after: 4s, start: { same-as: crash } }
            """);

        Assert.That(controls.Select(control => control.Label), Is.EqualTo(["without step 1 (kill)", "without step 2 (restart)"]));
        Assert.That(Steps(controls[0].Read), Is.EqualTo(["5s restart combined-b-1"]));
        Assert.That(Steps(controls[1].Read), Is.EqualTo(["2s kill combined-a-1", "17s start combined-a-1"]), "the restart took 10 s");
    }

    [Test]
    public void WithoutEachFault_OneUndoEndsBoth_ItKeepsTheOthersNodes()
    {
        var controls = Without("""
            - { after: 2s, kill: { node: A } }
            - { after: 3s, kill: { node: B } }
            - { after: 4s, start: { zone: [a, b] } }
            """);

        Assert.That(Steps(controls[0].Read), Is.EqualTo(["5s kill combined-b-1", "4s start combined-b-1"]));
    }

    [Test]
    public void WithoutEachFault_ItEndedTheOther_ThatIsUndoneInItsPlace()
    {
        var controls = Without("""
            - { after: 2s, as: freeze, pause: { node: A } }
            - { after: 3s, kill: { same-as: freeze } }
            - { after: 4s, start: { same-as: freeze } }
            """);

        Assert.That(Steps(controls[0].Read), Is.EqualTo(["5s kill combined-a-1", "4s start combined-a-1"]));
        Assert.That(Steps(controls[1].Read), Is.EqualTo(["2s pause combined-a-1", "3s resume combined-a-1"]));
    }

    [Test]
    public void WithoutEachFault_DamageNeedsTheKill_GoesWithIt()
    {
        var controls = Without("""
            - { after: 2s, as: crash, kill: { node: A } }
            - { after: 1s, damage: { same-as: crash, how: torn } }
            - { after: 4s, repair: { same-as: crash } }
            """);

        Assert.That(controls[0].Label, Is.EqualTo("without step 1 (kill) and step 2 (damage)"));
        Assert.That(Steps(controls[0].Read), Is.Empty);
        Assert.That(Steps(controls[1].Read), Is.EqualTo(["2s kill combined-a-1", "5s start combined-a-1"]));
    }

    [Test]
    public void WithoutEachFault_TheOtherLastsToTheEnd_ItLastsAsLong()
    {
        var controls = Without("""
            - { after: 2s, kill: { node: A } }
            - { after: 3s, as: cut, isolate: { node: B } }
            - { after: 20s, heal: { same-as: cut } }
            """);

        Assert.That(Steps(controls[1].Read), Is.EqualTo(["2s kill combined-a-1", "23s start combined-a-1"]));
    }

    [Test]
    public void WithoutEachFault_InARepetition_LeavesOutOneRound()
    {
        var controls = Without("""
            - repeat: each-zone
              steps: [ { after: 2s, as: crash, kill: { each: zone } }, { after: 3s, start: { same-as: crash } } ]
            """);

        Assert.That(
            Steps(controls[1].Read),
            Is.EqualTo(["2s kill combined-a-1", "3s start combined-a-1", "7s kill combined-c-1", "3s start combined-c-1"]));
    }

    [Test]
    public void Repeat_RandomTarget_HitsTheSameNode() =>
        Assert.That(
            Steps(new Controls(First(ThreeNodes + "steps: [ { after: 2s, kill: { random: node } } ]")).Repeat.Read),
            Is.EqualTo(["2s kill combined-c-1"]));

    [TestCase("combined-b-1", true)]
    [TestCase("combined-a-1", false)]
    public void Repeat_NamedNodeLedTheQuorum_AimsAtTheRole(string leader, bool isRole)
    {
        var first = First(
            ThreeNodes + "steps: [ { after: 2s, stall-disk: { node: B } }, { after: 9s, release-disk: { node: B } } ]", leader);

        var steps = new Controls(first).Repeat.Read.Required.Steps;

        Assert.That(steps[0].Target, isRole ? Is.EqualTo(new Target.HolderOf(Role.Controller)) : Is.InstanceOf<Target.Nodes>());
        Assert.That(steps[1].Target, isRole ? Is.InstanceOf<Target.SameAs>() : Is.InstanceOf<Target.Nodes>());
    }

    [Test]
    public async Task Repeat_KafkaPlacedTheReplicas_PlacesThemAsItDid()
    {
        var first = await StoredAsync("all-brokers-lose-power");
        var timeline = first.Trial.Timeline;

        var placement = new Controls(first).Repeat.Read.Required.Topology.Topics[0].Placement;

        Assert.That(first.Scenario.Topology.Topics[0].Placement, Is.Null);
        Assert.That(placement, Is.EqualTo(timeline.Partitions.Select(partition => partition.Replicas!.Select(timeline.NameOf))));
    }

    [Test]
    public void With_Placement_SendsTheFaultToEachSite()
    {
        var first = First(TwoSites);

        var controls = new Controls(first).With(FixForRecords(first));

        Assert.That(controls.Select(control => control.Place), Is.EqualTo(["site east", "site west", "site new"]));
        Assert.That(
            Steps(controls[0].Read),
            Is.EqualTo(["5s power-off zookeeper-a-1 kafka-a-1", "20s power-on zookeeper-a-1 kafka-a-1"]));
        Assert.That(
            Steps(controls.Single(control => control.Place == "site west").Read),
            Is.EqualTo(["5s power-off zookeeper-c-1 kafka-c-1", "20s power-on zookeeper-c-1 kafka-c-1"]));
    }

    [Test]
    public void With_PlacementAndAKillByName_SkipsTheSiteOfTheDeadNode()
    {
        var first = First(ThreeNodes + "steps: [ { after: 2s, kill: { node: C } }, { after: 3s, stall-disk: { zone: a } } ]");
        var fiveSites = NodeSpread.Of(first.Scenario.Topology, ofVoters: true, 5, Unit.Domain, 5)!;

        var controls = new Controls(first).With(fiveSites);

        Assert.That(controls.Select(control => control.Place), Is.EqualTo(["site a", "site b", "site new", "site new-2"]));
    }

    [Test]
    public void Fixed_BrokerMoves_IsCalledByItsNewNameAndNoLossIsExpected()
    {
        var first = First(TwoSites);

        var (read, difference) = new Controls(first).Fixed(FixForRecords(first));

        Assert.That(read.Required.Topology.Topics[0].Placement![0], Is.EqualTo(["kafka-a-1", "kafka-c-1"]));
        Assert.That(read.Required.Expect.Lost, Is.Null);
        Assert.That(difference, Has.Some.StartsWith("- expect").And.Some.Match(@"^\+.*new: \[new\]").And.None.Contains("load"));
    }

    [Test]
    public void With_MoreReplicasThanAReassignmentHasBrokers_AddsOneAndStillMoves()
    {
        var first = First(BrokerDiesInAMove);
        var controls = new Controls(first);

        var read = controls.With(new ReplicaCount(3, null)).Single().Read;

        Assert.That(Steps(read).First(), Is.EqualTo("5s reassign kafka-a-1 kafka-c-1 kafka-c-2"));
        Assert.That(read.Required.Topology.Topics[0].Placement![0], Is.EqualTo(["kafka-a-1", "kafka-b-1", "kafka-c-1"]));
        Assert.That(Steps(controls.WithoutEachFault().First().Control.Read), Is.EqualTo(["7s kill kafka-b-1", "9s start kafka-b-1"]));
    }

    [Test]
    public void Scenarios_OfARunWithAnOutage_AllowAnyInAControlButOnlyWhatIsLeftWithTheFix()
    {
        var controls = new Controls(First(ThreeNodes + "steps: [ { after: 2s, kill: { zone: [a, b] } } ]"));

        var left = controls.Fixed(Change.None, new() { Quorum = true }).Read.Required.Expect.MayStop;

        Assert.That(controls.Repeat.Read.Required.Expect.MayStop.Has(MayStop.WholeCluster));
        Assert.That(MayStopReader.Entry(left), Is.EqualTo("may-stop: { quorum: true }"));
        Assert.That(controls.Fixed(Change.None).Read.Required.Expect.MayStop.IsEmpty);
    }

    [Test]
    public void With_Patience_StopsOneNodeAtATimeForAsLongAsBefore()
    {
        var first = First(ThreeNodes + "steps: [ { after: 2s, stop: { zone: [a, b] } }, { after: 9s, start: { zone: [a, b] } } ]");

        var read = new Controls(first).Fixed(new Patience([0], [0], "")).Read;

        Assert.That(
            Steps(read),
            Is.EqualTo(["2s stop combined-a-1", "9s start combined-a-1", "0s stop combined-b-1", "9s start combined-b-1"]));
        Assert.That(read.Required.Steps[2].When!.Condition, Is.TypeOf<Condition.FullInSync>());
    }

    [Test]
    public void With_ChangesOfClientsAndSteps_AreInTheScenario()
    {
        var first = First(ThreeNodes.Replace("30/s", "30/s, acks: leader", StringComparison.Ordinal)
            + "steps: [ { after: 2s, as: cut, isolate: { node: A, from: clients } }, { after: 9s, heal: { same-as: cut } } ]");
        var fix = Change.Of(new AcksAll(), new ProducerSetting("max.in.flight", 1, ""), new Fencing(["combined-a-1"], 0, IsOfDisk: false));

        var read = new Controls(first).Fixed(fix).Read;

        Assert.That(read.Required.Load!.Acks, Is.EqualTo(Acks.All));
        Assert.That(read.Required.Load.Producers[0].Settings, Does.ContainKey("max.in.flight").WithValue("1"));
        Assert.That(Steps(read), Is.EqualTo(["2s isolate combined-a-1", "1s kill combined-a-1", "8s heal combined-a-1"]));
    }

    [TestCase("two-faults/broker-dies-while-replicas-move", "replication 3")]
    [TestCase("two-faults/zookeeper-stops-before-kafka", "the brokers stopped first")]
    [TestCase("two-faults/disk-fails-and-survivor-is-too-small", "more bandwidth")]
    [TestCase("all-brokers-lose-power", "acks=all and log.flush.interval.messages=1")]
    [TestCase("broker-with-a-stalled-disk", "a kill of kafka-b-1")]
    [TestCase("heap-too-small-for-the-load", "twice the heap")]
    [Slow]
    public async Task Advice_OfAResult_EditsItsScenario(string run, string label)
    {
        var first = await StoredAsync(run);

        var fix = first.Advice!;

        Assert.That((fix.Advice, fix.Label), Is.EqualTo((first.Judgement.Summary!.Remedy, label)));
        Assert.That(new Controls(first).Fixed(fix).Difference, Has.Some.StartsWith("+"));
    }

    [SecondTier]
    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Controls_OfEveryStoredRun_CanBeRun(string history)
    {
        var path = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history);
        var recorded = await StoredOutages.ReadFileAsync(path);
        var first = recorded.History.IsWatched ? null : Of(path, recorded);
        if (first is null || first.Damage.Symptoms().Count == 0)
        {
            return;
        }

        var controls = new Controls(first);
        var omissions = controls.WithoutEachFault().Select(omission => omission.Control);

        // A change of the members or of a release may be what a later step needs.
        var isFree = first.Scenario.Steps.All(step => !step.Fault.ChangesMembers() && !step.Fault.Replaces());
        var advised = first.Advice is { } fix && isFree ? controls.With(fix) : [];
        if (first.Judgement.Summary is { Remedy: { } remedy } summary && remedy.Contains("explain`", StringComparison.Ordinal))
        {
            advised = controls.With(new FixCandidates(first.Trial, first.Judgement, summary.Trail).All().First());
        }

        var errors = from control in omissions.Where(_ => isFree).Prepend(controls.Repeat).Concat(advised)
                     from problem in control.Read.Problems
                     where problem.Severity == Severity.Error
                     select $"{control.Label}: {problem}";
        Assert.That(errors, Is.Empty);
    }

    private static async Task<ExplainedRun> StoredAsync(string name) =>
        Of(Path.Combine(OutageAnswers.FolderOf(Repository.Root, name), "history.jsonl.gz"), await StoredOutages.ReadAsync(name));

    private static ExplainedRun Of(string history, RecordedRun recorded) =>
        new(Path.GetDirectoryName(history)!, RunFiles.Of(history).ReadScenario(recorded.Scenario.Name), recorded.Judge());

    private static List<Control> Without(string steps) =>
        [.. new Controls(First($"{ThreeNodes}steps:\n{steps}")).WithoutEachFault().Select(omission => omission.Control)];

    internal static Change FixForRecords(ExplainedRun first)
    {
        var topology = first.Scenario.Topology;
        return new ChangeSearch(topology, Acks.All, new(topology, ExplainedRun.NodesOf(first.Trial, 0), [])).ForRecords(wiped: true)!;
    }
}
