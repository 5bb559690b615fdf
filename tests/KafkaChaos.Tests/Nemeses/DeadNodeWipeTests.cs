using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>A node that is down comes back with an empty disk, as a machine that was replaced does.</summary>
public sealed class DeadNodeWipeTests : AgentFixture
{
    private const string Dead = "zookeeper-a-1";
    private const string Live = "zookeeper-c-1";

    [TestCase("kill", "start")]
    [TestCase("stop", "start")]
    [TestCase("power-off", "power-on")]
    public void Validate_WipeOfADeadNode_TakesThePlaceOfItsUndo(string fault, string undo)
    {
        Assert.That(Refusal(fault, "wipe", "restart"), Is.Null);
        Assert.That(Refusal(fault, "wipe", undo), Does.Contain("a disk wipe has ended the"));

        static string? Refusal(params string[] keys) =>
            FaultPairTable.Refusal(keys.Select(key => $"{key}: {{ node: {Dead} }}"));
    }

    [TestCase(Fault.Kill, Fault.Start)]
    [TestCase(Fault.Stop, Fault.Start)]
    [TestCase(Fault.PowerOff, Fault.PowerOn)]
    public async Task Wipe_OfADeadNode_UndoesItsFaultByTheStart(Fault fault, Fault undo)
    {
        await WipeAfterAsync(fault, Dead);

        var ledger = Paper.Recorder.Snapshot().Faults;
        var (wipe, start) = (ledger.Step(1)!, ledger.ActionsOf(1).Skip(1).Single());
        Assert.That(start.Fault, Is.EqualTo(undo));
        Assert.That(wipe.Effects.Single().FileSystemAfter, Is.EqualTo("new"));
        Assert.That(ledger.Step(0)!.Undone, Is.EqualTo(start.Requested));
        Assert.That(ledger.Open, Is.Empty);
        Assert.That(Paper.States[Dead], Is.EqualTo(NodeState.Well));

        var beforeStart = new LossTracker(PaperCluster.Topology).After([ledger.Step(0)!.Request, wipe.Request]);
        Assert.That(beforeStart.Down, Does.Contain(Dead));
    }

    [Test]
    public async Task Wipe_OfADeadAndALiveNode_StopsOnlyTheLiveOne()
    {
        await WipeAfterAsync(Fault.PowerOff, Dead, Live);

        var parts = Paper.Recorded<FaultRequested>().Skip(2).Select(part => $"{part.Fault} {part.Nodes.Single()}");
        Assert.That(parts, Is.EquivalentTo((string[])[$"Stop {Live}", $"PowerOn {Dead}", $"Start {Live}"]));
        Assert.That(Paper.States.In(NodeState.Down), Is.Empty);
    }

    [Test]
    public async Task Wipe_ThatFails_LeavesTheNodeWithoutPower()
    {
        await RefusedAsync("wipe-disk", () => WipeAfterAsync(Fault.PowerOff, Dead));

        Assert.That(Paper.States[Dead], Is.EqualTo(NodeState.Off));
    }

    private Task WipeAfterAsync(Fault fault, params string[] wiped)
    {
        Step[] steps =
        [
            new(null, TimeSpan.Zero, fault, new Target.Nodes([Dead])),
            new(null, TimeSpan.Zero, Fault.Wipe, new Target.Nodes(wiped)),
        ];
        return Paper.MakeNemesis(() => new Look(true, "")).RunAsync(steps, 0, CancellationToken.None);
    }
}
