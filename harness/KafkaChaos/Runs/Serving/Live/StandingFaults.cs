using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>The faults that were requested and not undone since, each with the nodes that still have it.</summary>
internal sealed record StandingFaults(IReadOnlyList<FaultRequested> Requests)
{
    public static StandingFaults None { get; } = new([]);

    /// <summary>Those that stand after one more fault or undo.</summary>
    public StandingFaults After(FaultRequested next)
    {
        var kind = FaultKind.Of(next.Fault);
        var left = Requests
            .Select(open => kind.Ends(FaultKind.Of(open.Fault)) ? open with { Nodes = [.. open.Nodes.Except(next.Nodes)] } : open)
            .Where(open => open.Nodes.Count > 0);
        return new([.. kind.Enters == NodeState.Well ? left : left.Append(next)]);
    }

    /// <summary>The same without a fault that had no effect on a node.</summary>
    public StandingFaults After(FaultFailed failure) => new(
    [
        .. Requests
            .Select(open => (open.Step, open.Fault) == (failure.Step, failure.Fault)
                ? open with { Nodes = [.. open.Nodes.Where(node => node != failure.Node)] }
                : open)
            .Where(open => open.Nodes.Count > 0),
    ]);

    /// <summary>The nodes that are in any of these states.</summary>
    public IReadOnlyList<string> In(NodeState any) =>
        [.. Requests.Where(open => (FaultKind.Of(open.Fault).Enters & any) != 0).SelectMany(open => open.Nodes).Distinct()];

    /// <summary>The nodes that the cluster can't count on, as the checks see it.</summary>
    public IReadOnlyList<string> Down(Topology topology)
    {
        var tracker = new LossTracker(topology);
        foreach (var request in Requests)
        {
            tracker.Take(request);
        }

        return tracker.Down;
    }
}
