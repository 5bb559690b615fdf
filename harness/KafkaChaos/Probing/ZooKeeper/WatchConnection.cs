using System.Net.Sockets;
using KafkaChaos.Histories;

namespace KafkaChaos.Probing;

/// <summary>One connection to a ZooKeeper server, which keeps each znode that it read until a watch says that it changed.</summary>
/// <remarks>
/// ZooKeeper sends a notification before any later answer. So with each answer, all that is kept is up to date.
/// Nothing reads or pings between two calls: the polls keep the session alive.
/// </remarks>
/// <param name="stream">Has a session, and is closed with this.</param>
/// <param name="answerTimeout">How long the server may be unresponsive.</param>
internal sealed class WatchConnection(NetworkStream stream, TimeSpan answerTimeout) : IDisposable
{
    private const byte WithWatch = 1;

    private readonly BufferedStream _input = new(stream, 16 * 1024);

    // Null stands for a znode whose creation is watched.
    private readonly Dictionary<string, Znode?> _watched = [];
    private readonly HashSet<WatchKind> _fired = [];
    private int _sent;
    private int _answered;

    public long LastZxid { get; private set; }

    /// <summary>The kinds of notification that have come so far.</summary>
    public IReadOnlySet<WatchKind> Fired => _fired;

    /// <summary>Asks for all of them at once. The server reads them in this order.</summary>
    public async Task<Znode?[]> ReadAsync(IReadOnlyList<string> paths, CancellationToken token)
    {
        await SendAsync(ZooKeeperWire.GetData, paths.Select(Watching), token);
        var znodes = new Znode?[paths.Count];
        foreach (var (index, path) in paths.Index())
        {
            if (await ReceiveAsync(path, token) is { } answer)
            {
                _watched[path] = znodes[index] = ZooKeeperWire.ReadZnode(answer);
            }
        }

        return znodes;
    }

    /// <summary>Gives them as of the last answer or later, and asks only for those that have changed.</summary>
    public async Task<Znode?[]> RefreshAsync(IReadOnlyList<string> paths, CancellationToken token)
    {
        var znodes = paths.Select(_watched.GetValueOrDefault).ToArray();
        var changed = Enumerable.Range(0, paths.Count).Where(index => !_watched.ContainsKey(paths[index])).ToList();
        foreach (var (index, znode) in changed.Zip(await ReadAsync(changed.ConvertAll(index => paths[index]), token)))
        {
            znodes[index] = znode;
        }

        await WatchCreationAsync([.. changed.Where(index => znodes[index] is null).Select(index => paths[index])], token);
        return znodes;
    }

    /// <summary>Waits until the server has all that its leader has committed.</summary>
    public async Task SyncAsync(CancellationToken token)
    {
        await SendAsync(ZooKeeperWire.Sync, [ZooKeeperWire.Text("/")], token);
        await ReceiveAsync("/", token);
    }

    /// <summary>Logs in with <c>USER:PASSWORD</c>, before any other request.</summary>
    public async Task LogInAsync(string digest, CancellationToken token)
    {
        byte[] login =
            [.. new KafkaWriter().Int32(0).Written, .. ZooKeeperWire.Text("digest"), .. ZooKeeperWire.Text(digest)];
        await SendAsync(ZooKeeperWire.Auth, [login], token);
        await ReceiveAsync("the login", token);
    }

    /// <summary>Creates a znode, unless a request whose answer was lost has done so.</summary>
    public async Task CreateAsync(string path, string data, ZnodeAcl[] acl, bool isEphemeral, CancellationToken token)
    {
        var request = new KafkaWriter().Bytes(ZooKeeperWire.Text(path)).Bytes(ZooKeeperWire.Text(data))
            .Int32(acl.Length).Bytes([.. acl.SelectMany(entry => entry.ToBytes())])
            .Int32(isEphemeral ? 1 : 0);
        await SendAsync(ZooKeeperWire.Create, [[.. request.Written]], token);
        _ = await ReceiveAsync(path, token) ?? throw new IOException($"it lacks the parent of {path}");
    }

