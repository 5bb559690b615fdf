using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;

namespace KafkaChaos.Clusters;

/// <summary>Listens at one port of 127.0.0.1 and of ::1, because <c>localhost</c> may mean either.</summary>
internal sealed class LoopbackListener : IDisposable
{
    // A port that the kernel chose for IPv4 may be taken for IPv6.
    private const int TriesForAnyPort = 20;

    // The process may be out of file descriptors for a while.
    private static readonly TimeSpan AcceptRetryInterval = TimeSpan.FromMilliseconds(100);

    private readonly List<Socket> _sockets;

    private LoopbackListener(List<Socket> sockets) => _sockets = sockets;

    public int Port => PortOf(_sockets[0]);

    /// <param name="port">0 for any that is free.</param>
    /// <param name="purpose">What it is for, such as <c>Kafka</c>.</param>
    /// <param name="serve">Gets each connection, and closes it.</param>
    /// <exception cref="EnvironmentException">The port is taken, or not allowed.</exception>
    public static LoopbackListener Start(int port, string purpose, Func<IRelayEnd, Task> serve)
    {
        try
        {
            var listener = new LoopbackListener(BindBoth(port, port == 0 ? TriesForAnyPort : 1));
            listener._sockets.ForEach(socket => _ = AcceptAsync(socket, serve));
            return listener;
        }
        catch (SocketException refused)
        {
            var isTaken = refused.SocketErrorCode == SocketError.AddressAlreadyInUse;
            const string Another = "choose another port in the Compose file; up also has --port for Kafka";
            throw new EnvironmentException(
                isTaken ? $"Port {port} is taken, and {purpose} needs it." : $"Port {port} can't be opened for {purpose}.",
                $"localhost:{port}",
                refused.Message,
                "a free port, so that clients can't reach the wrong server",
                isTaken ? $"stop what listens there (docker ps, or lsof -i :{port}), or {Another}" : Another,
                refused);
        }
    }

    public void Dispose() => _sockets.ForEach(socket => socket.Dispose());

    private static int PortOf(Socket socket) => ((IPEndPoint)socket.LocalEndPoint!).Port;

    private static List<Socket> BindBoth(int port, int tries)
    {
        // Linux refuses this by itself. macOS would let the loopback address hide a server that listens on all addresses.
        if (!ProcessTable.UsesProc && IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Any(other => other.Port == port && (other.Address.Equals(IPAddress.Any) || other.Address.Equals(IPAddress.IPv6Any))))
        {
            throw new SocketException((int)SocketError.AddressAlreadyInUse);
        }

        var first = Bind(IPAddress.Loopback, port);
        try
        {
            return [first, Bind(IPAddress.IPv6Loopback, PortOf(first))];
        }
        catch (SocketException missing) when (missing.SocketErrorCode
            is SocketError.AddressNotAvailable or SocketError.AddressFamilyNotSupported or SocketError.ProtocolNotSupported)
        {
            return [first];
        }
        catch (SocketException)
        {
            first.Dispose();
            if (tries == 1)
            {
                throw;
            }

            return BindBoth(port, tries - 1);
        }
    }

    private static Socket Bind(IPAddress address, int port)
    {
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            socket.Bind(new IPEndPoint(address, port));
            socket.Listen();
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async Task AcceptAsync(Socket listener, Func<IRelayEnd, Task> serve)
    {
        while (!listener.SafeHandle.IsClosed)
        {
            try
            {
                var client = await listener.AcceptAsync();
                client.NoDelay = true;
                _ = serve(new SocketEnd(client));
            }
            catch (Exception failed) when (failed is SocketException or ObjectDisposedException)
            {
                await Task.Delay(AcceptRetryInterval);
            }
        }
    }
}
