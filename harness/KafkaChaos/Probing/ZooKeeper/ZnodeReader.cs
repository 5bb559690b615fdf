using System.Diagnostics;
using KafkaChaos.Clusters;
using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>Reads znodes one after another while that keeps the polls on time, and with watches from then on.</summary>
/// <remarks>All reads share one session at a time, so none shows an older state than one before it.</remarks>
/// <param name="session">Closed with this.</param>
internal sealed class ZnodeReader(ZooKeeperSession session) : IAsyncDisposable
{
    private readonly PollPace _pace = new();

    private volatile WatchSession? _watches;
    private Task _closing = Task.CompletedTask;

    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public async Task<Znode?> ReadAsync(string path)
    {
        if (_watches is { } watches)
        {
            return (await watches.ReadAsync([path]))[0];
        }

        try
        {
            return await session.AskAsync(client => Znode.ReadAsync(client, path));
        }
        catch (KeeperException error)
        {
            throw new NoQuorumException(ZooKeeperClients.Describe(error), error);
        }
    }

    /// <summary>Reads the first znodes of a poll, in their order.</summary>
    /// <param name="paths">At least one, because only an answer proves that no notification is on its way.</param>
    /// <param name="others">How many more the poll has.</param>
    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public async Task<Znode?[]> BeginPollAsync(IReadOnlyList<string> paths, int others)
    {
        _pace.BeginPoll();
        if (paths.Count + others > PollPace.MaxZnodes)
        {
            _watches ??= OpenWatches();
        }

        return await TryReadEachAsync(paths) ?? await _watches!.ReadAsync(paths);
    }

    /// <summary>Gives more znodes, as they were when the poll began or later.</summary>
    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public async Task<Znode?[]> ContinuePollAsync(IReadOnlyList<string> paths) =>
        await TryReadEachAsync(paths) ?? await _watches!.RefreshAsync(paths);

    /// <inheritdoc cref="ZooKeeperSession.Redirect"/>
    public void Redirect(string servers)
    {
        session.Redirect(servers);
        if (_watches is { } old)
        {
            _watches = OpenWatches();
            _closing = Task.WhenAll(_closing, old.DisposeAsync().AsTask());
        }
    }

    public async ValueTask DisposeAsync()
    {
        await session.DisposeAsync();
        await (_watches?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _closing;
    }

    private WatchSession OpenWatches() => new(EnsembleAddress.Parse(session.Connect), session.Timeout);

    /// <returns>Null if the watches have taken over.</returns>
    private async Task<Znode?[]?> TryReadEachAsync(IReadOnlyList<string> paths)
    {
        var znodes = new Znode?[paths.Count];
        for (var index = 0; index < paths.Count && _watches is null; index++)
        {
            var (began, connections) = (Stopwatch.GetTimestamp(), session.Connections);
            znodes[index] = await ReadAsync(paths[index]);

            // The wait for a new connection says nothing about how fast its server answers.
            _pace.AddRead(session.Connections == connections ? Stopwatch.GetElapsedTime(began) : TimeSpan.Zero);
            if (_pace.IsBehind)
            {
                _watches = OpenWatches();
            }
        }

        return _watches is null ? znodes : null;
    }
}
