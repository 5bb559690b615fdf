using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.Imported;
using static KafkaChaos.Tests.Importing.TeamFiles;

namespace KafkaChaos.Tests.Importing;

/// <summary>A gate says yes or no only if no unknown value could change that, and the answer comes first.</summary>
internal sealed class UnknownValueTests
{
    private const string Apache = "image: 'apache/kafka:3.9.2'";
    private const string Minimum = "min.insync.replicas";

    [TestCase(", KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'", "orders:6:3", Answer.Conditional)]
    [TestCase(", KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'", "orders:6:1", Answer.No)]
    [TestCase(", KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'", "orders:6:2", Answer.No)]
    [TestCase(", KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'", "orders:6:3:3", Answer.No)]
    [TestCase(", KAFKA_DEFAULT_REPLICATION_FACTOR: '${COPIES}'", "orders:6", Answer.Conditional)]
    [TestCase(", KAFKA_DEFAULT_REPLICATION_FACTOR: '${COPIES}'", "orders:6:2:2", Answer.No)]
    [TestCase(", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1, KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'", "orders:6:3", Answer.No)]
    public void MustSurvive_SettingWithoutAValue_FailsOnlyIfEveryValueDoes(string variables, string topic, Answer answer) =>
        Assert.That(Of(ThreeSites with { Topics = [topic] }, Compose(Apache, variables)).Survival.Answer, Is.EqualTo(answer));

    [Test]
    public void MustSurvive_CertainAndGuessedHarm_NamesOnlyTheCertainOne()
    {
        var file = Compose(Apache, ", KAFKA_MIN_INSYNC_REPLICAS: '${LEAST}'");

        var found = Of(ThreeSites with { Topics = ["orders:6:3", "audit:6:1"] }, file);

        Assert.That(found.Survival.Reasons.Single(), Does.Contain("audit").And.Not.Contain("orders"));
    }

    [Test]
    public void MustSurvive_QuorumLostWithUnknownSettings_Fails()
    {
        var found = Of(ThreeSites, Strimzi(zooKeepers: "2", config: $"{Minimum}: '${{LEAST}}'"));

        Assert.That(found.Survival.Reasons.Single(), Is.EqualTo("You can't lose site a or site b: the quorum is lost."));
    }

    [Test]
    public void Plan_MadeUpTopic_HasTheClustersMinimum()
    {
        var found = Of(OnlySites, ("values.yaml", "kraft: { enabled: true }"));

        Assert.That(found.Topology.Topics.Single().MinInsyncReplicas, Is.EqualTo(1));
        Assert.That(found.Brief[1], Does.StartWith("Acknowledged records can be lost"));
        Assert.That(found.Survival.Reasons, Is.EqualTo((string[])["Unknown: topics."]));
    }

    [TestCase("local.copies - 1", "2", Answer.Yes)]
    [TestCase("floor(local.copies / 2) + 1", null, Answer.Conditional)]
    public void MustSurvive_MskWithAComputedMinimum_TellsIfItIsKnown(string expression, string? minimum, Answer answer)
    {
        var found = Of(ThreeSites with { Topics = ["orders:6:3"] }, ("msk.tf", $$"""
            locals { copies = 3 }
            resource "aws_msk_configuration" "own" { server_properties = "{{Unclean}}=false\n{{Minimum}}=${{{expression}}}" }
            resource "aws_msk_cluster" "shop" {
              number_of_broker_nodes = 3
              configuration_info { arn = aws_msk_configuration.own.arn }
            }
            """));

        Assert.That((found.Setting(Minimum), found.Survival.Answer), Is.EqualTo((minimum, answer)));
        Assert.That(found.Survival.Reasons, Has.None.Contains("survives"));
    }

    [Test]
    public void Plan_MskWithTwoBrokers_KeepsItsConsumerGroups()
    {
        var found = Of(OnlySites, ("msk.tf", "resource \"aws_msk_cluster\" \"shop\" { number_of_broker_nodes = 2 }"));

        Assert.That(found.Plan.Rows.Select(row => row.Groups!.Answer), Is.All.EqualTo(Answer.Yes));
    }

