using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>A file beside those of the brokers can make a safe cluster unsafe.</summary>
internal sealed class SideFileTests
{
    [TestCase("kafka.service", "[Service]\nExecStart=start.sh --override unclean.leader.election.enable=true")]
    [TestCase("site.yml", "- tasks:\n  - ini_file: { option: unclean.leader.election.enable, value: 'true' }")]
    [TestCase("topics.sh", "rpk topic create pay --partitions 6 --replicas 1")]
    [TestCase("topics.sh", "kafkactl create topic pay -p 6 -r 1")]
    [TestCase("appsettings.json", "{\n// Fast.\n\"Kafka\": { \"Url\": \"ssl://node1\", \"Acks\": \"None\" } }")]
    [TestCase("topics.txt", """
        Topic: pay PartitionCount: 1 ReplicationFactor: 3 Configs:
          Topic: pay Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1
        """)]
    public void Import_FileThatWeakensTheCluster_IsUnconfirmed(string name, string text)
    {
        var brokers = FileForEachNode((id, zone) =>
            ($"node{id}.properties", $"{CombinedProperties(id)}broker.rack={zone}\ndefault.replication.factor=3\n"));

        var found = OfFolder(OnlySites, [.. brokers, (name, text)]);

        Assert.That(found.Unconfirmed, Has.Some.Contains(name));
    }
}
