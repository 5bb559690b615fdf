using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

public sealed class FailedStepTests : ClusterTest
{
    // The voter has too few logs for that damage, and stays down. So the brokers can't come back, and sends stay open.
    private const string Steps = """
        steps:
          - { after: 1s, stall-disk: { zone: [a, b] } }
          - { after: 1s, as: crash, kill: { zone: [a, b] } }
          - { after: 1s, damage: { node: zookeeper-a-1, which: middle, how: torn } }
        """;

    [Test]
    public async Task Step_FailsWhileNothingCanBeWritten_EndsTheRunAtOnce()
    {
        var (_, output) = await RunAsync(Scenario($"{Topologies.TwoBrokers}\n{Steps}"));

        var history = await HistoryAsync();
        var (failure, end) = (history.Of<FaultFailed>().First(), history.Of<RunEnded>().Single());
        Assert.That((failure.Fault, end.How), Is.EqualTo((Fault.Damage, RunEnd.Aborted)), output);
        Assert.That(end.At - failure.At, Is.LessThan(TimeSpan.FromSeconds(30)), "a send may wait for two minutes");
        Assert.That(end.Remedy, Is.Not.Null);
        var starts = history.Of<FaultApplied>().Count(undo => undo.Step < 0 && undo.Fault.StartsProcesses());
        Assert.That(starts, Is.EqualTo(2), "both brokers are started");
        Assert.That(history.Of<SendOperation>().Count(send => send.Outcome == Outcome.Unknown), Is.AtLeast(40));
    }
}
