using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The smallest change of a topology with which a loss that happened would have cost less.</summary>
/// <remarks>Each change is tried by the rules of a plan, so that none is proposed that would not help.</remarks>
/// <param name="topology">As it was.</param>
/// <param name="acks">The producer's.</param>
/// <param name="lost">Names of the nodes that were lost together.</param>
/// <param name="lostAlone">Those of them that a fault singled out. It would have found them in any zone.</param>
internal sealed class Cures(
    Topology topology, Acks acks, IReadOnlyCollection<string> lost, IReadOnlyCollection<string>? lostAlone = null)
{
    private const int MostMoves = 4;

    // No zone of a scenario has such a name.
    private const string NewSite = "a new site";

    private readonly Dictionary<Topology, LossTable> _tables = new(ReferenceEqualityComparer.Instance);
    private readonly IReadOnlyCollection<string> _lostAlone = lostAlone ?? [];

    // Whoever stands in a zone or a site of which nothing was left is lost with it.
    private readonly HashSet<string> _lostZones = LostZones(topology, lost, lostAlone ?? []);

    /// <summary>So that a loss of power takes no acknowledged record; null if no change that is tried would do.</summary>
    /// <param name="wiped">Whether the disks were lost, too.</param>
    public string? OfRecords(bool wiped)
    {
        var changes = Changes(topology).ToList();
        var cure = First(changes, IsSafe, IsNotCertain);
        if (!IsNotCertain(Row(topology, lost)))
        {
            cure ??= First(changes, IsNotCertain, IsNotCertain);
        }

        return (cure ?? (wiped ? null : First([Flushed()], IsSafe, _ => true)))?.Remedy;

        static bool IsSafe(PlanRow row) => row.Topics.All(topic => topic.LostByPowerLoss.Answer == Answer.No);

        static bool IsNotCertain(PlanRow row) => row.Topics.All(topic => topic.LostByPowerLoss.Answer != Answer.Yes);
    }

    /// <summary>So that every topic stays writable, for which the quorum must survive as well.</summary>
    public string? OfWrites()
    {
        var changes = Quorum.Survives(topology, lost) ? Changes(topology)
            : KeepQuorum() is { } voters ? Changes(voters.Changed).Select(voters.Then).Prepend(voters)
            : [];
        return First(changes, IsWritable, MayBeWritable)?.Remedy;

        static bool IsWritable(PlanRow row) => row.Topics.All(topic => topic.Writable.Answer == Answer.Yes);

        static bool MayBeWritable(PlanRow row) => row.Topics.All(topic => topic.Writable.Answer != Answer.No);
    }

    /// <summary>So that the quorum survives.</summary>
    public string? OfQuorum() => KeepQuorum()?.Remedy;

    /// <summary>Whether consumer groups keep their coordinator, wherever Kafka placed their offsets.</summary>
    public bool GroupsSurvive => HasGroups(Row(topology, lost));

    /// <summary>So that consumer groups keep their coordinator.</summary>
    public string? OfGroups()
    {
        var changes =
            from replicas in Enumerable.Range(1, topology.Brokers.Count())
            let changed = With("offsets.topic.replication.factor", $"{replicas}") with { OwnTopics = [] }
            select new Change(Remedies.ReplicateOffsets(replicas), changed);
        return First(changes, HasGroups, _ => true)?.Remedy;
    }

    private static bool HasGroups(PlanRow row) => row.Groups?.Answer == Answer.Yes;

    private Change? KeepQuorum()
    {
        var wider = topology with { Zones = [.. topology.Zones, new(NewSite, NewSite)] };
        var moves = Moves(topology, QuorumRules.VotersOf, Describe)
            .Concat(Moves(wider, QuorumRules.VotersOf, Describe, NewSite));
        return First(moves, Survives, Survives);

        string Describe(IEnumerable<NodeMove> routes) => Remedies.MoveVoters(topology.IsKRaft, routes);

        static bool Survives(PlanRow row) => row.Quorum?.Answer == Answer.Yes;
    }

    /// <param name="changes">In the order in which they are preferred.</param>
    /// <param name="isCured">Must hold for the loss that happened.</param>
    /// <param name="isBearable">Must hold for the loss of each other site, where it did before.</param>
    private Change? First(IEnumerable<Change> changes, Func<PlanRow, bool> isCured, Func<PlanRow, bool> isBearable)
    {
        // If the plan sees no harm in the loss, it cannot tell what would help.
        return isCured(Row(topology, lost)) ? null : changes.FirstOrDefault(change => Helps(change.Changed));

        bool Helps(Topology changed)
        {
            var gone = LostIn(changed);
            var otherSites = changed.Zones.Select(zone => zone.Domain).Distinct()
                .Where(site => !NodesIn(changed, site).All(gone.Contains));
            return isCured(Row(changed, gone)) && otherSites.All(site => Bears(changed, site) || !Bears(topology, site));
        }

        bool Bears(Topology layout, string site) => isBearable(Row(layout, NodesIn(layout, site)));
    }

    private PlanRow Row(Topology layout, IReadOnlyCollection<string> nodes)
    {
        if (!_tables.TryGetValue(layout, out var table))
        {
            _tables[layout] = table = new LossTable(layout, acks);
        }

        return table.Row(LossKind.Single, Unit.Domain, "", [.. nodes], 1);
    }

    private static List<string> NodesIn(Topology layout, string site) =>
        [.. layout.Nodes.Where(node => layout.DomainOf(node) == site).Select(node => node.Name)];

    private List<string> LostIn(Topology changed) =>
    [
        .. from node in changed.Nodes
           where _lostZones.Contains(node.Zone) || (lost.Contains(node.Name) && !IsMovable(topology.NodeNamed(node.Name)))
           select node.Name,
    ];

    private bool IsMovable(Node node) => _lostZones.Contains(node.Zone) && !_lostAlone.Contains(node.Name);

    private static HashSet<string> LostZones(
        Topology topology, IReadOnlyCollection<string> lost, IReadOnlyCollection<string> lostAlone)
    {
        var zones = topology.Zones.Where(zone =>
            IsGone(node => node.Zone == zone.Name) || IsGone(node => topology.DomainOf(node) == zone.Domain));
        return [.. zones.Select(zone => zone.Name)];

        bool IsGone(Func<Node, bool> standsThere)
        {
            var nodes = topology.Nodes.Where(standsThere).Select(node => node.Name).ToList();
            return nodes.TrueForAll(lost.Contains) && !nodes.TrueForAll(lostAlone.Contains);
        }
    }

    /// <summary>One alone first, then two together.</summary>
    private IEnumerable<Change> Changes(Topology old)
    {
        var moves = Moves(old, layout => layout.Brokers, Remedies.MoveBrokers).ToList();
        return [.. moves, .. Replicas(old), .. moves.SelectMany(move => Replicas(move.Changed).Select(move.Then))];
    }

    /// <summary>Some of the lost nodes elsewhere, in zones of other sites that have fewest of their kind.</summary>
    private IEnumerable<Change> Moves(
        Topology old,
        Func<Topology, IEnumerable<Node>> ofKind,
        Func<IEnumerable<NodeMove>, string> describe,
        string? onlyTo = null)
    {
        var all = ofKind(old).ToList();
        var movable = all.Where(IsMovable).Reverse().ToList();
        var hitSites = old.Zones.Where(zone => _lostZones.Contains(zone.Name)).Select(zone => zone.Domain).ToHashSet();
        var zones = old.Zones.Where(zone => onlyTo is null ? !_lostZones.Contains(zone.Name) : zone.Name == onlyTo)
            .OrderBy(zone => hitSites.Contains(zone.Domain))
            .ThenBy(zone => all.Count(node => node.Zone == zone.Name))
            .Select(zone => zone.Name)
            .ToList();
        for (var count = 1; count <= Math.Min(MostMoves, movable.Count) && zones.Count > 0; count++)
        {
            var moved = movable.Take(count).ToList();
            var target = moved.Index().ToDictionary(node => node.Item.Name, node => zones[node.Index % zones.Count]);
            var routes = moved.CountBy(node => (From: node.Zone, To: target[node.Name]))
                .Select(route => new NodeMove(route.Value, route.Key.From, route.Key.To == NewSite ? null : route.Key.To));
            var nodes = old.Nodes.Select(node => node with { Zone = target.GetValueOrDefault(node.Name, node.Zone) });
            yield return new(describe(routes), old with { Nodes = [.. nodes] });
        }
    }

    /// <summary>More replicas, or more of them in sync; first those that a single broker's loss does not stop.</summary>
    private static IEnumerable<Change> Replicas(Topology old)
    {
        if (old.Topics.Count == 0 || old.Topics.Any(topic => topic.Placement is not null))
        {
            return [];
        }

        var replicas = old.Topics.Min(topic => topic.Replication);
        var minimum = old.Topics.Min(topic => topic.MinInsyncReplicas);
        return from all in Enumerable.Range(replicas, Math.Clamp(old.Brokers.Count() - replicas + 1, 0, MostMoves))
               from needed in Enumerable.Range(minimum, Math.Max(0, all - minimum + 1))
               where all > replicas || needed > minimum
               orderby needed == all, all, needed
               let remedy = Remedies.SetReplicas(all > replicas ? all : null, needed > minimum ? needed : null)
               select new Change(remedy, old with { Topics = [.. old.Topics.Select(topic => Raise(topic, all, needed))] });

        static TopicLayout Raise(TopicLayout topic, int all, int needed) => topic with
        {
            Replication = Math.Max(topic.Replication, all),
            MinInsyncReplicas = Math.Max(topic.MinInsyncReplicas, needed),
        };
    }

    private Change Flushed() => new(Remedies.Flush, With("log.flush.interval.messages", "1"));

    private Topology With(string setting, string value)
    {
        var settings = new Dictionary<string, string>(topology.Kafka!.Settings) { [setting] = value };
        return topology with { Kafka = topology.Kafka with { Settings = settings } };
    }

    /// <summary>A piece of advice, and the topology of whoever follows it.</summary>
    private sealed record Change(string Remedy, Topology Changed)
    {
        public Change Then(Change next) => next with { Remedy = Remedies.Together(Remedy, next.Remedy)! };
    }
}
