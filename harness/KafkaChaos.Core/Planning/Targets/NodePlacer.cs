using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>How far the brokers are rearranged.</summary>
internal enum BrokerSpread
{
    None,

    /// <summary>They stand in at least three sites.</summary>
    OverSites,

    /// <summary>They also have only one zone in each site, because Kafka spreads replicas over zones, not sites.</summary>
    OneZoneEach,
}

/// <summary>Gives voters and brokers their places with the fewest moves. Every site of the topology may get some.</summary>
/// <remarks>If only zones must be survived, each zone counts as a site here.</remarks>
internal sealed class NodePlacer
{
    private static readonly string[] NewSites = ["second", "third"];

    private readonly Topology _today;
    private readonly Unit _unit;
    private readonly List<Node> _nodes;
    private readonly List<Zone> _zones;

    // One zone of each site: the one that has most of its brokers today.
    private readonly List<Zone> _homes;

    private NodePlacer(Topology today, Unit unit)
    {
        (_today, _unit, _nodes) = (today, unit, [.. today.Nodes]);
        var sites = today.Zones.DistinctBy(zone => zone.Domain).Count();
        var added = NewSites.Skip(sites - 1).Take(NodeSpread.Sites - today.Zones.DistinctBy(SiteOf).Count());
        _zones = [.. today.Zones, .. added.Select(FreeZone)];
        _homes =
        [
            .. from zone in _zones
               group zone by SiteOf(zone) into site
               select site.MaxBy(zone => today.Brokers.Count(broker => broker.Zone == zone.Name))!,
        ];

        Zone FreeZone(string name) =>
            today.Zones.Any(zone => zone.Name == name || zone.Domain == name) ? FreeZone($"new-{name}") : new(name, name);
    }

    private int Voters => _nodes.Count(IsVoter);

    private int Brokers => _nodes.Count(IsBroker);

    /// <summary>The most voters that one site may have.</summary>
    private int MostVoters => Voters - Quorum.Majority(Voters);

    /// <returns>The edits that lead there; none if the nodes stand like that already.</returns>
    public static List<Change> Place(Topology today, TargetQuestion question, bool spreadsVoters, BrokerSpread spread)
    {
        var placer = new NodePlacer(today, question.Unit);
        var hasVoters = !today.HidesVoters && placer.Voters > 0;
        var spreadsBrokers = spread != BrokerSpread.None && placer.Brokers > 0;
        placer.Resize(isVoter: false, question.Brokers ?? Math.Max(placer.Brokers, spreadsBrokers ? NodeSpread.Sites : 0));
        if (hasVoters)
        {
            placer.Resize(isVoter: true, question.Voters ?? (spreadsVoters ? placer.EnoughVoters() : placer.Voters));
        }

        if (spreadsBrokers)
        {
            placer.SpreadBrokers(spread);
        }

        if (hasVoters && spreadsVoters)
        {
            placer.SpreadVoters();
        }

        // Groups name today's voters, and the places are for a plain majority.
        var dropsGroups = today.ZooKeeper is { Groups.Count: > 0 } && (spreadsVoters || placer.Voters != today.Voters.Count());
        var edits = NodeEdit.Between(today, placer._nodes, placer._zones);
        return dropsGroups ? [.. edits, new PlainMajority()] : [.. edits];
    }

    private static bool IsVoter(Node node) => node.CanVote;

    private static bool IsBroker(Node node) => node.IsBroker;

    private string SiteOf(Zone zone) => _unit == Unit.Domain ? zone.Domain : zone.Name;

    private string SiteOf(Node node) => SiteOf(_zones.Find(zone => zone.Name == node.Zone)!);

    private List<Node> In(Zone home, Func<Node, bool> kind) => _nodes.FindAll(node => kind(node) && SiteOf(node) == SiteOf(home));

    private Zone Fullest(Func<Node, bool> kind) => _homes.MaxBy(home => In(home, kind).Count)!;

    private Zone Emptiest(Func<Node, bool> kind) => _homes.MinBy(home => In(home, kind).Count)!;

    private void Move(Node node, Zone to) => _nodes[_nodes.IndexOf(node)] = node with { Zone = to.Name, Machine = null };

    // Three sites can share 3, 5 or 6 voters so that none is needed for a majority, but not 1, 2 or 4.
    private int EnoughVoters() =>
        Enumerable.Range(Voters, NodeSpread.Sites).First(count => (count - Quorum.Majority(count)) * _homes.Count >= count);

    private void Resize(bool isVoter, int count)
    {
        Func<Node, bool> kind = isVoter ? IsVoter : IsBroker;
        while (_nodes.Count(kind) < count)
        {
            _nodes.Add(NodeSpread.NewNode(_today with { Nodes = _nodes }, isVoter, 1, Emptiest(kind).Name));
        }

        while (_nodes.Count(kind) > count)
        {
            var home = Fullest(kind);
            var node = In(home, kind).MaxBy(node => (node.Role != NodeRole.Combined, node.Zone != home.Name, node.Id))!;
            _nodes.Remove(node);
            if (node.Role == NodeRole.Combined)
            {
                _nodes.Add(node with { Role = isVoter ? NodeRole.Broker : NodeRole.Controller });
            }
        }
    }

    private void SpreadBrokers(BrokerSpread spread)
    {
        var withoutBrokers = _homes.FindAll(home => _today.Brokers.All(broker => SiteOf(broker) != SiteOf(home)));
        var newcomers = _homes.Count - withoutBrokers.Count < NodeSpread.Sites ? withoutBrokers : [];
        foreach (var broker in _nodes.FindAll(node => spread == BrokerSpread.OneZoneEach && node.IsBroker && !IsAtHome(node)))
        {
            Move(broker, _homes.MinBy(home => (In(home, IsAtHome).Count, SiteOf(home) != SiteOf(broker)))!);
        }

        // A new site gets a replica of every partition, so one broker would not do for a large cluster.
        var share = Math.Max(1, Brokers / _homes.Count);
        foreach (var newcomer in newcomers)
        {
            while (In(newcomer, IsBroker).Count < share && Fullest(IsBroker) is var from && In(from, IsBroker).Count > share)
            {
                // A combined node takes its vote along, which may save a move.
                var hasVotesToSpare = In(from, IsVoter).Count > MostVoters;
                Move(In(from, IsBroker).MaxBy(node => (IsVoter(node) == hasVotesToSpare, !IsAtHome(node), node.Id))!, newcomer);
            }
        }

        bool IsAtHome(Node node) => node.IsBroker && _homes.Exists(home => home.Name == node.Zone);
    }

    private void SpreadVoters()
    {
        while (Fullest(IsVoter) is var from && Emptiest(IsVoter) is var to
            && In(from, IsVoter).Count > MostVoters && In(to, IsVoter).Count < MostVoters)
        {
            var voters = In(from, IsVoter);
            Move(voters.MaxBy(node => (!node.IsBroker, voters.Count(other => other.Zone == node.Zone), node.Id))!, to);
        }
    }
}
