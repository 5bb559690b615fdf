using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Finds the change that would have helped at a moment. The planner has to agree that it would.</summary>
internal sealed class RemedyFinder(Trial trial, TimeSpan at)
{
    // Twice the load's rate is also enough to work off a backlog.
    private const int Headroom = 2;

    private readonly Timeline _timeline = Timeline.Of(trial);

    private Topology Layout => _timeline.Modes.TopologyAt(at);

    /// <summary>Gives a blocker the remedy for its troubles, unless it has a better one.</summary>
    public Blocker? For(Blocker? blocker) => blocker is null ? null : blocker with
    {
        Remedy = () => RestartInTurn(blocker) ?? blocker.Remedy() ?? blocker.Troubles.Select(Against).FirstOrDefault(Exists),
    };

    /// <summary>The changes that would have softened the loss of the nodes that were down.</summary>
    public Cures Cures(Acks acks)
    {
        var kafka = Layout.Kafka is { } software ? software with { Settings = trial.Settings.Kafka } : null;
        return Cures(Layout with { Kafka = kafka }, acks, NodeHealth.Of(trial).Down(at));
    }

    /// <summary>The changes that would have softened the loss of these nodes.</summary>
    public Cures Cures(Topology topology, Acks acks, IReadOnlyCollection<string> lost)
    {
        return new(topology, acks, lost, [.. lost.Where(node => !WentWithItsZone(node))]);

        // Only then does a node get away by standing elsewhere.
        bool WentWithItsZone(string name)
        {
            var loss = _timeline.Strikes.LastOrDefault(strike => strike.First <= at && strike.Hit(name));
            var zones = topology.Nodes.Where(node => loss?.Hit(node.Name) == true).Select(node => node.Zone).ToHashSet();
            return loss is not null
                && topology.Nodes.All(node => !zones.Contains(node.Zone) || loss.Down.Contains(node.Name));
        }
    }

    private static bool Exists(string? remedy) => remedy is not null;

    private string? RestartInTurn(Blocker blocker)
    {
        var hurried =
            from fault in blocker.Troubles.SelectMany(trouble => trouble.Faults)
            where trial.Scenario.Topology.NodeNamed(fault.Node).IsBroker
            let options = trial.Scenario.Steps.ElementAtOrDefault(fault.Step)?.Options as FaultOptions.Replacement
            where options is { WaitForInSync: false } or { Rolling: not Rolling.NodeByNode }
            group fault.Node by fault.Step;
        var helps = hurried.Any(brokers => brokers.Distinct().Count() > 1 && brokers.All(broker => GoesOnWithout([broker])));
        return helps ? Remedies.RollingRestart : null;
    }

    private string? Against(Trouble trouble) => trouble switch
    {
        { Remedy: { } remedy } => remedy,
        { NeededRate: not null } => MoreBandwidth(),
        { Kind: TroubleKind.Blocked or TroubleKind.Slow, Faults: [var fault] } => Fence(fault),
        _ => null,
    };

    // Kafka replaces only a node that loses its session, so one that half works has to be taken out.
    private string? Fence(NodeFault fault)
    {
        var faults = NodeFaults.Of(trial);
        var hit = Layout.Nodes.Where(node => faults.On(node.Name, at).Any()).ToList();
        var isBroker = trial.Scenario.Topology.NodeNamed(fault.Node).IsBroker;
        var isAlone = hit.Count(node => node.IsBroker == isBroker && _timeline.IsUp(node.Name, at)) <= 1;
        if (!isAlone || !GoesOnWithout([.. NodeHealth.Of(trial).Down(at).Union(hit.Select(node => node.Name))]))
        {
            return null;
        }

        return fault.Kind.TouchesDisks ? Remedies.KillHeldNode(fault.Node) : Remedies.KillCutNode(fault.Node);
    }

    private bool GoesOnWithout(IReadOnlyList<string> nodes)
    {
        var row = new LossTable(Layout, trial.Scenario.Load?.StrictestAcks ?? Acks.All).Row(
            LossKind.Single, Unit.Node, "", nodes, 1);
        return row.Quorum?.Answer is null or Answer.Yes && row.Topics.All(topic => topic.Writable.Answer == Answer.Yes);
    }

    // All saturated brokers are named, because the next one would stall its own partitions.
    private string MoreBandwidth()
    {
        var links = new LinkHealth(trial, TimeSpan.MaxValue);
        var saturated = trial.Scenario.Topology.Brokers
            .SelectMany(broker => NodeFaults.Of(trial).On(broker.Name, at))
            .SelectMany(fault => links.Slowdowns(fault, at))
            .Where(trouble => trouble.NeededRate is not null)
            .ToList();
        var needed = LinkHealth.Kilobits(Headroom * saturated.Max(trouble => trouble.NeededRate!.Value));
        return Remedies.RaiseBandwidth(saturated.Select(trouble => trouble.Node).Distinct(), needed);
    }
}
