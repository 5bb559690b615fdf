using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>A znode as one read found it.</summary>
/// <param name="Data">Empty if it has none.</param>
/// <param name="CreatedBy">The transaction that created it.</param>
/// <param name="Created">When, by the clock of ZooKeeper's leader.</param>
internal sealed record Znode(byte[] Data, long CreatedBy, DateTimeOffset Created)
{
    /// <returns>Null if there is none.</returns>
    /// <exception cref="KeeperException">ZooKeeper did not answer.</exception>
    public static async Task<Znode?> ReadAsync(ZooKeeper client, string path)
    {
        try
        {
            var read = await client.getDataAsync(path, false);
            return new(read.Data ?? [], read.Stat.getCzxid(), DateTimeOffset.FromUnixTimeMilliseconds(read.Stat.getCtime()));
        }
        catch (KeeperException.NoNodeException)
        {
            return null;
        }
    }
}
