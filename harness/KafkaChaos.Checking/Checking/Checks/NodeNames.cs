using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Names the nodes of an event in few words.</summary>
internal static class NodeNames
{
    private const int MaxZones = 2;

    /// <summary>Such as <c>zone a</c>, <c>kafka-a-1</c> or <c>all 3 brokers</c>.</summary>
    public static string Of(Topology topology, IEnumerable<string> names)
    {
        var nodes = names.Distinct().ToList();
        var known = topology.Nodes.Where(node => nodes.Contains(node.Name)).ToList();
        var members = (known.Exists(node => node.IsSpare) ? topology : topology.AtLaunch).Nodes.ToList();
        var zones = known.Select(node => node.Zone).Distinct().ToList();
        var fillsZones = nodes.Count > zones.Count
            && members.TrueForAll(node => !zones.Contains(node.Zone) || nodes.Contains(node.Name));
        if (fillsZones && zones.Count <= MaxZones && nodes.Count < members.Count)
        {
            return $"{Plurals.Noun(zones.Count, "zone")} {Names.Zones(zones)}";
        }

        var noun = known.Select(NounOf).Distinct().ToList() is [var only] ? only : "node";
        var ofThatKind = topology.Nodes.Count(node => noun == "node" || NounOf(node) == noun);
        var named = LimitText.NamedOrCounted(nodes, noun);
        return nodes.Count > LimitText.MostNamed && nodes.Count == ofThatKind ? $"all {named}" : named;
    }

    private static string NounOf(Node node) => node switch
    {
        { Kind: NodeKind.ZooKeeper } => "ZooKeeper node",
        { Role: NodeRole.Combined } => "node",
        { IsBroker: true } => "broker",
        _ => "controller",
    };
}
