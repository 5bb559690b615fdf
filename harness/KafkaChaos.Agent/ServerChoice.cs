using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Agents;

/// <summary>Connects to one of several servers, of which some may be dead or unresponsive.</summary>
internal static class ServerChoice
{
    /// <summary>How long each server is tried alone, before the next one is tried, too.</summary>
    public static readonly TimeSpan HeadStart = TimeSpan.FromMilliseconds(100);

    /// <param name="servers">Any of them will do.</param>
    /// <param name="turn">Chooses the first to try.</param>
    /// <param name="skipsFrozen">Whether a server must also show that its process runs.</param>
    /// <param name="timeout">For all of them together.</param>
    /// <returns>A connection to the first that answers; null if none does.</returns>
    public static async Task<TcpClient?> ConnectAsync(
        IReadOnlyList<IPEndPoint> servers, int turn, bool skipsFrozen, TimeSpan timeout)
    {
        using var limit = new CancellationTokenSource(timeout);
        var candidates = servers.Select(_ => new TcpClient { NoDelay = true }).ToList();
        TcpClient? first = null;
        await foreach (var attempt in Task.WhenEach(candidates.Select(TryAsync)))
        {
            if (first is null && attempt.IsCompletedSuccessfully)
            {
                first = await attempt;
                await limit.CancelAsync();
            }
        }

        candidates.FindAll(candidate => candidate != first).ForEach(candidate => candidate.Dispose());
        return first;

        async Task<TcpClient> TryAsync(TcpClient candidate, int place)
        {
            var server = servers[(turn + place) % servers.Count];
            await Task.Delay(place * HeadStart, limit.Token);
            if (skipsFrozen && servers.Count > 1)
            {
                await AwaitSignOfLifeAsync(server, limit.Token);
            }

            await candidate.ConnectAsync(server, limit.Token);
            return candidate;
        }
    }

    // The kernel accepts connections for a frozen process. Only one that runs closes a connection that its client has ended.
    private static async Task AwaitSignOfLifeAsync(IPEndPoint server, CancellationToken cancellationToken)
    {
        using var probe = new TcpClient();
        await probe.ConnectAsync(server, cancellationToken);
        probe.Client.Shutdown(SocketShutdown.Send);
        _ = await probe.Client.ReceiveAsync(new byte[1], cancellationToken);
    }
}
