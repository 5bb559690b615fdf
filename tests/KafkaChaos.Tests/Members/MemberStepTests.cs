using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Members;

/// <summary>A change of the members that can't come next is refused before anything starts.</summary>
internal sealed class MemberStepTests
{
    private const string ZooKeeper = """
          zones:
            north: { zookeeper: 1, kafka: 1 }
            south: { zookeeper: 1, kafka: 1 }
            west: { zookeeper: 1, kafka: 1 }
            new: { zookeeper: 3, kafka: 1 }
          spare: [new]
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { orders: { partitions: 2, replication: 3, min.insync.replicas: 2 } }
        """;

    private const string KRaft = """
          zones: { north: { combined: 1 }, south: { combined: 1 }, west: { combined: 1 }, new: { combined: 1 } }
          spare: [new]
          kafka: { version: 4.3.1, metadata: kraft }
          topics: { orders: { partitions: 2, replication: 3, min.insync.replicas: 2 } }
        """;

    private const string Dynamic = "make-dynamic: {}";
    private const string AddBroker = "add-broker: { zone: new }";
    private const string OneReplica = "replication: 1, min.insync.replicas: 1 } } }";
    private const string Begin = "reassign: { zone: [north, south, new], wait: nothing }";

    [TestCase("this step needs a spare broker, but names no node that is one when it begins", AddBroker, AddBroker)]
    [TestCase("this step needs a spare voter, but names no node that is one when it begins", "add-voter: { zone: north }")]
    [TestCase("this step needs a voter, but names no node that is one when it begins", "remove-voter: { zone: new }")]
    [TestCase("no voter would be left", "remove-voter: { zone: [north, south, west] }")]
    [TestCase("put announce-voters: {} before", "add-voter: { zone: new, in-place-of: { zone: [north, south, west] } }")]
    [TestCase("more voters are replaced", "add-voter: { node: zookeeper-new-1, in-place-of: { zone: [north, south] } }")]
    [TestCase("leave rolling out", Dynamic, "add-voter: { zone: new, rolling: no }")]
    [TestCase("the quorum is dynamic by then", Dynamic, Dynamic)]
    [TestCase("orders has 3 replicas, and 2 brokers", "remove-broker: { zone: west }")]
    [TestCase("orders has 3 replicas, and 2 brokers", "reassign: { zone: [north, south] }")]
    [TestCase("still under way", AddBroker, Begin)]
    [TestCase("still under way", AddBroker, Begin, "reassign: { zone: [north, west, new] }")]
    [TestCase("still under way", AddBroker, Begin, "remove-broker: { zone: west }")]
    [TestCase("keeps their number", "reassign: { zone: north, topics: { orders: { partitions: 3, " + OneReplica)]
    [TestCase("unknown topic", "reassign: { zone: north, topics: { order: { partitions: 2, " + OneReplica)]
    [TestCase("these are all the voters", "rebuild-quorum: { zone: [north, south, west] }")]
    public void Steps_ThatZooKeeperCannotTake_AreRefused(string message, params string[] steps) =>
        Assert.That(ErrorsOf(ZooKeeper, steps), Has.Some.Contains(message));

    [TestCase("put make-dynamic: {} before", "add-voter: { zone: new }")]
    [TestCase("put make-dynamic: {} before", AddBroker)]
    [TestCase("combined-west-1 has a vote", Dynamic, AddBroker, "remove-broker: { zone: west }")]
    [TestCase("Kafka has no tool that rebuilds it", Dynamic, "rebuild-quorum: { zone: west }")]
    public void Steps_ThatKRaftCannotTake_AreRefused(string message, params string[] steps) =>
        Assert.That(ErrorsOf(KRaft, steps), Has.Some.Contains(message));

    [TestCase(KRaft, "4.3.1", "3.9.2", "releases from 4.1")]
    [TestCase(ZooKeeper, "3.9.4", "3.4.14", "releases from 3.5")]
    public void MakeDynamic_OnAnOldRelease_NamesOneThatCan(string topology, string usual, string old, string message)
    {
        var errors = ErrorsOf(topology.Replace(usual, old, StringComparison.Ordinal), Dynamic);

        Assert.That(errors, Has.Some.Contains(message));
    }

