using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Agents;

/// <summary>Leads a port on the loopback interface to any server that answers, as a load balancer does.</summary>
/// <remarks>So the one address that a service knows stands for a whole cluster, and is no single point of failure.</remarks>
internal sealed class PortForwarder(TcpListener listener, IReadOnlyList<IPEndPoint> servers)
{
    public const string Option = "--forward";
    public const string Listening = "listening";

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    /// <param name="route">Such as <c>127.0.0.1:29092=10.0.0.1:9092,10.0.0.2:9092</c>.</param>
    public static PortForwarder Listen(string route)
    {
        var addresses = route.Split(['=', ','], StringSplitOptions.RemoveEmptyEntries).Select(IPEndPoint.Parse).ToList();
        var listener = new TcpListener(addresses[0]);
        listener.Start();
        return new(listener, addresses[1..]);
    }

    /// <summary>Listens while a server does, so that a script which waits for the port sees an outage.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var accepting = AcceptAsync(cancellationToken);
        // Without servers, it stands for a ZooKeeper that the cluster doesn't need.
        while (servers.Count > 0)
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
        using var server = await ServerChoice.ConnectAsync(servers, turn, skipsFrozen: true, ConnectTimeout);
        if (server is not null)
        {
            client.NoDelay = true;
            var (near, far) = (client.GetStream(), server.GetStream());
            await Task.WhenAny(near.CopyToAsync(far), far.CopyToAsync(near));
        }
    }
}
