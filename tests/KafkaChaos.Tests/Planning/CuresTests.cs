using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>What is proposed after a loss would have survived it, by the rules of a plan; where nothing that is tried would, nothing is proposed.</summary>
public sealed class CuresTests
{
    private static readonly string[] East = ["zookeeper-a-1", "kafka-a-1", "kafka-b-1"];

    [TestCase(2, 2, "Move one broker from zone b to zone c.")]
    [TestCase(2, 1, "Move one broker from zone b to zone c, and set min.insync.replicas to 2.")]
    public void ABrokerElsewhereKeepsTheRecordsOfASiteWithoutPower(int replicas, int minimum, string cure) =>
        Assert.That(new Cures(TwoSites(replicas, minimum), Acks.All, East).OfRecords(wiped: true), Is.EqualTo(cure));

    [Test]
    public void WritingGoesOnOnlyWithEnoughReplicasOutside() =>
        Assert.That(new Cures(TwoSites(2, 2), Acks.All, East).OfWrites(), Is.Null, "two brokers in two sites can lose one, and two replicas need both");

    [Test]
    public void AVoterElsewhereKeepsTheQuorum()
    {
        var topology = TwoSites(2, 2);
        topology = topology with { Nodes = [.. topology.Nodes.Select(node => node.Name == "zookeeper-c-1" ? node with { Zone = "b" } : node)] };
        Assert.That(new Cures(topology, Acks.All, ["zookeeper-a-1", "kafka-a-1", "kafka-b-1", "zookeeper-c-1"]).OfQuorum(), Is.EqualTo("Move one ZooKeeper node from zone b to a new site."));
    }

    [Test]
    public void NodesThatFellAloneAreNotMoved() =>
        Assert.That(new Cures(TwoSites(1, 1), Acks.All, ["kafka-a-1"]).OfRecords(wiped: true), Is.EqualTo("Set replication to 2 and min.insync.replicas to 2."));

    [Test]
    public void OfQuorum_FiveVotersListedAndThreeRun_SaysWhichOneToMove()
    {
        var topology = Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1 absent=absent:2/0", Sketch.Topic(3, 2));

        var cure = new Cures(topology, Acks.All, ["z-absent-1", "z-absent-2", "z-a-1", "k-a-1"]).OfQuorum();

        Assert.That(cure, Is.EqualTo("Move one ZooKeeper node from zone absent to zone b."));
    }

    /// <summary>Both brokers stand in zones a and b of one site, and two of three voters in zone c of the other.</summary>
    private static Topology TwoSites(int replicas, int minimum) => new(
        [new("a", "east"), new("b", "east"), new("c", "west"), new("d", "west")],
        [new("zookeeper-a-1", NodeKind.ZooKeeper, 1, "a"), new("kafka-a-1", NodeKind.Kafka, 1, "a"), new("kafka-b-1", NodeKind.Kafka, 2, "b"), new("zookeeper-c-1", NodeKind.ZooKeeper, 2, "c"), new("zookeeper-c-2", NodeKind.ZooKeeper, 3, "c")],
        new("3.9.4", new Dictionary<string, string>()),
        new("3.9.2", MetadataMode.ZooKeeper, new Dictionary<string, string>()),
        [new("orders", 4, replicas, minimum)]);
}
