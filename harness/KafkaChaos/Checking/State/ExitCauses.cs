using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Collects from a history what <see cref="ExitClassifier"/> needs to know of an exit.</summary>
internal static class ExitCauses
{
    public static ExitCause Of(History history, NodeProcess exit)
    {
        var applied = history.Of<FaultApplied>().Where(fault => fault.Node == exit.Node && fault.Sent <= exit.At).ToList();
        var faults = applied.Aggregate(NodeState.Well, (state, fault) => NodeStates.After(state, fault.Fault));

        // What an earlier process logged, or this one before its disk was emptied, doesn't explain the exit.
        var since = history.Of<NodeProcess>()
            .Where(process => process.Node == exit.Node && process.At < exit.At)
            .Select(process => process.At)
            .Concat(applied.Where(fault => (FaultKind.Of(fault.Fault).Undoes & FaultKind.MayExitIn) != 0).Select(fault => fault.Seen))
            .Append(exit.At - ExitClassifier.LogWindow)
            .Max();
        var log = history.Of<LogLine>()
            .Where(line => line.Sign == LogSign.HostError && line.Node == exit.Node)
            .Where(line => line.At >= since && line.At <= exit.At)
            .Select(line => line.Text);

        var cause = ExitClassifier.Classify(OlderFormats.ExitCodeOf(exit), exit.OomKilled == true, log, faults);
        return cause is ExitCause.OwnError or ExitCause.HostError && StartedWithoutNames(history, exit) ? ExitCause.Fault : cause;
    }

    // A process may give up at its start if any name doesn't resolve, its own or another's.
    private static bool StartedWithoutNames(History history, NodeProcess exit)
    {
        var start = history.Of<NodeProcess>()
            .LastOrDefault(process => process.Node == exit.Node && process.Change == ProcessChange.Started && process.At < exit.At);
        return start is not null
            && HiddenNames.At(history, start.At).Count > 0
            && HiddenNames.At(history, exit.At - ExitClassifier.LogWindow).Concat(HiddenNames.At(history, exit.At)).Any();
    }
}
