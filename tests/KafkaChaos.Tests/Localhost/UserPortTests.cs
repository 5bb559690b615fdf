using System.IO.Pipelines;
using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Cryptography;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Localhost;
using NUnit.Framework;

namespace KafkaChaos.Tests.Localhost;

/// <summary>A port behaves the same on this machine and through a link.</summary>
[TestFixture(false)]
[TestFixture(true)]
[CancelAfter(60_000)]
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class UserPortTests(bool isLinked)
{
    // It is more than a channel and the kernel's buffers hold together.
    private const int ManyBytes = 24 * 1024 * 1024;

    private readonly Pipe _toUser = new();
    private readonly Pipe _fromUser = new();
    private Task _serving = Task.CompletedTask;
    private LinkedMachine? _user;

    [SetUp]
    public void Link()
    {
        if (isLinked)
        {
            var server = new LinkServer(null, (_, _) => throw new NotSupportedException());
            _serving = server.RunAsync(_toUser.Reader.AsStream(), frame => _fromUser.Writer.WriteAsync(frame).AsTask());
            _user = new(_fromUser.Reader.AsStream(), _toUser.Writer.AsStream());
        }
    }

    [TearDown]
    public async Task Unlink()
    {
        await _toUser.Writer.CompleteAsync();
        await _serving;
    }

    [Test]
    public async Task Port_ListensOnlyOnLoopback(CancellationToken cancellationToken)
    {
        using var server = new EchoServer();
        using var port = await TakeAsync(0, server.Address);

        var addresses = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners()
            .Where(listener => listener.Port == port.Number).Select(listener => listener.Address).ToList();

        Assert.That(addresses, Does.Contain(IPAddress.Loopback).And.All.Matches<IPAddress>(address => IPAddress.IsLoopback(address!)));
        foreach (var address in addresses)
        {
            using var client = new TcpClient(address.AddressFamily);
            await client.ConnectAsync(address, port.Number, cancellationToken);
            await AssertEchoesAsync(client, 1, cancellationToken);
        }
    }

    [Test]
    public async Task Port_Taken_IsRefusedWithItsNumber(CancellationToken cancellationToken)
    {
        using var other = new EchoServer();

        var refusal = await Assert.ThrowsAsync<EnvironmentException>(() => TakeAsync(other.Address.Port).WaitAsync(cancellationToken));

        Assert.That(refusal!.What, Is.EqualTo($"Port {other.Address.Port} is taken, and Kafka needs it."));
        Assert.That(refusal.Remedy, Does.Contain("--port"));
    }

    [Test]
    public async Task Client_WithFrozenAndDeadServers_AlwaysGetsTheLiveOne(CancellationToken cancellationToken)
    {
        using var frozen = new EchoServer(isFrozen: true);
        using var dead = Refusing();
        using var live = new EchoServer();
        using var port = await TakeAsync(0, frozen.Address, (IPEndPoint)dead.LocalEndPoint!, live.Address);

        for (var turn = 0; turn < 3; turn++)
        {
            using var client = await ConnectAsync(port, cancellationToken);
            await AssertEchoesAsync(client, 1, cancellationToken);
        }
    }

    [Test]
    public async Task Client_OfADeadServer_IsReset(CancellationToken cancellationToken)
    {
        using var dead = Refusing();
        using var port = await UserPort.TakeAsync(0, "Kafka", _user, cancellationToken);
        using var client = await ConnectAsync(port, cancellationToken);

        port.LeadTo([(IPEndPoint)dead.LocalEndPoint!]);

        var reset = await Assert.ThrowsAsync<SocketException>(
            async () => await client.Client.ReceiveAsync(new byte[1], cancellationToken));
        Assert.That(reset!.SocketErrorCode, Is.EqualTo(SocketError.ConnectionReset));
    }

    [Test, Slow]
    public async Task Client_OfAnUnresponsiveServer_WaitsAndHoldsUpNoOther(CancellationToken cancellationToken)
    {
        using var frozen = new EchoServer(isFrozen: true);
        using var live = new EchoServer();
        using var silentPort = await TakeAsync(0, frozen.Address);
        using var livePort = await TakeAsync(0, live.Address);
        using var waiting = await ConnectAsync(silentPort, cancellationToken);
        using var other = await ConnectAsync(livePort, cancellationToken);

        var stalled = AssertEchoesAsync(waiting, ManyBytes, cancellationToken);
        await AssertEchoesAsync(other, ManyBytes, cancellationToken);
        Assert.That(stalled.IsCompleted, Is.False);

        frozen.Thaw();
        await stalled;
    }

    [Test]
    public async Task Port_Closed_BreaksItsConnectionsOffAndCanBeTakenAgain(CancellationToken cancellationToken)
    {
        using var server = new EchoServer();
        using var port = await TakeAsync(0, server.Address);
        using var client = await ConnectAsync(port, cancellationToken);
        await client.Client.SendAsync(new byte[1], cancellationToken);
        await client.Client.ReceiveAsync(new byte[1], cancellationToken);

        await port.CloseAsync();

        await Assert.ThrowsAsync<SocketException>(async () => await client.Client.ReceiveAsync(new byte[1], cancellationToken));
        using var again = await TakeAsync(port.Number, server.Address);
        using var next = await ConnectAsync(again, cancellationToken);
        await AssertEchoesAsync(next, 1, cancellationToken);
    }

    [Test]
    public async Task Cut_HoldsAnOpenConnectionUntilTheHeal_AndNeverPassesANewOneOn(CancellationToken cancellationToken)
    {
        using var server = new EchoServer();
        using var port = await TakeAsync(0, server.Address);
        using var otherPort = await TakeAsync(0, server.Address);
        using var open = await ConnectAsync(port, cancellationToken);
        await open.Client.SendAsync(new byte[1], cancellationToken);
        await open.Client.ReceiveAsync(new byte[1], cancellationToken);

        var cut = new HeldTraffic();
        port.Cut.Begin(cut);
        var held = AssertEchoesAsync(open, 1, cancellationToken);
        using var late = await ConnectAsync(port, cancellationToken);
        await late.Client.SendAsync(new byte[1], cancellationToken);
        var answer = late.Client.ReceiveAsync(new byte[1], cancellationToken).AsTask();
        using var other = await ConnectAsync(otherPort, cancellationToken);
        await AssertEchoesAsync(other, ManyBytes, cancellationToken);
        Assert.That(new[] { held, answer }, Has.None.Matches<Task>(task => task!.IsCompleted));

        await Wait.UntilAsync("the cut to hold both", TimeSpan.FromMinutes(1), HoldsBothAsync, cancellationToken);
        port.Cut.End(cut);
        await held;
        await Assert.ThrowsAsync<SocketException>(() => answer);
        using var next = await ConnectAsync(port, cancellationToken);
        await AssertEchoesAsync(next, 1, cancellationToken);
        Assert.That((cut.Bytes, cut.Sockets), Is.EqualTo((1L, 1)));

        Task<Look> HoldsBothAsync(CancellationToken _) => Task.FromResult(new Look(cut is { Bytes: > 0, Sockets: > 0 }, ""));
    }

    private static Socket Refusing()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket;
    }

    private static async Task<TcpClient> ConnectAsync(UserPort port, CancellationToken cancellationToken)
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port.Number, cancellationToken);
        return client;
    }

    // The client ends its writing before the last bytes are back, and the server closes only then.
    private static async Task AssertEchoesAsync(TcpClient client, int length, CancellationToken cancellationToken)
    {
        var sent = RandomNumberGenerator.GetBytes(length);
        using var received = new MemoryStream();
        var reading = client.GetStream().CopyToAsync(received, cancellationToken);
        await client.Client.SendAsync(sent, cancellationToken);
        client.Client.Shutdown(SocketShutdown.Send);
        await reading;
        Assert.That(received.ToArray().AsSpan().SequenceEqual(sent), $"{received.Length} of {length} bytes came back");
    }

    private async Task<UserPort> TakeAsync(int number, params IPEndPoint[] servers)
    {
        var port = await UserPort.TakeAsync(number, "Kafka", _user, CancellationToken.None);
        port.LeadTo(servers);
        return port;
    }
}
