using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Gives nodes new addresses under their old names, and hides and restores names.</summary>
internal sealed class NameFaults(ICluster cluster, SupervisedStart supervised, NodeStarter starter, NodeStates states, Recorder recorder)
{
    private const NodeState HasRules = NodeState.Isolated | NodeState.Slow;

    private INodeNames Names => cluster.Names ?? throw new FaultException("no name or address can be changed here");

    /// <summary>Moves a stopped node; a part of <see cref="Fault.NewAddress"/>.</summary>
    /// <returns>What was done, as a clause.</returns>
    /// <exception cref="FaultException">A network fault is in effect, whose rules name the old address.</exception>
    public async Task<string> MoveAsync(int step, INode node, CancellationToken cancellationToken)
    {
        if (states.In(HasRules) is [var other, ..])
        {
            throw new FaultException($"{other} has a network fault, which would miss the new address; heal it first");
        }

        var before = Names.AddressOf(node);
        await Names.MoveAsync(step, node, cancellationToken);
        await PublishAsync(step, [node], before, cancellationToken);
        return $"moved from {before} to {Names.AddressOf(node)}, ";
    }

    public async Task HideAsync(int step, IReadOnlyList<INode> nodes, CancellationToken cancellationToken)
    {
        var sent = recorder.Now;
        await PublishAsync(step, nodes, null, cancellationToken);
        foreach (var node in nodes)
        {
            const string Proof = "its name is in no node's hosts file";
            recorder.Record(new FaultApplied(step, Fault.HideName, node.Name, sent, recorder.Now, recorder.Now, Proof)
            {
                At = recorder.Now,
            });
        }
    }

    public async Task<FaultReading?> CheckHiddenAsync(OpenFault open, CancellationToken cancellationToken)
    {
        var answers = await Names.LookUpAsync(open.Node.Name, cancellationToken);
        var resolving = answers.Where(answer => answer.Value.Length > 0).Select(answer => answer.Key).ToList();
        return new(resolving.Count == 0, $"its name resolves on {(resolving.Count == 0 ? "no node" : string.Join(", ", resolving))}");
    }

    /// <summary>Restores names. After the last one, it starts every process that gave up meanwhile, as a supervisor would.</summary>
    /// <exception cref="EnvironmentException">A node does not serve again.</exception>
    public async Task RestoreAsync(int step, IReadOnlyList<INode> nodes, CancellationToken cancellationToken)
    {
        var sent = recorder.Now;
        foreach (var node in nodes)
        {
            states.Take(Fault.RestoreName, node.Name);
        }

        await PublishAsync(step, nodes, null, cancellationToken);
        var restored = recorder.Now;
        var started = states.In(NodeState.Unresolved).Count > 0 ? [] : supervised.TakeStartedWithoutNames();
        var awaited = started.Where(node => (states[node.Name] & NodeState.Down) == 0).ToList();
        var seen = awaited.Zip(await Task.WhenAll(awaited.Select(node => ServeAsync(node, cancellationToken)))).ToDictionary();
        foreach (var node in nodes)
        {
            var proof = seen.TryGetValue(node, out var serving) ? $"its name resolves; {serving}" : "its name resolves";
            recorder.Record(new FaultApplied(step, Fault.RestoreName, node.Name, sent, recorder.Now, restored, proof)
            {
                At = recorder.Now,
            });
        }
    }

    private async Task<string> ServeAsync(INode node, CancellationToken cancellationToken)
    {
        try
        {
            // With wait: nothing, nobody would see in time that it has given up.
            var hasExitedUnseen = supervised.Unawaited.Step is not null && !(await node.StateAsync(cancellationToken)).Running;
            return await (hasExitedUnseen ? StartAgainAsync(node, cancellationToken) : starter.SeenAsync(node, cancellationToken));
        }
        catch (NotServingException)
        {
            // It may also give up a moment after the names are back, because Java remembers a failed lookup.
            if ((await node.StateAsync(cancellationToken)).Running)
            {
                throw;
            }

            return await StartAgainAsync(node, cancellationToken);
        }
    }

    private async Task<string> StartAgainAsync(INode node, CancellationToken cancellationToken)
    {
        var (_, seen) = await starter.StartAsync(node, waitsForSlowDisk: true, cancellationToken);
        return $"its process had ended and was started again; {seen}";
    }

    private async Task PublishAsync(int step, IReadOnlyList<INode> nodes, string? before, CancellationToken cancellationToken)
    {
        var answers = await Names.PublishAsync(
            states.In(NodeState.Unresolved), [.. nodes.Select(node => node.Name)], cancellationToken);
        foreach (var node in nodes)
        {
            recorder.Record(new NameResolved(step, node.Name, Names.AddressOf(node), answers[node.Name])
            {
                At = recorder.Now,
                Before = before,
            });
        }
    }
}
