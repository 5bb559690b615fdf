using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaChaos.Agents;
using KafkaChaos.Clusters;
using NUnit.Framework;

namespace KafkaChaos.Tests.Agents;

/// <summary>Two machines in one network; here both are this one, with ports of their own.</summary>
public sealed class OpenPortsTests
{
    [Test]
    [CancelAfter(120_000)]
    public async Task WhatArrivesIsTold(CancellationToken token)
    {
        var (east, west) = (new ConcurrentQueue<string>(), new ConcurrentQueue<string>());
        using var taken = new UdpClient(new IPEndPoint(IPAddress.Any, 0));
        var busy = $"{((IPEndPoint)taken.Client.LocalEndPoint!).Port}/udp";
        var (connections, datagrams, closed) = ($"{Free()}/tcp", $"{Free()}/udp", $"{Free()}/tcp");
        using var over = CancellationTokenSource.CreateLinkedTokenSource(token);

        var looking = Task.WhenAll(
            OpenPorts.LookAsync("east", [connections, datagrams, busy], [], east.Enqueue, over.Token),
            OpenPorts.LookAsync("west", [], [$"127.0.0.1:{connections}", $"127.0.0.1:{datagrams}", $"127.0.0.1:{closed}"], west.Enqueue, over.Token));
        await Wait.UntilAsync(
            "both to arrive",
            TimeSpan.FromMinutes(1),
            _ => Task.FromResult(new Look(east.Count + west.Count >= 5, string.Join(", ", east.Concat(west)))),
            token);
        await over.CancelAsync();
        await looking;

        Assert.That(east, Is.EqualTo((string[])[$"busy {busy}", "listening", $"heard west at {datagrams}"]));
        Assert.That(west, Is.EqualTo((string[])["listening", $"reached 127.0.0.1:{connections}"]));
    }

    private static int Free()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Any, 0));
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
