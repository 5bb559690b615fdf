using KafkaChaos.Nemeses;

namespace KafkaChaos.Tool.Explore;

/// <summary>Follows a random scenario on paper, and finds a step that could not take effect or would wait in vain.</summary>
internal sealed class DryRun
{
    private const NodeState NoProcess = NodeState.Dead | NodeState.Off;
    private const NodeState OfNetwork = NodeState.Isolated | NodeState.Slow;

    private readonly Topology _topology;
    private readonly NodeStates _states = new();

    private DryRun(Topology topology) => _topology = topology;

    private bool IsHealthy => _states.In(~NodeState.Well).Count == 0;

    // A node that keeps its roles, but can't write or reach everybody, may hold up any other.
    private bool MakesProgress =>
        Quorum.Survives(_topology, _states.In(NodeState.Down))
        && _states.In(NodeState.Isolated | NodeState.DiskStalled).All(IsDown);

    /// <returns>Null if every step can be taken, whichever nodes hold the roles.</returns>
    public static string? Objection(Idea idea, Topology topology)
    {
        IEnumerable<IReadOnlyList<Node>[]> choices = [[]];
        foreach (var move in idea.Moves)
        {
            choices = choices.SelectMany(_ => move.Aim.Candidates, (earlier, nodes) => earlier.Append(nodes).ToArray());
        }

        return choices.Select(targets => new DryRun(topology).Follow(idea, targets)).FirstOrDefault(why => why is not null);
    }

    private string? Follow(Idea idea, IReadOnlyList<Node>[] targets)
    {
        foreach (var turn in idea.Turns)
        {
            var (move, nodes) = (idea.Moves[turn.Move], targets[turn.Move]);
            if (!turn.IsUndo && move.Aim.IsChosen && (!MakesProgress || move.Aim.Nodes.All(node => IsDown(node.Name))))
            {
                return $"{move}: nobody may hold that role by then";
            }

            // The timetable leaves time for a failover, so this choice doesn't occur. But a node may lead with a full disk.
            if (!turn.IsUndo && move.Aim.IsRole && (_states[nodes[0].Name] & NodeState.Down & ~NodeState.Full) != 0)
            {
                return null;
            }

            if (Take(turn, move, nodes) is { } objection)
            {
                return $"{move}: {objection}";
            }
        }

        return null;
    }

    private string? Take(Turn turn, Move move, IReadOnlyList<Node> nodes)
    {
        if ((move.IsLasting || turn.After is null) && !IsHealthy)
        {
            return "it needs a healthy cluster";
        }

        return turn.IsUndo ? Apply(FaultKind.Of(move.Fault).Undo!.Value, move, nodes)
            : move.BeginsWithKill ? Apply(Fault.Kill, move, nodes) ?? Apply(move.Fault, move, nodes)
            : Unprovable(move, nodes) ?? Apply(move.Fault, move, nodes);
    }

    private string? Apply(Fault fault, Move move, IReadOnlyList<Node> nodes)
    {
        foreach (var node in nodes)
        {
            var state = _states[node.Name];
            if (state.HasFlag(NodeState.Full) && FaultKind.Of(fault).Running is not null)
            {
                return $"{node.Name} may have exited because its disk is full";
            }

            if (Preconditions.Objection(fault, (state & NoProcess) == 0, state, agent: true) is { } objection)
            {
                return $"{node.Name}: {objection}";
            }

            _states.Take(fault, node.Name, fault == Fault.Isolate && IsCutOff(node, move));
        }

        var waits = fault.Returns() || (fault.IsUndo() && fault != Fault.ReleaseDisk);
        var isIsolated = nodes.Any(node => _states[node.Name].HasFlag(NodeState.Isolated));
        return waits && (isIsolated || !MakesProgress) ? "another fault keeps its nodes from serving again" : null;
    }

    private string? Unprovable(Move move, IReadOnlyList<Node> nodes)
    {
        var isOfNetwork = (FaultKind.Of(move.Fault).Enters & OfNetwork) != 0;
        var needsWrites = move.Fault is Fault.FillDisk or Fault.SlowDisk;
        var isQuiet = nodes.Any(node => (_states[node.Name] & (NodeState.Down | NodeState.Isolated)) != 0);
        if (((isOfNetwork || needsWrites) && isQuiet) || (needsWrites && !MakesProgress))
        {
            return "its nodes may be idle because of another fault";
        }

        var others = _topology.Nodes.ExceptBy(nodes.Select(node => node.Name), node => node.Name).ToList();
        return move.From switch
        {
            Peers.Nodes when !nodes.All(node => others.Exists(other => other.Kind == node.Kind)) => "a node has no peer",
            Peers.ZooKeeper when nodes.Any(node => !node.IsBroker) => "only brokers are clients of ZooKeeper",
            Peers.Clients when nodes.Any(node => node.IsController) => "KafkaChaos could not observe the quorum",
            _ => null,
        };
    }

    private bool IsCutOff(Node node, Move move) =>
        move.From is { } from && (from == Peers.All || FaultOptions.Isolation.Loses(node.Kind, [from], _topology.IsKRaft));

    private bool IsDown(string node) => (_states[node] & NodeState.Down) != 0;
}
