using System.Net;
using System.Net.Sockets;
using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Services;

internal sealed class PortForwarderTests
{
    [Test]
    [CancelAfter(60_000)]
    public async Task Client_ReachesTheServerThatIsLeft_AndIsRefusedWithoutOne(CancellationToken cancellationToken)
    {
        using var front = new TcpListener(IPAddress.Loopback, 0);
        using var live = new TcpListener(IPAddress.Loopback, 0);
        using var dead = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        front.Start();
        live.Start();
        dead.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        _ = new PortForwarder(front, [(IPEndPoint)dead.LocalEndPoint!, (IPEndPoint)live.LocalEndpoint]).RunAsync(
            cancellationToken);

        using var witness = await live.AcceptTcpClientAsync(cancellationToken);
        foreach (var sent in "ab"u8.ToArray())
        {
            using var client = new TcpClient();
            await client.ConnectAsync((IPEndPoint)front.LocalEndpoint, cancellationToken);
            // The forwarder first asks for a sign of life, which is to close a connection.
            (await live.AcceptTcpClientAsync(cancellationToken)).Dispose();
            using var server = await live.AcceptTcpClientAsync(cancellationToken);
            var received = new byte[1];

            await server.GetStream().WriteAsync(new[] { sent }, cancellationToken);
            await client.GetStream().ReadExactlyAsync(received, cancellationToken);

            Assert.That(received[0], Is.EqualTo(sent));
        }

        var socket = front.Server.SafeHandle;
        live.Stop();
        witness.Close();
        await Wait.UntilAsync(
            "the port to close", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(socket.IsClosed, "")), cancellationToken);
    }

    [Test]
    [CancelAfter(60_000)]
    public async Task PlainRoute_ToAServerWithOneThread_GivesItOnlyTheClientsConnection(CancellationToken cancellationToken)
    {
        using var front = new TcpListener(IPAddress.Loopback, 0);
        using var back = new TcpListener(IPAddress.Loopback, 0);
        front.Start();
        back.Start();
        _ = new PortForwarder(front, [(IPEndPoint)back.LocalEndpoint]) { IsPlain = true }.RunAsync(cancellationToken);
        using var client = new TcpClient();
        var received = new byte[1];

        await client.ConnectAsync((IPEndPoint)front.LocalEndpoint, cancellationToken);
        await client.GetStream().WriteAsync("a"u8.ToArray(), cancellationToken);
        using var first = await back.AcceptTcpClientAsync(cancellationToken);
        await first.GetStream().ReadExactlyAsync(received, cancellationToken);

        Assert.That(received, Is.EqualTo("a"u8.ToArray()));
    }
}
