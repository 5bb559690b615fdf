using System.Text.Json.Nodes;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Localhost;

/// <summary>The projects have the form that <c>docker compose config</c> prints.</summary>
internal sealed class ComposeStackTests
{
    private const string Shop = """
        "zk": { "image": "confluentinc/cp-zookeeper:7.5.1", "environment": { "ZOOKEEPER_CLIENT_PORT": "2181" },
                "ports": [{ "target": 2181, "published": "22181" }, { "target": 8080, "published": "8080" }] },
        "bus": {
          "image": "confluentinc/cp-kafka:7.5.1",
          "environment": {
            "KAFKA_ZOOKEEPER_CONNECT": "zk:2181", "KAFKA_JMX_PORT": "9101",
            "KAFKA_ADVERTISED_LISTENERS": "IN://bus:9092,OUT://localhost:7000"
          },
          "ports": [
            { "target": 9092, "published": "9092" }, { "target": 9101, "published": "9101" },
            { "target": 7000, "published": "7000" }
          ]
        },
        "topics": { "image": "confluentinc/cp-kafka:7.5.1", "entrypoint": ["sh", "/topics.sh"] },
        "shell": { "image": "confluentinc/cp-kafka:7.5.1", "command": ["sleep", "infinity"] },
        "idle": { "image": "redis", "deploy": { "replicas": 0 } },
        "db": {
          "image": "postgres",
          "ports": [
            { "host_ip": "0.0.0.0", "target": 5432, "published": "15432" }, { "host_ip": "::", "target": 5432, "published": "15432" },
            { "target": 80 }, { "target": 81, "published": "8000-8010" }, { "target": 53, "published": "53", "protocol": "udp" }
          ]
        }
        """;

    [Test]
    public void Stack_WithBrokerAndJobs_ReplacesOnlyTheServers()
    {
        var stack = Read(Shop);

        Assert.That(stack.Replaced.Select(entry => entry.Name), Is.EqualTo(["zk", "bus"]));
        Assert.That(stack.Started.Select(entry => entry.Name), Is.EqualTo(["topics", "shell", "db"]));
        Assert.That(stack.SetUpJobs.Select(entry => entry.Name), Is.EqualTo(["topics"]));
    }

    [Test]
    public void Ports_OfTheFile_AreSortedByWhatAnswersThere()
    {
        var stack = Read(Shop);

        Assert.That(stack.Ports.OfKafka.Select(port => port.Number), Is.EqualTo([7000, 9092]));
        Assert.That(stack.Ports.OfZooKeeper.Select(port => port.Number), Is.EqualTo([22181]));
        Assert.That(
            stack.Ports.OfServices.Select(port => (port.Number, port.Target, port.IsTcp)),
            Is.EqualTo([(15432, 5432, true), (0, 80, true), (8000, 81, true), (53, 53, false)]));
    }

    [TestCase("""
        "image": "bitnami/kafka:3.7", "environment": { "KAFKA_CFG_LISTENERS": "A://:9094,CONTROLLER://:9093" },
        "ports": [{ "target": 9093, "published": "9093" }, { "target": 9094, "published": "9094" }]
        """, 9094)]
    [TestCase("""
        "image": "apache/kafka", "ports": [{ "target": 9092, "published": "19000" }]
        """, 19000)]
    [TestCase("""
        "image": "redpandadata/redpanda",
        "command": ["redpanda", "start", "--advertise-kafka-addr", "in://k:9092,out://localhost:7001"],
        "ports": [{ "target": 18082, "published": "18082" }, { "target": 7001, "published": "7001" }]
        """, 7001)]
    public void KafkaPorts_OfOtherImages_AreThoseOfClients(string broker, int port) =>
        Assert.That(Read($$""" "k": { {{broker}} }""").Ports.OfKafka.Select(found => found.Number), Is.EqualTo([port]));

    [Test]
    public void Stack_WithARiskyService_NeedsConsentOnlyForWhatStarts()
    {
        const string Services = """
            "k": { "image": "apache/kafka", "network_mode": "host" }, "tool": { "image": "busybox", "privileged": true }
            """;

        var refusal = Assert.Throws<EnvironmentException>(() => Read(Services));

        Assert.That(refusal!.Seen, Is.EqualTo("tool has privileged"));
        Assert.That(Read(Services, ServiceConsent.Privileged).Started, Has.Count.EqualTo(1));
    }

    [TestCase("apache/kafka:4.3.1", false, "4.3.1", null)]
    [TestCase("apache/kafka:latest", false, null, "names no release")]
    [TestCase("redpandadata/redpanda:v24.2.1", false, null, "names no release")]
    [TestCase("confluentinc/cp-kafka:7.5.1", true, "3.5.2", "Confluent 7.5.1 is Kafka 3.5")]
    [TestCase("wurstmeister/kafka:2.11-1.1.1", true, null, "too old")]
    [TestCase("bitnami/kafka:3.1.0", false, null, "KRaft was not ready")]
    public void Broker_ByItsImage_GivesReleaseAndMode(string image, bool hasZooKeeper, string? version, string? remark)
    {
        var setting = hasZooKeeper ? """ "KAFKA_ZOOKEEPER_CONNECT": "zk:2181" """ : "";
        var zooKeeper = hasZooKeeper ? """, "zk": { "image": "zookeeper:3.8" }""" : "";

        var broker = ReplacedBroker.Read(Read($$""" "k": { "image": "{{image}}", "environment": { {{setting}} } }{{zooKeeper}}"""))!;

        Assert.That((broker.Mode == MetadataMode.KRaft, broker.Version), Is.EqualTo((!hasZooKeeper, version)));
        Assert.That(broker.Remark, remark is null ? Is.Null : Does.Contain(remark));
    }

    [TestCase("3.9.2", MetadataMode.ZooKeeper)]
    [TestCase("4.3.1", null)]
    public void Broker_UnderAnAskedRelease_KeepsOnlyAModeThatFits(string asked, MetadataMode? mode)
    {
        var broker = ReplacedBroker.Read(Read(Shop))!.Under([new(NodeKind.Kafka, asked)]);

        Assert.That((broker.Mode, broker.Version ?? broker.Remark), Is.EqualTo((mode, (string?)null)));
    }

    internal static ComposeStack Read(string services, params ServiceConsent[] allowed) =>
        new(ComposeModel.Survey(JsonNode.Parse($$"""{ "services": { {{services}} } }""")!.AsObject()), ["/team/compose.yml"], allowed);
}
