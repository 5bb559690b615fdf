using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using KafkaChaos.Workloads;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

public sealed class ManyPartitionsTests
{
    private const string ThreeBrokers = "a=x:1/1 b=y:1/1 c=z:1/1";
    private const string Alike = "replication: 3, min.insync.replicas: 2";
    private const string Orders = $"orders: {{ partitions: 6, {Alike} }}";
    private const string Archive = $"archive: {{ partitions: 1994, {Alike}, idle: true }}";

    [Test]
    public void IdleTopic_ClientNamesNoTopics_IsNotUsed()
    {
        var load = Read($"{Orders}, {Archive}", "{ rate: 60/s, consumers: 1 }").Required.Load!;

        Assert.That((load.Uses("orders"), load.Uses("archive")), Is.EqualTo((true, false)));
    }

    [Test]
    public void IdleTopic_ProducerNamesIt_IsWritten()
    {
        var load = Read(Archive, "{ producers: { shop: { topic: archive, rate: 60/s } } }").Required.Load!;

        Assert.That(load.Uses("archive"), Is.True);
    }

    [Test]
    public void IdleTopic_LeavesTheLoadNoTopic_IsRefused() =>
        Assert.That(Read(Archive).Problems.Select(problem => problem.Message), Has.One.Contains("every topic is idle"));

    [Test]
    public void Limits_ManyPartitions_GrowAndSayWhy()
    {
        var (few, many) = (LimitsOf(Orders), LimitsOf($"{Orders}, {Archive}"));

        Assert.That(few.LeadersElected.Derivation, Does.Not.Contain("partitions"));
        Assert.That(many.LeadersElected.Length - few.LeadersElected.Length, Is.EqualTo(TimeSpan.FromSeconds(18)));
        Assert.That(many.LeadersElected.Derivation, Does.Contain("2000 partitions 18 s"));
        Assert.That(many.Recovered.Derivation, Does.Contain("2000 replicas on a broker 90 s"));
    }

    [Test]
    public void ReplicasPerBroker_PlacedAndUnplacedTopics_AreThoseOfTheFullestBroker()
    {
        var placed = new TopicLayout("placed", 2, 2, 1) { Placement = [["k-a-1", "k-b-1"], ["k-a-1", "k-c-1"]] };

        var counts = new PartitionCounts(Sketch.Of(ThreeBrokers, placed, new TopicLayout("dealt", 5, 2, 1)));

        Assert.That((counts.Partitions, counts.Replicas, counts.ReplicasPerBroker), Is.EqualTo((7, 14, 6)));
    }

    [TestCase(2, 2000, true)]
    [TestCase(2, 4000, false)]
    [TestCase(4, 4000, true)]
    [TestCase(64, 9000, false)]
    public void Machine_ByItsCoresAndEachBrokersReplicas_HoldsOrRefuses(int cores, int partitions, bool holds)
    {
        var topology = Sketch.Of(ThreeBrokers, new TopicLayout("orders", partitions, 3, 2));
        var machine = new MachineRoom(cores, Memory: null);

        Assert.That(machine.Holds(topology), Is.EqualTo(holds));
        Assert.That(() => machine.RequirePartitions(topology), holds ? Throws.Nothing : Throws.TypeOf<EnvironmentException>());
    }

    [Test]
    public void TopicCreation_ManyPartitions_IsSplitIntoRequests()
    {
        int[] partitions = [900, 900, 900, 2500, 1];

        var requests = TopicSetup.Requests(partitions.Select((count, number) => new TopicLayout($"t{number}", count, 3, 2)));

        Assert.That(requests.Select(request => request.Sum(topic => topic.Partitions)), Is.EqualTo((int[])[1800, 900, 2500, 1]));
    }

    [TestCase($"orders: {{ partitions: 3000, {Alike} }}", 1500)]
    [TestCase($"idle: {{ partitions: 3000, {Alike} }}", 1500)]
    [TestCase($"{Orders}, {Archive}", 1000)]
    public void SmallerCopy_KeepsPartitions_HasAsManyReplicasOnEachBroker(string topics, int replicas)
    {
        var whole = new BatchItem("large", Read(topics, brokersPerZone: 2));

        var copy = SmallerCopies.Of([whole], _ => false, keepsPartitions: true).Single();

        var stored = ScenarioReader.ReadText(copy.Read.Text, "stored.yaml").Required;
        Assert.That(copy.Obstacle, Is.Null);
        Assert.That(stored.Topology.Brokers.Count(), Is.EqualTo(3));
        Assert.That(new PartitionCounts(stored.Topology).ReplicasPerBroker, Is.EqualTo(replicas));
        Assert.That(stored.Load!.IntervalOn(stored.Topology), Is.LessThan(TimeSpan.FromSeconds(1)));
        Assert.That(stored.NotChecked, Has.One.Contains("idle partitions"));
    }

    [Test]
    public void SmallerCopy_OfPlacedReplicas_PlacesTheIdleOnesAlike()
    {
        var rows = string.Join(", ", Enumerable.Repeat("kafka-east-1 kafka-west-1, kafka-west-2 kafka-east-2", 150));
        var whole = new BatchItem("large", Read($"orders: {{ min.insync.replicas: 1, placement: [{rows}] }}", brokersPerZone: 2));

        var copy = SmallerCopies.Of([whole], _ => false, keepsPartitions: true).Single().Read.Required.Topology;

        var idle = copy.Topics.Single(topic => topic.IsIdle);
        var zones = idle.Placement!.Select(row => row.Select(broker => copy.NodeNamed(broker).Zone));
        Assert.That(zones, Has.All.EquivalentTo((string[])["east", "west"]));
    }

    private static Bounds LimitsOf(string topics)
    {
        var scenario = Read(topics).Required;
        var settings = ClusterSettings.Of(scenario);
        var outage = new Outage(["kafka-east-1"], TimeSpan.Zero, TimeSpan.FromSeconds(30));
        var prediction = Planner.Predict(scenario.Topology, Acks.All, outage.Nodes, []);
        return Bounds.Of(scenario, settings, [new PlannedOutage(outage, prediction)]);
    }

    private static ReadResult Read(string topics, string load = "{ rate: 60/s }", int brokersPerZone = 1) => ScenarioReader.ReadText(
        $$"""
        question: Does it survive?
        topology:
          zones: { east: &zone { zookeeper: 1, kafka: {{brokersPerZone}} }, west: *zone, north: *zone }
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { {{topics}} }
        load: {{load}}
        steps: [ { after: 5s, kill: { zone: east } } ]
        """,
        "many.yaml");
}
