using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Voters or brokers move, or are added, until no zone or site has two more of them than another.</summary>
/// <param name="Remedy">Names the route, if only one is taken.</param>
/// <param name="BriefRemedy">Names only the result.</param>
/// <param name="Label">Such as <c>3 brokers in 3 sites</c>.</param>
/// <param name="Zones">Those in which the nodes then stand. A new one is a site of its own.</param>
/// <param name="Moved">The new zone of each node that moves.</param>
/// <param name="Added">Their names stand in until a scenario gives them theirs.</param>
internal sealed record NodeSpread(
    string Remedy,
    string BriefRemedy,
    string Label,
    IReadOnlyList<Zone> Zones,
    IReadOnlyDictionary<string, string> Moved,
    IReadOnlyList<Node> Added) : Change(Remedy, Label)
{
    /// <summary>The fewest sites of which any one may be lost, and the fewest nodes that can be in them.</summary>
    public const int Sites = 3;

    /// <summary>The zones that were there when it was advised, so that its route may name them.</summary>
    private IReadOnlyList<Zone> Known { get; init; } = [];

    /// <summary>Without its route, if that leads to a zone which only other advice would add to a topology.</summary>
    public NodeSpread For(Topology topology) =>
        Known.Except(topology.Zones).Any(zone => Moved.Values.Contains(zone.Name)) ? this with { Remedy = BriefRemedy } : this;

    /// <summary>The ways to spread the voters, the smallest first.</summary>
    public static IEnumerable<NodeSpread> OfVoters(Topology topology)
    {
        // Votes that weigh differently are for their owner to divide.
        var voters = QuorumRules.VotersOf(topology).Count();
        return topology.HidesVoters || topology.ZooKeeper is { Groups.Count: > 0 } || voters == 0
            ? []
            : Ladder(topology, ofVoters: true, voters, [(VotersInSites(topology), Sites), (5, Sites), (5, 5)]);
    }

    /// <inheritdoc cref="OfVoters"/>
    public static IEnumerable<NodeSpread> OfBrokers(Topology topology) =>
        topology.Brokers.Count() is > 0 and var brokers ? Ladder(topology, ofVoters: false, brokers, [(Sites, Sites)]) : [];

    /// <summary>Brokers for 4 replicas, of which a partition can lose any two.</summary>
    /// <remarks>Each gets a site, because two in one site might be the whole ISR.</remarks>
    public static IEnumerable<NodeSpread> OfMoreBrokers(Topology topology) =>
        topology.Brokers.Count() is > 0 and var brokers ? Ladder(topology, ofVoters: false, brokers, [(4, 4)]) : [];

    /// <summary>How many voters three sites need. An even number survives no more than one less.</summary>
    public static int VotersInSites(Topology topology) => Math.Max(Sites, QuorumRules.VotersOf(topology).Count() | 1);

    /// <param name="topology">As it is.</param>
    /// <param name="ofVoters">Whether it is about the voters, and not the brokers.</param>
    /// <param name="count">How many there are to be at least.</param>
    /// <param name="unit">Zones or sites.</param>
    /// <param name="places">How many of these there are to be at least.</param>
    /// <returns>Null if they stand like that already.</returns>
    public static NodeSpread? Of(Topology topology, bool ofVoters, int count, Unit unit = Unit.Domain, int places = Sites)
    {
        var old = (ofVoters ? QuorumRules.VotersOf(topology) : topology.Brokers).ToList();
        var newSites = FreeSites(topology).Take(places - topology.Zones.DistinctBy(PlaceOf).Count()).ToList();
        List<Zone> zones = [.. topology.Zones, .. newSites];
        var nodes = old.ToList();
        while (nodes.Count < count)
        {
            nodes.Add(NewNode(topology, ofVoters, nodes.Count - old.Count + 1, Emptiest().Name));
        }

        while (InPlace(Fullest()) - InPlace(Emptiest()) > 1)
        {
            var next = NextToLeave(Fullest());
            nodes[next] = nodes[next] with { Zone = Emptiest().Name };
        }

        var moves = old.Zip(nodes).Where(node => node.First.Zone != node.Second.Zone).ToList();
        if (moves.Count == 0 && nodes.Count == old.Count)
        {
            return null;
        }

        var (noun, occupied) = (ofVoters ? "voter" : "broker", zones.DistinctBy(PlaceOf).Count(zone => InPlace(zone) > 0));
        var brief = Remedies.SpreadNodes(nodes.Count, noun, occupied, unit.Noun());
        var routes = moves.CountBy(node => (From: node.First.Zone, To: node.Second.Zone)).ToList();
        var remedy = routes is [var (route, moved)] && nodes.Count == old.Count ? OfRoute(moved, route.From, route.To) : brief;
        return new(
            remedy,
            brief,
            $"{Plurals.Count(nodes.Count, noun)} in {Plurals.Count(occupied, unit.Noun())}",
            zones.FindAll(zone => InZone(zone) > 0),
            moves.ToDictionary(node => node.Second.Name, node => node.Second.Zone),
            nodes[old.Count..])
        {
            Known = topology.Zones,
        };

        string PlaceOf(Zone zone) => unit == Unit.Zone ? zone.Name : zone.Domain;

        int InZone(Zone zone) => nodes.Count(node => node.Zone == zone.Name);

        int InPlace(Zone zone) => zones.Where(other => PlaceOf(other) == PlaceOf(zone)).Sum(InZone);

        Zone Emptiest() => zones.MinBy(zone => (InPlace(zone), InZone(zone)))!;

        Zone Fullest() => zones.MaxBy(zone => (InPlace(zone), InZone(zone), zones.IndexOf(zone)))!;

        // A combined node would take its other role along, so any other node of that place goes first.
        int NextToLeave(Zone fullest) => nodes.Index()
            .Where(node => zones.Exists(zone => zone.Name == node.Item.Zone && PlaceOf(zone) == PlaceOf(fullest)))
            .MaxBy(node => (node.Item.Role != NodeRole.Combined, node.Item.Zone == fullest.Name, node.Index))
            .Index;

        string OfRoute(int moved, string from, string to)
        {
            var isCombined = moves.TrueForAll(node => node.First.Role == NodeRole.Combined);
            var move = new NodeMove(moved, from, newSites.Exists(zone => zone.Name == to) ? null : to, isCombined);
            return ofVoters ? Remedies.MoveVoters(topology.IsKRaft, move) : Remedies.MoveBrokers(move);
        }
    }

    public override Topology Apply(Topology topology) => topology with
    {
        Zones = [.. topology.Zones.UnionBy(Zones, zone => zone.Name)],
        Nodes = [.. topology.Nodes.Select(Place), .. Added],
    };

    private Node Place(Node node) => Moved.TryGetValue(node.Name, out var zone) ? node with { Zone = zone, Machine = null } : node;

    private static IEnumerable<NodeSpread> Ladder(Topology topology, bool ofVoters, int present, (int Nodes, int Sites)[] larger)
    {
        NodeSpread?[] ways =
        [
            Of(topology, ofVoters, present, Unit.Domain, places: 0),
            Of(topology, ofVoters, present, Unit.Zone, places: 0),
            Of(topology, ofVoters, present),
            .. larger.Select(size => Of(topology, ofVoters, size.Nodes, Unit.Domain, size.Sites)),
        ];
        return ways.OfType<NodeSpread>().DistinctBy(way => way.Remedy);
    }

    private static IEnumerable<Zone> FreeSites(Topology topology) =>
        from number in Enumerable.Range(1, topology.Zones.Count * 2 + 5)
        let name = number == 1 ? "new" : $"new-{number}"
        where topology.Zones.All(zone => zone.Name != name && zone.Domain != name)
        select new Zone(name, name);

    public static Node NewNode(Topology topology, bool isVoter, int number, string zone)
    {
        var voter = topology.IsKRaft ? NodeRole.Controller : NodeRole.Voter;
        var role = isVoter ? voter : NodeRole.Broker;
        var kind = role == NodeRole.Voter ? NodeKind.ZooKeeper : NodeKind.Kafka;
        var id = topology.Nodes.Max(node => node.Id) + number;
        return new($"added-{role}-{id}", kind, id, zone) { Role = role };
    }
}
