using System.Text.Json.Nodes;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Planning.Sketch;

namespace KafkaChaos.Tests.Planning;

/// <summary>The fewest moves that mend a placement.</summary>
public sealed class PlacementFixTests
{
    [Test]
    public void OnlyWhatIsWrongMoves()
    {
        var layout = Layout("a=x:1/2 b=y:1/1 c=z:1/1", Placed("orders", 2, "k-a-1 k-b-1 k-c-1", "k-a-1 k-a-2 k-c-1", "k-b-1 k-c-1 k-a-2"));
        var move = PlacementFix.Of(layout).Single();
        Assert.That((move.Topic, move.Partition, move.Copies), Is.EqualTo(("orders", 1, 1)));
        Assert.That(move.To.Select(broker => broker.Name), Is.EquivalentTo((string[])["k-a-1", "k-b-1", "k-c-1"]));
        Assert.That(PlacementFix.After(layout, [move]).Plan().Answer[0], Does.StartWith("You can lose any one node, zone or site."));
    }

    [Test]
    public void NoMachineHoldsTwoReplicasWhereThereIsAnother()
    {
        var layout = Layout("a=x:1/4", Placed("orders", 2, "k-a-1 k-a-2 k-a-3"));
        layout = layout with { Nodes = [.. layout.Nodes.Select(node => node.Name is "k-a-1" or "k-a-2" ? node with { Machine = "m" } : node)] };
        Assert.That(PlacementFix.Of(layout).Single().To.Select(broker => broker.Name), Is.EqualTo((string[])["k-a-1", "k-a-4", "k-a-3"]));
    }

    [Test]
    public void MovedPartitionsShareTheLeadership()
    {
        // Every leader is in zone a, as where a topic is older than the other brokers.
        var layout = Layout("a=x:1/3 b=y:1/3 c=z:1/3", Placed("orders", 2, [.. Enumerable.Range(0, 90).Select(row => $"k-a-{1 + (row % 3)} k-a-{1 + ((row + 1) % 3)} k-a-{1 + ((row + 2) % 3)}")]));
        var moves = PlacementFix.Of(layout);
        var rows = PlacementFix.After(layout, moves).Topics[0].Placement!;
        Assert.That(moves.Sum(move => move.Copies), Is.EqualTo(180));
        Assert.That(rows.CountBy(row => row[0]).Select(one => one.Value), Has.All.InRange(9, 11));
        Assert.That(rows.SelectMany(row => row).CountBy(broker => broker).Select(one => one.Value), Has.All.InRange(28, 32));
    }

    [TestCase("a=x:1/3 b=y:2/3", "To survive more, add a third site;", 1, Description = "two sites hold two copies and one")]
    [TestCase("a=x:3/3", "To survive more, add a second and a third site;", 0, Description = "one site")]
    public void WhatMovesCannotMendIsSaid(string zones, string why, int copies)
    {
        var layout = Layout(zones, Placed("orders", 2, "k-a-1 k-a-2 k-a-3"));
        var moves = PlacementFix.Of(layout);
        var after = PlacementFix.After(layout, moves).Plan();
        Assert.That(moves.Sum(move => move.Copies), Is.EqualTo(copies));
        Assert.That(MovesFile.IsMended(after), Is.False);
        Assert.That(after.Answer, Has.Some.StartWith(why));
    }

    [Test]
    public void KafkasToolCanReadTheMovesAndTheWayBack()
    {
        var layout = Layout("a=x:1/2 b=y:1/1", Placed("orders", 1, "k-a-2 k-a-1"));
        var moves = PlacementFix.Of(layout);
        Assert.That(JsonNode.Parse(ReassignmentFile.Of(moves, back: false))!.ToJsonString(), Is.EqualTo("""{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[103,105]}]}"""));
        Assert.That(JsonNode.Parse(ReassignmentFile.Of(moves, back: true))!["partitions"]![0]!["replicas"]!.ToJsonString(), Is.EqualTo("[103,102]"));
        Assert.That(MovesFile.UndoOf("out/moves.json"), Is.EqualTo("out/moves-undo.json"));
    }

    /// <summary>On any layout: replication is kept, no limit is exceeded, nothing moves twice, and no smaller set of moves would do.</summary>
    [Test]
    public void NoMoreMovesThanNeeded()
    {
        for (var seed = 1; seed <= RandomCases.Of(200); seed++)
        {
            var random = new Random(seed);
            var zones = Enumerable.Range(0, random.Next(1, 6)).Select(zone => $"{(char)('a' + zone)}=d{random.Next(3)}:1/{random.Next(1, 4)}");
            var layout = Layout(string.Join(' ', zones));
            var brokers = layout.Brokers.Select(broker => broker.Name).ToArray();
            var replication = random.Next(1, Math.Min(5, brokers.Length) + 1);
            layout = layout with { Topics = [Placed("orders", random.Next(1, replication + 1), [.. Enumerable.Range(0, 20).Select(_ => string.Join(' ', random.GetItems(brokers, 60).Distinct().Take(replication))).Where(row => row.Split(' ').Length == replication)])] };
            var moves = PlacementFix.Of(layout);
            var after = PlacementFix.After(layout, moves);
            var limits = ReplicaLimits.Of(layout, layout.Topics[0]);
            Assert.That(PlacementFix.Of(after), Is.Empty, $"seed {seed}");
            foreach (var (before, now) in layout.Topics[0].Placement!.Zip(after.Topics[0].Placement!))
            {
                Assert.That(now.Distinct().Count(), Is.EqualTo(replication), $"seed {seed}");
                Assert.That(IsWithin(now), $"seed {seed}");
                Assert.That(now.Except(before).Count(), Is.EqualTo(Fewest(before)), $"seed {seed}: {string.Join(' ', before)} to {string.Join(' ', now)}");
            }

            bool IsWithin(IEnumerable<string> row) => Counts(row, node => node.Zone, limits.Zone) && Counts(row, layout.DomainOf, limits.Site);

            bool Counts(IEnumerable<string> row, Func<Node, string> place, int most) => row.CountBy(broker => place(layout.NodeNamed(broker))).All(one => one.Value <= most);

            // The largest part that may stay, of all parts.
            int Fewest(IReadOnlyList<string> row) => replication - Enumerable.Range(0, 1 << replication).Select(part => row.Where((_, place) => (part >> place & 1) == 1).ToList()).Where(IsWithin).Max(part => part.Count);
        }
    }

    private static Topology Layout(string zones, params TopicLayout[] topics)
    {
        var layout = Of(zones, topics);
        return layout with { Nodes = [.. layout.Nodes.Select(node => node with { ExistingId = node.IsBroker ? 100 + node.Id : null })] };
    }

    private static TopicLayout Placed(string name, int minimum, params string[] rows) =>
        new(name, rows.Length, rows[0].Split(' ').Length, minimum) { Placement = [.. rows.Select(row => row.Split(' '))] };
}
