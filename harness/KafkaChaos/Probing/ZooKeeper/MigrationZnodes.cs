using System.Globalization;
using System.Text;
using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>What KRaft's controllers leave in ZooKeeper when a migration is undone, and what must be gone before a broker is the controller again.</summary>
internal static class MigrationZnodes
{
    public const string Copy = "/migration";

    /// <param name="client">To the ensemble, while no controller runs.</param>
    /// <param name="keepsCopy">Whether it stays known how far the copy was, so that the next controllers take it for theirs.</param>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static async Task<bool> ForgetAsync(ZooKeeper client, bool keepsCopy)
    {
        await RaiseEpochAsync(client);
        foreach (var path in keepsCopy ? (string[])[KafkaZnodes.Controller] : [Copy, KafkaZnodes.Controller])
        {
            try
            {
                await client.deleteAsync(path);
            }
            // A broker may have it already.
            catch (KeeperException.NoNodeException)
            {
            }
        }

        return true;
    }

    // The controllers wrote their own epoch into the states of partitions, and a broker with a lower one elects no leader there (KAFKA-20488).
    private static async Task RaiseEpochAsync(ZooKeeper client)
    {
        var epoch = KafkaZnodes.ParseEpoch(await Znode.ReadAsync(client, KafkaZnodes.ControllerEpoch));
        if (KafkaZnodes.ParseKRaftEpoch(await Znode.ReadAsync(client, KafkaZnodes.Controller)) is { } left && left > epoch)
        {
            await client.setDataAsync(KafkaZnodes.ControllerEpoch, Encoding.UTF8.GetBytes(left.ToString(CultureInfo.InvariantCulture)));
        }
    }
}
