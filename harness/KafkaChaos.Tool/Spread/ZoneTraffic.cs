namespace KafkaChaos.Tool;

/// <summary>What goes from one zone to another, which clouds bill, as a share of what producers write.</summary>
/// <param name="Copies">To followers that are not in their leader's zone.</param>
/// <param name="Clients">Between leaders and producers in another zone, and the same for consumers. Both are assumed to be where the brokers are, and each record to be read once.</param>
internal sealed record ZoneTraffic(double Copies, double Clients)
{
    // Kafka begins anew with another distance between replicas: so many of these are looked at.
    private const int MostShifts = 12;

    private const double SecondsOfADay = 86_400;

    /// <summary>The longest round trip between a leader and its followers; null if the layout doesn't state one of them.</summary>
    public TimeSpan? RoundTrip { get; private init; }

    public double Total => Copies + Clients;

    /// <summary>A share in gigabytes a day.</summary>
    public static double PerDay(double share, long bytesPerSecond) => share * bytesPerSecond * SecondsOfADay / 1e9;

    /// <param name="topology">Every partition is assumed to get as much as any other, and every broker to lead as many.</param>
    /// <returns>Null where there is no topic.</returns>
    public static ZoneTraffic? Of(Topology topology)
    {
        var brokers = ByTurns(topology);
        var partitions = topology.Topics.Sum(topic => (double)topic.Partitions);
        if (brokers.Count == 0 || partitions == 0)
        {
            return null;
        }

        var together = brokers.GroupBy(broker => broker.Zone).Sum(zone => Math.Pow((double)zone.Count() / brokers.Count, 2));
        var copies = topology.Topics.Sum(topic => topic.Partitions / partitions * Rows(topic, topology, brokers).Average(Elsewhere));
        return new ZoneTraffic(copies, 2 * (1 - together)) { RoundTrip = LongestRoundTrip(topology, brokers) };

        double Elsewhere(IReadOnlyList<Node> row) => row.Count(follower => follower.Zone != row[0].Zone);
    }

    private static TimeSpan? LongestRoundTrip(Topology topology, IReadOnlyList<Node> brokers)
    {
        var links =
            from topic in topology.Topics
            from row in Rows(topic, topology, brokers)
            from follower in row
            select (Leader: topology.DomainOf(row[0]), Follower: topology.DomainOf(follower));
        var roundTrips = links.Distinct().Select(link => Between(link.Leader, link.Follower)).ToList();
        return roundTrips.Contains(null) ? null : roundTrips.Max();

        TimeSpan? Between(string one, string other) => one == other
            ? TimeSpan.Zero
            : topology.Distances.FirstOrDefault(distance =>
                (distance.One, distance.Other) == (one, other) || (distance.One, distance.Other) == (other, one))?.RoundTrip;
    }

    private static IEnumerable<IReadOnlyList<Node>> Rows(TopicLayout topic, Topology topology, IReadOnlyList<Node> brokers) => topic.Placement is { } rows
        ? rows.Select(row => row.Select(topology.NodeNamed).ToList())
        : from shift in Enumerable.Range(0, Math.Min(MostShifts, brokers.Count))
          from first in Enumerable.Range(0, brokers.Count)
          select Row(topology, brokers, topic.Replication, first, shift);

    // As AdminUtils.assignReplicasToBrokersRackAware: each rack gets one before any gets a second.
    private static List<Node> Row(Topology topology, IReadOnlyList<Node> brokers, int replication, int first, int shift)
    {
        var (row, racks) = (new List<Node> { brokers[first] }, brokers.Select(topology.RackOf).Distinct().Count());
        for (var next = 0; row.Count < replication; next++)
        {
            var broker = brokers[(first + 1 + (((shift * racks) + next) % (brokers.Count - 1))) % brokers.Count];
            var taken = row.Select(topology.RackOf).Distinct().ToList();
            if (!row.Contains(broker) && (taken.Count == racks || !taken.Contains(topology.RackOf(broker))))
            {
                row.Add(broker);
            }
        }

        return row;
    }

    // One of each rack in turn.
    private static IReadOnlyList<Node> ByTurns(Topology topology) =>
        [.. topology.Brokers.GroupBy(topology.RackOf).SelectMany(rack => rack.Select((broker, turn) => (broker, turn))).OrderBy(one => one.turn).Select(one => one.broker)];
}
