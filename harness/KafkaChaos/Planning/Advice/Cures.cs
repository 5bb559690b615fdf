using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The smallest change of a topology with which a loss that happened would have cost nothing. Each is tried by the rules of a plan, so that none is proposed that would not help.</summary>
/// <param name="topology">As it was.</param>
/// <param name="acks">The producer's.</param>
/// <param name="lost">Names of the nodes that were lost together.</param>
internal sealed class Cures(Topology topology, Acks acks, IReadOnlyCollection<string> lost)
{
    private const int MostMoves = 4;
    private const string Third = "a third site";

    // Whoever stands in a zone or a site of which nothing was left is lost with it.
    private readonly HashSet<string> _places = Places(topology, lost);

    /// <summary>So that a loss of power takes no acknowledged record; null where no change that is tried would do.</summary>
    /// <param name="wiped">Whether the disks were lost, too.</param>
    public string? OfRecords(bool wiped)
    {
        var changes = Changes(topology).ToList();
        return First(changes, row => Lost(row, Answer.No), Others) ?? First(changes, Others, Others) ?? (wiped ? null : First([Flushed()], row => Lost(row, Answer.No), _ => true));

        // What is lost with a site must not become what is lost with another.
        bool Others(PlanRow row) => Lost(row, Answer.No, Answer.Conditional);

        bool Lost(PlanRow row, params Answer[] answers) => row.Topics.All(topic => answers.Contains(topic.LostByPowerLoss.Answer));
    }

    /// <summary>So that every topic stays writable.</summary>
    public string? OfWrites() => First(Changes(topology), row => row.Topics.All(topic => topic.Writable.Answer == Answer.Yes), row => row.Topics.All(topic => topic.Writable.Answer != Answer.No));

    /// <summary>So that the quorum survives.</summary>
    public string? OfQuorum()
    {
        var noun = topology.IsKRaft ? "controller" : "ZooKeeper node";
        return First([.. Moves(topology, QuorumRules.VotersOf, noun), .. Moves(topology with { Zones = [.. topology.Zones, new(Third, Third)] }, QuorumRules.VotersOf, noun, Third)], Survives, Survives);

        bool Survives(PlanRow row) => row.Quorum?.Answer == Answer.Yes;
    }

    /// <param name="changes">In the order in which they are preferred.</param>
    /// <param name="isCured">Of the loss that happened.</param>
    /// <param name="isBearable">Of the loss of each other site, where it was so before.</param>
    private string? First(IEnumerable<(string Words, Topology Changed)> changes, Func<PlanRow, bool> isCured, Func<PlanRow, bool> isBearable)
    {
        var before = new LossTable(topology, acks);
        foreach (var (words, changed) in changes)
        {
            var (table, gone) = (new LossTable(changed, acks), LostIn(changed));
            var others = changed.Zones.Select(zone => zone.Domain).Distinct().Where(site => !In(changed, site).All(gone.Contains));
            if (isCured(Row(table, gone)) && others.All(site => isBearable(Row(table, In(changed, site))) || !isBearable(Row(before, In(topology, site)))))
            {
                return $"{words}.";
            }
        }

        return null;

        static PlanRow Row(LossTable table, IReadOnlyList<string> nodes) => table.Row(LossKind.Single, Unit.Domain, "", nodes, 1);

        static List<string> In(Topology layout, string site) => [.. layout.Nodes.Where(node => layout.DomainOf(node) == site).Select(node => node.Name)];
    }

    private List<string> LostIn(Topology changed) =>
        [.. changed.Nodes.Where(node => _places.Contains(node.Zone) || (lost.Contains(node.Name) && !_places.Contains(topology.NodeNamed(node.Name).Zone))).Select(node => node.Name)];

    private static HashSet<string> Places(Topology topology, IReadOnlyCollection<string> lost)
    {
        var zones = topology.Zones.Where(zone => IsGone(node => node.Zone == zone.Name)).Select(zone => zone.Name).ToHashSet();
        zones.UnionWith(topology.Zones.Where(zone => IsGone(node => topology.DomainOf(node) == zone.Domain)).Select(zone => zone.Name));
        return zones;

        bool IsGone(Func<Node, bool> stands) => topology.Nodes.Where(stands).ToList() is { Count: > 0 } nodes && nodes.TrueForAll(node => lost.Contains(node.Name));
    }

