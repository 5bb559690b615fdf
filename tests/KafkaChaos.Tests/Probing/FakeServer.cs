using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace KafkaChaos.Tests.Probing;

/// <summary>A loopback port that speaks as a test tells it to; not a ZooKeeper.</summary>
internal sealed class FakeServer : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<FakeConnection> connections = new();

    public FakeServer() => listener.Start();

    public string ConnectString => listener.LocalEndpoint.ToString()!;

    /// <summary>The next client's connection, with its request for a session read.</summary>
    public async Task<FakeConnection> AcceptAsync()
    {
        var client = await listener.AcceptTcpClientAsync().WaitAsync(FakeConnection.Patience);
        var connection = await FakeConnection.OpenAsync(client);
        connections.Enqueue(connection);
        return connection;
    }

    public void Dispose()
    {
        listener.Dispose();
        FakeConnection.AssertNoOverlap(connections);
    }
}
