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
        && (WasKilled(trial, timeline, exit) || WasStarting(trial, exit) || ExitCauses.Of(trial.History, exit) == ExitCause.Fault);

    /// <summary>The first end after a kill of that node, before the node's next start: a kill ends a process once.</summary>
    private static bool WasKilled(Trial trial, Timeline timeline, NodeProcess exit)
    {
        // A change of the members touches no process itself, and may be requested right after a stop.
        var request = Requests(trial, exit.Node)
            .LastOrDefault(asked => !asked.Fault.ChangesMembers() && asked.At <= exit.At + Timeline.ClockTolerance);
        if (request is null || !request.Fault.EndsProcesses())
        {
            return false;
        }

        // A request alone ends nothing: a process that outlived a failed kill exited for another reason.
        var hasFailed = request.Fault.EndsProcessesAtOnce() && trial.History.Of<FaultFailed>().Any(failed =>
            (failed.Step, failed.Fault, failed.Node) == (request.Step, request.Fault, exit.Node)
            && failed.At + Timeline.ClockTolerance < exit.At);
        var hasExitedBefore = timeline.Exits.Any(other =>
            other.Node == exit.Node && other.At < exit.At && other.At >= request.At - Timeline.ClockTolerance);
        return !hasFailed && !hasExitedBefore;
    }

    /// <summary>A supervised start starts a node again that exits because its last session still stands.</summary>
    private static bool WasStarting(Trial trial, NodeProcess exit) =>
        Requests(trial, exit.Node).Any(start => start.Fault.IsUndo()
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
