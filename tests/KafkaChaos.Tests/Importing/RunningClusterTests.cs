using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>What becomes of a running cluster's answers.</summary>
public sealed class RunningClusterTests
{
    private static readonly Dictionary<string, string> OnZooKeeper = new() { ["zookeeper.connect"] = "zk-1:2181,zk-2:2181/kafka", ["min.insync.replicas"] = "2", ["ssl.keystore.password"] = "hunter2" };
    private static readonly Dictionary<string, string> OnKRaft = new() { ["process.roles"] = "broker", ["controller.quorum.voters"] = "101@k1:9093,7@c1:9093,8@c2:9093" };

    private static readonly TopicAnswer Orders = new("orders", [[101, 5, 0], [5, 0, 101]], new Dictionary<string, string> { ["min.insync.replicas"] = "2" });

    [Test]
    public void PlacementNamesBrokersByTheirIds()
    {
        var found = Of(Cluster(OnZooKeeper, Orders, Orders with { Name = "__consumer_offsets" }) with { Release = "3.9" }, new ImportAnswers { SameSite = ["none"] });
        Assert.That(found.Result.Text, Does.Contain("a: { zookeeper: 1, kafka: [101] }").And.Contain("orders: { min.insync.replicas: 2, placement: [101 5 0, 5 0 101] }").And.Not.Contain("hunter2"));
        Assert.That(found.Topology.Topics.Single().Placement![0], Is.EqualTo((string[])["k1", "k2", "k3"]));
        Assert.That(found.Topology.Brokers.Select(broker => (broker.Name, broker.HostName)), Does.Contain(("k1", "kafka-101")));
        Assert.That(found.Topology.OwnTopics.Single().Name, Is.EqualTo("__consumer_offsets"));
        Assert.That(found.Topology.Kafka!.Version, Is.EqualTo("3.9.2"));
    }

    [Test]
    public void TheEnsembleSaysWhoVotes()
    {
        var told = Cluster(OnZooKeeper, Orders) with { Ensemble = new Dictionary<string, string> { ["server.1"] = "zk-1:2888:3888:participant;2181", ["server.2"] = "k2:2888:3888:participant;2181", ["server.3"] = "zk-3:2888:3888:observer;2181", ["version"] = "0" }, ZooKeeper = "3.8.4" };
        var found = Of(told, new ImportAnswers { Zones = ["zk-1=a", "zk-3=c"] });
        Assert.That(found.Zones, Is.EqualTo((string[])["a: zookeeper 1, kafka 1", "b: zookeeper 1, kafka 1", "c: observer 1, kafka 1"]), "k2 has a broker, whose rack is known");
        Assert.That(found.Topology.Nodes.Where(node => node.Machine == "k2").Select(node => node.Name), Is.EquivalentTo((string[])["k2-zookeeper", "k2-broker"]));
        Assert.That(found.Topology.ZooKeeper!.Version, Is.EqualTo("3.8.4"));
    }

    [Test]
    public void VotersOfKRaftAreBrokersOrControllers()
    {
        var found = Of(Cluster(OnKRaft, Orders) with { Release = "4.1" }, new ImportAnswers { Zones = ["c1=b", "c2=c"] });
        Assert.That(found.Zones, Is.EqualTo((string[])["a: combined 1", "b: kafka 1, controller 1", "c: kafka 1, controller 1"]));
        Assert.That(found.Topology.Kafka!.Version, Is.EqualTo("4.1.2"));
    }

    [Test]
    public void OfADynamicQuorumTheNumberIsInDoubtWhereNobodyCouldAsk()
    {
        var settings = new Dictionary<string, string> { ["process.roles"] = "broker", ["controller.quorum.bootstrap.servers"] = "c1:9093" };
        var told = Cluster(settings, Orders);
        Assert.That(Of(told, new ImportAnswers()).Remarks, Has.Some.Contains("kafka-metadata-quorum.sh describe --status shows them"));
        Assert.That(Of(told, new ImportAnswers { Controllers = 3, Zones = ["a", "b", "c"] }).Topology.Controllers.Count(), Is.EqualTo(3));
        Assert.That(Of(told with { Voters = [1, 2, 5] }, new ImportAnswers()).Topology.Controllers.Count(), Is.EqualTo(3));
    }

