namespace KafkaChaos.Tool.Explore;

/// <summary>Where a fault of a random scenario goes.</summary>
/// <param name="Kind">For the table of what was tried, such as <c>zone</c>.</param>
/// <param name="Text">As a scenario writes it, such as <c>zone: a</c>.</param>
/// <param name="Site">The one site that it is in; null where only the run finds out.</param>
/// <param name="Narrower">Parts of it, for who looks for the smallest scenario.</param>
internal sealed record Aim(string Kind, string Text, string? Site, IReadOnlyList<Aim> Narrower)
{
    /// <summary>Each set of nodes that it may hit: one if names decide, and several if the run does.</summary>
    public required IReadOnlyList<IReadOnlyList<Node>> Candidates { get; init; }

    /// <summary>Whether it is a role, which only a node that lives has.</summary>
    public bool IsRole { get; private init; }

    /// <summary>Whether only the run finds out where it goes.</summary>
    public bool IsChosen { get; private init; }

    /// <summary>All that it may hit.</summary>
    public IEnumerable<Node> Nodes => Candidates.SelectMany(nodes => nodes);

    /// <summary>Whether it may hit a broker.</summary>
    public bool HasBroker => Nodes.Any(node => node.IsBroker);

    /// <summary>Everything that a fault can hit in a cluster at one time.</summary>
    public static IReadOnlyList<Aim> All(Topology topology)
    {
        var byZone = topology.Nodes.ToLookup(node => node.Zone);
        var zones = topology.Zones.Where(zone => byZone.Contains(zone.Name))
            .Select(zone => Around("zone", $"zone: {YamlText.Word(zone.Name)}", zone.Domain, byZone[zone.Name].Select(OfNode)))
            .ToList();
        var sites = zones.GroupBy(zone => zone.Site!).Where(site => site.Count() > 1)
            .Select(site => Around("site", $"domain: {YamlText.Word(site.Key)}", site.Key, site));
        var controllers = (topology.IsKRaft ? topology.Controllers : topology.Brokers).ToList();
        Aim[] chosen =
        [
            OfRole("controller", "role: controller", controllers),
            new("zone of the controller", "zone-of: { role: controller }", null, [])
            {
                IsChosen = true,
                Candidates = [.. controllers.Select(node => node.Zone).Distinct().Select(zone => byZone[zone].ToList())],
            },
            OfRole("ZooKeeper leader", "role: zookeeper-leader", topology.Voters),
            .. topology.Topics.Take(1).Select(topic =>
                OfRole("partition leader", $"leader-of: {YamlText.Word($"{topic.Name}/0")}", topology.Brokers)),
        ];
        return [.. topology.Nodes.Select(OfNode), .. zones, .. sites, .. chosen.Where(aim => aim.Nodes.Any())];

        Aim OfNode(Node node) => Of([node]) with { Site = topology.DomainOf(node) };
    }

    /// <summary>These nodes, by their names.</summary>
    public static Aim Of(IReadOnlyList<Node> nodes)
    {
        var names = nodes is [var only] ? only.Name : YamlText.List(nodes.Select(node => node.Name));
        return new("node", $"node: {names}", null, []) { Candidates = [nodes] };
    }

    /// <summary>For a step that has no target.</summary>
    public static Aim Everything(Topology topology) => new("cluster", "", null, []) { Candidates = [topology.Nodes] };

    /// <summary>All zones with brokers, for what goes node by node.</summary>
    public static Aim InTurn(Topology topology)
    {
        var names = YamlText.List(topology.Brokers.Select(broker => broker.Zone).Distinct().Select(YamlText.Word));
        return Around("one after another", $"zone: {names}", null, All(topology).Where(aim => aim.Kind == "zone" && aim.HasBroker));
    }

    /// <summary>Whether both may go to the same node.</summary>
    public bool MayMeet(Aim other) => Nodes.IntersectBy(other.Nodes.Select(node => node.Name), node => node.Name).Any();

    private static Aim Around(string kind, string text, string? site, IEnumerable<Aim> parts)
    {
        var narrower = parts.ToList();
        return new(kind, text, site, narrower) { Candidates = [[.. narrower.SelectMany(part => part.Nodes)]] };
    }

    private static Aim OfRole(string kind, string text, IEnumerable<Node> holders) =>
        new(kind, text, null, []) { IsRole = true, IsChosen = true, Candidates = [.. holders.Select(node => new[] { node })] };
}
