using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Planning.Sketch;

namespace KafkaChaos.Tests.Planning;

/// <summary>Partitions that a loss takes, counted by the placement that the topology has.</summary>
internal sealed class PartitionLossTests
{
    private static readonly Topology Layout = Of(
        "a=east:1/2 b=east:1/1 c=west:1/2",
        Placed("orders", 2, "k-a-1 k-a-2 k-b-1", "k-a-1 k-b-1 k-c-1", "k-a-1 k-c-1 k-c-2"),
        Placed("payments", 1, "k-a-1 k-a-2", "k-b-1 k-a-2"),
        Topic(3, 2, "elsewhere"));

    [Test]
    public void TheLargestPlacesAndTheWorstTopicsComeFirst()
    {
        var plan = Layout.Plan();
        Assert.That(plan.Partitions.Where(loss => !loss.IsSaid).Select(loss => loss.Sentence), Is.EqualTo((string[])
        [
            "Loss of site east (a, b): 3 of 5 partitions lose every copy, and 1 more can't be written.",
            "Loss of site west (c): 1 of 5 partitions can't be written.",
            "Loss of zone a: 1 of 5 partitions loses every copy, and 1 more can't be written.",
        ]));
        Assert.That(plan.Partitions[0].Topics, Is.EqualTo(new[] { new TopicLoss("payments", 2, 2, 0), new TopicLoss("orders", 3, 1, 1) }));
    }

    [TestCase(Acks.All, 1)]
    [TestCase(Acks.Leader, 0)]
    public void Partition_BelowItsMinimum_IsUnwritableOnlyWithAcksAll(Acks acks, int unwritable)
    {
        var plan = Plans.Of("x", Layout, acks, new PlanScope(false, false));

        Assert.That((plan.Partitions[0].Gone, plan.Partitions[0].Unwritable), Is.EqualTo((3, unwritable)));
    }

    [Test]
    public void OffsetsPartition_BelowItsMinimum_IsUnwritableWhateverTheAcks()
    {
        var layout = Layout with { Topics = [], OwnTopics = [Layout.Topics[0] with { Name = TopicClass.OffsetsName }] };

        var plan = Plans.Of("x", layout, Acks.Leader, new PlanScope(false, false));

        Assert.That(plan.Partitions[0].Unwritable, Is.EqualTo(1));
    }

    [Test]
    public void TheManualShowsItAsItIs()
    {
        var topology = ScenarioReader.ReadTopology(Path.Combine(Repository.Root, "docs", "examples", "running-cluster.yaml")).Topology!;
        using var shown = new StringWriter();
        TerminalRenderer.Write(StandardOutput.Plain(shown), new PlanDocument(topology.Plan(), topology).Of(isBrief: true));
        var manual = File.ReadAllText(Path.Combine(Repository.Root, "docs", "zones-a-and-c.md"));
        var from = manual.IndexOf("Loss of site east (a, b): 1", StringComparison.Ordinal);
        Assert.That(shown.ToString().ReplaceLineEndings("\n"), Does.Contain(manual[from..manual.IndexOf("[...]", from, StringComparison.Ordinal)]));
    }

    [Test]
    public void ADemandSaysHowManyThereAre() =>
        Assert.That(SurvivalDemand.Of(Layout, Layout.Plan(), Unit.Zone).Reasons[0], Is.EqualTo("Loss of zone a: 1 of 5 partitions loses every copy, and 1 more can't be written."));

    [Test]
    public void TopicsThatFareAlikeAreAClass()
    {
        var good = Placed("good", 2, "k-a-1 k-b-1 k-c-1");
        var plan = Of("a=x:1/2 b=y:1/2 c=z:1/2", good, good with { Name = "other", Placement = [["k-c-2", "k-a-2", "k-b-2"]] }, Placed("bad", 2, "k-a-1 k-a-2 k-c-1")).Plan();
        Assert.That(plan.Topics.Select(topic => string.Join(' ', topic.Topics)), Is.EqualTo((string[])["good other", "bad"]));
        Assert.That(plan.Answer, Has.Some.EqualTo("You can't lose site x (a): bad can't be written."));
    }