    [Test]
    public void ABrokerThatIsAControllerSaysSoItself()
    {
        var settings = new Dictionary<string, string> { ["process.roles"] = "broker,controller", ["controller.quorum.bootstrap.servers"] = "k1:9093,k2:9093,k3:9093" };
        var found = Of(Cluster(settings, Orders), new ImportAnswers { SameSite = ["none"] });
        Assert.That(found.Zones, Is.EqualTo((string[])["a: combined 1", "b: combined 1", "c: combined 1"]));
        Assert.That(found.Remarks, Has.None.Contains("controller"));
    }

    [Test]
    public void ConfluentsObserversAreNoReplicasThatCount()
    {
        var constraints = """{"version":1,"replicas":[{"count":2,"constraints":{"rack":"a"}}],"observers":[{"count":1,"constraints":{"rack":"b"}}]}""";
        var topic = Of(Cluster(OnZooKeeper, Orders with { Settings = new Dictionary<string, string> { ["confluent.placement.constraints"] = constraints } }), new ImportAnswers()).Topology.Topics.Single();
        Assert.That((topic.Replication, topic.Placement![0][1], topic.Observers[0][0]), Is.EqualTo((2, "k2", "k3")));
    }

    [Test]
    public void Import_TopicWithUncleanElections_KeepsOnlyWhatDiffersFromTheBrokers()
    {
        var settings = new Dictionary<string, string> { ["unclean.leader.election.enable"] = "true", ["flush.messages"] = $"{long.MaxValue}" };

        var topic = Of(Cluster(OnZooKeeper, Orders with { Settings = settings }), new ImportAnswers()).Topology.Topics.Single();

        Assert.That(topic.Settings, Is.EquivalentTo(settings.Take(1)));
    }

    [Test]
    public void WhoeverHidesTheVotersIsSaidTo()
    {
        var hidden = Cluster(new Dictionary<string, string> { ["num.partitions"] = "3" }, Orders);
        Assert.That(Of(hidden, new ImportAnswers()).Result.Text, Does.Contain("unknown: [sites, voters]"));
        Assert.That(Of(hidden, new ImportAnswers { Controllers = 3, Zones = ["a", "b", "c"], SameSite = ["none"] }).Topology.Unknown, Is.Empty);
    }

    [TestCase("a", "a", 2)]
    [TestCase("a", "b", 0)]
    public void BrokersBehindOneAddressShareAMachineUnlessTheirRacksDiffer(string one, string other, int together)
    {
        var told = new ClusterAnswers("x", [new(1, "kafka", 9094, one, OnZooKeeper), new(2, "kafka", 9095, other, OnZooKeeper)], []);
        var found = Of(told, new ImportAnswers { Zones = ["kafka:9094=a"] });
        Assert.That(found.Topology.Nodes.Count(node => node.Machine is not null), Is.EqualTo(together));
    }

    [Test]
    public void ABrokerThatIsDownIsSaid()
    {
        var told = Cluster(OnZooKeeper, Orders, new TopicAnswer("late", [[9, 5]], new Dictionary<string, string>()));
        var found = Of(told, new ImportAnswers { Zones = ["broker-9=c"] });
        Assert.That(found.Remarks, Has.Some.StartsWith("Broker 9 should have copies of partitions, and is down."));
        Assert.That(found.Topology.Brokers.Single(broker => broker.ExistingId == 9).Zone, Is.EqualTo("c"));
    }

    [Test]
    public void Plan_BrokerWasDown_WarnsAndMovesNothing()
    {
        var topology = Of(WithoutZoneA(OnZooKeeper), new ImportAnswers { Zones = ["a", "b", "c"], SameSite = ["none"] }).Topology;
        var plan = Plans.Of("staging", topology, Acks.All, new PlanScope(false, false));
        Assert.That(plan.Answer, Has.Some.StartsWith("Broker 101 was down when the cluster was imported."));
        Assert.That(SurvivalDemand.Of(topology, plan, Unit.Machine).Answer, Is.Not.EqualTo(Answer.Yes));
        Assert.That(PlacementFix.Objection(topology), Does.StartWith("broker 101 was down"));
    }

