using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>Asks one broker which logs it has. The ISR of a new partition is full before any of them exists.</summary>
internal static class BrokerLogs
{
    private const short DescribeLogDirs = 35;
    private const short Version = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <returns>Null if the broker doesn't tell.</returns>
    /// <exception cref="InvalidDataException">What answers does not speak Kafka's protocol.</exception>
    public static async Task<HashSet<(string Topic, int Partition)>?> AskAsync(
        INode broker, IReadOnlyDictionary<string, string> security, CancellationToken token) =>
        (await SizesAsync(broker, security, Timeout, token))?.Keys.ToHashSet();

    /// <summary>The bytes of each log. They include records that no follower has, and that no client can read yet.</summary>
    /// <inheritdoc cref="AskAsync"/>
    public static async Task<Dictionary<(string Topic, int Partition), long>?> SizesAsync(
        INode broker, IReadOnlyDictionary<string, string> security, TimeSpan timeout, CancellationToken token)
    {
        if (broker.Version is { } release && !VersionRule.FlexibleLogDirs.Holds(release))
        {
            return null;
        }

        // A list of null asks for all topics.
        var request = new KafkaWriter().Unsigned(0).Untagged();
        using var connection = new KafkaConnection(broker.Endpoint, timeout, security);
        return await connection.AskAsync(DescribeLogDirs, Version, request, token) is { } answer ? Parse(answer) : null;
    }

    /// <returns>Null if the answer has no folder, as for a user without the ACL.</returns>
    internal static Dictionary<(string Topic, int Partition), long>? Parse(KafkaReader answer)
    {
        answer.Skip(4); // throttled for
        var folders = answer.Array(ReadFolder);

        // A log that moves to another folder is in both.
        var logs = folders.SelectMany(ofFolder => ofFolder).GroupBy(log => (log.Topic, log.Partition), log => log.Bytes);
        return folders.Length == 0 ? null : logs.ToDictionary(copies => copies.Key, copies => copies.Max());
    }

    private static (string Topic, int Partition, long Bytes)[] ReadFolder(KafkaReader folder)
    {
        folder.Skip(2); // error
        folder.Text(); // path
        var topics = folder.Array(ReadTopic);
        folder.Tagged();
        return [.. topics.SelectMany(logs => logs)];
    }

    private static (string Topic, int Partition, long Bytes)[] ReadTopic(KafkaReader topic)
    {
        var name = topic.Text() ?? "";
        var logs = topic.Array(log =>
        {
            var partition = log.Int32();
            var bytes = log.Int64();
            log.Skip(8 + 1); // lag, is future
            log.Tagged();
            return (name, partition, bytes);
        });
        topic.Tagged();
        return logs;
    }
}
