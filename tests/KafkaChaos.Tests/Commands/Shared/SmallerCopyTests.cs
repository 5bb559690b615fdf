using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Planning.Sketch;

namespace KafkaChaos.Tests.Commands;

public sealed class SmallerCopyTests
{
    private static readonly HashSet<string> Nothing = [];

    [TestCase("a=x:1/5 b=y:1/5 c=z:1/5", 3, "a 1, b 1, c 1", Description = "a replica in each zone")]
    [TestCase("a=x:1/5 b=x:1/5 c=z:1/5", 3, "a 1, b 1, c 1", Description = "two zones of one site")]
    [TestCase("a=x:2/9 b=y:1/6", 4, "a 4, b 3", Description = "Kafka may put three of four replicas into one of two zones that differ in size")]
    [TestCase("a=x:3/12", 3, "a 3", Description = "one zone")]
    public void TheFewestBrokersInEachZoneAreLeft(string zones, int replication, string left)
    {
        var copy = SmallerCopy.Of(Of(zones, [.. Enumerable.Range(0, 30).Select(number => Topic(replication, 2, $"t{number}") with { Partitions = 12 })]), [], Nothing, out _)!;
        Assert.That(string.Join(", ", copy.Brokers.GroupBy(broker => broker.Zone).Select(zone => $"{zone.Key} {zone.Count()}")), Is.EqualTo(left));
        Assert.That(copy.Voters.Count(), Is.EqualTo(3));
        Assert.That(copy.Topics.Select(topic => topic.Name), Is.EqualTo((string[])["t0"]));
    }

    [Test]
    public void EveryCombinationOfReplicationAndMinimumHasATopic()
    {
        var copy = SmallerCopy.Of(Of("a=x:1/5 b=y:1/5 c=z:1/5", [.. Enumerable.Range(0, 300).Select(number => Topic(1 + (number % 3), 1 + (number % 3 / 2), $"t{number}") with { Partitions = 8 + (number / 3 % 6) })]), [], Nothing, out _)!;
        Assert.That(copy.Topics.Select(topic => (topic.Replication, topic.MinInsyncReplicas)), Is.EqualTo(new[] { (1, 1), (2, 1), (3, 2) }));
    }

    [Test]
    public void WhatTheScenarioNamesStays()
    {
        var copy = SmallerCopy.Of(Of("a=x:1/5 b=y:1/5 c=z:1/5", [.. Enumerable.Range(0, 9).Select(number => Topic(3, 2, $"t{number}") with { Partitions = 12 })]), [], new HashSet<string> { "k-b-3", "t4/7", "t6" }, out _)!;
        Assert.That(copy.Brokers.Select(broker => broker.Name), Does.Contain("k-b-3"));
        Assert.That(copy.Topics.Select(topic => topic.Name), Is.EqualTo((string[])["t4", "t6"]));
        Assert.That(copy.Topics[0].Partitions, Is.EqualTo(8));
    }

    [Test]
    public void APlacementKeepsItsReplicasInTheirZones()
    {
        string[][] rows = [.. Enumerable.Range(0, 60).Select(row => (string[])[$"k-a-{1 + (row % 5)}", $"k-{"bc"[row % 2]}-{1 + (row / 2 % 5)}"])];
        var copy = SmallerCopy.Of(Of("a=x:1/5 b=y:1/5 c=z:1/5", Topic(2, 1) with { Partitions = rows.Length, Placement = rows }), [], Nothing, out _)!;
        Assert.That(copy.Topics[0].Placement!.Select(row => string.Concat(row.Select(broker => broker[2]))).Distinct(), Is.EqualTo((string[])["ab", "ac"]));
        Assert.That(copy.Topics[0].Partitions, Is.EqualTo(copy.Topics[0].Placement!.Count).And.LessThan(rows.Length));
    }

