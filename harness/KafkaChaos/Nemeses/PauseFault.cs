using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Freezes the processes of its nodes and thaws them again: connections stay open, and peers are told nothing.</summary>
/// <param name="cluster">Where the nodes are. Where it cannot do it at one instant, each node is paused by itself.</param>
/// <param name="starter">Says when a thawed node serves.</param>
/// <param name="recorder">Gets what was seen.</param>
internal sealed class PauseFault(ICluster cluster, NodeStarter starter, Recorder recorder)
{
    /// <exception cref="FaultException">The engine took the request, and a container is not paused.</exception>
    public async Task ApplyAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var sent = recorder.Now;
        var proof = cluster.OneInstant is not null ? "frozen" : cluster.IsSupervised ? $"by {cluster.MeansOf(Fault.Pause)}" : "frozen: the engine says that it is paused";
        await DoAsync(step, Fault.Pause, nodes, (node, effect, isTold) =>
        {
            recorder.Record(new FaultApplied(step, Fault.Pause, node.Name, sent, recorder.Now, effect.Done, proof) { At = recorder.Now, Freezing = isTold ? effect.Began : null });
            return Task.CompletedTask;
        }, token);
    }

    /// <exception cref="EnvironmentException">A node does not come to serve again.</exception>
    /// <exception cref="FaultException">The engine took the request, and a container is paused still.</exception>
    public async Task UndoAsync(int step, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var sent = recorder.Now;
        await DoAsync(step, Fault.Resume, nodes, async (node, effect, _) =>
        {
            var seen = await starter.SeenAsync(node, token);
            recorder.Record(new FaultApplied(step, Fault.Resume, node.Name, sent, recorder.Now, effect.Done, $"thawed; {seen}") { At = recorder.Now });
        }, token);
    }

    /// <returns>Null for a node that the user's own command has paused, because only that command knows.</returns>
    public async Task<FaultReading?> CheckAsync(OpenFault open, CancellationToken token)
    {
        if (cluster.OneInstant is IFreezerProbe probe)
        {
            return await probe.CheckFrozenAsync(open.Node, token);
        }

        var state = await open.Node.StateAsync(token);
        return state.Sign is null ? new(state.Paused, $"its container is {(state.Paused ? "paused" : "not paused")}") : null;
    }

    /// <param name="tell">Gets each node, and whether who runs it says that it is so: else only the cluster can tell.</param>
    private async Task DoAsync(int step, Fault fault, IReadOnlyList<INode> nodes, Func<INode, Effect, bool, Task> tell, CancellationToken token)
    {
        if (cluster.OneInstant is { } together)
        {
            var effects = await (fault == Fault.Pause ? together.FreezeAsync(step, nodes, token) : together.ThawAsync(step, nodes, token));
            await Task.WhenAll(nodes.Select(node => tell(node, effects[node], true)));
            return;
        }

        await Task.WhenAll(nodes.Select(async node =>
        {
            var began = recorder.Now;
            var state = await AskEngineAsync(step, fault, node, token);
            await tell(node, new(began, recorder.Now), state.Sign is null);
        }));
    }

    // That the engine took a request is no proof: the state of the container is.
    private async Task<ProcessState> AskEngineAsync(int step, Fault fault, INode node, CancellationToken token)
    {
        if (fault == Fault.Pause)
        {
            await node.PauseAsync(token);
        }
        // A pause that did not bite is undone at the end like the others, and an engine refuses to thaw what is not frozen.
        else if (step != Nemesis.Undo || (await node.StateAsync(token)).Paused)
        {
            await node.UnpauseAsync(token);
        }

        var state = await node.StateAsync(token);
        if (state.Paused != (fault == Fault.Pause))
        {
            var seen = state.Paused ? "the engine took the request, and says that the container is still paused"
                : $"the engine took the request, and says that the container is not paused: it {(state.Running ? "runs" : $"ended, exit code {state.ExitCode}")}";
            recorder.Record(new FaultFailed(step, fault, node.Name, seen) { At = recorder.Now });
            throw new FaultException($"{node.Name} was to {FaultKind.Of(fault).Key}: {seen}");
        }

        return state;
    }
}
