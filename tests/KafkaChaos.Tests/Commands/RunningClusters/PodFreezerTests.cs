using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>Pods that are paused, by another pod on their machine.</summary>
public sealed class PodFreezerTests : KubernetesFixture
{
    private const string Freezer = "kafkachaos-kafka-0";

    private static readonly ControlledNode Node = new("a", NodeKind.Kafka, 0, "kafka-0", "kafka");

    [Test]
    public async Task APodStandsStillWhileAnotherOneHoldsItsProcesses()
    {
        using var server = Serve();
        using var control = await ConnectAsync(server);
        await control.PreparePauseAsync([Node], CancellationToken.None);
        Assert.That(server.Changes, Is.Empty, "it was only asked");
        await DoAsync(control, Fault.Pause);
        var spec = server.SpecOf(Freezer)!;
        Assert.That(((string?)spec["nodeName"], (bool?)spec["hostPID"], (string?)spec["containers"]![0]!["command"]![3]), Is.EqualTo(("machine-0", true, "uid-1")), "there, by the id of the container");
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!, Has.Property("Paused").True.And.Property("Running").True);
        server.Busy = 2;
        await DoAsync(control, Fault.Resume);
        await DoAsync(control, Fault.Resume);
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Paused, Is.False);
        Assert.That(server.Changes, Is.EqualTo((string[])[$"create {Freezer}", $"delete {Freezer} after 60 s"]));
    }

    [Test]
    public async Task APodThatWasStartedAgainWasPausedTooShortly()
    {
        using var server = Serve();
        using var control = await ConnectAsync(server);
        await DoAsync(control, Fault.Pause);
        server.Run("kafka-0");
        Assert.That((await control.StateAsync(Node, CancellationToken.None))!.Paused, Is.False);
        Assert.That(() => DoAsync(control, Fault.Resume), Throws.TypeOf<EnvironmentException>().With.Message.Contains("started again while it was paused"));
        Assert.That(server.SpecOf(Freezer), Is.Null, "it is healed all the same");
        Assert.That(() => DoAsync(control, Fault.Resume), Throws.Nothing);
    }

    [Test]
    public async Task NobodyHoldsWhatWasKilledWhileItWasPaused()
    {
        using var server = Serve();
        using var control = await ConnectAsync(server);
        await DoAsync(control, Fault.Pause);
        await DoAsync(control, Fault.Kill);
        Assert.That(server.SpecOf(Freezer), Is.Null);
    }

    [Test]
    public async Task ALoginThatMayNotMakeSuchPodsPausesNothing()
    {
        using var server = Serve();
        server.Denied.Add("create pods");
        using var control = await ConnectAsync(server);
        Assert.That(() => control.PreparePauseAsync([Node], CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("may not create pods"));
        Assert.That(server.Changes, Is.Empty);
    }

    [Test]
    public async Task WhatAnEarlierRunLeftIsToldWithTheCommandThatHealsIt()
    {
        using var server = Serve();
        using var control = await ConnectAsync(server);
        await DoAsync(control, Fault.Pause);
        Assert.That(() => control.PreparePauseAsync([Node], CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains(
            $"kubectl --context staging -n kafka delete pod {Freezer} --ignore-not-found --wait=false"));
    }

    private static async Task<KubernetesControl> ConnectAsync(PlayedKubernetes server)
    {
        server.Run("kafka-0");
        var control = await KubernetesControl.ConnectAsync(Place, CancellationToken.None);
        await control.FindAsync([Node], CancellationToken.None);
        await control.IdentifyAsync([Node], Cluster, CancellationToken.None);
        return control;
    }

    private static Task DoAsync(KubernetesControl control, Fault fault) => control.DoAsync(fault, Node, TimeSpan.FromMinutes(1), CancellationToken.None);
}
