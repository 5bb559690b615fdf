using KafkaChaos.Tests.Importing;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Commands.UpgradeReadinessTests;

namespace KafkaChaos.Tests.Commands;

internal sealed class VendorUpgradeTests
{
    private const string Strimzi = """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: { name: shop }
        spec:
          kafka: { version: 3.9.0, replicas: 3, config: { log.message.format.version: "2.8" } }
          zookeeper: { replicas: 3 }
        """;

    private const string Public = "connectivity_info {\npublic_access {\ntype = \"SERVICE_PROVIDED_EIPS\"\n}\n}";

    [Test]
    public void Strimzi_ItsFiles_GetTheStepsOfItsManual()
    {
        var plan = PlanOf("kafka.yaml", Strimzi);

        var stages = plan.Stages.ToLookup(stage => stage.Work);
        Assert.That(plan.Answer, Has.One.Contains("https://strimzi.io/docs/"));
        Assert.That(stages[UpgradeWork.Bridge].Single().Back, Does.Match("=rollback.*volume claims.*=disabled"));
        Assert.That(stages[UpgradeWork.End].Single().Do, Does.Contain("KRaftPostMigration"));
        Assert.That(stages[UpgradeWork.Software].Select(stage => stage.To),
            Is.EqualTo("4.0.0 4.1.1 4.2.0 4.3.1".Split(' ')));
        Assert.That(stages[UpgradeWork.Software].Last().Do,
            Does.StartWith("Set spec.kafka.metadataVersion to \"4.2\""));
        Assert.That(plan.Obstacles.Select(obstacle => obstacle.Source), Has.One.EqualTo("KAFKA-20322"));
        Assert.That(TextOf(plan), Does.Contain("Kubernetes 1.30"));
        Assert.That(stages[UpgradeWork.Resources], Has.Exactly(2).Items);
    }

    [Test]
    public void Strimzi_WhatTheOperatorRefuses_IsInTheWayUntilItIsFixed()
    {
        var corrected = Strimzi.Replace("2.8", "3.9", StringComparison.Ordinal)
            .Replace("shop", "shop, annotations: { strimzi.io/node-pools: enabled }", StringComparison.Ordinal);

        var places = PlanOf("kafka.yaml", Strimzi).Obstacles.Where(Decides).Select(obstacle => obstacle.Place);

        Assert.That(string.Join(' ', places), Is.EqualTo("kafka.yaml:3 kafka.yaml:5"));
        Assert.That(PlanOf("kafka.yaml", corrected).Obstacles.Where(Decides), Is.Empty);
    }

    [TestCase("kafka.t3.small", "", "on kafka.t3.small")]
    [TestCase("kafka.m5.large", Public, "public access")]
    [TestCase("kafka.m5.large", "", null)]
    public void Msk_WhatAmazonRefuses_IsInTheWay(string size, string access, string? refused)
    {
        var plan = PlanOf("main.tf", $$"""
            variable "size" { default = "{{size}}" }
            resource "aws_msk_cluster" "events" {
              kafka_version = "3.6.0"
              number_of_broker_nodes = 3
              broker_node_group_info {
                instance_type = var.size
                {{access}}
              }
              open_monitoring {
                prometheus {
                  jmx_exporter { enabled_in_broker = true }
                }
              }
            }
            """);

        Assert.That(plan.Answer, Has.One.Contains("https://docs.aws.amazon.com/"));
        Assert.That(plan.Obstacles.SingleOrDefault(Decides)?.What, refused is null ? Is.Null : Does.Contain(refused));
    }

    [Test]
    public void Msk_SmallBrokersInCloudFormation_AreInTheWay() => Assert.That(
        PlanOf("msk.yaml", """
            Resources:
              Events:
                Type: AWS::MSK::Cluster
                Properties:
                  KafkaVersion: 3.6.0
                  NumberOfBrokerNodes: 3
                  BrokerNodeGroupInfo: { InstanceType: kafka.t3.small }
            """).Obstacles.Single(Decides).Place,
        Is.EqualTo("msk.yaml:7"));

    private static UpgradePlan PlanOf(string name, string text)
    {
        var topology = Imported.Of(Imported.ThreeSites, (name, text)).Topology;
        return UpgradePlan.Of("team", topology, "4.3.1", UpgradePlatform.Of(topology));
    }
}
