using System.Collections.Concurrent;
using System.Net;
using KafkaChaos.Agents;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>A port on the loopback interface of the user's machine, which leads to servers that this program reaches.</summary>
/// <remarks>It is taken before those servers exist. Clients that come early wait for them.</remarks>
internal sealed class UserPort : IDisposable
{
    // Linux gives up an unanswered connection after as long. Clients give up sooner, so they see only silence.
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(127);

    private readonly TaskCompletionSource<IReadOnlyList<IPEndPoint>> _servers =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private readonly ConcurrentDictionary<IRelayEnd, IRelayEnd?> _serversByClient = [];
    private readonly LinkedMachine? _user;
    private LoopbackListener? _listener;
    private int _turn;

    private UserPort(LinkedMachine? user) => _user = user;

    public int Number { get; private set; }

    /// <summary>How many sockets clients have opened to it.</summary>
    public int Clients => Volatile.Read(ref _turn);

    public bool HadClient => Clients != 0;

    /// <summary>Silences its connections while it is on. Ports may share one.</summary>
    public RelayCut Cut { get; set; } = new();

    /// <param name="number">0 for any that is free.</param>
    /// <param name="purpose">What it is for, such as <c>Kafka</c>.</param>
    /// <param name="user">The user's machine; null if it is this one.</param>
    /// <param name="cancellationToken">Ends the wait for that machine.</param>
    /// <exception cref="EnvironmentException">The port is taken, or not allowed.</exception>
    public static async Task<UserPort> TakeAsync(
        int number, string purpose, LinkedMachine? user, CancellationToken cancellationToken)
    {
        var port = new UserPort(user);
        if (user is null)
        {
            port._listener = LoopbackListener.Start(number, purpose, port.ServeAsync);
            port.Number = port._listener.Port;
        }
        else
        {
            port.Number = await user.ListenAsync(number, purpose, port.ServeAsync, cancellationToken);
        }

        return port;
    }

    /// <summary>From now on, each client gets one of these servers that responds.</summary>
    public void LeadTo(IEnumerable<IPEndPoint> servers) => _servers.SetResult([.. servers]);

    public void ResetConnections()
    {
        foreach (var (client, server) in _serversByClient)
        {
            server?.Reset();
            client.Reset();
        }
    }

    public async Task CloseAsync()
    {
        ResetConnections();
        Dispose();

        // A machine that is gone has closed it.
        Task closing = _user?.AskAsync<bool>(new LinkRequest.StopListening(Number), CancellationToken.None) ?? Task.CompletedTask;
        await closing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose()
    {
        _listener?.Dispose();
        _servers.TrySetResult([]);
    }

    private async Task ServeAsync(IRelayEnd client)
    {
        var turn = Interlocked.Increment(ref _turn) & ushort.MaxValue;
        _serversByClient[client] = null;
        try
        {
            // Behind a real cut, the client could not have connected. So what it sends must never arrive.
            var servers = Cut.HoldsNewSocket() ? [] : await _servers.Task;
            using var server = await ServerChoice.ConnectAsync(servers, turn, skipsFrozen: true, ConnectTimeout);
            if (server is null)
            {
                await Cut.Healed;
                client.Reset();
                return;
            }

            var serverEnd = new SocketEnd(server.Client);
            _serversByClient[client] = serverEnd;
            await Relay.JoinAsync(Cut.Apply(client), Cut.Apply(serverEnd));
        }
        finally
        {
            _serversByClient.TryRemove(client, out _);
        }
    }
}