    [Test]
    public void SameSite_ZoneOfABrokerThatIsDown_NamesTheBrokerAndWhatWorks()
    {
        var answers = new ImportAnswers { SameSite = ["a,b"] };
        Assert.That(() => Of(WithoutZoneA(OnZooKeeper), answers), Throws.Exception.Message.Contains("add --zones broker-101=a"));
        Assert.That(() => Of(WithoutZoneA(OnZooKeeper), answers with { Zones = ["broker-101=a"] }), Throws.Nothing);
    }

    [TestCase("controller.quorum.voters", "101@k1:9093,5@k2:9093,0@k3:9093")]
    [TestCase("controller.quorum.bootstrap.servers", "k1:9093,k2:9093,k3:9093")]
    public void CombinedNode_IsDown_StaysOneNode(string setting, string value)
    {
        var settings = new Dictionary<string, string> { ["process.roles"] = "broker,controller", [setting] = value };
        var found = Of(WithoutZoneA(settings), new ImportAnswers { Zones = ["broker-101=a"] });
        Assert.That(found.Zones, Is.EquivalentTo((string[])["a: combined 1", "b: combined 1", "c: combined 1"]));
    }

    [Test]
    public void Fix_OnlyTheZonesOfZooKeepersAreOpen_NamesThem()
    {
        var found = Of(Cluster(OnZooKeeper, Orders), new ImportAnswers { SameSite = ["a,b"] });
        Assert.That(PlacementFix.Objection(found.Topology), Does.Contain("the ZooKeepers (zk-1 and").And.Not.Contain("--same-site"));
        Assert.That(found.Result.Text, Does.Contain("Nothing says where zk-1, zk-2 are"));

        var answered = Of(Cluster(OnZooKeeper, Orders), new ImportAnswers { SameSite = ["a,b"], Zones = ["zk-1=a", "zk-2=c"] });
        Assert.That(PlacementFix.Objection(answered.Topology), Is.Null);
    }

    [Test]
    public void ALoginThatMayReadNothingIsToldWhatItLacks()
    {
        var told = new ClusterAnswers("x", [new(1, "k1", 9092, "a", null)], []);
        var found = Of(told, new ImportAnswers());
        Assert.That(found.Remarks, Has.Some.Contains("DescribeConfigs").And.Some.StartsWith("No topic is described."));
        Assert.That(found.Topology.IsKRaft);
        Assert.That(Of(told, new ImportAnswers { ZooKeepers = 3 }).Topology.Voters.Count(), Is.EqualTo(3));
    }

    [Test]
    public void FourThousandPartitionsStayReadable()
    {
        var topics = Enumerable.Range(0, 100).Select(topic => new TopicAnswer($"topic-{topic}", [.. Enumerable.Range(topic, 40).Select(row => (int[])[row % 3, (row + 1) % 3, (row + 2) % 3])], new Dictionary<string, string>()));
        var told = new ClusterAnswers("x", [.. Enumerable.Range(0, 3).Select(id => new BrokerAnswer(id, $"k{id}", 9092, "abc"[id].ToString(), OnZooKeeper))], [.. topics]);
        var found = Of(told, new ImportAnswers());
        Assert.That(found.Topology.Topics.Sum(topic => topic.Partitions), Is.EqualTo(4000));
        Assert.That(found.Result.Text.Split('\n'), Has.Length.LessThan(800).And.All.Length.LessThan(120));
    }

    private static ClusterAnswers Cluster(IReadOnlyDictionary<string, string> settings, params TopicAnswer[] topics) =>
        new("x", [new(0, "k3", 9092, "c", settings), new(5, "k2", 9092, "b", settings), new(101, "k1", 9092, "a", settings)], topics);

    private static ClusterAnswers WithoutZoneA(IReadOnlyDictionary<string, string> settings)
    {
        var whole = Cluster(settings, Orders);
        return whole with { Brokers = [.. whole.Brokers.Where(broker => broker.Rack != "a")] };
    }

    private static Imported Of(ClusterAnswers told, ImportAnswers answers)
    {
        var result = RunningImport.Of(told, "k1:9092", answers);
        return new(result, ScenarioReader.ReadOwnTopology(result.Text, "imported.yaml").Topology!);
    }
}
