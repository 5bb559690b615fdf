using KafkaChaos.Clusters;
using org.apache.zookeeper;

namespace KafkaChaos.Probing;

/// <summary>A ZooKeeper client that opens a new session where its old one expired.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ZooKeeperSession(string connect, TimeSpan timeout) : IAsyncDisposable
{
    private ZooKeeper? _client;
    private string _connect = connect;
    private Task _closing = Task.CompletedTask;

    /// <summary>Runs a request in the session.</summary>
    /// <exception cref="KeeperException">The request failed; where it says that the session expired, the next one has a new session.</exception>
    public async Task<T> AskAsync<T>(Func<ZooKeeper, Task<T>> request)
    {
        var client = _client ??= ZooKeeperClients.Create(_connect, timeout);
        try
        {
            return await request(client);
        }
        catch (KeeperException.SessionExpiredException)
        {
            Interlocked.CompareExchange(ref _client, null, client);
            throw;
        }
    }

    /// <summary>Has the next request open a new session to these servers alone.</summary>
    internal void Redirect(string servers)
    {
        _connect = servers;
        if (Interlocked.Exchange(ref _client, null) is { } old)
        {
            _closing = Task.WhenAll(_closing, old.closeAsync());
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _closing;
        if (_client is { } client)
        {
            await client.closeAsync();
        }
    }
}
