namespace KafkaChaos.Tool;

/// <summary>Which releases of Kafka the Strimzi operator knows (strimzi.io/downloads and its release notes).</summary>
internal static class StrimziReleases
{
    /// <summary>The last operator that can run ZooKeeper, and move a cluster to KRaft.</summary>
    public const string LastWithZooKeeper = "0.45.2";

    // The last operator of each set. Neighbors share a release of Kafka, so that an upgraded operator knows the cluster that it finds.
    private static readonly (string Operator, string[] Kafka)[] All =
    [
        ("0.42.0", ["3.6.0", "3.6.1", "3.6.2", "3.7.0", "3.7.1"]),
        ("0.44.0", ["3.7.0", "3.7.1", "3.8.0"]),
        (LastWithZooKeeper, ["3.8.0", "3.8.1", "3.9.0", "3.9.1", "3.9.2"]),
        ("0.47.0", ["3.9.0", "3.9.1", "4.0.0"]),
        ("0.50.1", ["4.0.0", "4.0.1", "4.1.0", "4.1.1"]),
        ("1.0.1", ["4.1.0", "4.1.1", "4.1.2", "4.2.0"]),
        ("1.1.0", ["4.2.0", "4.2.1", "4.3.0"]),
        ("1.2.0", ["4.2.0", "4.2.1", "4.3.0", "4.3.1"]),
    ];

    /// <summary>The field and the value that keep a cluster at the level of a release line.</summary>
    public static string Pin(bool isKRaft, Version line) =>
        $"{(isKRaft ? "spec.kafka.metadataVersion" : "inter.broker.protocol.version")} to \"{line}\"";

    /// <returns>Null if no operator knows a release of that line.</returns>
    public static string? NewestOf(string line) => All.SelectMany(release => release.Kafka)
        .Where(kafka => kafka.StartsWith($"{line}.", StringComparison.Ordinal))
        .MaxBy(Version.Parse);

    /// <summary>Each operator on the way, with the Kafka that it upgrades to; null if the table lacks either end.</summary>
    public static IReadOnlyList<(string Operator, string Kafka)>? Between(string from, string to, bool needsZooKeeper = false)
    {
        var usable = needsZooKeeper ? All[..(Array.FindIndex(All, release => release.Operator == LastWithZooKeeper) + 1)] : All;
        var end = Array.FindLastIndex(usable, release => release.Kafka.Contains(to));
        List<(string Operator, string Kafka)> legs = [];
        while (Array.FindLastIndex(usable[..(end + 1)], release => release.Kafka.Contains(from)) is >= 0 and var index)
        {
            var (name, known) = usable[index];
            from = known.Contains(to) ? to : known.Last(usable[index + 1].Kafka.Contains);
            legs.Add((name, from));
            if (from == to)
            {
                return legs;
            }
        }

        return null;
    }
}
