using System.Globalization;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Today's layout with the nodes that a move adds as its spare ones.</summary>
internal static class MoveLayout
{
    public static YamlMap Of(Layout today, Layout wanted, MoveRequest request)
    {
        var nodes = new MovedNodes(request.Today, request.Wanted);
        var layout = WithSites(Without(today.Topology, "sites", SpareNodes.Key), nodes.Zones);
        layout = WithDistances(layout, request);
        layout = Set(layout, DeploymentReader.Key, known => Set(Map(known), "nodes", _ => IdsOf(nodes)));
        if (request.Today.Original is { } stated)
        {
            // A runbook's commands really run, so its scenario has none of the team's addresses.
            var names = stated.All.Select(setting => setting with { Value = null, Place = null }).Distinct();
            layout = OriginalSettingsReader.Replace(layout, new([.. names]));
        }

        foreach (var zone in nodes.Zones)
        {
            layout = Set(layout, "zones", zones => Set(Map(zones), zone.Name, Map));
        }

        foreach (var original in request.Wanted.Nodes.Where(node => nodes.Joining.Contains(nodes.OfWanted(node.Name))))
        {
            layout = WithNode(layout, nodes.OfWanted(original.Name), EntryOf(wanted, original));
        }

        return nodes.Joining.Count == 0
            ? layout
            : Set(layout, SpareNodes.Key, _ => List(nodes.Joining.Select(node => Name(node.Name))));
    }

    // A run gets the real ids, free ones for those that nobody knows, and no real address.
    private static YamlMap IdsOf(MovedNodes nodes)
    {
        var taken = nodes.All.Select(node => (node.Kind, node.ExistingId)).ToHashSet();
        return nodes.All.Aggregate(Map(null), (entries, node) =>
        {
            var id = node.ExistingId ?? Enumerable.Range(1, int.MaxValue).First(free => taken.Add((node.Kind, free)));
            return Set(entries, node.Name, _ => Set(Map(null), "id", _ => YamlScalar.Of($"{id}")));
        });
    }

    private static YamlMap WithSites(YamlMap layout, IReadOnlyList<Zone> zones) => Set(
        layout,
        "domains",
        _ => zones.GroupBy(zone => zone.Domain).Aggregate(
            Map(null), (sites, site) => Set(sites, site.Key, _ => List(site.Select(zone => Name(zone.Name))))));

    // Only the wanted layout knows how far its new sites are.
    private static YamlMap WithDistances(YamlMap layout, MoveRequest request)
    {
        var added = request.Wanted.Distances.Where(distance => !request.Today.Distances.Any(known =>
            (known.One, known.Other) == (distance.One, distance.Other)
            || (known.One, known.Other) == (distance.Other, distance.One)));
        return added.Aggregate(layout, (all, distance) => Set(all, "distance", distances => Set(
            Map(distances),
            $"{distance.One}-{distance.Other}",
            _ => YamlScalar.Of(string.Create(CultureInfo.InvariantCulture, $"{distance.RoundTrip.TotalMilliseconds:0.##}ms")))));
    }

    public static YamlMap WithNode(YamlMap layout, Node node, YamlMap entry)
    {
        entry = node.HostName == node.Name ? entry : Set(entry, NodeReader.ShownAs.Name, _ => Name(node.Name));
        layout = Set(layout, "zones", zones => Set(Map(zones), node.Zone, zone =>
            Set(Map(zone), ZoneReader.Nodes.Name, named => Set(Map(named), node.HostName, _ => entry))));
        return node.Machine is not { } machine
            ? layout
            : Set(layout, "machines", machines =>
                Set(Map(machines), machine, others => List([.. ItemsOf(others), Name(node.Name)])));

        static IEnumerable<YamlNode> ItemsOf(YamlNode? names) =>
            names is YamlList list ? list.Items : names is null ? [] : [names];
    }

    // A node with a name of its own keeps its settings. Its id may be one of today's.
    private static YamlMap EntryOf(Layout wanted, Node node)
    {
        var named = ValueOf(ValueOf(ValueOf(wanted.Topology, "zones"), node.Zone), ZoneReader.Nodes.Name);
        return Set(Without(Map(ValueOf(named, node.HostName)), "id", NodeReader.ShownAs.Name), "is", _ => YamlScalar.Of(RoleWords.Word(node.Role)));
    }
}
