using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Importing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>No setting that a run gives its nodes may turn a failure into a pass.</summary>
internal sealed class OwnSettingTests
{
    private const string Wait = "zookeeper.connection.timeout.ms";
    private const string NoGroup = "rate: 10/s, consumers: 1";
    private const string Transactions = "rate: 10/s, transactions: 3";
    private const string Group = "producers: { shop: { rate: 10/s } }, consumers: { billing: { group: billing } }";

    // One that is added here needs its row in the manual, with the reason why it saves nobody.
    [Test]
    public void Defaults_ThatAreNotTheSoftwares_AreOnlyThese() => Assert.That(
        Defaults.Kafka.Concat(Defaults.ZooKeeper).Where(known => known.Ours != known.Theirs).Select(known => known.Name),
        Is.EquivalentTo((string[])
        [
            "auto.create.topics.enable", "log.cleaner.dedupe.buffer.size",
            "tickTime", "maxClientCnxns", "admin.enableServer", "4lw.commands.whitelist",
        ]));

    [TestCase("3.9.2", "", 18000)]
    [TestCase("2.4.1", "", 6000)]
    [TestCase("3.9.2", "zookeeper.session.timeout.ms: 7000", 7000)]
    [TestCase("3.9.2", $"zookeeper.session.timeout.ms: 7000, {Wait}: 90000", 90000)]
    public void Broker_ThatStartsAgain_WaitsForZooKeeperAsLongAsKafkaWould(string version, string settings, int milliseconds)
    {
        var topology = Read(settings, version: version).Topology;

        Assert.That(NodeConfiguration.SettingsOf(topology.Brokers.First(), topology)[Wait], Is.EqualTo($"{milliseconds}"));
    }

    [Test, Slow]
    public void Import_OfAWaitForZooKeeper_KeepsIt()
    {
        var files = Enumerable.Range(1, 3).Select(id =>
            ($"kafka{id}.properties", $"broker.id={id}\nzookeeper.connect=zk1:2181,zk2:2181,zk3:2181\n{Wait}=7000\n"));

        var topology = Imported.Of(Imported.ThreeSites, [.. files]).FirstRun.Read.Required.Topology;

        Assert.That(NodeConfiguration.SettingsOf(topology.Brokers.First(), topology)[Wait], Is.EqualTo("7000"));
    }

    [TestCase("2", "", Group, "offsets.topic.replication.factor=2.")]
    [TestCase("1", "", Transactions, "had transaction.state.log.replication.factor=1, transaction.state.log.min.isr=1.")]
    public void Default_ThatARunHasLoweredAndUsed_IsNamed(string brokers, string settings, string load, string named) =>
        Assert.That(RunLimits.OfDefaults(Read(settings, brokers, load)), Has.One.Contains(named));

    [TestCase("3", "", Group)]
    [TestCase("2", "", NoGroup)]
    [TestCase("2", "offsets.topic.replication.factor: 2", Group)]
    public void Default_ThatIsStatedOrDoesNotMatter_IsNotNamed(string brokers, string settings, string load) =>
        Assert.That(RunLimits.OfDefaults(Read(settings, brokers, load)), Is.Empty);

    [TestCase("", 1)]
    [TestCase("log.cleaner.dedupe.buffer.size: 2000000", 0)]
    public void SmallBuffer_InAHeapThatIsStated_IsNamedUnlessItIsStatedToo(string settings, int sentences) => Assert.That(
        RunLimits.OfDefaults(Read(settings, version: "3.9.2, heap: 128MiB")),
        Has.Exactly(sentences).Contains("log.cleaner.dedupe.buffer.size"));

    internal static Scenario Read(string settings = "", string brokers = "1", string load = NoGroup, string version = "3.9.2") =>
        ScenarioReader.ReadText(TextOf(settings, brokers, load, version), "own.yaml").Required;

    private static string TextOf(string settings, string brokers, string load, string version) =>
        $$"""
        question: Is anybody saved?
        topology:
          zones: { a: { zookeeper: 1, kafka: {{brokers}} } }
          zookeeper: { version: 3.9.4 }
          kafka: { version: {{version}}, metadata: zookeeper, settings: { {{settings}} } }
          topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        load: { {{load}} }
        steps: [{ after: 1s, restart: { node: kafka-a-1 } }]
        """;
}