    [Test]
    public void KafkasOwnTopicsCountAsTheyAre()
    {
        var plan = (Of("a=x:1/1 b=y:1/1 c=z:1/1", Topic(3, 2)) with { OwnTopics = [Placed("__consumer_offsets", 1, "k-a-1")] }).Plan();
        Assert.That(plan.Row("zone a").Groups!.Answer, Is.EqualTo(Answer.No));
        Assert.That(plan.Row("zone b").Groups!.Answer, Is.EqualTo(Answer.Yes));
        Assert.That(plan.Partitions[0].Topics[0].Topic, Is.EqualTo("__consumer_offsets"));
    }

    [Test]
    public void APlacementIsReadByTheIdsOfTheCluster()
    {
        var read = ScenarioReader.ReadOwnTopology("""
            zones: { a: { zookeeper: 1, kafka: [101, 0] }, b: { kafka: [7] } }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper }
            topics:
              orders: { min.insync.replicas: 1, placement: [101 7, 7 0, [0, kafka-7]] }
              __consumer_offsets: { min.insync.replicas: 1, placement: [101, 7] }
            """, "x.yaml");
        Assert.That(read.Problems, Is.Empty);
        Assert.That(read.Topology!.Brokers.Select(broker => (broker.Name, broker.Id, broker.ExistingId)), Is.EqualTo(new (string, int, int?)[] { ("kafka-101", 1, 101), ("kafka-0", 2, 0), ("kafka-7", 3, 7) }));
        Assert.That(read.Topology.Topics.Single().Placement, Is.EqualTo((string[][])[["kafka-101", "kafka-7"], ["kafka-7", "kafka-0"], ["kafka-0", "kafka-7"]]));
        Assert.That(read.Topology.OwnTopics.Single().Partitions, Is.EqualTo(2));
    }

    [TestCase("b: { kafka: [1] }", "[1]", "x.yaml:1:45: zones.b.kafka: another broker has this id, in zone a; given 1")]
    [TestCase("b: { kafka: 1 }", "[1 9]", "x.yaml:4:49: topics.orders.placement[0]: unknown broker; given 9; allowed: combined-1, kafka-b-1")]
    [TestCase("b: { kafka: [x] }", "[1]", "x.yaml:1:45: zones.b.kafka[0]: expected a whole number from 0 to 2147483647; given x")]
    public void AWrongIdIsSaidWithItsPlace(string zone, string placement, string problem) =>
        Assert.That(
            ScenarioReader.ReadOwnTopology($"zones: {{ a: {{ combined: [1] }}, {zone} }}\nkafka: {{ version: 3.9.2, metadata: kraft }}\ntopics:\n  orders: {{ min.insync.replicas: 1, placement: {placement} }}\n", "x.yaml").Problems.Select(one => one.ToString()),
            Has.Some.EqualTo(problem));

    [Test]
    public void ALargeClusterIsCountedAtOnce()
    {
        var names = Enumerable.Range(1, 5).SelectMany(number => "abc".Select(zone => $"k-{zone}-{number}")).ToList();
        TopicLayout[] topics = [.. Enumerable.Range(0, 100).Select(topic => Placed($"t{topic}", 2, [.. Enumerable.Range(0, 40).Select(row => string.Join(' ', Enumerable.Range(0, 3).Select(replica => names[((7 * topic) + row + (replica * (1 + (topic % 4)))) % 15])))]))];
        var plan = Of("a=x:1/5 b=x:1/5 c=y:1/5", topics).Plan();
        Assert.That(plan.Partitions[0].Partitions, Is.EqualTo(4000));
        Assert.That(plan.Topics, Has.Count.LessThan(10));
    }

    private static TopicLayout Placed(string name, int minimum, params string[] rows) =>
        new(name, rows.Length, rows[0].Split(' ').Length, minimum) { Placement = [.. rows.Select(row => row.Split(' '))] };
}
