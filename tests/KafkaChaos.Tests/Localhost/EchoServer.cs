using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Tests.Localhost;

/// <summary>A server on the loopback interface that sends back what it gets, once it is told to run.</summary>
/// <remarks>Until then it is like a frozen process: the kernel accepts connections, and nobody reads them.</remarks>
internal sealed class EchoServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public EchoServer(bool isFrozen = false)
    {
        _listener.Start();
        Address = (IPEndPoint)_listener.LocalEndpoint;
        if (!isFrozen)
        {
            Thaw();
        }
    }

    public IPEndPoint Address { get; }

    public void Thaw() => _ = AcceptAsync();

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = EchoAsync(await _listener.AcceptTcpClientAsync());
        }
    }

    private static async Task EchoAsync(TcpClient client)
    {
        using (client)
        {
            await client.GetStream().CopyToAsync(client.GetStream());
        }
    }
}
