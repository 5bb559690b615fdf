using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Counts the nodes on one data folder as one, because only the first to lock it runs.</summary>
internal sealed class SharedFolders(Topology topology)
{
    private readonly List<(List<string> Nodes, string? Place)> _groups =
    [
        .. from fact in topology.Original?.FactsOf(FactNames.SharedFolder) ?? []
           let named = (fact.Value?.Split(',') ?? []).Select(name => topology.Resolve(Unit.Node, name))
           let nodes = topology.Nodes.Select(node => node.Name).Intersect(named).ToList()
           where nodes.Count > 1
           select (nodes, fact.Place),
    ];

    public string Remedy => topology.Original?.FactsOf(FactNames.MachineAssumed) is [_, ..]
        ? "Give each its own, or say --machines separate if each has a machine of its own."
        : "Give each its own.";

    public IEnumerable<string> Reasons => _groups.Select(group =>
        $"{Names.Some(group.Nodes)} have the same data folder ({group.Place}), so they count as one. {Remedy}");

    /// <summary>Some nodes and those that are down already. If they have one of a group, that may be the one that runs.</summary>
    public IReadOnlyList<string> DownWith(IReadOnlyList<string> lost) =>
        [.. lost.Union(_groups.SelectMany(group => group.Nodes.Skip(group.Nodes.Exists(lost.Contains) ? 0 : 1)))];

    /// <summary>A loss with the nodes that are down already.</summary>
    public PlanRow Apply(PlanRow row, LossTable table)
    {
        if (_groups.Count == 0)
        {
            return row;
        }

        var worse = table.Row(row.Kind, row.Unit, row.Name, DownWith(row.Nodes), row.Alike);
        return worse with { Nodes = row.Nodes, Role = row.Role, ShortName = row.ShortName };
    }
}
