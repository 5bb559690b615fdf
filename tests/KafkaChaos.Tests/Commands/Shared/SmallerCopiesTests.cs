using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

public sealed class SmallerCopiesTests
{
    private const string LeftOut = "This run used a smaller copy of the topology, for which `plan` gives the same answers. It left out 12 of 15 brokers, 298 of 300 topics, 3,594 of 3,600 partitions and the sizes of memory, heap and disks.";

    private string _path = "";

    [OneTimeSetUp]
    public void WriteLayout()
    {
        _path = Path.Combine(Directory.CreateTempSubdirectory("kafkachaos-layout-").FullName, "ours.yaml");
        File.WriteAllText(_path, $$"""
            domains: { east: [a, b], west: [c] }
            zones:
              a: &node-of-each { zookeeper: 1, kafka: 5 }
              b: *node-of-each
              c: { zookeeper: 1, kafka: 3, nodes: { old-1: { is: kafka, memory: 8GiB, heap: 4GiB }, old-2: { is: kafka } } }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper, memory: 16GiB, heap: 6GiB, disk: { size: 2048GiB, kind: ssd } }
            topics:
              orders: { partitions: 12, replication: 3, min.insync.replicas: 2 }
            {{string.Join('\n', Enumerable.Range(1, 299).Select(number => $"  topic-{number}: {{ partitions: 12, replication: {(number % 2 == 0 ? 3 : 2)}, min.insync.replicas: {(number % 2 == 0 ? 2 : 1)} }}"))}}
            """);
    }

    [OneTimeTearDown]
    public void RemoveLayout() => Directory.Delete(Path.GetDirectoryName(_path)!, recursive: true);

    private IReadOnlyList<BatchItem> OnLayout(string scenario)
    {
        var layout = Layout.Read(_path, out var problems);
        Assert.That(layout, Is.Not.Null, string.Join('\n', problems));
        return BatchVariants.On(BatchInput.Read([Path.Combine(Repository.Root, "scenarios", scenario)]).Items, [layout!]);
    }

    [Test]
    public void ALargeLayoutIsRunAsASmallerCopyThatSaysWhatItLeftOut()
    {
        var whole = OnLayout("lose-one-zone-of-three.yaml").Single();
        var item = SmallerCopies.Of([whole], _ => false).Single();
        Assert.That((item.Name, item.Skipped, item.Obstacle), Is.EqualTo((whole.Name, (string?)null, (Exception?)null)));

        // As a run keeps it.
        var read = ScenarioReader.ReadText(item.Read.Text, "kept.yaml");
        Assert.That(read.Problems.Where(problem => problem.Severity == Severity.Error), Is.Empty);
        var (scenario, topology) = (read.Scenario!, read.Scenario!.Topology);
        Assert.That(topology.Nodes.Select(node => node.Name), Is.EqualTo((string[])["zookeeper-a-1", "kafka-a-1", "zookeeper-b-1", "kafka-b-1", "zookeeper-c-1", "kafka-c-1"]));
        Assert.That(topology.Topics.Select(topic => (topic.Name, topic.Partitions, topic.Replication)), Is.EqualTo(new[] { ("orders", 3, 3), ("topic-1", 3, 2) }));
        Assert.That(topology.Nodes.Select(topology.HardwareOf), Has.All.EqualTo(new Hardware(null, null, null, null)));
        Assert.That(scenario.Question, Does.EndWith("(on ours) (a smaller copy)"));
        Assert.That(PlanAnswers.Difference(whole.Read.Scenario!.Topology, topology, [Acks.All]), Is.Null);
        Assert.That(new RecordedRun(scenario, new Checking.Story().History, new Dictionary<string, string>()).Judge().NotChecked, Is.EqualTo((string[])[LeftOut]));
    }

    [Test]
    public void ARunningClusterAsItWasImportedIsRunAsASmallerCopy()
    {
        // Every tenth topic has two of three copies in zone a.
        static string Row(int topic, int row) => topic % 10 == 0 ? $"{101 + (row % 5)} {101 + ((row + 1) % 5)} {201 + (row % 5)}" : $"{101 + (row % 5)} {201 + ((row + topic) % 5)} {301 + (row % 4)}";
        var path = Path.Combine(Path.GetDirectoryName(_path)!, "imported.yaml");
        File.WriteAllText(path, $$"""
            zones:
              a: { zookeeper: 1, kafka: [101, 102, 103, 104, 105] }
              b: { zookeeper: 1, kafka: [201, 202, 203, 204, 205] }
              c: { zookeeper: 1, kafka: [301, 302, 303, 304] }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper }
            topics:
              __consumer_offsets: { min.insync.replicas: 2, placement: [101 201 301] }
            {{string.Join('\n', Enumerable.Range(0, 100).Select(topic => $"  topic-{topic}: {{ min.insync.replicas: 2, placement: [{string.Join(", ", Enumerable.Range(0, 40).Select(row => Row(topic, row)))}] }}"))}}
            """);
        var items = BatchVariants.On(BatchInput.Read([Path.Combine(Repository.Root, "scenarios", "lose-one-zone-of-three.yaml")]).Items, [Layout.Read(path, out _)!]);
        var item = SmallerCopies.Of(items, _ => false).Single();
        Assert.That(item.Obstacle, Is.Null);
        var topology = item.Read.Scenario!.Topology;
        Assert.That(topology.Brokers.Select(broker => broker.Name), Is.EqualTo((string[])["kafka-101", "kafka-102", "kafka-201", "kafka-301"]));
        Assert.That(topology.Topics.Select(topic => topic.Name), Is.EqualTo((string[])["topic-0", "topic-1"]));
    }

    [Test]
    public void ALayoutThatFitsIsRunAsItIs()
    {
        var items = BatchVariants.On(BatchInput.Read([Path.Combine(Repository.Root, "scenarios", "lose-one-zone-of-three.yaml")]).Items, [Layout.Read(Path.Combine(Repository.Root, "scenarios", "topologies", "spread-over-a-and-b.yaml"), out _)!]);
        Assert.That(SmallerCopies.Of(items, _ => true), Is.EqualTo(items));
    }

    [Test]
    public void WhereTheLoadReachesAPartitionTooRarelyACopyRunsOnAnyMachine() =>
        Assert.That(SmallerCopies.Of(OnLayout("lose-one-zone-of-three.yaml"), _ => true).Single().Read.Scenario!.NotChecked, Is.EqualTo((string[])[LeftOut]));

    [Test, Slow]
    public void EveryShippedScenarioThatFitsALargeLayoutFitsItsCopy()
    {
        var whole = OnLayout("").Where(item => item is { Skipped: null, KeepsLayout: false }).ToList();
        var copies = SmallerCopies.Of(whole, _ => false);
        Assert.That(whole, Has.Count.GreaterThan(8));
        Assert.That(copies.Where(item => item.Obstacle is not null).Select(item => item.Obstacle!.Message), Is.Empty);
        Assert.That(copies.Select(item => item.Read.Scenario!.Topology.Brokers.Count()), Has.All.EqualTo(3));
    }

    [Test]
    public async Task WhatNoCopyCanStandForDoesNotStart()
    {
        var item = FakeRuns.Item("a") with { Obstacle = new EnvironmentException("Too large.", "a", "no copy", "a copy", "use a larger machine") };
        var result = await new FakeRuns().RunAsync(new BatchPlan("suite", [item]));
        Assert.That((result.Entries[0].Outcome, result.Entries[0].Decisive!.Summary.Sentence), Is.EqualTo((BatchOutcome.NotStarted, "Too large.")));
    }
}