    [TestCase("[nowhere]", "no node has this name, or is in this zone")]
    [TestCase("[north, south, west, new]", "all voters are spare")]
    public void SpareNodes_ThatCannotBe_AreRefused(string spare, string message)
    {
        var errors = ErrorsOf(ZooKeeper.Replace("[new]", spare, StringComparison.Ordinal), "kill: { zone: north }");

        Assert.That(errors, Has.Some.Contains(message));
    }

    [TestCase("power-on: { zone: [north, south] }", "kill: { node: zookeeper-north-1 }")]
    [TestCase("power-on: { node: zookeeper-north-1 }", "add-voter: { zone: [north, south] }")]
    [TestCase("add-voter: { zone: [north, south] }", "restart: { role: voters }")]
    [TestCase("power-on: { node: kafka-north-1 }", "restart: { zone: north }")]
    public void Steps_OnTheLostSiteAfterARebuild_AreValid(params string[] steps) => Assert.That(
        ErrorsOf(ZooKeeper, ["power-off: { zone: [north, south] }", "rebuild-quorum: { zone: west }", .. steps]), Is.Empty);

    [TestCase(null, Dynamic, "add-voter: { zone: new }")]
    [TestCase(null, "wipe: { zone: west }", "remove-voter: { zone: west }", "add-voter: { zone: west }")]
    [TestCase("no tool that rebuilds it", "kill: { zone: [north, south] }", "rebuild-quorum: { zone: west }")]
    public void Steps_OnATopologyThatSaysDynamic_MeetADynamicQuorum(string? error, params string[] steps) => Assert.That(
        ErrorsOf($"{KRaft}\n  deployment: {{ quorum: dynamic }}", steps), error is null ? Is.Empty : Has.One.Contains(error));

    [Test]
    public void Kill_OfANodeThatNoStepHasAdded_IsRefused()
    {
        const string Kill = "kill: { node: kafka-new-1 }";

        Assert.That(ErrorsOf(ZooKeeper, Kill), Is.Not.Empty);
        Assert.That(ErrorsOf(ZooKeeper, AddBroker, Kill), Is.Empty);
    }

    [Test]
    public void Target_OfAZone_CountsOnlyTheNodesThatTheStepFits()
    {
        var steps = Read(ZooKeeper, AddBroker, "add-voter: { zone: new }", "remove-voter: { zone: west }").Required.Steps;

        var targets = steps.Select(step => string.Join(' ', ((Target.Nodes)step.Target).Names));

        string[] expected = ["kafka-new-1", "zookeeper-new-1 zookeeper-new-2 zookeeper-new-3", "zookeeper-west-1"];
        Assert.That(targets, Is.EqualTo(expected));
    }

    [Test]
    public void Steps_AsTheyAreWritten_AreReadAgainWithTheirOptions()
    {
        var steps = Read(
            ZooKeeper,
            "announce-voters: {}",
            "add-voter: { node: zookeeper-new-1, in-place-of: { zone: west }, rolling: no }",
            "reassign: { zone: north, throttle: 2MB/s, topics: { orders: { partitions: 2, " + OneReplica,
            "rebuild-quorum: { zone: north, unclean: true, min.insync.replicas: 1 }").Required.Steps;

        var again = ReadLines(ZooKeeper, steps.Select(StepText.Of)).Required.Steps;

        var (voters, replicas) = ((FaultOptions.NewVoters)again[1].Options!, (FaultOptions.Reassignment)again[2].Options!);
        Assert.That((voters.Replaced.Single(), voters.AtOnce), Is.EqualTo(("zookeeper-west-1", true)));
        Assert.That((replicas.Topics.Single().Replication, replicas.Throttle), Is.EqualTo((1, 2_000_000)));
        Assert.That(again[3].Options, Is.EqualTo(new FaultOptions.Rebuild(true, 1)));
    }

    private static List<string> ErrorsOf(string topology, params string[] steps) =>
    [
        .. from problem in Read(topology, steps).Problems
           where problem.Severity == Severity.Error
           select problem.Message,
    ];

    private static ReadResult Read(string topology, params string[] steps) =>
        ReadLines(topology, steps.Select(step => $"{{ after: 1s, {step} }}"));

    private static ReadResult ReadLines(string topology, IEnumerable<string> steps) => ScenarioReader.ReadText(
        $"question: Can it move?\ntopology:\n{topology}\nload: {{ rate: 10/s }}\nsteps: [{string.Join(", ", steps)}]\n",
        "move.yaml");
}
