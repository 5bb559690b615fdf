using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The values that decide how a layout fails over, by name, so that two versions of it can be compared.</summary>
internal static class LayoutFacts
{
    public const string Voters = "The voters";
    public const string Brokers = "The brokers";

    private const string Racks = "Rack awareness";
    private const string Topic = "Topic ";
    private const int MostTold = 4;

    /// <summary>Its releases, nodes and settings. Topics are told by their kinds, because there may be thousands.</summary>
    public static Dictionary<string, string> Of(Topology topology)
    {
        (string Name, string? Value)[] facts =
        [
            ("Kafka", topology.Kafka?.QualifiedVersion),
            ("ZooKeeper", topology.ZooKeeper?.Version),
            (Voters, CountByZone(topology, topology.Nodes.Where(node => node.CanVote))),
            (Brokers, CountByZone(topology, topology.Brokers)),
            (Racks, topology.Kafka?.Racks switch { true => "on", false => "off", null => null }),
            ("The topics", Join(topology.Topics.Select(KindOf).Distinct())),
            .. topology.Nodes.Select(node => node.Kind).Distinct().SelectMany(kind => SettingsOf(topology, kind)),
        ];
        return facts.Where(fact => fact.Value is not null).DistinctBy(fact => fact.Name)
            .ToDictionary(fact => fact.Name, fact => fact.Value!);
    }

    /// <summary>The same with each topic.</summary>
    public static Dictionary<string, string> WithTopics(Topology topology)
    {
        var facts = Of(topology);
        facts.Remove("The topics");
        foreach (var topic in topology.Topics)
        {
            var settings = topic.Settings.Select(setting => $" {setting.Key}={setting.Value}").Order(StringComparer.Ordinal);
            facts[Topic + topic.Name] =
                $"{Plurals.Count(topic.Partitions, "partition")} with {KindOf(topic)}{string.Concat(settings)}";
        }

        return facts;
    }

    /// <summary>Whether a value is about the nodes or the topics, and is no setting or release.</summary>
    public static bool IsOfShape(string name) =>
        name is Voters or Brokers or Racks || name.StartsWith(Topic, StringComparison.Ordinal);

    /// <summary>The file and line of those that an import has found.</summary>
    public static Dictionary<string, string> PlacesOf(Topology topology)
    {
        var (facts, stated) = (Of(topology), OriginalSettings.Of(topology));
        return stated.All.Concat(stated.OfZooKeeper)
            .Where(setting => setting is { Topic: null, Place: not null, Value: not null })
            .Where(setting => facts.GetValueOrDefault(setting.Name) == setting.Value)
            .DistinctBy(setting => setting.Name)
            .ToDictionary(setting => setting.Name, setting => setting.Place!);
    }

    /// <summary>A sentence for each value that differs.</summary>
    public static List<string> Changes(
        IReadOnlyDictionary<string, string> before,
        IReadOnlyDictionary<string, string> now,
        IReadOnlyDictionary<string, string> places) =>
    [
        .. from name in now.Keys.Union(before.Keys)
           let old = before.GetValueOrDefault(name)
           let value = now.GetValueOrDefault(name)
           where old != value
           let place = places.ContainsKey(name) ? $" ({places[name]})" : ""
           select $"{name} {Describe(old, value)}{place}.",
    ];

    /// <summary>The first few of those sentences, and how many others there are.</summary>
    public static string Tell(IReadOnlyList<string> changes) => string.Join(' ', changes.Take(MostTold))
        + (changes.Count > MostTold ? $" {Plurals.Count(changes.Count - MostTold, "more value")} changed." : "");

    private static string Describe(string? before, string? now) => (before, now) switch
    {
        (null, _) => $"is new: {now}",
        (_, null) => $"is gone, and was {before}",
        _ => $"went from {before} to {now}",
    };

    private static string KindOf(TopicLayout topic) =>
        $"{Plurals.Count(topic.Replication, "replica")} (min.insync.replicas {topic.MinInsyncReplicas})";

    private static string? CountByZone(Topology topology, IEnumerable<Node> nodes) => Join(nodes
        .CountBy(node => topology.DomainOf(node) is var site && site != node.Zone ? $"{site}/{node.Zone}" : node.Zone)
        .Select(zone => $"{zone.Value} in {zone.Key}"));

    private static string? Join(IEnumerable<string> parts) =>
        parts.Order(StringComparer.Ordinal).ToList() is [_, ..] all ? Names.And(all) : null;

    // Timeouts, counts and flags decide. Other values may be secrets, which a CI job would publish.
    private static IEnumerable<(string Name, string? Value)> SettingsOf(Topology topology, NodeKind kind) =>
        from setting in Defaults.Effective(topology, kind)
        where setting.Value is "true" or "false" or "yes" or "no" || long.TryParse(setting.Value, out _)
        where Harmless.IsSetting(setting.Key, setting.Value)
        select (setting.Key, (string?)setting.Value);
}
