using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What can be lost as one: nodes that stand alike (same zone, role, votes and placements) are one entry with several members.</summary>
/// <param name="Unit">Of each member.</param>
/// <param name="Members">Name and nodes of each; at least one.</param>
internal sealed record Loss(Unit Unit, IReadOnlyList<(string Name, IReadOnlyList<string> Nodes)> Members)
{
    /// <summary>Every unit of a topology, the smallest first.</summary>
    public static IReadOnlyList<IReadOnlyList<Loss>> All(Topology topology) => [Nodes(topology), Machines(topology), Zones(topology), Domains(topology)];

    public static IReadOnlyList<Loss> Nodes(Topology topology)
    {
        var placed = Placed(topology);
        return [.. topology.Visible
            .GroupBy(node => KindOf(topology, node, placed))
            .Select(alike => new Loss(Unit.Node, [.. alike.Select(node => (node.Name, (IReadOnlyList<string>)[node.Name]))]))];
    }

    /// <summary>Those that the topology names; any other has one node.</summary>
    public static IReadOnlyList<Loss> Machines(Topology topology)
    {
        var placed = Placed(topology);
        return [.. topology.Visible
            .Where(node => node.Machine is not null)
            .GroupBy(node => node.Machine)
            .GroupBy(machine => string.Join('\n', machine.Select(node => $"{KindOf(topology, node, placed)}").Order(StringComparer.Ordinal)))
            .Select(alike => new Loss(Unit.Machine, [.. alike.Select(machine => ($"machine {machine.Key}", (IReadOnlyList<string>)[.. machine.Select(node => node.Name)]))]))];
    }

    public static IReadOnlyList<Loss> Zones(Topology topology) =>
        [.. topology.Zones.Select(zone => One(Unit.Zone, $"zone {zone.Name}", topology.Visible.Where(node => node.Zone == zone.Name))).OfType<Loss>()];

    public static IReadOnlyList<Loss> Domains(Topology topology)
    {
        if (topology.Unknown.Contains(Unit.Domain))
        {
            return [];
        }

        var domainOf = topology.Zones.ToDictionary(zone => zone.Name, zone => zone.Domain, StringComparer.Ordinal);
        return [.. topology.Zones
            .GroupBy(zone => zone.Domain)
            .Select(domain => One(
                Unit.Domain,
                $"site {domain.Key} ({PlaceNames.List(domain.Select(zone => zone.Name))})",
                topology.Visible.Where(node => domainOf[node.Zone] == domain.Key)))
            .OfType<Loss>()];
    }

    private static Loss? One(Unit unit, string name, IEnumerable<Node> nodes)
    {
        var names = nodes.Select(node => node.Name).ToList();
        return names.Count == 0 ? null : new(unit, [(name, names)]);
    }

    private static HashSet<string> Placed(Topology topology) => topology.Topics.SelectMany(topic => topic.Placement ?? []).SelectMany(row => row).ToHashSet(StringComparer.Ordinal);

    private static (string Zone, NodeRole Role, string Group, string Rack, string Own) KindOf(Topology topology, Node node, HashSet<string> placed) => (
        node.Zone, node.Role, GroupOf(topology, node),
        node.IsBroker && topology.Kafka is { Racks: true } ? topology.RackOf(node) : "",
        placed.Contains(node.Name) ? node.Name : "");

    private static string GroupOf(Topology topology, Node node) =>
        topology.ZooKeeper is { Groups.Count: > 0 } software && node.Role == NodeRole.Voter
            ? $"{software.Groups.FirstOrDefault(group => group.Members.Contains(node.Name))?.Name} {software.Weights.GetValueOrDefault(node.Name, 1)}"
            : "";
}
