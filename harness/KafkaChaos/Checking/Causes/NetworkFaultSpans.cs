using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>An <c>isolate</c> or a <c>slow</c> on one node.</summary>
/// <param name="Node">Where its rules are.</param>
/// <param name="Step">Index of its step, from 0.</param>
/// <param name="Options">As the step gives them.</param>
/// <param name="Targets">All nodes of the step.</param>
/// <param name="Toward">The other end of a <c>slow</c>. Null for everybody, and empty if only the run knew it.</param>
internal sealed record NetworkFault(
    string Node, int Step, FaultOptions Options, IReadOnlyCollection<string> Targets, IReadOnlyCollection<string>? Toward)
{
    public bool MayHinderBrokers => Options is not FaultOptions.Isolation isolation || isolation.From.HasFlag(Peers.Nodes);

    public bool AffectsClients =>
        Options is FaultOptions.Isolation isolation ? isolation.From.HasFlag(Peers.Clients) : Toward is null;

    /// <summary>Whether it applies to the traffic with another broker. Nodes that are isolated together still talk.</summary>
    public bool Affects(string broker) => broker != Node && (Options is FaultOptions.Isolation
        ? MayHinderBrokers && !Targets.Contains(broker)
        : Toward?.Contains(broker) ?? true);
}

/// <summary>Which network faults were in effect on a node at a moment.</summary>
internal sealed class NetworkFaultSpans
{
    private readonly List<(TimeSpan From, TimeSpan? Healed, NetworkFault Fault)> _all = [];

    public NetworkFaultSpans(Trial trial)
    {
        var applied = trial.History.Of<FaultApplied>().ToList();
        var targets = new StepTargets(trial.Scenario.Topology);
        var knowsLinks = trial.History.Of<FaultRequested>().Any(request => request.Others is not null);
        foreach (var (index, step) in trial.Scenario.Steps.Index())
        {
            targets.Take(step);

            // LinkCauses knows more of these.
            if (step.Options?.BlockedDirection is not null && knowsLinks)
            {
                continue;
            }

            var own = applied.FindAll(fault => fault.Step == index && fault.Fault is Fault.Isolate or Fault.Slow);
            var options = step.Options ?? new FaultOptions.Isolation(Peers.All, Direction.Both);
            var toward = options is FaultOptions.Slowness { Toward: { } target }
                ? Certain(targets.Take(step with { Name = null, Target = target }))
                : null;
            var nodes = own.ConvertAll(fault => fault.Node);
            foreach (var fault in own)
            {
                _all.Add((fault.Effect, HealedAt(fault, applied), new(fault.Node, index, options, nodes, toward)));
            }
        }

        static List<string> Certain(IReadOnlyList<IReadOnlyList<Node>> candidates) =>
            candidates is [var only] ? [.. only.Select(node => node.Name)] : [];
    }

    /// <summary>When a network fault ended; null if it never did.</summary>
    /// <remarks>A heal removes all rules of its node, whichever step set them.</remarks>
    public static TimeSpan? HealedAt(FaultApplied fault, List<FaultApplied> applied) =>
        applied.Find(undo => undo.Fault == Fault.Heal && undo.Node == fault.Node && undo.Effect > fault.Effect)?.Effect;

    /// <summary>In the order of their steps.</summary>
    public IEnumerable<NetworkFault> On(string node, TimeSpan at) =>
        _all.Where(rule => rule.Fault.Node == node && rule.From <= at && !(rule.Healed <= at)).Select(rule => rule.Fault);
}
