using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>A folder has one cluster from all its layers, or several alternatives. Other files change nothing.</summary>
internal sealed class LayerTests
{
    private const string Apache = "image: 'apache/kafka:3.9.2'";
    private const string Base = $"kraft: {{ enabled: true }}\ncontroller: {{ replicaCount: 1 }}\nextraConfig: {Offsets}=1";
    private const string Overlay = "controller: { replicaCount: 3 }";

    private const string Module = $$"""
        variable "nodes" {}
        resource "aws_msk_configuration" "own" { server_properties = "min.insync.replicas=3" }
        resource "aws_msk_cluster" "shop" {
          number_of_broker_nodes = var.nodes
          configuration_info { arn = aws_msk_configuration.own.arn }
        }
        """;

    private static IEnumerable<TestCaseData> Unrelated =>
    [
        new("monitoring/rules.yaml", "alerts:\n  - text: Kafka: down"),
        new("haproxy.cfg", "backend kafka\n    balance: a: b\n    server one node1:9092"),
        new("logs/server.log.2026-03-04-05", "min.insync.replicas = 3"),
        new("startup.txt", "[2026-03-04 05:06:07,008] INFO KafkaConfig values:\n\tmin.insync.replicas = 3"),
        new("locale/fr.json", """{ "broker": { "label": "Courtier" } }"""),
        new("operator-values.yaml", "# For the Kafka operator\nreplicas: 1"),
        new("charts/ui/values.yaml", "replicaCount: 1\nimage: { repository: provectuslabs/kafka-ui, tag: 3.1.0 }"),
        new("charts/search/values.yaml", "replicaCount: 2\nzookeeper: { enabled: true }"),
        new("app.properties", "zookeeper.connect=z1:2181\nretries=4"),
        new("app.ini", "[kafka]\nservers = node1:9092"),
        new("roles/zk/templates/zoo.cfg", "tickTime={{ tick }}\ndataDir=/data\nclientPort=2181"),
        new("src/test/resources/broker.properties", $"broker.id=1\nlog.dirs=/tmp\n{Offsets}=1"),
        new("resilience/old.yaml", "zones: { a: { combined: 1 } }\nkafka: { version: 3.6.0, settings: { min.insync.replicas: 3 } }"),
    ];

    [TestCase("transactionStateLogReplicationFactor: 3")]
    [TestCase("transactionStateLogMinIsr: 2")]
    public void Values_WhoseOnlyKeyOfKafkaIsForTransactions_AreFoundWithTheirOverlay(string line)
    {
        var found = OfFolder(
            ThreeSites,
            ("values.yaml", $"replicaCount: 3\nzookeeper: {{ replicaCount: 3 }}\n{line}"),
            ("production.yaml", "offsetsTopicReplicationFactor: 2"));

        Assert.That(found.Topology.Brokers.Count(), Is.EqualTo(3));
        Assert.That(found.Setting("offsets.topic.replication.factor"), Is.EqualTo("2"));
    }

    [TestCase("values.yaml", "values-prod.yaml")]
    [TestCase("kafka/values.yaml", "kafka/envs/production/values.yaml")]
    [TestCase("base/values.yaml", "prod/values.yaml")]
    [TestCase("common.yaml", "prod.yaml")]
    public void Import_BaseValuesAndOverlay_AreMerged(string below, string top)
    {
        var found = OfFolder(ThreeSites, (below, Base), (top, Overlay));

        Assert.That(found.Zones, Is.EqualTo(OneCombinedInEachZone));
        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(found.Survival.Reasons.Single(), Does.EndWith("consumer groups stop."));
    }

    [TestCase("values-prod", 3, "1")]
    [TestCase("values-dev", 1, "3")]
    [TestCase("values", 1, "1")]
    public void Import_ChosenOverlay_HasItsBaseAndNotItsSibling(string name, int nodes, string offsets)
    {
        var found = Of(ThreeSites with { Cluster = name },
            ("values.yaml", Base), ("values-dev.yaml", $"extraConfig: {Offsets}=3"), ("values-prod.yaml", Overlay));

        Assert.That((found.Topology.Nodes.Count, found.Setting(Offsets), found.Unconfirmed.Count), Is.EqualTo((nodes, offsets, 0)));
    }

