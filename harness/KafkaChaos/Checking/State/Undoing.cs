using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>An undo, and from when it can have helped.</summary>
/// <param name="Requested">When it was asked for.</param>
/// <param name="Helps">The earliest moment at which one of its nodes may have taken part again.</param>
internal sealed record Undoing(TimeSpan Requested, TimeSpan Helps)
{
    public static IReadOnlyList<Undoing> All(History history, Topology topology) =>
    [
        .. history.Of<FaultRequested>().Where(one => one.Fault.IsUndo()).Select(undo => new Undoing(
            undo.At,
            topology.Nodes.Where(node => undo.Nodes.Contains(node.Name)).Select(node => Booted(history, undo, node) ?? undo.At).DefaultIfEmpty(undo.At).Min())),
    ];

    /// <summary>The last look that still missed a node whose process the undo started; null where it started none, or the node's return was not seen.</summary>
    private static TimeSpan? Booted(History history, FaultRequested undo, Node node)
    {
        if (history.Of<FaultApplied>().FirstOrDefault(one => one.At >= undo.At && one.Fault == undo.Fault && one.Node == node.Name) is not { } done
            || !history.Of<NodeProcess>().Any(one => one.Node == node.Name && one.Change == ProcessChange.Started && one.At >= undo.At && one.At <= done.Seen))
        {
            return null;
        }

        var answered = history.Of<MemberRole>().FirstOrDefault(one => one.Node == node.Name && one.Mode != MemberMode.Silent && one.At >= undo.At)?.Since;
        var registered = history.Of<BrokerRegistration>().FirstOrDefault(one => node.IsBroker && one.Broker == node.Id && one.Registered && one.At >= undo.At)?.Since;
        // What was seen only later may belong to another start.
        return new[] { answered, registered }.Min() is { } since && since <= done.Seen ? since : null;
    }
}
