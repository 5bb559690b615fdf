using System.Globalization;
using System.Security.Cryptography;
using KafkaChaos.Clusters;
using KafkaChaos.Probing;
using org.apache.zookeeper;

namespace KafkaChaos.Workloads;

/// <summary>Reads the znodes of one server through a session that knows no other.</summary>
/// <param name="node">The server's name.</param>
/// <param name="session">Bound to it.</param>
/// <param name="timeout">For each batch of znodes, with its retries.</param>
internal sealed class ServerZnodes(string node, ZooKeeperSession session, TimeSpan timeout) : IServerZnodes
{
    // Each server keeps its configuration and quota counters here, and writes them without a transaction.
    private const string ServersOwn = "/zookeeper";

    // The timeout must not limit the size of the tree, and a lost connection must not undo what was read.
    private const int BatchSize = 500;

    private static readonly ZnodeCopy Protected = new(0, "protected by an ACL");

    public string Node => node;

    public async Task<IReadOnlyDictionary<string, ZnodeCopy>> ReadAsync(IReadOnlyList<string>? paths, CancellationToken token)
    {
        var copies = new Dictionary<string, ZnodeCopy>();
        var due = new Queue<string>(paths ?? await AskAsync((client, _) => ChildrenAsync(client, "/"), token));
        while (due.Count > 0)
        {
            await AskAsync(ReadBatchAsync, token);
        }

        return copies;

        async Task<bool> ReadBatchAsync(ZooKeeper client, CancellationToken cancelled)
        {
            for (var read = 0; read < BatchSize && due.TryPeek(out var path); read++)
            {
                cancelled.ThrowIfCancellationRequested();
                foreach (var child in await VisitAsync(client, path))
                {
                    due.Enqueue(child);
                }

                due.Dequeue();
            }

            return true;
        }

        async Task<IReadOnlyList<string>> VisitAsync(ZooKeeper client, string path)
        {
            try
            {
                var znode = await client.getDataAsync(path, false);
                copies[path] = CopyOf(znode);
                return paths is null && znode.Stat.getNumChildren() > 0 ? await ChildrenAsync(client, path) : [];
            }
            catch (KeeperException.NoAuthException)
            {
                copies[path] = Protected;
                return [];
            }
            catch (KeeperException.NoNodeException)
            {
                return [];
            }
        }
    }

    // Each attempt begins with a sync, because it may be the first of a new session.
    private async Task<T> AskAsync<T>(Func<ZooKeeper, CancellationToken, Task<T>> read, CancellationToken token)
    {
        T answer = default!;
        await Wait.UntilAsync($"{node} to tell its znodes", timeout, async cancelled =>
        {
            answer = await session.AskAsync(async client =>
            {
                await client.sync("/");
                return await read(client, cancelled);
            }).WaitAsync(cancelled);
            return new Look(true, "read");
        }, token);
        return answer;
    }

    private static async Task<IReadOnlyList<string>> ChildrenAsync(ZooKeeper client, string parent)
    {
        var names = (await client.getChildrenAsync(parent, false)).Children;
        return [.. names.Select(name => $"{parent.TrimEnd('/')}/{name}").Where(path => path != ServersOwn)];
    }

    // The counters of children are left out: the children themselves are compared.
    private static ZnodeCopy CopyOf(DataResult znode)
    {
        var stat = znode.Stat;
        var data = Convert.ToHexStringLower(SHA256.HashData(znode.Data ?? []), 0, 6);
        var state = string.Create(
            CultureInfo.InvariantCulture,
            $"version {stat.getVersion()}, czxid 0x{stat.getCzxid():x}, mzxid 0x{stat.getMzxid():x}, "
            + $"aversion {stat.getAversion()}, owner 0x{stat.getEphemeralOwner():x}, data {data}");
        return new(stat.getCzxid(), state) { Modified = stat.getMzxid() };
    }
}
