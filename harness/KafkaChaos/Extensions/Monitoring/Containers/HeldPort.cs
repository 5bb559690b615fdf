using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>A port of this machine's loopback that nobody else gets until its container starts.</summary>
internal sealed class HeldPort : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public HeldPort()
    {
        _listener.Start();
        Address = new Uri($"http://{_listener.LocalEndpoint}");
    }

    public Uri Address { get; }

    /// <summary>To be called right before the container starts.</summary>
    public void Release() => _listener.Stop();

    public void Dispose() => _listener.Dispose();
}
