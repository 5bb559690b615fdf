using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>How nodes go down and come back within one step.</summary>
/// <param name="Rolling">How many at a time.</param>
/// <param name="WaitForInSync">Whether the next ones wait until the cluster is whole.</param>
internal sealed record Round(Rolling Rolling, bool WaitForInSync)
{
    /// <summary>What is done to a node while it is down, and what to say of it; null where it comes back as it was.</summary>
    public Func<INode, CancellationToken, Task<string>>? Change { get; init; }

    /// <summary>Of what stops the nodes; null where it has none.</summary>
    public FaultOptions? Options { get; init; }
}

/// <summary>Faults that stop nodes and start them again within one step, all at once or some at a time, such as a restart.</summary>
/// <param name="faults">Stop, start and wipe.</param>
/// <param name="conditions">Looks once whether the cluster is whole.</param>
/// <param name="patience">How long it may take to be.</param>
/// <param name="recorder">Gets what is done.</param>
internal sealed class RollingStep(Faults faults, Func<Condition, CancellationToken, Task<Look>> conditions, Func<TimeSpan> patience, Recorder recorder)
{
    private readonly FailureRecord _failures = new(recorder);

    private static readonly Condition[] Whole = [new Condition.QuorumWhole(), new Condition.FullInSync()];

    /// <exception cref="FaultException">A node is in no state for it, or did not stop.</exception>
    /// <exception cref="WaitException">The cluster was not whole in time for the next nodes.</exception>
    /// <exception cref="EnvironmentException">A node does not serve again.</exception>
    public Task ApplyAsync(int step, Fault fault, FaultOptions? options, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var replacement = options as FaultOptions.Replacement;
        var round = new Round(replacement?.Rolling ?? Rolling.No, replacement?.WaitForInSync == true)
        {
            Options = options,
            Change = ChangeAsync,
        };
        return RoundAsync(step, fault, round, nodes, token);

        async Task<string> ChangeAsync(INode node, CancellationToken cancelled)
        {
            var moved = fault == Fault.NewAddress ? await faults.MoveAsync(step, node, cancelled) : "";
            return replacement is { To: not null } or { Settings: not null } ? moved + await ReplaceAsync(node, replacement, cancelled) : moved;
        }
    }

    /// <inheritdoc cref="ApplyAsync(int, Fault, FaultOptions, IReadOnlyList{INode}, CancellationToken)"/>
    public async Task RoundAsync(int step, Fault fault, Round round, IReadOnlyList<INode> nodes, CancellationToken token)
    {
        var begins = FaultKind.Of(fault).BeginsWith!.Value;
        await faults.RequireAsync(fault, new Injection(step, null, nodes, null), token);
        var batches = round.Rolling.Batches(nodes, node => node.Node.Zone);
        foreach (var (batch, place) in batches.Select((batch, place) => (batch, place)))
        {
            var sent = recorder.Now;
            var running = batch.Where(node => (faults.States[node.Name] & FaultKind.Of(fault).Revives) == 0).ToList();
            if (running.Count > 0)
            {
                await PartAsync(step, begins, round.Options, running, fault, token);
            }

            var wiped = fault == Fault.Wipe ? await faults.WipeAsync(step, batch, token) : null;
            var changed = new Dictionary<INode, string>();
            foreach (var node in batch)
            {
                changed[node] = wiped is not null ? "its disk made new, " : round.Change is { } change ? await change(node, token) : "";
            }

            await StartAsync(step, round.Options, batch, fault, token);
            foreach (var node in batch)
            {
                var before = running.Contains(node) ? FaultKind.Of(begins).Did : "was down";
                var unready = faults.IsUnready(node);
                var outcome = unready is true || faults.States.In(NodeState.Unresolved).Count > 0 ? "started again" : "serves again";
                recorder.Record(new FaultApplied(step, fault, node.Name, sent, recorder.Now, recorder.Now, $"{before}, {changed[node]}{outcome}")
                {
                    At = recorder.Now,
                    FileSystemBefore = wiped?[node].Before,
                    FileSystemAfter = wiped?[node].After,
                    Unready = unready,
                });
            }

            if (round.WaitForInSync && place < batches.Count - 1)
            {
                await _failures.RecordingAsync(step, fault, [.. batches.Skip(place + 1).SelectMany(later => later).Select(node => node.Name)], () => WholeAsync(step, token));
            }
        }
    }

