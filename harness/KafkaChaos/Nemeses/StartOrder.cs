using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>A start waits for its brokers, so it would keep the later step from coming that brings their quorum back.</summary>
internal static class StartOrder
{
    // A start doesn't wait for a node in one of these.
    private const NodeState NotAwaited = NodeState.Full | NodeState.Isolated | NodeState.DiskStalled | NodeState.Damaged;

    /// <exception cref="FaultException">A broker among them would be awaited in vain.</exception>
    public static void Require(Topology topology, NodeStates states, IReadOnlyList<Node> starting)
    {
        var down = states.In(NodeState.Dead | NodeState.Off).Except(starting.Select(node => node.Name)).ToList();
        var broker = starting.FirstOrDefault(node => node.IsBroker && (states[node.Name] & NotAwaited) == 0);
        if (broker is not null && states.In(NodeState.Unresolved).Count == 0 && !Planning.Quorum.Survives(topology, down))
        {
            throw new FaultException($"{broker.Name} can't get ready while most voters are down, and its start would wait for that")
            {
                Remedy = "start the voters first, or in the same step",
            };
        }
    }
}
