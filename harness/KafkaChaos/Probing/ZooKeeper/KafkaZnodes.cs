using System.Globalization;
using System.Text.Json;

namespace KafkaChaos.Probing;

/// <summary>Where and how Kafka keeps its state in ZooKeeper: the truth that clients' metadata may lag behind.</summary>
internal static class KafkaZnodes
{
    /// <summary>Who is the controller.</summary>
    public const string Controller = "/controller";

    /// <summary>Where the epoch of the last controller stands; the next one has a higher one.</summary>
    public const string ControllerEpoch = "/controller_epoch";

    /// <summary>The znode that lives as long as a broker's session.</summary>
    public static string RegistrationPath(int broker) => $"/brokers/ids/{broker}";

    public static string TopicPath(string topic) => $"/brokers/topics/{topic}";

    public static string StatePath(string topic, int partition) => $"/brokers/topics/{topic}/partitions/{partition}/state";

    /// <returns>The broker that is the controller; null while there is none.</returns>
    public static int? ParseController(Znode? controller) =>
        Parse<int?>(controller, json => json.GetProperty("brokerid").GetInt32());

    /// <returns>The epoch of the last controller; 0 before the first.</returns>
    public static int ParseEpoch(Znode? epoch) => Parse(epoch, json => json.GetInt32());

    /// <returns>The epoch among KRaft's controllers of the one that is the cluster's controller; -1 where that is a broker, null where there is none.</returns>
    public static int? ParseKRaftEpoch(Znode? controller) =>
        Parse<int?>(controller, json => json.TryGetProperty("kraftControllerEpoch", out var epoch) ? epoch.GetInt32() : -1);

    /// <returns>The last offset of KRaft's log that was written to ZooKeeper, too; null before a migration.</returns>
    public static int? ParseDualWriteOffset(Znode? migration) =>
        Parse<int?>(migration, json => json.GetProperty("kraft_metadata_offset").GetInt32());

    /// <returns>Null where the controller has not written it yet.</returns>
    public static PartitionStand? ParsePartition(Znode? state) => Parse(state, json => new PartitionStand(
        json.GetProperty("leader").GetInt32(),
        json.GetProperty("leader_epoch").GetInt32(),
        Ids(json.GetProperty("isr")),
        json.GetProperty("controller_epoch").GetInt32()));

    /// <returns>Replicas of each partition; empty where the topic is not there.</returns>
    public static IReadOnlyDictionary<int, IReadOnlyList<int>> ParseAssignment(Znode? topic) =>
        Parse(topic, json => json.GetProperty("partitions").EnumerateObject().ToDictionary(
            partition => int.Parse(partition.Name, CultureInfo.InvariantCulture),
            partition => Ids(partition.Value))) ?? [];

    private static IReadOnlyList<int> Ids(JsonElement array) => [.. array.EnumerateArray().Select(id => id.GetInt32())];

    private static T? Parse<T>(Znode? znode, Func<JsonElement, T> read)
    {
        if (znode is null)
        {
            return default;
        }

        using var json = JsonDocument.Parse(znode.Data);
        return read(json.RootElement);
    }
}