    [Test]
    public void SoDoThoseOfALargeClusterAsItWasImported()
    {
        // Each topic begins at another broker, and each partition has a replica in every zone.
        string Broker(int number) => $"k-{"abc"[number % 3]}-{1 + (number / 3 % 30)}";
        var topics = Enumerable.Range(0, 500).Select(topic => Topic(3, 2, $"t{topic}") with
        {
            Partitions = 12,
            Placement = [.. Enumerable.Range(topic, 12).Select(row => (string[])[Broker(row), Broker(row + 1 + (3 * topic)), Broker(row + 2 + (6 * topic))])],
        });
        var copy = SmallerCopy.Of(Of("a=x:1/30 b=y:1/30 c=z:1/30", [.. topics]), [], Nothing, out _)!;
        Assert.That((copy.Brokers.Count(), copy.Topics.Count), Is.EqualTo((3, 1)));
        Assert.That(copy.Topics[0].Placement!.Select(row => row[0]), Is.EquivalentTo((string[])["k-a-1", "k-b-1", "k-c-1"]));
    }

    /// <summary>By the plan that a user is shown, whose zones and sites a copy shares.</summary>
    [Test, Slow]
    public void APlanSaysTheSameOfACopyOfAnyLayout()
    {
        var (copies, layouts) = (0, RandomCases.Of(160));
        for (var seed = 1; seed <= layouts; seed++)
        {
            var random = new Random(seed);
            var (whole, acks) = (Layout(random), (Acks)random.Next(3));
            if (SmallerCopy.Of(whole, [acks], Nothing, out _) is not { } copy)
            {
                continue;
            }

            copies++;
            Assert.That(Answers(copy.Plan(acks), copy), Is.EqualTo(Answers(whole.Plan(acks), copy)), $"seed {seed}");
            Assert.That(copy.Nodes.Select(node => node.Zone).Distinct(), Is.EquivalentTo(whole.Nodes.Select(node => node.Zone).Distinct()), $"seed {seed}");
            Assert.That(copy.Nodes, Is.SubsetOf(whole.Nodes), $"seed {seed}");
        }

        Assert.That(copies, Is.GreaterThan(layouts * 0.9), "nearly every topology has one");
    }

    private static string Answers(Plan plan, Topology copy) => string.Join('\n',
        from row in plan.Rows
        where row.Unit != Unit.Node
        let topics = copy.Topics.Select(topic => row.Topics.First(cells => cells.Topics.Contains(topic.Name)))
        select $"{row.Name}: {row.Quorum?.Verdict} {row.Controller?.Verdict} {row.Groups?.Verdict} {string.Join(" | ", topics.Select(topic => $"{topic.Readable.Verdict} {topic.Writable.Verdict} {topic.LostByKill.Verdict} {topic.LostByPowerLoss.Verdict}"))}");

    private static Topology Layout(Random random)
    {
        var zones = Enumerable.Range(0, random.Next(1, 5)).Select(zone => $"{(char)('a' + zone)}=d{random.Next(3)}:{random.Next(1, 3)}/{random.Next(1, 7)}").ToList();
        var layout = Of(string.Join(' ', zones));
        var brokers = layout.Brokers.Select(broker => broker.Name).ToArray();
        layout = layout with
        {
            Topics = [.. Enumerable.Range(0, random.Next(1, 16)).Select(number =>
            {
                var replication = random.Next(1, Math.Min(4, brokers.Length) + 1);
                var topic = Topic(replication, random.Next(1, replication + 1), $"t{number}") with { Partitions = random.Next(1, 25) };
                return random.Next(4) > 0 ? topic : topic with { Placement = [.. Enumerable.Range(0, topic.Partitions).Select(_ => random.GetItems(brokers, 40).Distinct().Take(replication).ToArray())] };
            }).Where(topic => topic.Placement?.All(row => row.Count == topic.Replication) != false)],
        };
        return random.Next(4) == 0 ? layout.WithoutRacks() : layout;
    }
}
