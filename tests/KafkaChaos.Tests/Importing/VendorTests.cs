using System.Reflection;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>What images, charts, playbooks and Amazon set by themselves, and how they read what they are told.</summary>
internal sealed class VendorTests
{
    private const string NewChart = "controller: { replicaCount: 3, controllerOnly: true }\nbroker: { replicaCount: 6 }\n";

    [TestCase("bitnami/kafka:3.7.1", "KAFKA_CFG_", "issue 45043")]
    [TestCase("registry.example.com/mirror/kafka:3.7.1", "KAFKA_CFG_", "issue 45043")]
    [TestCase("wurstmeister/kafka:2.13-3.7.1", "KAFKA_", "issue 314")]
    public void Import_ImageWithOneReplicaOfOffsets_ConsumerGroupsStop(string image, string prefix, string source)
    {
        var found = Of(ThreeSites, Compose($"image: '{image}'", prefix: prefix));

        Assert.That(found.Setting(Offsets), Is.EqualTo("1"));
        Assert.That(found.Remarks, Has.One.Contains($"{Offsets}=1").And.One.Contains(source));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.No));
        Assert.That(found.Survival.Reasons[0], Does.Contain("consumer groups stop"));
    }

    [TestCase("confluentinc/cp-kafka:7.7.1", "KAFKA_", "")]
    [TestCase("apache/kafka:3.9.2", "KAFKA_", "")]
    [TestCase("bitnami/kafka:3.7.1", "KAFKA_CFG_",
        ", KAFKA_CFG_OFFSETS_TOPIC_REPLICATION_FACTOR: 3, KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 3")]
    [TestCase("team/kafka:3.7.1", "KAFKA_",
        ", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3, KAFKA_MIN_INSYNC_REPLICAS: 2, KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: false")]
    public void Import_ThreeReplicasOfOffsets_Survives(string image, string prefix, string variables) =>
        Assert.That(Of(ThreeSites, Compose($"image: '{image}'", variables, prefix)).Survival.Answer, Is.EqualTo(Answer.Yes));

    [Test]
    public void Import_UnknownImage_IsOfferedAndItsDefaultsAreUnconfirmed()
    {
        var found = Of(ThreeSites, Compose("image: 'team/kafka:3.7.1'"));

        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
        Assert.That(found.Unconfirmed.Single(), Does.Contain("the image team/kafka:3.7.1"));
        Assert.That(found.Remarks, Has.One.Contains("add image: \"team/kafka:3.7.1\" under kafka"));
        Assert.That(found.Remarks, Has.One.EndsWith("In a suite, name that file under topologies."));
        Assert.That(found.Topology.Kafka!.TeamImage, Is.Null);
    }

    [Test]
    public void Import_BitnamiVariableWithoutItsPrefix_IsNotTakenButNamed()
    {
        var found = Of(ThreeSites, Compose("image: 'bitnami/kafka:3.7.1'", ", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3", "KAFKA_CFG_"));

        Assert.That(found.Setting(Offsets), Is.EqualTo("1"));
        Assert.That(found.Unconfirmed.Single(), Does.Contain("KAFKA_CFG_").And.Contain(Offsets));
    }

    [TestCase("replicaCount: 3\nzookeeper: { replicaCount: 3 }\nminInsyncReplicas: 2", "1")]
    [TestCase("replicaCount: 3\nzookeeper: { replicaCount: 3 }\noffsetsTopicReplicationFactor: 2", "2")]
    [TestCase(NewChart + "offsetsTopicReplicationFactor: 2", null)]
    [TestCase(NewChart + $"extraConfigYaml: {{ {Offsets}: 2 }}", "2")]
    public void Import_BitnamiValues_HaveTheEffectOfTheirChart(string values, string? offsets)
    {
        var found = Of(ThreeSites, ("values.yaml", values));

        Assert.That(found.Setting(Offsets), Is.EqualTo(offsets));
        Assert.That(found.Setting("min.insync.replicas"), Is.Null);
    }

    [TestCase("brokerRackAssignment: ''", Answer.No)]
    [TestCase("brokerRackAwareness: { enabled: false }", Answer.No)]
    [TestCase("brokerRackAssignment: aws-az", Answer.Yes)]
    public void Import_RackValueOfChart_CountsOnlyIfSet(string value, Answer survives)
    {
        var found = Of(ThreeSites, ("values.yaml", NewChart + value));

        Assert.That(found.Topology.Kafka!.Racks, Is.EqualTo(survives == Answer.Yes));
        Assert.That(found.Survival.Answer, Is.EqualTo(survives));
    }

    [TestCase("", "true", "Acknowledged records can be lost")]
    [TestCase("configuration_info { arn = aws_msk_configuration.own.arn }", "false", "Amazon runs the voters")]
    public void Import_Msk_HasUncleanElectionsUnlessTurnedOff(string configuration, string unclean, string reason)
    {
        var found = Of(ThreeSites, ("msk.tf", $$"""
            variable "risky" { default = false }
            resource "aws_msk_configuration" "own" {
              server_properties = <<-END
                {{Unclean}} = ${var.risky}
              END
            }
            resource "aws_msk_cluster" "shop" {
              kafka_version = "3.6.0"
              number_of_broker_nodes = 3
              {{configuration}}
            }
            """));

        Assert.That(found.Setting(Unclean), Is.EqualTo(unclean));
        Assert.That(found.Survival.Verdict("it", Unit.Domain), Does.Contain(reason));
    }

    [TestCase("cloudposse/msk-apache-kafka-cluster/aws", 0)]
    [TestCase("../elsewhere", 1)]
    public void Import_MskModule_CountsBrokersByZoneAndReadsProperties(string source, int unread)
    {
        var found = Of(OnlySites, ("main.tf", $$"""
            locals { common = { "num.partitions" = 12 } }
            module "shop" {
              source = "{{source}}"
              kafka_version = "3.5.1"
              broker_per_zone = 3
              subnet_ids = [var.one, var.two, var.three]
              properties = merge(local.common, { "min.insync.replicas" = "1" })
            }
            """));

        Assert.That(found.Topology.Brokers.CountBy(broker => broker.Zone).Select(zone => zone.Value), Is.EqualTo((int[])[3, 3, 3]));
        Assert.That(found.Topology.Topics.Select(topic => (topic.Partitions, topic.Replication, topic.MinInsyncReplicas)), Is.EqualTo(new[] { (12, 3, 1) }));
        Assert.That(found.Unconfirmed, Has.Count.EqualTo(unread).And.All.Contains("../elsewhere was not read"));
    }

    [TestCase("file(\"${path.module}/conf/msk.properties\")", "1")]
    [TestCase("data.template_file.msk.rendered", null)]
    public void Import_MskConfigurationElsewhere_IsReadOrUnconfirmed(string expression, string? minimum)
    {
        var found = OfFolder(ThreeSites, ("conf/msk.properties", minimum is null ? "" : "min.insync.replicas=1"), ("msk.tf", $$"""
            resource "aws_msk_configuration" "own" {
              server_properties = {{expression}}
            }
            resource "aws_msk_cluster" "shop" {
              number_of_broker_nodes = 3
              configuration_info { arn = aws_msk_configuration.own.arn }
            }
            """));

        Assert.That(found.Setting("min.insync.replicas"), Is.EqualTo(minimum ?? "2"));
        Assert.That(found.Unconfirmed, Has.Count.EqualTo(minimum is null ? 1 : 0));
    }

    [Test]
    public void Import_ConfluentInventory_MergesTheMapsOfGroupsAndHosts()
    {
        var found = Of(ThreeSites with { Version = "3.9.2" }, ("hosts.yml", $$"""
            kafka_controller: { hosts: { m1: , m2: , m3: } }
            kafka_broker:
              vars:
                kafka_broker_custom_properties: { default.replication.factor: 3, min.insync.replicas: 2 }
              hosts:
            {{ForEachNode((id, zone) => $"    m{id}: {{ kafka_broker_custom_properties: {{ broker.rack: {zone} }} }}\n")}}
            """));

        Assert.That((found.Setting("default.replication.factor"), found.Setting("min.insync.replicas")), Is.EqualTo(("3", "2")));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    [Test]
    public void Import_ConfluentZooKeeperGroupsAndWeights_DecideTheQuorum()
    {
        var servers = string.Join(';', Enumerable.Range(1, 6).Select(id => $"zk{id}:2888:3888"));
        var services = Enumerable.Range(1, 6).Select(id => $$"""
              zk{{id}}:
                image: confluentinc/cp-zookeeper:7.5.0
                environment: { ZOOKEEPER_SERVER_ID: {{id}}, ZOOKEEPER_SERVERS: "{{servers}}", ZOOKEEPER_GROUPS: "1:2:3;4:5:6", ZOOKEEPER_WEIGHTS: "1;1;1;1;3;1" }
                deploy: { placement: { constraints: [node.labels.zone == {{"aabbcc"[id - 1]}}] } }

            """);

        var found = Of(OnlySites, ("compose.yaml", "services:\n" + string.Concat(services)));

        Assert.That(found.Topology.ZooKeeper!.Groups.Select(group => group.Members.Count), Is.EqualTo((int[])[3, 3]));
        Assert.That(found.Topology.ZooKeeper.Weights, Is.EquivalentTo(new Dictionary<string, int> { ["zk5"] = 3 }));
        Assert.That(found.Survival.Reasons.Single(), Is.EqualTo("You can't lose site a or site c: the quorum is lost."));
    }

    [Test]
    public void Manual_EachVendor_HasItsDefaultsAndSource()
    {
        var rows = File.ReadAllLines(Path.Combine(Repository.Root, "docs", "import-rules.md"));
        var vendors = typeof(Vendor).GetProperties(BindingFlags.Public | BindingFlags.Static).Select(property => (Vendor)property.GetValue(null)!);

        var missing = vendors.Where(vendor => !rows.Any(row => row.Contains(vendor.Name, StringComparison.Ordinal)
            && row.Contains(vendor.Source, StringComparison.Ordinal)
            && vendor.Defaults.All(setting => row.Contains($"`{setting.Name}={setting.Value}`", StringComparison.Ordinal))));

        Assert.That(missing.Select(vendor => vendor.Name), Is.Empty);
    }
}
