using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Nodes that move from one zone to another, are added to a zone, or go away.</summary>
/// <param name="Remedy">Names them.</param>
/// <param name="Before">As they are today; empty if they are new.</param>
/// <param name="After">As they will be.</param>
/// <param name="To">Their zone; null if they get no new one.</param>
internal sealed record NodeEdit(string Remedy, IReadOnlyList<Node> Before, IReadOnlyList<Node> After, Zone? To)
    : Change(Remedy, "other nodes")
{
    public int Count => Math.Max(Before.Count, After.Count);

    /// <summary>What leads from today's nodes to others: additions, removals, and then moves.</summary>
    /// <param name="today">As it is.</param>
    /// <param name="nodes">Those that stay have their names.</param>
    /// <param name="zones">Today's, and then the new sites.</param>
    public static IEnumerable<NodeEdit> Between(Topology today, List<Node> nodes, List<Zone> zones)
    {
        var (old, next) = (today.Nodes.ToDictionary(node => node.Name), nodes.ToDictionary(node => node.Name));
        var added =
            from node in nodes
            where !old.ContainsKey(node.Name)
            group node by node.Zone into alike
            let counts = alike.CountBy(Plans.RoleOf).Select(role => Plurals.Count(role.Value, role.Key))
            select new NodeEdit($"Add {Names.And(counts)} in {PlaceOf(alike.Key)}.", [], [.. alike], ZoneOf(alike.Key));
        var moved =
            from node in today.Nodes
            where next.TryGetValue(node.Name, out var later) && later.Zone != node.Zone
            group node by next[node.Name].Zone into alike
            orderby zones.IndexOf(ZoneOf(alike.Key))
            let origins = alike.GroupBy(node => node.Zone).Select(zone => $"{NamesOf(zone)} from zone {zone.Key}")
            let after = alike.Select(node => next[node.Name])
            select new NodeEdit($"Move {Names.And(origins)} to {PlaceOf(alike.Key)}.", [.. alike], [.. after], ZoneOf(alike.Key));
        var reduced =
            from node in today.Nodes
            where next.GetValueOrDefault(node.Name)?.Role != node.Role
            group node by next.TryGetValue(node.Name, out var later) ? Plans.RoleOf(later) : null into alike
            let remedy = alike.Key is null ? $"Remove {NamesOf(alike)}." : $"Leave {NamesOf(alike)} only the role of {alike.Key}."
            let after = alike.Where(node => next.ContainsKey(node.Name)).Select(node => node with { Role = next[node.Name].Role })
            select new NodeEdit(remedy, [.. alike], [.. after], null);
        return [.. added, .. reduced, .. moved];

        Zone ZoneOf(string name) => zones.Find(zone => zone.Name == name)!;

        string PlaceOf(string zone) => today.Zones.Contains(ZoneOf(zone)) ? $"zone {zone}"
            : zones.Select(known => known.Domain).Distinct().ElementAt(1) == zone ? "the second site"
            : "the third site";

        static string NamesOf(IEnumerable<Node> some) => Names.And(some.Select(node => node.Name));
    }

    public override Topology Apply(Topology topology)
    {
        var next = After.ToDictionary(node => node.Name);
        var gone = Before.Select(node => node.Name).Except(next.Keys).ToHashSet();
        var kept = topology.Nodes.Where(node => !gone.Contains(node.Name)).Select(node => next.GetValueOrDefault(node.Name, node));
        var layout = topology with
        {
            Zones = To is null ? topology.Zones : [.. topology.Zones.Union([To])],
            Nodes = [.. kept.UnionBy(After, node => node.Name)],
        };
        var brokers = layout.Brokers.Count();
        var losesBrokers = brokers < topology.Brokers.Count();

        // A broker that moves gets its new zone as its rack.
        var racks = topology.Kafka?.RackNames.ExceptBy(Before.Select(node => node.Name), rack => rack.Key).ToDictionary();
        return layout with
        {
            Kafka = racks is null ? null : topology.Kafka! with { RackNames = racks },
            Topics = losesBrokers ? [.. topology.Topics.Select(Reassigned)] : topology.Topics,
            OwnTopics = losesBrokers ? [.. topology.OwnTopics.Select(Reassigned)] : topology.OwnTopics,
        };

        TopicLayout Reassigned(TopicLayout topic) => topic with
        {
            Replication = Math.Min(topic.Replication, brokers),
            MinInsyncReplicas = Math.Min(topic.MinInsyncReplicas, brokers),
            Placement = null,
            Observers = [],
        };
    }
}

/// <summary>ZooKeeper's voters all count the same.</summary>
internal sealed record PlainMajority() : Change("Remove the groups and weights of the voters.", "a plain majority")
{
    public override Topology Apply(Topology topology) =>
        topology with { ZooKeeper = topology.ZooKeeper! with { Groups = [], Weights = new Dictionary<string, int>() } };
}
