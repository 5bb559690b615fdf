using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;

namespace KafkaChaos.Tests.Importing;

/// <summary>The gate judges or names the topics and acks of applications that have no broker's address.</summary>
internal sealed class ClientFileTests
{
    private const string Spring = "spring.kafka.bootstrap-servers=localhost:19092\nspring.kafka.producer.acks=1\n";

    private static readonly ClusterInFormats Cluster = new(3, "bus");

    private static readonly string Publishing = string.Join(
        "    ports: ['19092:9092']\n    environment:", NodeFactTests.TextOf(Cluster, "Compose").Split("    environment:", 2));

    [TestCase("app/application.properties", Spring)]
    [TestCase("app/Send.java", "put(SERVERS, \"localhost:19092\");\nput(ProducerConfig.ACKS_CONFIG, \"1\");")]
    [TestCase("app/Send.cs", "Produce(\"orders\");\nconfig.Acks = Acks.Leader;")]
    [TestCase("app/send.go", "dial(\"bus-1:9092\")\nconfig.RequiredAcks = sarama.WaitForLocal")]
    public void Gate_WeakAcksInATiedFile_IsInDoubtUntilTheOptionAnswers(string name, string text)
    {
        (string, string)[] files = [("compose.yaml", Publishing), (name, text)];

        Assert.That(OfFolder(ThreeSites, files).Unconfirmed, Has.One.StartWith($"{name}:2: "));
        Assert.That(OfFolder(ThreeSites with { HasAcks = true }, files).Unconfirmed, Is.Empty);
    }

    [TestCase("app/setup.py", "import os\nNewTopic('orders-retry', replication_factor=1)")]
    [TestCase("app/send.py", "import os\nKafkaProducer(acks=0).send(topic)")]
    [TestCase("config/topics.yaml", "- name: others\n  replication_factor: 1")]
    [TestCase("app/application.properties", "servers=localhost:29092\nacks=1")]
    public void Gate_DeclarationThatNothingTies_PassesAndNamesIt(string name, string text)
    {
        var gate = OfFolder(ThreeSites, ("compose.yaml", Publishing), (name, text)).Survival;

        Assert.That(gate.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(gate.Caveats, Has.One.Contain($"{name}:2 are left out"));
    }

    [TestCase("app/send.py", "# acks=1\nsend('orders', snacks=1, acks='all')")]
    [TestCase("app/tests/send.py", "send('orders', acks=1)")]
    [TestCase("app/SendTests.cs", "new NewTopic(\"orders\", replicationFactor: 1);")]
    public void Gate_FileWithoutHarmOrOfATest_PassesWithoutAWord(string name, string text)
    {
        var gate = OfFolder(ThreeSites, ("compose.yaml", Publishing), (name, text)).Survival;

        Assert.That(gate.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(gate.Caveats, Is.Empty);
    }

    [Test]
    public void Gate_KnownTopicAtThePortOfAnotherCluster_Passes()
    {
        var cluster = NodeFactTests.TextOf(Cluster, "Strimzi");
        (string, string)[] files =
            [("k8s/cluster.yaml", cluster), ("compose.yaml", Publishing), ("app/application.properties", $"{Spring}topic=orders")];

        Assert.That(OfFolder(ThreeSites with { Cluster = "bus" }, files).Survival.Answer, Is.EqualTo(Answer.Yes));
    }
}
