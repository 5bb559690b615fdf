using System.Net;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Pods that Chaos Mesh cuts off.</summary>
public sealed class PodNetworkTests : KubernetesFixture
{
    private static readonly ControlledNode Node = new("a", NodeKind.Kafka, 0, "kafka-0", "kafka"), Other = new("b", NodeKind.Kafka, 1, "kafka-1", "kafka");

    private static readonly string[] Addresses = ["127.0.0.1", "10.0.0.0", "10.0.0.1", "10.0.0.2", "9.255.255.255", "192.168.1.1", "0.0.0.0", "255.255.255.255"];

    [Test]
    public async Task APodHearsItselfAndThoseThatAreCutOffWithItAlone()
    {
        using var server = Serve(hasMesh: true);
        using var control = await ConnectAsync(server);
        await control.Network!.PrepareAsync([Node, Other], CancellationToken.None);
        await control.Network.CutAsync(Node, [Other]);
        var dropped = server.Dropped("kafka-0").Select(range => IPNetwork.Parse(range)).ToList();
        bool Hears(string address) => !dropped.Exists(range => range.Contains(IPAddress.Parse(address)));
        Assert.That(Addresses.Where(Hears), Is.EqualTo((string[])["127.0.0.1", "10.0.0.0", "10.0.0.1"]), "itself and the other");
        Assert.That((await control.Network.LookAsync(Node, CancellationToken.None)).Rules, Is.EqualTo((string[])["networkchaos kafkachaos-kafka-0"]));
        server.Busy = 2;
        await HealAsync(control);
        await HealAsync(control);
        Assert.That((await control.Network.LookAsync(Node, CancellationToken.None)).Rules, Is.Empty);
        Assert.That(server.Dropped("kafka-0"), Is.Empty);
    }

    [Test]
    public async Task APodThatWasReplacedIsCutOffNoMore()
    {
        using var server = Serve(hasMesh: true);
        using var control = await ConnectAsync(server);
        await control.Network!.CutAsync(Node, []);
        server.Run("kafka-0");
        Assert.That((await control.Network.LookAsync(Node, CancellationToken.None)).Rules, Is.Empty);
    }

    [Test]
    public async Task WhatAnEarlierRunLeftIsToldWithTheCommandThatHealsIt()
    {
        using var server = Serve(hasMesh: true);
        using var control = await ConnectAsync(server);
        await control.Network!.CutAsync(Node, []);
        Assert.That(() => control.Network.PrepareAsync([Node], CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains(
            "kubectl --context staging -n kafka delete networkchaos kafkachaos-kafka-0 --ignore-not-found --wait=false"));
    }

    [Test]
    public async Task OnlyWhoIsolatesNeedsTheRightTo()
    {
        using var server = Serve(hasMesh: true);
        server.Denied.Add("delete networkchaos");
        using var control = await ConnectAsync(server);
        Assert.That(() => control.Network!.PrepareAsync([Node], CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("may not delete networkchaos"));
        Assert.That(server.Changes, Is.Empty);
    }

    [Test]
    public async Task WithoutChaosMeshNobodyIsIsolated()
    {
        using var server = Serve();
        using var control = await ConnectAsync(server);
        Assert.That((control.Network, control.Faults.Contains(Fault.Isolate)), Is.EqualTo(((INodeNetwork?)null, false)));
        Assert.That(control.Refusal(Fault.Isolate), Does.Contain("Chaos Mesh"));
    }

    private static async Task<KubernetesControl> ConnectAsync(PlayedKubernetes server)
    {
        server.Run("kafka-0");
        server.Run("kafka-1");
        var control = await KubernetesControl.ConnectAsync(Place, CancellationToken.None);
        await control.FindAsync([Node, Other], CancellationToken.None);
        await control.IdentifyAsync([Node, Other], Cluster, CancellationToken.None);
        return control;
    }

    private static Task HealAsync(KubernetesControl control) => control.DoAsync(Fault.Heal, Node, TimeSpan.FromMinutes(1), CancellationToken.None);
}
