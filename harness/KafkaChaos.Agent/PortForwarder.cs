using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Agents;

/// <summary>Leads a port on the loopback interface to any server that answers, as a load balancer does.</summary>
/// <remarks>So the one address that a service knows stands for a whole cluster, and is no single point of failure.</remarks>
internal sealed class PortForwarder(TcpListener listener, IReadOnlyList<IPEndPoint> servers)
{
    public const string Option = "--forward";
    public const string Listening = "listening";

    private static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(100);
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
            using var witness = await ConnectAsync(turn: 0);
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
            await Task.Delay(HeadStart, cancellationToken);
        }

        await accepting;
    }

    private async Task AcceptAsync(CancellationToken cancellationToken)
    {
        listener.Start();
        // A frozen server still accepts connections, so each client begins with another one.
        for (var turn = 0; ; turn++)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(cancellationToken), turn);
        }
    }

    private async Task ForwardAsync(TcpClient accepted, int turn)
    {
        using var client = accepted;
        using var server = await ConnectAsync(turn);
        if (server is not null)
        {
            client.NoDelay = true;
            var (near, far) = (client.GetStream(), server.GetStream());
            await Task.WhenAny(near.CopyToAsync(far), far.CopyToAsync(near));
        }
    }

    /// <returns>The first server that answers; null if none does.</returns>
    private async Task<TcpClient?> ConnectAsync(int turn)
    {
        using var timeout = new CancellationTokenSource(ConnectTimeout);
        var candidates = servers.Select(_ => new TcpClient { NoDelay = true }).ToList();
        TcpClient? first = null;
        await foreach (var attempt in Task.WhenEach(candidates.Select(TryAsync)))
        {
            if (first is null && attempt.IsCompletedSuccessfully)
            {
                first = await attempt;
                await timeout.CancelAsync();
            }
        }

        candidates.FindAll(candidate => candidate != first).ForEach(candidate => candidate.Dispose());
        return first;

        async Task<TcpClient> TryAsync(TcpClient candidate, int place)
        {
            await Task.Delay(place * HeadStart, timeout.Token);
            await candidate.ConnectAsync(servers[(turn + place) % servers.Count], timeout.Token);
            return candidate;
        }
    }
}
