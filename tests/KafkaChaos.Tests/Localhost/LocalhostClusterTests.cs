using KafkaChaos.Extensions.Localhost;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Localhost;

internal sealed class LocalhostClusterTests
{
    [TestCase(5, "", "true", "3")]
    [TestCase(2, "", "true", "2")]
    [TestCase(3, "auto.create.topics.enable: false, default.replication.factor: 1", "false", "1")]
    public async Task Topics_UnlessTheTopologySaysOtherwise_AreCreatedWithThreeReplicas(
        int brokers, string settings, string creates, string replicas)
    {
        var topology = Read($$"""
            zones: { a: { zookeeper: 1, kafka: {{brokers}} } }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper, settings: { {{settings}} } }
            topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            """);
        using var localhost = await LocalhostCluster.TakeAsync(topology, null, 0, null, CancellationToken.None);

        var effective = Defaults.Effective(localhost.Adapt(topology), NodeKind.Kafka);

        Assert.That((effective["auto.create.topics.enable"], effective["default.replication.factor"]),
            Is.EqualTo((creates, replicas)));
    }

    private static Topology Read(string text)
    {
        var read = ScenarioReader.ReadOwnTopology(text, "topology.yaml");
        return read.Topology ?? throw new InvalidOperationException(string.Join('\n', read.Problems));
    }
}
