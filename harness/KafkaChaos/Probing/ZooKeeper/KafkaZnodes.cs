using System.Globalization;
using System.Text.Json;
using org.apache.zookeeper;
using org.apache.zookeeper.data;

namespace KafkaChaos.Probing;

/// <summary>Reads what Kafka keeps in ZooKeeper: the truth that clients' metadata may lag behind.</summary>
internal static class KafkaZnodes
{
    /// <summary>Who is the controller.</summary>
    public const string Controller = "/controller";

    /// <summary>Where the epoch of the last controller stands; the next one has a higher one.</summary>
    public const string ControllerEpoch = "/controller_epoch";

    /// <returns>The broker that is the controller, null while there is none, and the epoch of the last, 0 before the first.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static async Task<(int? Broker, int Epoch)> ReadControllerAsync(ZooKeeper client)
    {
        // In this order: nobody is seen with the epoch of the one before.
        var seen = await Task.WhenAll(
            JsonAsync(client, Controller, json => json.GetProperty("brokerid").GetInt32()),
            JsonAsync(client, ControllerEpoch, json => json.GetInt32()));
        return (seen[0], seen[1] ?? 0);
    }

    /// <returns>The epoch among KRaft's controllers of the one that is the cluster's controller; -1 where that is a broker, null where there is none.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static Task<int?> ReadKRaftEpochAsync(ZooKeeper client) =>
        JsonAsync(client, Controller, json => json.TryGetProperty("kraftControllerEpoch", out var epoch) ? epoch.GetInt32() : -1);

    /// <returns>The last offset of KRaft's log that was written to ZooKeeper, too; null before a migration.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static Task<int?> ReadDualWriteOffsetAsync(ZooKeeper client) =>
        JsonAsync(client, MigrationZnodes.Copy, json => json.GetProperty("kraft_metadata_offset").GetInt32());

    /// <returns>The znode of its registration, which lives as long as its session; null where there is none.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static Task<Stat?> ReadRegistrationAsync(ZooKeeper client, int broker) => client.existsAsync($"/brokers/ids/{broker}", false);

    public static string TopicPath(string topic) => $"/brokers/topics/{topic}";

    public static string StatePath(string topic, int partition) => $"/brokers/topics/{topic}/partitions/{partition}/state";

    /// <returns>Null where the controller has not written it yet. Then the watcher gets no watch.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static async Task<PartitionStand?> ReadPartitionAsync(
        ZooKeeper client, string topic, int partition, Watcher? watcher = null)
    {
        var state = default(PartitionStand);
        await JsonAsync(client, StatePath(topic, partition), json =>
        {
            state = new(
                json.GetProperty("leader").GetInt32(),
                json.GetProperty("leader_epoch").GetInt32(),
                [.. json.GetProperty("isr").EnumerateArray().Select(id => id.GetInt32())],
                json.GetProperty("controller_epoch").GetInt32());
            return 0;
        }, watcher);
        return state;
    }

    /// <returns>Replicas of each partition; empty where the topic is not there.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static async Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> ReadAssignmentAsync(ZooKeeper client, string topic)
    {
        var assignment = new Dictionary<int, IReadOnlyList<int>>();
        await JsonAsync(client, TopicPath(topic), json =>
        {
            foreach (var partition in json.GetProperty("partitions").EnumerateObject())
            {
                assignment[int.Parse(partition.Name, CultureInfo.InvariantCulture)] = [.. partition.Value.EnumerateArray().Select(id => id.GetInt32())];
            }

            return 0;
        });
        return assignment;
    }

    private static async Task<int?> JsonAsync(ZooKeeper client, string path, Func<JsonElement, int> read, Watcher? watcher = null)
    {
        try
        {
            var znode = await (watcher is null ? client.getDataAsync(path, false) : client.getDataAsync(path, watcher));
            using var json = JsonDocument.Parse(znode.Data ?? []);
            return read(json.RootElement);
        }
        catch (KeeperException.NoNodeException)
        {
            return null;
        }
    }
}
