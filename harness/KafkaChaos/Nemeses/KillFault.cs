using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Ends the processes of its nodes with SIGKILL: all at one instant where the cluster can, else by requests that go out together.</summary>
/// <param name="cluster">Where the nodes are.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class KillFault(ICluster cluster, Recorder recorder)
{
    // The engine itself waits 10 s for the end of a process that it killed.
    private static TimeSpan SeenGoneDeadline { get; } = TimeSpan.FromSeconds(20);

    public async Task ApplyAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        if (cluster.OneInstant is not { } together || nodes.Count == 0)
        {
            await Task.WhenAll(nodes.Select(node => KillAsync(step, node, token)));
            return;
        }

        var sent = recorder.Now;
        var effects = await together.KillAsync(step, nodes, token);
        await Task.WhenAll(nodes.Select(async node =>
        {
            var effect = effects[node];
            var state = await GoneAsync(node, token);
            recorder.Record(new FaultApplied(
                step, Fault.Kill, node.Name, sent, recorder.Now, effect.Done, $"frozen, then process {string.Join(", ", effect.Ended)} gone, exit code {state.ExitCode}")
            {
                At = recorder.Now,
                Freezing = effect.Began,
                Died = effect.Died,
            });
        }));
    }

    private async Task KillAsync(int step, INode node, CancellationToken token)
    {
        var sent = recorder.Now;
        await node.KillAsync(token);
        var state = await GoneAsync(node, token);
        recorder.Record(new FaultApplied(
            step, Fault.Kill, node.Name, sent, recorder.Now, recorder.OnClock(state.Finished ?? state.Started), $"process gone, {state.End}")
        { At = recorder.Now });
    }

    /// <summary>Waits until the engine says that the process of a node has ended.</summary>
    internal static async Task<ProcessState> GoneAsync(INode node, CancellationToken token)
    {
        var state = default(ProcessState);
        await Wait.UntilAsync($"the process of {node.Name} to be gone", SeenGoneDeadline, async cancelled =>
        {
            state = await node.StateAsync(cancelled);
            return new Look(!state.Running, $"running since {state.Started:HH:mm:ss.fff}");
        }, token);
        return state!;
    }
}
