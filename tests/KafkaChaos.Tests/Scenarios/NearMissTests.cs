using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

public sealed class NearMissTests
{
    private static readonly string[] Roles = ["zookeeper", "observers", "kafka", "controllers", "combined", "nodes"];
    private static readonly string[] OfTopics = ["partitions", "replication", "min.insync.replicas", "placement"];
    private static readonly string[] Settings = ["log.dir", "log.dirs", "linger.ms", "message.timeout.ms", "unclean.leader.election.enable", "replica.lag.time.max.ms", "tickTime"];

    [TestCase("zk", "zookeeper")]
    [TestCase("zookeepers", "zookeeper")]
    [TestCase("broker", "kafka")]
    [TestCase("Brokers", "kafka")]
    [TestCase("kraft", "combined")]
    [TestCase("controler", "controllers")]
    [TestCase("banana", null)]
    public void ARoleIsKnownByItsOtherNames(string given, string? meant) => Assert.That(NearMiss.Of(given, Roles), Is.EqualTo(meant));

    [TestCase("replication-factor", "replication")]
    [TestCase("replicas", "replication")]
    [TestCase("min-insync-replicas", "min.insync.replicas")]
    [TestCase("minIsr", "min.insync.replicas")]
    [TestCase("partition", "partitions")]
    public void SoIsAKeyOfATopic(string given, string meant) => Assert.That(NearMiss.Of(given, OfTopics), Is.EqualTo(meant));

    [TestCase("ticktime", "tickTime")]
    [TestCase("KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE", "unclean.leader.election.enable")]
    [TestCase("KAFKA_CFG_LOG_DIRS", "log.dirs")]
    [TestCase("unclean.leader.election.enabled", "unclean.leader.election.enable")]
    [TestCase("replica.lag.time.ms", "replica.lag.time.max.ms")]
    [TestCase("message.timeout", "message.timeout.ms")]
    [TestCase("linger", "linger.ms")]
    [TestCase("zookeeper.tickTime", "tickTime")]
    [TestCase("sasl.password", null)]
    public void ASettingIsKnownByItsWords(string given, string? meant) => Assert.That(NearMiss.Of(given, Settings), Is.EqualTo(meant));
}