    /// <summary>Does to nodes what is a part of another fault.</summary>
    public async Task PartAsync(int step, Fault part, FaultOptions? options, IReadOnlyList<INode> nodes, Fault whole, CancellationToken token)
    {
        await faults.Cluster.ReadyAsync(part, nodes, token);
        var because = $"part of {FaultKind.Of(whole).WithArticle}";
        recorder.Record(new FaultRequested(step, part, [.. nodes.Select(node => node.Name)], because, faults.Method(part))
        {
            At = recorder.Now,
            Injector = faults.InjectorOf(part),
        });
        await faults.ApplyAsync(step, part, options, nodes, null, token);
    }

    /// <summary>Starts nodes as a part of another fault. Those without power get it back.</summary>
    public Task StartAsync(
        int step, FaultOptions? options, IReadOnlyList<INode> nodes, Fault whole, CancellationToken token)
    {
        var byUndo = nodes.ToLookup(node =>
            faults.States[node.Name].HasFlag(NodeState.Off) ? Fault.PowerOn : Fault.Start);
        return Task.WhenAll(byUndo.Select(alike => PartAsync(step, alike.Key, options, [.. alike], whole, token)));
    }

    /// <summary>Waits until every member of the quorum serves, and was seen to.</summary>
    /// <exception cref="WaitException">One was not in time.</exception>
    public Task QuorumWholeAsync(int step, CancellationToken token) =>
        Wait.UntilAsync(string.Create(CultureInfo.InvariantCulture, $"the quorum to be whole after step {step + 1}"), patience(), cancelled => conditions(new Condition.QuorumWhole(), cancelled), token);

    /// <summary>Waits until all replicas are in sync.</summary>
    /// <param name="step">The step's index.</param>
    /// <param name="timeout">Null for as long as between two nodes.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="WaitException">They were not in time.</exception>
    public Task InSyncAsync(int step, TimeSpan? timeout, CancellationToken token) => Wait.UntilAsync(
        string.Create(CultureInfo.InvariantCulture, $"all replicas to be in sync during step {step + 1}"),
        timeout ?? patience(),
        cancelled => conditions(new Condition.FullInSync(), cancelled),
        token);

    private async Task<string> ReplaceAsync(INode node, FaultOptions.Replacement with, CancellationToken token)
    {
        var before = node.Software;
        await faults.ReplaceAsync(node, with, token);
        return (with.To is null ? "" : $"{before} replaced by {node.Software}, ")
            + string.Concat(Harmless.Settings(with.Settings ?? new Dictionary<string, string>())
                .Select(setting => $"{setting.Key} set to {setting.Value}, "));
    }

    private Condition[] ConditionsBetweenNodes()
    {
        // A team's own cluster has more to lose than time, so it must be healthy before its next node goes down.
        if (faults.Cluster.Topology.Exists || faults.States.In(~NodeState.Well).Count == 0)
        {
            return Whole;
        }

        var absent = faults.Cluster.Nodes.Where(faults.Starter.Pending.IsKeptOut).Select(node => node.Name);
        return [new Condition.HealthyWithout(absent.ToHashSet())];
    }

    private async Task WholeAsync(int step, CancellationToken token)
    {
        foreach (var condition in ConditionsBetweenNodes())
        {
            await Wait.UntilAsync(string.Create(CultureInfo.InvariantCulture, $"the cluster to be whole between the nodes of step {step + 1}"), patience(), cancelled => conditions(condition, cancelled), token);
        }
    }
}
