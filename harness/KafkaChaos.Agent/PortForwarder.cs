using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Agents;

/// <summary>Leads a port on the loopback interface to any server that answers, as a load balancer does.</summary>
/// <remarks>So the one address that a service knows stands for a whole cluster, and is no single point of failure.</remarks>
internal sealed class PortForwarder(TcpListener listener, IReadOnlyList<IPEndPoint> servers)
{
    public const string Option = "--forward";
    public const string Listening = "listening";

    /// <summary>Before a route, it says that the server gets no connection but those of clients.</summary>
    public const string Plain = "plain:";

    // Linux's TCP_INFO begins with the state of the connection.
    private const int TcpInfo = 11;
    private const byte Established = 1;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    // The kernel repeats a request for a connection after this time.
    private static readonly TimeSpan LateConnection = TimeSpan.FromSeconds(1);

    /// <summary>An idle connection would block a server with one thread, and a database would count it as a failed login.</summary>
    public bool IsPlain { get; init; }

    /// <param name="route">Such as <c>127.0.0.1:29092=10.0.0.1:9092,10.0.0.2:9092</c>.</param>
    public static PortForwarder Listen(string route)
    {
        var isPlain = route.StartsWith(Plain, StringComparison.Ordinal);
        var addresses = route[(isPlain ? Plain.Length : 0)..].Split(['=', ','], StringSplitOptions.RemoveEmptyEntries)
            .Select(IPEndPoint.Parse)
            .ToList();
        var listener = new TcpListener(addresses[0]);
        listener.Start();
        return new(listener, addresses[1..]) { IsPlain = isPlain };
    }

    /// <summary>Listens while a server does, so that a script which waits for the port sees an outage.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var accepting = AcceptAsync(cancellationToken);
        // Without servers, it stands for a ZooKeeper that the cluster doesn't need, or for a listener that it lacks.
        while (servers.Count > 0 && !IsPlain)
        {
            using var witness = await ServerChoice.ConnectAsync(servers, turn: 0, skipsFrozen: false, ConnectTimeout);
            if (witness is null)
            {
                listener.Stop();
                await accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await Task.Delay(RetryInterval, cancellationToken);
                continue;
            }

            accepting = accepting.IsCompleted ? AcceptAsync(cancellationToken) : accepting;
            // The kernel closes this idle connection when the server's process ends.
            await witness.GetStream().CopyToAsync(Stream.Null, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await Task.Delay(ServerChoice.HeadStart, cancellationToken);
        }

        await accepting;
    }

    private static bool IsOpen(TcpClient client)
    {
        Span<byte> state = stackalloc byte[1];
        client.Client.GetRawSocketOption((int)ProtocolType.Tcp, TcpInfo, state);
        return state[0] == Established;
    }

    private async Task AcceptAsync(CancellationToken cancellationToken)
    {
        listener.Start();
        for (var turn = 0; ; turn++)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(cancellationToken), turn);
        }
    }

    private async Task ForwardAsync(TcpClient accepted, int turn)
    {
        using var client = accepted;
        var waited = Stopwatch.StartNew();
        using var server = await ServerChoice.ConnectAsync(servers, turn, skipsFrozen: true, ConnectTimeout);

        // What a killed client wrote while its server was cut off must not arrive after the heal, which would hide its loss.
        if (server is not null && (waited.Elapsed < LateConnection || IsOpen(client)))
        {
            client.NoDelay = true;
            var (near, far) = (client.GetStream(), server.GetStream());
            await Task.WhenAny(near.CopyToAsync(far), far.CopyToAsync(near));
        }
    }
}
