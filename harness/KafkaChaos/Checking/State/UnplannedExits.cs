using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Tells the exits that a step caused from the others.</summary>
internal static class UnplannedExits
{
    /// <summary>The exits, from the warm-up on, that no step and no start explains.</summary>
    public static IReadOnlyList<NodeProcess> All(Trial trial, Timeline timeline) =>
        [.. timeline.Exits.Where(exit => exit.At >= timeline.Warming && !IsExpected(trial, timeline, exit))];

    // No step uses the OOM killer, so such an exit is unexpected even while a step stops or starts the node.
    private static bool IsExpected(Trial trial, Timeline timeline, NodeProcess exit) => exit.OomKilled != true
        && (WasEndedByStep(trial, timeline, exit)
            || GaveUpByFault(trial, timeline, exit)
            || WasStarting(trial, exit)
            || ExitCauses.Of(trial.History, exit) == ExitCause.Fault);

    /// <summary>Whether a kill, a shutdown or a power loss hit the process, whatever other steps came around it.</summary>
    public static bool WasEndedByStep(Trial trial, Timeline timeline, NodeProcess exit) => Requests(trial, exit.Node)
        .Any(request => request.Fault.EndsProcessesAtOnce() && ExitAfter(trial, timeline, request, exit.Node) == exit
            && !HasMissed(trial, request, exit));

    public static IEnumerable<NodeProcess> Starts(Trial trial, string node) =>
        trial.History.Of<NodeProcess>().Where(process => process.Node == node && process.Change == ProcessChange.Started);

    /// <summary>Whether the node's last fault may end a process later, as a full disk does. After another, the log decides.</summary>
    private static bool GaveUpByFault(Trial trial, Timeline timeline, NodeProcess exit) =>
        Requests(trial, exit.Node).LastOrDefault(request => !request.Fault.ChangesMembers() && request.At <= exit.At) is { } last
        && last.Fault.MayExit()
        && ExitAfter(trial, timeline, last, exit.Node) == exit;

    /// <returns>The exit of the process that ran when the request came; null if none ran, or none was reported.</returns>
    private static NodeProcess? ExitAfter(Trial trial, Timeline timeline, FaultRequested request, string node)
    {
        var starts = Starts(trial, node).Select(start => start.At).ToList();
        var since = starts.Where(start => start <= request.At).Append(request.At - Timeline.ClockTolerance).Max();
        var exit = timeline.Exits.FirstOrDefault(exit => exit.Node == node && exit.At >= since);
        return starts.Exists(start => start > request.At + Timeline.ClockTolerance && start < exit?.At) ? null : exit;
    }

    // A request alone ends nothing. The process may outlive a failed kill, or may have exited just before it.
    private static bool HasMissed(Trial trial, FaultRequested request, NodeProcess exit) =>
        trial.History.Of<FaultFailed>().Any(failed =>
            (failed.Step, failed.Fault, failed.Node) == (request.Step, request.Fault, exit.Node)
            && (failed.At + Timeline.ClockTolerance < exit.At || exit.At < request.At));

    /// <summary>A supervised start starts a node again that exits because its last session still stands.</summary>
    private static bool WasStarting(Trial trial, NodeProcess exit) =>
        HeldStart.Of(trial, exit.Node).Any(start => start.Lasts(exit.At))
        || Requests(trial, exit.Node).Any(start => start.Fault.IsUndo()
            && exit.At >= start.At - Timeline.ClockTolerance
            && !(Done(trial, start, exit.Node) + Timeline.ClockTolerance < exit.At));

    public static IEnumerable<FaultRequested> Requests(Trial trial, string node) =>
        trial.History.Of<FaultRequested>().Where(one => one.Nodes.Contains(node));

    /// <summary>When a start was over on a node, whether it came to serve or not; null where it was still going on at the end.</summary>
    private static TimeSpan? Done(Trial trial, FaultRequested start, string node) =>
        trial.History.Of<FaultApplied>().Where(one => one.Step == start.Step && one.Fault == start.Fault && one.Node == node).Select(one => one.At)
            .Concat(trial.History.Of<FaultFailed>().Where(one => one.Step == start.Step && one.Fault == start.Fault && one.Node == node).Select(one => one.At))
            .Where(at => at >= start.At)
            .Cast<TimeSpan?>()
            .Min();
}
