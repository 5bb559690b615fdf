using System.Net.Sockets;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Holds a connection to a node on which nothing is sent: the node's kernel closes it when the process ends, whatever the cluster knows by then.</summary>
/// <param name="node">Which.</param>
/// <param name="isIsolated">Whether packets to it are dropped: then nothing can be told of its process.</param>
/// <param name="tell">Told when it can't be reached any more, and when it can again.</param>
internal sealed class NodeConnection(INode node, Func<bool> isIsolated, Action<ProcessEvent> tell)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    public async Task FollowAsync(CancellationToken token)
    {
        var (isUp, ended) = (true, DateTimeOffset.UtcNow);
        try
        {
            while (true)
            {
                using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);

                // It may be healed while a connection is tried that met its rules.
                var wasIsolated = isIsolated();
                if (await Port.RefusalAsync(socket, node.Endpoint, token) is { } refusal)
                {
                    // A node also closes connections that were idle for long: only one that refuses the next is down.
                    if (wasIsolated || isIsolated())
                    {
                        ended = DateTimeOffset.UtcNow;
                    }
                    else if (isUp)
                    {
                        tell(new(node.Name, false, ended, refusal));
                        isUp = false;
                    }

                    await Task.Delay(Interval, token);
                    continue;
                }

                if (!isUp)
                {
                    tell(new(node.Name, true, DateTimeOffset.UtcNow, "accepts connections"));
                    isUp = true;
                }

                await EndAsync(socket, token);
                ended = DateTimeOffset.UtcNow;
            }
        }
        catch (OperationCanceledException) when (token.IsCancellationRequested)
        {
        }
    }

    private static async Task EndAsync(Socket socket, CancellationToken token)
    {
        // The kernel asks where nothing comes: of a machine that is gone nobody closes the connection.
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 1);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 1);
        socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 2);
        try
        {
            while (await socket.ReceiveAsync(new byte[64], token) > 0)
            {
            }
        }
        catch (SocketException)
        {
        }
    }
}