    [TestCase("${file:/mnt/rules:stretch}", "can't be read", 0)]
    [TestCase("{version: 2, replicas: [RACKS], observers: [{count: 1, constraints: {rack: east}}]}", "promotes observers", 1)]
    public void MustSurvive_PlacementConstraintsThatThePlanCannotFollow_DoesNotTell(string constraints, string named, int observers)
    {
        const string Racks = "{count: 2, constraints: {rack: east}}, {count: 2, constraints: {rack: west}}";
        var settings = $"{Minimum}=3\n{Offsets}=4\ndefault.replication.factor=4\nconfluent.offsets.topic.placement.constraints=x\n"
            + $"confluent.log.placement.constraints={constraints.Replace("RACKS", Racks, StringComparison.Ordinal)}\n";
        var brokers = Enumerable.Range(1, 6).Select(id => ($"b{id}.properties",
            $"broker.id={id}\nbroker.rack={(id > 3 ? "west" : "east")}\nzookeeper.connect=z1:2181,z2:2181,z3:2181\n{settings}"));
        var answers = ThreeSites with { Zones = ["z1=east", "z2=west", "z3=north"], ZooKeepers = 3, Topics = ["orders:6"] };

        var found = Of(answers, [.. brokers]);

        var topic = found.Topology.Topics.Single();
        Assert.That(found.Survival.Answer, Is.EqualTo(Answer.Conditional));
        Assert.That(found.Unconfirmed, Has.One.Contains(named).And.One.Contains("__consumer_offsets"));
        Assert.That(topic.Observers, Has.Count.EqualTo(6 * observers));
        Assert.That(topic.Observers.Zip(topic.Placement ?? []).SelectMany(row => row.First.Intersect(row.Second)), Is.Empty);
    }

    [Test]
    public void Import_ConfluentsOperatorWithoutAMinimum_IsUnconfirmed()
    {
        var found = Of(ThreeSites with { ZooKeepers = 3, Topics = ["orders:6:3"] },
            ("kafka.yaml", "{ apiVersion: platform.confluent.io/v1beta1, kind: Kafka, spec: { replicas: 3 } }"));

        Assert.That((found.Topology.UnconfirmedValues, found.Survival.Answer), Is.EqualTo((Deciding.Minimum, Answer.Conditional)));
    }

    [Test]
    public void Import_ReleaseOfZooKeeperInAnInventory_IsNoSetting()
    {
        var found = Of(ThreeSites, ("hosts", "[kafka]\nm[1:3]\n[zookeeper]\nz[1:3] zookeeper_version=3.8.4"));

        Assert.That((found.Topology.ZooKeeper!.Version, found.Topology.Deployment.IsDynamic), Is.EqualTo(("3.8.4", (bool?)null)));
        Assert.That(found.Topology.ZooKeeper.Settings, Is.Empty);
    }

    [Test]
    public void Brief_SitesUnknown_AnswersForTheZonesFirst()
    {
        var found = Of(ThreeSites with { SameSite = [] }, Compose(Apache, ", KAFKA_MIN_INSYNC_REPLICAS: 2"));

        string[] answer =
        [
            "You can lose any one node or zone.",
            "If all replicas are in sync, reading and writing go on, and no acknowledged record is lost.",
            "This holds if each zone is a site of its own and no two nodes share a machine.",
        ];
        Assert.That(found.Brief.Take(3), Is.EqualTo(answer));
        Assert.That(found.Brief, Has.One.Matches("^sites .* unknown$"));
        Assert.That(
            new DecidingTable(found.Topology, found.Result.Origins).All().Quote(),
            Has.One.Matches(@"^min\.insync\.replicas +2 +compose\.yaml:4 and 2 more$"));
    }

    [Test]
    public void Brief_TwoVotersOnOneMachineInAssumedZones_NamesTheMachine()
    {
        const string Ensemble =
            "tickTime=2000\nserver.1=192.0.2.1:2888:3888\nserver.2=192.0.2.1:2889:3889\nserver.3=192.0.2.2:2888:3888";
        var brokers = Enumerable.Range(1, 2).Select(id => ($"rack{id}/server.properties",
            $"broker.id={id}\nlisteners=PLAINTEXT://192.0.2.{id}:9092\nzookeeper.connect=192.0.2.1:2181,192.0.2.2:2181\n{Offsets}=2"));

        var found = OfFolder(new(), [.. brokers, ("rack1/zoo.cfg", Ensemble)]);

        Assert.That(found.Brief.Take(2), Has.One.Contains("You can't lose machine 192.0.2.1: the quorum is lost"));
        Assert.That(found.Remarks, Has.One.StartsWith("Nothing says where rack1, rack2,"));
    }
}
