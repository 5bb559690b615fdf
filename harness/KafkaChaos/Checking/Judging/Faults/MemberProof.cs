using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>What the history must show before a change of the members counts.</summary>
internal static class MemberProof
{
    /// <returns>Why the step is not proved on a node; null if it is.</returns>
    public static string? Of(FaultApplied applied, Trial trial)
    {
        var timeline = Timeline.Of(trial);
        var node = timeline.Modes.TopologyAt(applied.At).Nodes.FirstOrDefault(member => member.Name == applied.Node);
        var before = timeline.Modes.TopologyAt(applied.Sent).Nodes.FirstOrDefault(member => member.Name == applied.Node);
        return applied.Fault switch
        {
            // Newcomers that elect a leader of their own have done what the step made them do.
            Fault.AddVoter when SplitBrain.All(trial).Any(split => split.From <= applied.At) => null,
            Fault.AddVoter when node is not { CanVote: true } || before is { CanVote: true } =>
                $"{applied.Node} was not seen to get a vote",
            Fault.RemoveVoter when node is { CanVote: true } => $"{applied.Node} was not seen to lose its vote",
            Fault.AddBroker when node is null || before is not null => $"{applied.Node} was not seen to join",
            Fault.RemoveBroker when node is not null => $"{applied.Node} was not seen to leave",
            Fault.Reassign => OfReassignment(applied, trial, timeline),
            Fault.RebuildQuorum when !trial.History.Of<QuorumRebuilt>().Any(rebuilt => rebuilt.Step == applied.Step) =>
                "the rebuilt quorum was not seen to have a leader",
            _ => null,
        };
    }

    // Where the replicas are in the end is for `placement` to judge. A step that doesn't wait is there for the next one.
    private static string? OfReassignment(FaultApplied applied, Trial trial, Timeline timeline)
    {
        var isBegunOnly = trial.Scenario.Steps[applied.Step].Options is FaultOptions.Reassignment { Waits: false };
        var next = trial.History.Of<FaultRequested>().FirstOrDefault(request => request.Step == applied.Step + 1);
        return isBegunOnly && next is not null && !timeline.Replicas.CopyingAt(next.At).Any()
            ? "all replicas were copied before the next step; write more before it, or lower the throttle"
            : null;
    }
}