    [TestCase("values.yaml", "values-prod.yaml", "values-prod.yaml")]
    [TestCase("first.yaml", "second.yaml", "first.yaml second.yaml")]
    public void MustSurvive_FileThatMayBeTheBase_MakesItsValuesUnknown(string below, string top, string named)
    {
        var answers = ThreeSites with { Cluster = Path.GetFileNameWithoutExtension(top) };

        var found = OfPaths(answers, named.Split(' '), (below, Base), (top, $"kraft: {{ enabled: true }}\n{Overlay}"));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith($"{below}:3: {Offsets} was not used"));
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
    }

    [Test]
    public void MustSurvive_ValuesFarFromTheirChart_DoNotIgnoreItsOwn()
    {
        var found = OfFolder(ThreeSites with { Cluster = "prod" },
            ("charts/log/Chart.yaml", "name: log"), ("charts/log/values.yaml", Base),
            ("sites/prod/values.yaml", $"kraft: {{ enabled: true }}\n{Overlay}"));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith($"charts/log/values.yaml:3: {Offsets} was not used"));
    }

    [Test]
    public void Import_ValuesOfOtherChartsAndAMakefile_AreNoLayers()
    {
        var found = OfFolder(ThreeSites,
            ("kafka/values-prod.yaml", "kraft: { enabled: true }"),
            ("kafka/Makefile", "topics:\n\techo 'kind: KafkaTopic'\n"),
            ("cache/values-prod.yaml", "replicaCount: 1\nimage: { tag: 7.2.4 }"));

        Assert.That(found.Unconfirmed, Is.Empty);
    }

    [Test]
    public void Import_ValuesThatTerraformSets_AreUnconfirmed()
    {
        var found = OfFolder(ThreeSites, ("kafka-values.yaml", "kraft: { enabled: true }"), ("chart.tf", """
            resource "helm_release" "kafka" {
              set {
                name  = "controller.replicaCount"
                value = 2
              }
            }
            """));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith("chart.tf:4: controller.replicaCount was not used"));
    }

    [TestCase("patches: [{ path: smaller.yaml }]", 2, Answer.No)]
    [TestCase("patches: [{ target: { kind: KafkaNodePool }, patch: '[{ op: replace, path: /spec/replicas, value: 2 }]' }]",
        2, Answer.No)]
    [TestCase("patches: [{ target: { kind: KafkaNodePool }, patch: '[{ op: remove, path: /spec/roles/1 }]' }]", 3, Answer.Conditional)]
    [TestCase("patches: [{ target: { kind: Deployment }, patch: '[{ op: remove, path: /spec/paused }]' }]", 3, Answer.Yes)]
    [TestCase("patches: [{ path: missing.yaml }]", 3, Answer.Conditional)]
    public void MustSurvive_KustomizeOverlay_IsAppliedOrUnconfirmed(string patches, int nodes, Answer answer)
    {
        var found = OfPaths(ThreeSites, ["live"],
            ("base/kafka.yaml", StrimziPool()),
            ("base/kustomization.yaml", "resources: [kafka.yaml]"),
            ("live/kustomization.yaml", $"resources: [../base]\n{patches}"),
            ("live/smaller.yaml", patches.Contains("smaller", StringComparison.Ordinal)
                ? "{ apiVersion: kafka.strimzi.io/v1beta2, kind: KafkaNodePool, metadata: { name: all }, spec: { replicas: 2 } }"
                : ""));

        Assert.That((found.Topology.Nodes.Count, found.Survival.Answer), Is.EqualTo((nodes, answer)));
    }

    [TestCase("resources: [../base]\n\tpatches: [{ path: smaller.yaml }]")]
    [TestCase("resources: [../bases]\npatches: [{ path: smaller.yaml, target: { kind: KafkaNodePool } }]")]
    public void MustSurvive_OverlayThatCannotBeBuilt_DoesNotPassForItsBase(string overlay)
    {
        var found = OfFolder(ThreeSites,
            ("base/kafka.yaml", StrimziPool()), ("base/kustomization.yaml", "resources: [kafka.yaml]"),
            ("live/kustomization.yaml", overlay));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith("live/kustomization.yaml:"));
    }

    [TestCase("")]
    [TestCase("live")]
    public void Import_LocalModule_IsFollowed(string path)
    {
        var found = OfPaths(ThreeSites, [path],
            ("live/main.tf", "module \"log\" {\n  source = \"../parts/log\"\n  nodes = 6\n}"), ("parts/log/main.tf", Module));

        Assert.That((found.Topology.Brokers.Count(), found.Setting("min.insync.replicas")), Is.EqualTo((6, "3")));
        Assert.That(found.Unconfirmed, Is.Empty);
    }

    [TestCase("prod/kafka.yaml", "test/kafka.yaml")]
    [TestCase("prod.yaml", "test.yaml")]
    public void Import_ResourcesOfOneName_AreAlternatives(string production, string test)
    {
        (string, string)[] files = [(production, StrimziPool(nodes: "2")), (test, StrimziPool())];

        var (open, chosen) = (OfFolder(ThreeSites, files), OfFolder(ThreeSites with { Cluster = "test" }, files));

        Assert.That(open.Unconfirmed.Single(), Does.Contain("2 clusters: prod (2 brokers), test (3 brokers). This is prod"));
        Assert.That((open.Survival.Answer, chosen.Survival.Answer), Is.EqualTo((Answer.Conditional, Answer.Yes)));
    }

    [Test]
    public void Import_ComposeFileInAFolderForEachMachine_IsOneCluster()
    {
        var found = OfFolder(ThreeSites, FileForEachNode((id, zone) => ($"{zone}/compose.yaml", $$"""
            services:
              kafka:
                { {{Apache}}, environment: { KAFKA_NODE_ID: {{id}}, KAFKA_PROCESS_ROLES: "broker,controller",
                  KAFKA_CONTROLLER_QUORUM_VOTERS: "1@m1:9093,2@m2:9093,3@m3:9093" } }
            """)));

        Assert.That(found.Zones, Is.EqualTo(OneCombinedInEachZone));
        Assert.That(found.SurvivalOf(Unit.Machine).Answer, Is.EqualTo(Answer.Yes));
    }

    [Test]
    public void Import_BrokerForDevelopment_IsNoRival()
    {
        var found = OfFolder(ThreeSites,
            ("compose.yaml", $"services: {{ kafka: {{ {Apache} }} }}"), ("deploy/kafka.yaml", StrimziPool()));

        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Yes));
    }

    [Test]
    public void Import_FolderOfScripts_NamesTheirTopics()
    {
        var found = OfPaths(OnlySites, ["compose.yaml", "bin"],
            Compose(Apache), ("bin/setup.sh", "kafka-topics.sh --create --topic trail --replication-factor 1"));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith("bin/setup.sh:1: "));
    }

    [TestCaseSource(nameof(Unrelated))]
    public void MustSurvive_UnrelatedFile_ChangesNothing(string name, string text)
    {
        var found = OfFolder(ThreeSites, Compose(Apache), (name, text));

        Assert.That(found.Unconfirmed, Is.Empty);
        Assert.That(found.Result.Problems, Is.Empty);
        Assert.That(found.Result.Origins, Does.Not.ContainKey(Deciding.Cluster));
    }

    [Test]
    public void MustSurvive_BrokenLayer_DoesNotTell()
    {
        var found = OfFolder(ThreeSites, Compose(Apache), ("compose.override.yaml", "services:\n\tnode1: { scale: 0 }"));

        Assert.That(found.Unconfirmed.Single(), Does.StartWith("compose.override.yaml:2 may change this cluster"));
    }

    [TestCase("data.json", 0)]
    [TestCase("rendered.yaml", 1)]
    [Slow]
    public void Import_HugeFile_IsReadOnlyIfItHasAResource(string name, int topics)
    {
        var text = $"# Kafka\n{string.Concat(Enumerable.Repeat($"# {new string('x', 1000)}\n", 5000))}";

        var found = OfFolder(OnlySites, Strimzi(), (name, text + StrimziTopic("replicas: 1")));

        Assert.That(found.Topology.Topics.Select(topic => topic.Name), Has.Exactly(topics).EqualTo("carts"));
    }
}
