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
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(30);

    /// <param name="route">Such as <c>127.0.0.1:29092=10.0.0.1:9092,10.0.0.2:9092</c>.</param>
    public static PortForwarder Listen(string route)
    {
        var addresses = route.Split(['=', ','], StringSplitOptions.RemoveEmptyEntries).Select(IPEndPoint.Parse).ToList();
        var listener = new TcpListener(addresses[0]);
        listener.Start();
        return new(listener, addresses[1..]);
    }

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        // A frozen server still accepts connections, so each client begins with another one.
        for (var turn = 0; ; turn++)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(cancellationToken), turn);
        }
    }

    private async Task ForwardAsync(TcpClient client, int turn)
    {
        using var timeout = new CancellationTokenSource(ConnectTimeout);
        var candidates = servers.Select(_ => new TcpClient { NoDelay = true }).ToList();
        try
        {
            await foreach (var attempt in Task.WhenEach(candidates.Select(ConnectAsync)))
            {
                if (attempt.IsCompletedSuccessfully)
                {
                    await timeout.CancelAsync();
                    client.NoDelay = true;
                    var (near, far) = (client.GetStream(), (await attempt).GetStream());
                    await Task.WhenAny(near.CopyToAsync(far), far.CopyToAsync(near));
                    return;
                }
            }
        }
        finally
        {
            client.Dispose();
            candidates.ForEach(candidate => candidate.Dispose());
        }

        async Task<TcpClient> ConnectAsync(TcpClient candidate, int place)
        {
            await Task.Delay(place * HeadStart, timeout.Token);
            await candidate.ConnectAsync(servers[(turn + place) % servers.Count], timeout.Token);
            return candidate;
        }
    }
}
