using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

public sealed class FailedStepTests : AgentFixture
{
    private const string Voter = "zookeeper-a-1";

    // No broker on paper ever serves, so an undo that waited for it would not be recorded.
    private const string Broker = "kafka-b-1";

    [Test]
    public async Task Step_Fails_EarlierFaultsAreUndoneWithoutWaiting()
    {
        await DoAsync(Fault.StallDisk, Voter);
        await DoAsync(Fault.Kill, Broker);

        Assert.That(await UndoneAfterFailureAsync(), Is.EqualTo(new[] { (Fault.ReleaseDisk, Voter), (Fault.Start, Broker) }));
    }

    [Test]
    public async Task Step_FailsAndSoDoesAnUndo_TheOthersAreStillDone()
    {
        await DoAsync(Fault.StallDisk, Voter);
        await DoAsync(Fault.Kill, Broker);
        Paper.Agent.Refuse("release-disk", "not today");

        Assert.That(await UndoneAfterFailureAsync(), Is.EqualTo(new[] { (Fault.Start, Broker) }));
        Assert.That(Failed().Single(), Does.StartWith($"ReleaseDisk {Voter}"));
    }

    [Test]
    public async Task Step_FailsWhileFilesAreDamaged_NoStartOnThemIsClaimed()
    {
        await DoAsync(Fault.Kill, Voter);
        await DoAsync(Fault.Damage, new FaultOptions.FileDamage(DataFile.Log, FileChoice.Newest, DamageKind.Empty), Voter);

        Assert.That(await UndoneAfterFailureAsync(), Is.Empty);
    }

    private async Task<List<(Fault, string)>> UndoneAfterFailureAsync()
    {
        var failure = new FaultException("the step failed");
        var plan = new RunPlan(null!, null!, new FailingSteps(failure));
        var stage = new RunStage(null!, Paper.MakeNemesis(() => new(true, "")), null!, _ => Task.CompletedTask);

        var thrown = await Assert.ThrowsAsync<FaultException>(() => plan.TakeAndUndoAsync(stage, CancellationToken.None));

        Assert.That(thrown, Is.SameAs(failure));
        return [.. Paper.Recorded<FaultApplied>().Where(undo => undo.Step == Nemesis.Undo).Select(undo => (undo.Fault, undo.Node))];
    }

    private sealed class FailingSteps(Exception failure) : IStepSource
    {
        public Task TakeAsync(RunStage stage, CancellationToken token) => throw failure;
    }
}