    /// <summary>One alone first, then two together.</summary>
    private IEnumerable<(string Words, Topology Changed)> Changes(Topology old)
    {
        var moves = Moves(old, layout => layout.Brokers, "broker").ToList();
        return [.. moves, .. Replicas(old), .. moves.SelectMany(move => Replicas(move.Changed).Select(more => ($"{move.Words}, and {char.ToLowerInvariant(more.Words[0])}{more.Words[1..]}", more.Changed)))];
    }

    /// <summary>Some of the lost nodes elsewhere, in zones of other sites that have fewest of their kind.</summary>
    private IEnumerable<(string Words, Topology Changed)> Moves(Topology old, Func<Topology, IEnumerable<Node>> which, string noun, string? only = null)
    {
        var all = which(old).ToList();
        var movable = all.Where(node => _places.Contains(node.Zone)).Reverse().ToList();
        var sites = old.Zones.Where(zone => _places.Contains(zone.Name)).Select(zone => zone.Domain).ToHashSet();
        var zones = old.Zones.Where(zone => only is null ? !_places.Contains(zone.Name) : zone.Name == only)
            .OrderBy(zone => sites.Contains(zone.Domain)).ThenBy(zone => all.Count(node => node.Zone == zone.Name)).Select(zone => zone.Name).ToList();
        for (var count = 1; count <= Math.Min(MostMoves, movable.Count) && zones.Count > 0; count++)
        {
            var moved = movable.Take(count).Select((node, place) => (node.Name, Zone: zones[place % zones.Count])).ToDictionary(one => one.Name, one => one.Zone);
            var routes = movable.Take(count).CountBy(node => (From: node.Zone, To: moved[node.Name]));
            var words = Names.And(routes.Select(route => Describe(route.Value, route.Key.From, route.Key.To)));
            var nodes = old.Nodes.Select(node => node with { Zone = moved.GetValueOrDefault(node.Name, node.Zone) });
            yield return ($"Move {words}", old with { Nodes = [.. nodes] });
        }

        string Describe(int count, string from, string to) =>
            $"{(count == 1 ? $"one {noun}" : $"{count} {noun}s")} from zone {from} to {(to == Third ? to : $"zone {to}")}";
    }

    /// <summary>More replicas, or more of them in sync; first those that a single broker's loss does not stop.</summary>
    private static IEnumerable<(string Words, Topology Changed)> Replicas(Topology old)
    {
        if (old.Topics.Count == 0 || old.Topics.Any(topic => topic.Placement is not null))
        {
            return [];
        }

        var (replicas, minimum) = (old.Topics.Min(topic => topic.Replication), old.Topics.Min(topic => topic.MinInsyncReplicas));
        return from all in Enumerable.Range(replicas, Math.Max(0, Math.Min(MostMoves, old.Brokers.Count() - replicas + 1)))
               from needed in Enumerable.Range(minimum, Math.Max(0, all - minimum + 1))
               where all > replicas || needed > minimum
               orderby needed == all, all, needed
               let parts = new[] { all > replicas ? $"replication to {all}" : null, needed > minimum ? $"min.insync.replicas to {needed}" : null }
               select ($"Set {Names.And(parts.OfType<string>())}", old with
               {
                   Topics = [.. old.Topics.Select(topic => topic with { Replication = Math.Max(topic.Replication, all), MinInsyncReplicas = Math.Max(topic.MinInsyncReplicas, needed) })],
               });
    }

    private (string Words, Topology Changed) Flushed() =>
        ("Set log.flush.interval.messages to 1, so that each record is on disk before it is acknowledged", topology with
        {
            Kafka = topology.Kafka! with { Settings = new Dictionary<string, string>(topology.Kafka.Settings) { ["log.flush.interval.messages"] = "1" } },
        });
}
