using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>What people ask of a run that passed without damage: about the quorum, and about the producers.</summary>
internal static class SurvivalText
{
    /// <returns>A sentence each, or null for what the run didn't see.</returns>
    public static string?[] Of(Trial trial, Judgement judgement) => trial.Scenario.TestsRelease
        ? [$"{trial.Scenario.TestedRelease} kept every guarantee that was tested."]
        : [OfSpared(trial), OfQuorum(trial), OfProducers(trial, judgement.Impact!)];

    /// <summary>The longest stall of a producer, if its own timeout outlasted the failover or the fault.</summary>
    public static (ExplainedStall Stall, Reason Reason)? SlowClient(Trial trial)
    {
        var longest = StallExplainer.Of(trial).All.FirstOrDefault(explained => explained.Stall.Kind == StallKind.Write);
        if (trial.Scenario.TestsRelease
            || longest?.Pieces is not [_, .., { Blocker: { Kind: BlockerKind.Client, Setting: not null } client } own])
        {
            return null;
        }

        var isSlow = own.Span.Length > longest.Length / 2 || Standstills.Of(trial).NeededUndo(own.Span.From, own.Span.To);
        return isSlow && client.Remedy() is { } change ? (longest, longest.Reason with { Change = change }) : null;
    }

    private static string? OfSpared(Trial trial) => Standstills.Of(trial).Spared is [_, ..] partitions
        ? $"With a later undo, writing to {LimitText.NamedOrCounted(partitions.Select(name => $"{name}"), "partition")} "
            + "would have stopped."
        : null;

    private static string? OfQuorum(Trial trial)
    {
        var timeline = Timeline.Of(trial);
        if (timeline.LeaderAt(timeline.Ended) is not { } leader || !trial.History.Of<QuorumWrite>().Any())
        {
            return null;
        }

        if (!Exposure.Of(trial).VoterFaults.Any())
        {
            return $"No fault hit the quorum, which {leader.Node} leads.";
        }

        return timeline.LeaderAt(timeline.FirstFault ?? timeline.Ended)?.Node == leader.Node
            ? $"The quorum survived, and {leader.Node} still leads it."
            : $"The quorum survived, and {leader.Node} leads it now.";
    }

    private static string? OfProducers(Trial trial, RunImpact impact)
    {
        if (SlowClient(trial) is var (slow, _))
        {
            var own = slow.TimeOf(BlockerKind.Client);
            return $"The cluster failed over in {Durations.Seconds(slow.Length - own)}, "
                + $"but the client {slow.Stall.Client} waited another {Durations.Seconds(own)}.";
        }

        return impact.LongestWriteStall is { } wait ? $"Producers waited up to {Durations.Seconds(wait)}." : null;
    }
}
