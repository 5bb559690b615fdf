using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Probing;

/// <summary>A session that reads with watches. It moves to the next server when its connection is lost.</summary>
/// <remarks>
/// ZooKeeperNetEx can't do this: the notifications of a failover make it drop its connection, and then come seconds
/// late. A new connection reads everything again, so no change is missed in between.
/// </remarks>
internal sealed class WatchSession(EnsembleAddress ensemble, TimeSpan timeout) : IAsyncDisposable
{
    // A server in an election logs every client that it turns away.
    private static readonly TimeSpan BetweenAttempts = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(1);

    private readonly RequestQueue<NoQuorumException> _queue = new();
    private readonly CancellationTokenSource _ending = new();

    private WatchConnection? _connection;
    private SessionGrant _session = SessionGrant.None;
    private Task _pause = Task.CompletedTask;
    private long _lastZxid;
    private int _server = Random.Shared.Next(ensemble.Servers.Count);

    /// <summary>The <c>USER:PASSWORD</c> with which each connection logs in; null for none.</summary>
    public string? Digest { get; init; }

    /// <summary>Its id changes when the session has expired.</summary>
    public SessionGrant Granted => _session;

    /// <inheritdoc cref="WatchConnection.ReadAsync"/>
    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public Task<Znode?[]> ReadAsync(IEnumerable<string> paths) =>
        AskAsync(connection => connection.ReadAsync(BelowChroot(paths), _ending.Token));

    /// <inheritdoc cref="WatchConnection.RefreshAsync"/>
    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public Task<Znode?[]> RefreshAsync(IEnumerable<string> paths) =>
        AskAsync(connection => connection.RefreshAsync(BelowChroot(paths), _ending.Token));

    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync();
        Task closing = _queue.RunAsync(async () =>
        {
            using var limit = new CancellationTokenSource(CloseTimeout);
            using var connection = Interlocked.Exchange(ref _connection, null);
            await (connection?.CloseSessionAsync(limit.Token) ?? Task.CompletedTask);
            return true;
        });

        // A session that can't be closed expires.
        await closing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static bool IsLoss(Exception error) =>
        error is SocketException or IOException or InvalidDataException or TimeoutException or OperationCanceledException;

    private List<string> BelowChroot(IEnumerable<string> paths) => [.. paths.Select(path => ensemble.Chroot + path)];

    /// <summary>Runs requests that may be repeated on another server. Their paths get no chroot.</summary>
    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public Task<T> AskAsync<T>(Func<WatchConnection, Task<T>> read) => _queue.RunAsync(async () =>
    {
        if (_connection is not null)
        {
            try
            {
                return await read(_connection);
            }
            catch (Exception lost) when (IsLoss(lost))
            {
                // One lost connection is no outage, if the next server answers.
                Disconnect();
            }
        }

        return await AskNextServerAsync(read);
    });

    private async Task<T> AskNextServerAsync<T>(Func<WatchConnection, Task<T>> read)
    {
        _server = (_server + 1) % ensemble.Servers.Count;
        var server = ensemble.Servers[_server];
        try
        {
            await _pause;
            _connection = await ConnectAsync(server);
            if (Digest is not null)
            {
                await _connection.LogInAsync(Digest, _ending.Token);
            }

            if (_lastZxid == 0)
            {
                // The caller may have seen a later state through another session.
                await _connection.SyncAsync(_ending.Token);
            }

            return await read(_connection);
        }
        catch (Exception lost) when (IsLoss(lost))
        {
            Disconnect();
            _pause = Task.Delay(BetweenAttempts, _ending.Token);
            var cause = lost is OperationCanceledException ? "the request timed out" : lost.Message;
            throw new NoQuorumException($"ZooKeeper at {server.Host}:{server.Port} did not answer: {cause}", lost);
        }
    }

    // Both timeouts are those of ZooKeeper's own clients, which leave time for another server before the session expires.
    private async Task<WatchConnection> ConnectAsync(DnsEndPoint server)
    {
        var isNew = _session.Id == 0;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_ending.Token);
        limit.CancelAfter((isNew ? timeout : _session.Timeout) / ensemble.Servers.Count);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(server.Host, server.Port, limit.Token);
            var stream = new NetworkStream(socket, ownsSocket: true);
            _session = await ZooKeeperWire.ConnectAsync(stream, _session, _lastZxid, timeout, limit.Token);
            if (_session.Timeout > TimeSpan.Zero)
            {
                return new(stream, _session.Timeout * 2 / 3);
            }
        }
        catch
        {
            socket.Dispose();
            throw;
        }

        // The session has expired.
        socket.Dispose();
        _session = SessionGrant.None;
        return isNew ? throw new IOException("it granted no session") : await ConnectAsync(server);
    }

    /// <summary>Drops the connection, and keeps the session. No request may be under way.</summary>
    public void Disconnect()
    {
        _lastZxid = Math.Max(_lastZxid, _connection?.LastZxid ?? 0);
        _connection?.Dispose();
        _connection = null;
    }
}
