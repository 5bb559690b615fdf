using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Has the processes of its nodes shut down: a broker gives its leaderships away first.</summary>
internal sealed class StopFault(HeldDiskFaults disks, Recorder recorder)
{
    private static TimeSpan MemberPatience { get; } = TimeSpan.FromSeconds(60);

    // Without a quorum to permit it, a broker shuts down after 5 minutes (BrokerServer.shutdown), and closes its logs then.
    private static TimeSpan KafkaPatience { get; } = TimeSpan.FromMinutes(6);

    // No process can shut down on a stalled disk. It gets the grace period that a pod has by default.
    private static TimeSpan StalledGrace { get; } = TimeSpan.FromSeconds(30);

    /// <param name="step">The step's index.</param>
    /// <param name="nodes">To whom.</param>
    /// <param name="grace">After which a process is killed; null where one that does not end by itself is a failure of the step.</param>
    /// <param name="token">Ends the waits.</param>
    /// <exception cref="FaultException">A process did not shut down.</exception>
    public Task ApplyAsync(int step, IReadOnlyList<INode> nodes, TimeSpan? grace, CancellationToken token) =>
        Task.WhenAll(nodes.Select(node => StopAsync(step, node, grace ?? (disks.IsStalled(node) ? StalledGrace : null), token)));

    private async Task StopAsync(int step, INode node, TimeSpan? grace, CancellationToken token)
    {
        var (sent, patience) = (recorder.Now, grace ?? (node.Node.Kind == NodeKind.ZooKeeper ? MemberPatience : KafkaPatience));
        await disks.StopAsync(step, node, patience, token);
        var state = await node.StateAsync(token);
        var killed = state.ExitCode == ExitClassifier.KilledBySigkill;
        if (state.Running || (killed && grace is null))
        {
            var seen = state.Running ? "its process runs on" : $"it did not shut down within {Durations.WholeSeconds(patience)} and was killed; where that is what you want to see, give the step a grace period";
            recorder.Record(new FaultFailed(step, Fault.Stop, node.Name, seen) { At = recorder.Now });
            throw new FaultException($"{node.Name} was to stop: {seen}");
        }

        var end = killed ? $"killed, for it did not shut down within its grace period of {Durations.WholeSeconds(patience)}" : $"process gone, {state.End}";
        recorder.Record(new FaultApplied(step, Fault.Stop, node.Name, sent, recorder.Now, recorder.OnClock(state.Finished ?? state.Started), end) { At = recorder.Now });
    }
}
