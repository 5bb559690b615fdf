namespace KafkaChaos.Tool;

/// <summary>A site, a zone or a node in the live page's picture. One that has nodes can be chosen for a fault.</summary>
internal sealed record LiveTarget(Unit Unit, string Name, IReadOnlyList<string> Nodes)
{
    /// <summary>The key by which a step names it.</summary>
    public string Key => Unit switch
    {
        Unit.Domain => "site",
        Unit.Zone => "zone",
        _ => "node",
    };

    /// <summary>Such as <c>site east</c> or <c>kafka-a-1</c>.</summary>
    public string Title => Unit == Unit.Node ? Name : $"{Key} {Name}";

    /// <summary>Each site, followed by its zones, each followed by its nodes. A site that is only its zone is left out.</summary>
    public static IReadOnlyList<LiveTarget> All(Topology topology)
    {
        var targets = new List<LiveTarget>();
        foreach (var site in topology.Zones.GroupBy(zone => zone.Domain))
        {
            if (site.Any(zone => zone.Name != site.Key))
            {
                targets.Add(new(Unit.Domain, site.Key, [.. site.SelectMany(NodesOf)]));
            }

            foreach (var zone in site)
            {
                targets.Add(new(Unit.Zone, zone.Name, NodesOf(zone)));
                targets.AddRange(NodesOf(zone).Select(node => new LiveTarget(Unit.Node, node, [node])));
            }
        }

        return targets;

        string[] NodesOf(Zone zone) => [.. topology.Nodes.Where(node => node.Zone == zone.Name).Select(node => node.Name)];
    }
}
