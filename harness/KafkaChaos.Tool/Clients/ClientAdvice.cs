using System.Globalization;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>Which changes of a client's settings are tried, and whether the run proved one.</summary>
internal static class ClientAdvice
{
    /// <summary>A setting of every library, for which a scenario has a key of its own.</summary>
    public const string Acks = "acks";

    // A change is better only if it clears both, so that chance doesn't decide.
    private const double MaxShareOfPause = 0.75;
    private static readonly TimeSpan MinGain = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan FreshMetadata = TimeSpan.FromSeconds(5);

    /// <summary>Changes that may shorten a pause. No timeout among them is shorter than the cluster's failover.</summary>
    /// <param name="library">Whose settings.</param>
    /// <param name="settings">What the client has now.</param>
    /// <param name="hasWeakAcks">Whether only the leader acknowledges. Then no change would be safe without <c>acks=all</c>.</param>
    /// <param name="topology">Decides how long a healthy leader may take to answer.</param>
    public static IEnumerable<Dictionary<string, string>> Candidates(
        ClientLibrary library, IReadOnlyDictionary<string, string> settings, bool hasWeakAcks, Topology topology)
    {
        var request = Shortened(library.Request, TimeSpan.FromMilliseconds(ProducerTimeouts.RequestTimeout(topology)));
        var metadata = Shortened(library.Metadata, FreshMetadata);

        // Java's client keeps the order of its records, so it waits for those in flight whatever its metadata says.
        Dictionary<string, string>[] changes = library == ClientLibrary.Java ? [request]
            : library.KeepsMetadataAfterTimeout ? [Defaults.Over(request, metadata)]
            : [request, metadata];
        Dictionary<string, string> durable = hasWeakAcks ? new() { [Acks] = "all" } : [];
        return changes.Select(change => Defaults.Over(change, durable)).Where(change => change.Count > 0);

        Dictionary<string, string> Shortened(ClientTimeout setting, TimeSpan time) => setting.In(settings) > time
            ? new() { [setting.Name] = ((long)time.TotalMilliseconds).ToString(CultureInfo.InvariantCulture) }
            : [];
    }

    /// <returns>Why a change is not recommended; null if it did better, and no harm.</returns>
    public static string? Objection(ClientTally before, ClientTally after)
    {
        // With acks=all, every partition that lost a follower waits for the failover, whatever the client does.
        var usualPause = after.Shares?.Failover > before.OtherPause ? after.Shares.Failover : before.OtherPause;
        (bool IsWorse, string What)[] harms =
        [
            (after.Lost > 0, "lost records"),
            (after.Duplicated > before.Duplicated, "duplicated records"),
            (after.Reordered > before.Reordered, "reordered records"),
            (after.Failed > before.Failed, "failed more sends"),
            (after.OtherPause > usualPause + PauseShares.Notable, "stopped healthy partitions"),
        ];
        if (harms.Where(harm => harm.IsWorse).Select(harm => harm.What).ToList() is { Count: > 0 } done)
        {
            return Names.And(done);
        }

        var isBetter = !after.StoppedUntilUndo && after.Pause <= before.Pause * MaxShareOfPause && before.Pause - after.Pause >= MinGain;
        return isBetter ? null : "was no clear gain";
    }

    /// <summary>Settings as they stand in the library's own configuration.</summary>
    public static string Lines(ClientLibrary library, IReadOnlyDictionary<string, string> settings)
    {
        if (library == ClientLibrary.KafkaJs)
        {
            return string.Join('\n', settings.Select(setting =>
                $"{(setting.Key == library.Request.Name ? "new Kafka" : "kafka.producer")}({{ {setting.Key}: {setting.Value} }})"));
        }

        if (library == ClientLibrary.KafkaPython)
        {
            var arguments = settings.Select(setting => $"{setting.Key}={(setting.Key == Acks ? $"'{setting.Value}'" : setting.Value)}");
            return $"KafkaProducer({string.Join(", ", arguments)})";
        }

        return string.Join('\n', settings.Select(setting => $"{setting.Key}={setting.Value}"));
    }
}
