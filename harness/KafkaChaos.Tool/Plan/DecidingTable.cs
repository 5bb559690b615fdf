namespace KafkaChaos.Tool;

/// <summary>The values that decide a plan, each with its source, so that a person can check them at a glance.</summary>
/// <param name="topology">As it was imported.</param>
/// <param name="origins">What the import knows of each value.</param>
internal sealed class DecidingTable(Topology topology, IReadOnlyDictionary<Deciding, ValueOrigin> origins)
{
    private readonly Deciding _unknown = topology.UnknownValues;

    /// <summary>The nodes whose zones are assumed, if those of the others are known.</summary>
    public IReadOnlyList<string> WithoutZone => origins.GetValueOrDefault(Deciding.Zones)?.OpenFor ?? [];

    public Document All() => Of(_ => true);

    /// <summary>Those that are unknown, or that the import had to choose or to explain.</summary>
    public Document Open() => Of(value => _unknown.HasAny(value)
        || origins.GetValueOrDefault(value)?.Note is not null
        || (value == Deciding.Release && topology.Original is { HasAssumedRelease: true }));

    private Document Of(Func<Deciding, bool> isShown) => new Document().Table(
        ["what", "value", "source"],
        from named in DecidingNames.All
        let value = ValueOf(named.Value)
        where value is not null && isShown(named.Value)
        select new Phrase[] { named.Name, value, SourceOf(named.Value) });

    private static string List(IEnumerable<string> names) => string.Join(", ", Names.Few([.. names.Distinct()]));

    private string SourceOf(Deciding value)
    {
        var origin = origins.GetValueOrDefault(value);
        if (!_unknown.HasAny(value))
        {
            return origin?.Source ?? "assumed";
        }

        return origin switch
        {
            { OpenFor: [_, ..] nodes } => $"unknown for {List(nodes)}",
            { IsStated: true } => $"unknown; see {origin.Source}",
            _ => "unknown",
        };
    }

    // A value without a row doesn't matter for this cluster.
    private string? ValueOf(Deciding value) => value switch
    {
        Deciding.Cluster or Deciding.Machines or Deciding.Zones when origins.GetValueOrDefault(value)?.Note is { } note => note,
        Deciding.Cluster or Deciding.Other or Deciding.FurtherTopics or Deciding.Placement => null,
        Deciding.Voters => Voters(),
        Deciding.Machines => Machines(),
        Deciding.Zones => List(topology.Nodes.Select(node => node.Zone)),
        Deciding.Sites when topology.Zones.Count == 1 => null,
        Deciding.Sites when topology.Zones.DistinctBy(zone => zone.Domain).Count() == topology.Zones.Count => "one for each zone",
        Deciding.Sites => List(topology.Zones.Select(zone => zone.Domain)),
        _ when topology.Kafka is null || !topology.Brokers.Any() => null,
        Deciding.Brokers => Plurals.Count(topology.Brokers.Count()),
        Deciding.Racks => topology.Kafka.Racks ? List(topology.Brokers.Select(topology.RackOf)) : "none",
        Deciding.Topics => Topics(),
        Deciding.Release => topology.Kafka.Version,
        Deciding.Replication or Deciding.Flush => topology.Kafka.Settings.GetValueOrDefault(value.Name()),
        _ => ClusterSettings.Of(topology).Kafka[value.Name()],
    };

    private string Voters()
    {
        if (topology.HidesVoters)
        {
            return "hidden, and assumed to keep their quorum";
        }

        var voters = topology.IsKRaft ? topology.Controllers.ToList() : [.. topology.Voters];
        var count = Plurals.Count(voters.Count, topology.IsKRaft ? "controller" : "ZooKeeper");
        return voters.Count > 0 && voters.TrueForAll(voter => voter.IsBroker) ? $"{count}, on brokers" : count;
    }

    private string? Machines()
    {
        var shared = topology.Nodes.Select(node => node.Machine).OfType<string>().ToList();
        if (shared.Count > 0)
        {
            return $"shared: {List(shared)}";
        }

        return topology.Nodes.Count > 1 ? "one for each node" : null;
    }

    private string Topics()
    {
        var topics = topology.Topics;
        var name = topics is [var only] ? only.Name : Plurals.Count(topics.Count, "topic");
        return $"{name}: replication {Range(topic => topic.Replication)}, min. in sync {Range(topic => topic.MinInsyncReplicas)}";

        string Range(Func<TopicLayout, int> number) =>
            string.Join(" to ", new[] { topics.Min(number), topics.Max(number) }.Distinct());
    }
}
