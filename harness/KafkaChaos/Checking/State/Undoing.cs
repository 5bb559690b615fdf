using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>An undo, and from when it can have helped.</summary>
/// <param name="Requested">When it was asked for.</param>
/// <param name="Helps">The earliest moment at which one of its nodes may have taken part again.</param>
/// <param name="Done">When the last of its nodes was seen to be back, and no earlier than it helps.</param>
internal sealed record Undoing(TimeSpan Requested, TimeSpan Helps, TimeSpan Done)
{
    /// <summary>From a broker's first failed start to the last start that its old session outlived; null if none failed so.</summary>
    public Span? AwaitedOldSession { get; private init; }

    public static IReadOnlyList<Undoing> All(History history, Topology topology) =>
        [.. history.Of<FaultRequested>().Where(request => request.Fault.IsUndo()).Select(undo => Of(history, topology, undo))];

    private static Undoing Of(History history, Topology topology, FaultRequested undo)
    {
        var nodes = topology.Nodes.Where(node => undo.Nodes.Contains(node.Name)).ToList();
        var helps = nodes.Select(node => Booted(history, undo, node) ?? undo.At).DefaultIfEmpty(undo.At).Min();
        var done = nodes.Select(node => Applied(history, undo, node)?.Seen ?? helps).Append(helps).Max();
        var waits = nodes.Where(node => node.IsBroker).Select(broker => OldSessionWait(history, undo, broker));
        return new(undo.At, helps, done) { AwaitedOldSession = waits.FirstOrDefault(wait => wait is not null) };
    }

    // On ZooKeeper, a broker exits at each start until the session of its former process has expired.
    private static Span? OldSessionWait(History history, FaultRequested undo, Node broker)
    {
        var change = history.Of<BrokerRegistration>().FirstOrDefault(seen => seen.Broker == broker.Id && seen.At >= undo.At);
        if (change is not { Registered: false } expiry || Applied(history, undo, broker) is not { } ready || ready.Seen < expiry.At)
        {
            return null;
        }

        var processes = history.Of<NodeProcess>()
            .Where(process => process.Node == broker.Name && process.At >= undo.At && process.At <= expiry.Since)
            .ToList();
        var firstExit = processes.Find(process => process.Change == ProcessChange.Exited);
        var lastStart = processes.FindLast(process => process.Change == ProcessChange.Started);
        return firstExit is not null && lastStart is not null && firstExit.At < lastStart.At
            ? new Span(firstExit.At, lastStart.At)
            : null;
    }

    private static FaultApplied? Applied(History history, FaultRequested undo, Node node) => history.Of<FaultApplied>()
        .FirstOrDefault(applied => applied.At >= undo.At && applied.Fault == undo.Fault && applied.Node == node.Name);

    /// <summary>The last look that still missed a node whose process the undo started; null where it started none, or the node's return was not seen.</summary>
    private static TimeSpan? Booted(History history, FaultRequested undo, Node node)
    {
        if (Applied(history, undo, node) is not { } done
            || !history.Of<NodeProcess>().Any(one => one.Node == node.Name && one.Change == ProcessChange.Started && one.At >= undo.At && one.At <= done.Seen))
        {
            return null;
        }

        var answered = history.Of<MemberRole>().FirstOrDefault(one => one.Node == node.Name && one.Mode != MemberMode.Silent && one.At >= undo.At)?.Since;
        var registered = history.Of<BrokerRegistration>().FirstOrDefault(one => node.IsBroker && one.Broker == node.Id && one.Registered && one.At >= undo.At)?.Since;
        var since = new[] { answered, registered }.Min();

        // A step doesn't wait for a node that another fault holds up. What is seen later counts, unless another start came.
        var isOfAnotherStart = history.Of<NodeProcess>().Any(process =>
            process.Node == node.Name && process.Change == ProcessChange.Started && process.At > done.Seen && process.At <= since);
        return isOfAnotherStart ? null : since;
    }
}
