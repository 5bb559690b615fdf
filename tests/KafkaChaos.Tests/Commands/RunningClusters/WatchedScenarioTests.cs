using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Runs.Watching;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What is kept of a cluster that is watched.</summary>
public sealed class WatchedScenarioTests
{
    private const string Plain = "cluster: { bootstrap: k0:9092 }";

    private static readonly Dictionary<string, string> Settings = new()
    {
        ["process.roles"] = "broker", ["default.replication.factor"] = "2", ["min.insync.replicas"] = "2", ["broker.session.timeout.ms"] = "6000", ["ssl.keystore.password"] = "hunter2",
    };

    [Test]
    public void BrokersKeepTheirIdsAndEachLeadsAPartition()
    {
        var read = Of(Plain, Cluster(Settings, (0, "a"), (1, "a"), (7, "b")));
        var topology = read.Scenario!.Topology;
        Assert.That(topology.Brokers.Select(broker => (broker.Id, broker.Name, broker.Zone)), Is.EqualTo(new[] { (0, "k0", "a"), (1, "k1", "a"), (7, "k7", "b") }));
        var topic = topology.Topics.Single();
        Assert.That((topic.Replication, topic.MinInsyncReplicas), Is.EqualTo((2, 2)), "as the cluster's own settings say");
        Assert.That(topic.Placement!.Select(row => row[0]), Is.EquivalentTo((string[])["k0", "k1", "k7"]));
        Assert.That(topic.Placement!.Select(row => row.Select(name => topology.NodeNamed(name).Zone).Distinct().Count()), Is.All.EqualTo(2), "in both racks");
        Assert.That(topology.Kafka!.Settings["broker.session.timeout.ms"], Is.EqualTo("6000"));
        Assert.That(read.Text, Does.Not.Contain("hunter2"));
        Assert.That(topology.IsKRaft, Is.True);
    }

    [Test]
    public void TheFileSaysMoreThanTheCluster()
    {
        var read = Of("""
            cluster: { bootstrap: k0:9092, zookeeper: zk:2181, client: { security.protocol: SASL_PLAINTEXT, sasl.password: "hunter2" } }
            topic: { replication: 3, min.insync.replicas: 1 }
            expect: { producer: { unavailable-at-most: 5s } }
            """, Cluster(null, (1, null), (2, null), (3, null)));
        var topic = read.Scenario!.Topology.Topics.Single();
        Assert.That((topic.Replication, topic.MinInsyncReplicas, read.Scenario.Topology.IsKRaft), Is.EqualTo((3, 1, false)));
        Assert.That(read.Scenario.Expect.UnavailableAtMost, Is.EqualTo(TimeSpan.FromSeconds(5)));
        Assert.That(read.Scenario.NotChecked, Has.Some.Contains("may not read the brokers' settings"));
        Assert.That(read.Text, Does.Not.Contain("hunter2"));
        Assert.That(ScenarioReader.ReadWatched(read.Text, "staging.yaml").Scenario!.Topology.Brokers, Is.EqualTo(read.Scenario.Topology.Brokers), "read again");
    }

    [Test]
    public void MoreReplicasThanBrokersAreRefused() =>
        Assert.That(() => Of(Plain + "\ntopic: { replication: 3 }", Cluster(Settings, (1, "a"), (2, "b"))), Throws.TypeOf<ScenarioException>().With.Message.Contains("the cluster has 2 brokers"));

    [Test]
    public void AClusterThatLacksReplicasIsLeftAlone()
    {
        var orders = new TopicAnswer("orders", [[1, 2], [2, 1]], new Dictionary<string, string>());
        Assert.That(() => ClusterHealth.Require(Cluster(Settings, (1, "a")) with { Topics = [orders] }, "k1:9092"), Throws.Nothing);
        Assert.That(
            () => ClusterHealth.Require(Cluster(Settings, (1, "a")) with { Topics = [orders with { Offline = [1], Behind = [0, 1] }] }, "k1:9092"),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("1 partition without a leader: orders/1; 1 partition with replicas that are not in sync: orders/0"));
    }

    private static ReadResult Of(string file, ClusterAnswers told) => WatchedScenario.Of(WatchFileTests.Read(file), told, "staging", "kafkachaos-watch-0");

    private static ClusterAnswers Cluster(IReadOnlyDictionary<string, string>? settings, params (int Id, string? Rack)[] brokers) =>
        new("x", [.. brokers.Select(broker => new BrokerAnswer(broker.Id, $"k{broker.Id}", 9092, broker.Rack, settings))], []);
}