    public async Task WriteAsync(string path, string data, CancellationToken token)
    {
        const int AnyVersion = -1;
        var request = new KafkaWriter().Bytes(ZooKeeperWire.Text(path)).Bytes(ZooKeeperWire.Text(data)).Int32(AnyVersion);
        await SendAsync(ZooKeeperWire.SetData, [[.. request.Written]], token);
        _ = await ReceiveAsync(path, token) ?? throw new IOException($"it lacks {path}");
    }

    /// <summary>Sets the watches of an earlier connection again, as ZooKeeper's own clients do.</summary>
    /// <param name="seenZxid">The last transaction that the earlier connection saw.</param>
    /// <param name="existing">A znode whose data and children are watched.</param>
    /// <param name="absent">One whose creation is watched.</param>
    /// <param name="token">Ends the wait.</param>
    public async Task RestoreWatchesAsync(long seenZxid, string existing, string absent, CancellationToken token)
    {
        // The request has three lists of paths: for data, for creation, and for children.
        var request = new KafkaWriter().Int64(seenZxid)
            .Int32(1).Bytes(ZooKeeperWire.Text(existing))
            .Int32(1).Bytes(ZooKeeperWire.Text(absent))
            .Int32(1).Bytes(ZooKeeperWire.Text(existing));
        await SendAsync(ZooKeeperWire.SetWatches, [[.. request.Written]], token);
        await ReceiveAsync("the watches", token);
    }

    /// <returns>Null if there is no such znode.</returns>
    public async Task<List<ZnodeAcl>?> ReadAclAsync(string path, CancellationToken token)
    {
        await SendAsync(ZooKeeperWire.GetAcl, [ZooKeeperWire.Text(path)], token);
        return await ReceiveAsync(path, token) is { } answer
            ? [.. Enumerable.Range(0, answer.Int32()).Select(_ => ZnodeAcl.Read(answer))]
            : null;
    }

    public async Task CloseSessionAsync(CancellationToken token)
    {
        await SendAsync(ZooKeeperWire.CloseSession, [[]], token);
        await ReceiveAsync("the end of the session", token);
    }

    // The buffer holds no resource, and its disposal would wait for a read that has timed out.
    public void Dispose() => stream.Dispose();

    private static byte[] Watching(string path) => [.. ZooKeeperWire.Text(path), WithWatch];

    // A read of a missing znode leaves no watch. One that has appeared since then is read by the next call.
    private async Task WatchCreationAsync(IReadOnlyList<string> missing, CancellationToken token)
    {
        await SendAsync(ZooKeeperWire.Exists, missing.Select(Watching), token);
        foreach (var path in missing)
        {
            if (await ReceiveAsync(path, token) is null)
            {
                _watched[path] = null;
            }
        }
    }

    private async Task SendAsync(int operation, IEnumerable<byte[]> contents, CancellationToken token)
    {
        byte[] requests = [.. contents.SelectMany(content => ZooKeeperWire.Request(++_sent, operation, content))];
        if (requests.Length > 0)
        {
            await stream.WriteAsync(requests, token).AsTask().WaitAsync(answerTimeout, token);
        }
    }

    /// <returns>The next answer; null if it says that there is no such znode.</returns>
    private async Task<KafkaReader?> ReceiveAsync(string subject, CancellationToken token)
    {
        while (true)
        {
            var (number, zxid, error, content) = await ZooKeeperWire.ReceiveAsync(_input, token).WaitAsync(answerTimeout, token);
            if (number == ZooKeeperWire.Notification)
            {
                var (kind, path) = ZooKeeperWire.ReadNotification(content);
                _watched.Remove(path);
                _fired.Add(kind);
                continue;
            }

            if (number != ++_answered)
            {
                throw new IOException($"it answered request {number} in place of {_answered}");
            }

            LastZxid = Math.Max(LastZxid, zxid);
            return error switch
            {
                0 or ZooKeeperWire.NodeExists => content,
                ZooKeeperWire.NoNode => null,
                _ => throw new IOException($"it refused {subject} with error {error}"),
            };
        }
    }
}
