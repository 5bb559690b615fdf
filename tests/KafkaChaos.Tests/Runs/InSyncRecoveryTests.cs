using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

public sealed class InSyncRecoveryTests
{
    private static readonly Topology OnePartition = new(
        [], [], null, null, [new TopicLayout("orders", 1, 2, 1)]);

    private ClusterState _state = new();

    [SetUp]
    public void BeforeTheFault()
    {
        _state = new();
        _state.Add(new ReplicaAssignment("orders", 0, [1, 2]) { At = TimeSpan.Zero });
        _state.Add(new BrokerRegistration(1, TimeSpan.Zero, true, 10) { At = TimeSpan.Zero });
        _state.Add(new BrokerRegistration(2, TimeSpan.Zero, true, 20) { At = TimeSpan.Zero });
        Whole(epoch: 0);
    }

    [Test]
    public void Recovery_InternalPartitionIsBehind_WaitsForIt()
    {
        var recovery = new InSyncRecovery(_state, OnePartition);
        var behind = new PartitionState(InternalTopics.Offsets, 0, TimeSpan.Zero, 1, 0, [1], 1) { At = TimeSpan.Zero };

        _state.Add(new ReplicaAssignment(InternalTopics.Offsets, 0, [1, 2]) { At = TimeSpan.Zero });
        Assert.That(recovery.Look().Holds, Is.False, "its state is not known yet");
        _state.Add(behind);
        Assert.That(recovery.Look().Holds, Is.False);
        _state.Add(behind with { InSync = [1, 2] });
        Assert.That(recovery.Look().Holds, Is.True);
    }

    [Test]
    public void APartitionThatNoFaultTouchedIsWhole() => Assert.That(new InSyncRecovery(_state, OnePartition).Look().Holds, Is.True);

    [Test]
    public void TheStateOfBeforeTheKillIsNoRecovery()
    {
        var recovery = new InSyncRecovery(_state, OnePartition);
        _state.Add(new BrokerRegistration(2, TimeSpan.Zero, true, 99) { At = TimeSpan.FromSeconds(1) });
        Assert.That(recovery.Look().Holds, Is.False);
        Whole(epoch: 1);
        Assert.That(recovery.Look().Holds, Is.True);
    }

    [Test]
    public void WhatALaterControllerLeftAsItWasIsRecovered()
    {
        _state.Add(new ControllerSeen(TimeSpan.Zero, 1, 4) { At = TimeSpan.Zero });
        var recovery = new InSyncRecovery(_state, OnePartition);
        _state.Add(new BrokerRegistration(2, TimeSpan.Zero, true, 99) { At = TimeSpan.FromSeconds(1) });
        _state.Add(new ControllerSeen(TimeSpan.Zero, null, 4) { At = TimeSpan.FromSeconds(1) });
        Assert.That(recovery.Look().Holds, Is.False);
        _state.Add(new ControllerSeen(TimeSpan.Zero, 2, 5) { At = TimeSpan.FromSeconds(2) });
        Assert.That(recovery.Look().Holds, Is.True);
    }

    [Test]
    public void OldNewsOfABrokerThatHasJustStartedIsNoRecovery()
    {
        var now = TimeSpan.Zero;
        var recovery = new InSyncRecovery(_state, OnePartition) { Steady = TimeSpan.FromSeconds(1), Now = () => now };
        Assert.That(recovery.Look().Holds, Is.False);
        now = TimeSpan.FromSeconds(0.5);
        _state.Add(new PartitionState("orders", 0, TimeSpan.Zero, 1, 1, [1], 1) { At = now });
        Assert.That(recovery.Look().Holds, Is.False);
        Whole(epoch: 1);
        now = TimeSpan.FromSeconds(1);
        Assert.That(recovery.Look().Holds, Is.False, "it was told otherwise since");
        now = TimeSpan.FromSeconds(2);
        Assert.That(recovery.Look().Holds, Is.True);
    }

    [Test]
    public void AMissingReplicaIsNamed()
    {
        var recovery = new InSyncRecovery(_state, OnePartition);
        _state.Add(new PartitionState("orders", 0, TimeSpan.Zero, 1, 1, [1], 1) { At = TimeSpan.FromSeconds(1) });
        Assert.That(recovery.Look().Holds, Is.False);
        Assert.That(recovery.Look().Seen, Does.Contain("orders/0 in sync 1"));
    }

    [Test]
    public void APartitionThatWasNeverSeenIsNotWhole() => Assert.That(new InSyncRecovery(new ClusterState(), OnePartition).Look().Holds, Is.False);

    [Test]
    public void Isr_ThatTheLeaderShrankAndExpandedInOneEpoch_IsRecovered()
    {
        var recovery = new InSyncRecovery(_state, OnePartition);
        _state.Add(new PartitionState("orders", 0, TimeSpan.Zero, 1, 0, [1], 1) { At = TimeSpan.FromSeconds(1) });
        _state.Add(new BrokerRegistration(2, TimeSpan.Zero, true, 99) { At = TimeSpan.FromSeconds(1) });
        Whole(epoch: 0);
        Assert.That(recovery.Look().Holds, Is.True);
    }

    private void Whole(int epoch) => _state.Add(new PartitionState("orders", 0, TimeSpan.Zero, 1, epoch, [2, 1], 1) { At = TimeSpan.FromSeconds(1) });
}
