using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Probing;
using org.apache.zookeeper;

namespace KafkaChaos.Tool;

/// <summary>Makes sure that <c>cluster.zookeeper</c> leads to the brokers' metadata, or a run would wait in vain.</summary>
internal static class ZooKeeperAddress
{
    private const string Key = "cluster.zookeeper";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15);

    /// <param name="connect">As the file gives it; null if it doesn't.</param>
    /// <param name="cluster">What the brokers say.</param>
    /// <param name="path">The file.</param>
    /// <param name="token">Ends the request.</param>
    /// <exception cref="ScenarioException">It leads elsewhere.</exception>
    /// <exception cref="EnvironmentException">ZooKeeper doesn't answer.</exception>
    public static async Task RequireAsync(string? connect, ClusterAnswers cluster, string path, CancellationToken token)
    {
        if (connect is null)
        {
            return;
        }

        var error = CompareChroots(connect, cluster) ?? CompareIds(await ReadClusterIdAsync(connect, token), cluster.Id);
        if (error is not null)
        {
            throw new ScenarioException([new Problem(path, 0, 0, Key, error, null, [])]);
        }
    }

    internal static string? CompareChroots(string connect, ClusterAnswers cluster)
    {
        var ofBrokers = cluster.Brokers.Select(broker => broker.Settings?.GetValueOrDefault("zookeeper.connect"))
            .FirstOrDefault(setting => setting is { Length: > 0 });
        var (needed, given) = (MemberLists.PathOf(ofBrokers?.Trim()), MemberLists.PathOf(connect));
        if (ofBrokers is null || needed == given)
        {
            return null;
        }

        return needed.Length > 0
            ? $"the brokers use the chroot {needed}; write it after the last address only, as in {ofBrokers}"
            : $"the brokers use no chroot; take {given} out";
    }

    internal static string? CompareIds(string? inZooKeeper, string ofBrokers) => inZooKeeper switch
    {
        null => "no Kafka cluster is there; add the chroot of the brokers' zookeeper.connect, or leave this out with KRaft",
        _ when inZooKeeper == ofBrokers => null,
        _ => $"the cluster there is {inZooKeeper}, but the brokers are of {ofBrokers}; give their zookeeper.connect",
    };

    private static async Task<string?> ReadClusterIdAsync(string connect, CancellationToken token)
    {
        await using var session = new ZooKeeperSession(connect, Timeout);
        string? id = null;
        try
        {
            // The first address that the client tries may be that of a ZooKeeper which is down.
            await Wait.UntilAsync("ZooKeeper to answer", Timeout, async cancelled =>
            {
                id = await session.AskAsync(ReadClusterIdAsync).WaitAsync(cancelled);
                return new Look(true, "");
            }, token);
            return id;
        }
        catch (WaitException silent)
        {
            throw new EnvironmentException(
                "ZooKeeper doesn't answer.",
                connect,
                silent.Message,
                "an ensemble that this machine reaches without TLS",
                $"check the addresses, or leave {Key} out, so that KafkaChaos asks the brokers",
                silent);
        }
    }

    private static async Task<string?> ReadClusterIdAsync(ZooKeeper client)
    {
        try
        {
            using var json = JsonDocument.Parse((await client.getDataAsync("/cluster/id", false)).Data ?? []);
            return json.RootElement.GetProperty("id").GetString();
        }
        catch (KeeperException.NoNodeException)
        {
            return null;
        }
    }
}
