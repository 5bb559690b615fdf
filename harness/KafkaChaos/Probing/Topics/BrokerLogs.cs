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
        INode broker, IReadOnlyDictionary<string, string> security, CancellationToken token)
    {
        if (broker.Version is { } release && !VersionRule.FlexibleLogDirs.Holds(release))
        {
            return null;
        }

        // A list of null asks for all topics.
        var request = new KafkaWriter().Unsigned(0).Untagged();
        using var connection = new KafkaConnection(broker.Endpoint, Timeout, security);
        return await connection.AskAsync(DescribeLogDirs, Version, request, token) is { } answer ? Parse(answer) : null;
    }

    /// <returns>Null if the answer has no folder, as for a user without the ACL.</returns>
    internal static HashSet<(string Topic, int Partition)>? Parse(KafkaReader answer)
    {
        answer.Skip(4); // throttled for
        var folders = answer.Array(ReadFolder);
        return folders.Length == 0 ? null : [.. folders.SelectMany(logs => logs)];
    }

    private static (string, int)[] ReadFolder(KafkaReader folder)
    {
        folder.Skip(2); // error
        folder.Text(); // path
        var topics = folder.Array(ReadTopic);
        folder.Tagged();
        return [.. topics.SelectMany(logs => logs)];
    }

    private static (string, int)[] ReadTopic(KafkaReader topic)
    {
        var name = topic.Text() ?? "";
        var logs = topic.Array(log =>
        {
            var partition = log.Int32();
            log.Skip(8 + 8 + 1); // size, lag, is future
            log.Tagged();
            return (name, partition);
        });
        topic.Tagged();
        return logs;
    }
}
