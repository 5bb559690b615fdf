using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>The settings that a topic can have. Each takes the values of the broker's setting that it overrides.</summary>
internal static class TopicSettings
{
    private const string Minimum = "min.insync.replicas";

    // The others have the same name as the broker's, with "log." in front or without.
    private static readonly Dictionary<string, string> OtherNames = new()
    {
        ["delete.retention.ms"] = "log.cleaner.delete.retention.ms",
        ["file.delete.delay.ms"] = "log.segment.delete.delay.ms",
        ["flush.messages"] = "log.flush.interval.messages",
        ["flush.ms"] = "log.flush.interval.ms",
        ["max.compaction.lag.ms"] = "log.cleaner.max.compaction.lag.ms",
        ["max.message.bytes"] = "message.max.bytes",
        ["min.cleanable.dirty.ratio"] = "log.cleaner.min.cleanable.ratio",
        ["min.compaction.lag.ms"] = "log.cleaner.min.compaction.lag.ms",
        ["segment.index.bytes"] = "log.index.size.max.bytes",
        ["segment.jitter.ms"] = "log.roll.jitter.ms",
        ["segment.ms"] = "log.roll.ms",
    };

    private static readonly string[] SameNames =
    [
        "compression.gzip.level", "compression.lz4.level", "compression.type", "compression.zstd.level",
        "index.interval.bytes", "message.downconversion.enable", "message.format.version",
        "message.timestamp.after.max.ms", "message.timestamp.before.max.ms", "message.timestamp.difference.max.ms",
        "message.timestamp.type", "preallocate", "retention.bytes", "retention.ms", "segment.bytes",
        "unclean.leader.election.enable",
    ];

    /// <summary>The broker's setting that a topic's overrides; null if topics have no such setting.</summary>
    public static KnownSetting? Find(string name) =>
        OtherNames.TryGetValue(name, out var other) ? KnownSettings.Kafka.Find(other)
        : SameNames.Contains(name) ? KnownSettings.Kafka.Find($"log.{name}") ?? KnownSettings.Kafka.Find(name)
        : null;

    /// <summary>Reports names and values with which Kafka would not create the topic.</summary>
    public static void Check(Placed<IReadOnlyDictionary<string, string>> settings, string key, Problems problems)
    {
        foreach (var (name, value) in ((YamlMap)settings.Node).Entries.Where(entry => settings.Value.ContainsKey(entry.Key.Value)))
        {
            var path = $"{key}.{name.Value}";
            if (name.Value == Minimum)
            {
                problems.Error(name.At, path, $"{Minimum} is a key of the topic itself; move it out of settings");
            }
            else if (Find(name.Value) is not { } known)
            {
                var meant = NearMiss.Of(name.Value, [.. OtherNames.Keys, .. SameNames]);
                problems.Misspelled(name.At, path, "a topic has no such setting, and Kafka would not create it", name.Value, meant);
            }
            else if (known.Expected(settings.Value[name.Value]) is { } expected)
            {
                problems.Error(value.At, path, $"Kafka would refuse this; expected {expected}", settings.Value[name.Value]);
            }
        }
    }
}
