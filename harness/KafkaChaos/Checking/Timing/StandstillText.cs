using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The sentences about <see cref="Standstills"/> that a result begins with.</summary>
internal static class StandstillText
{
    /// <returns>Null if the quorum held, no client waited for an undo, and none of the team's topics stopped.</returns>
    public static string? Headline(Trial trial)
    {
        var found = Standstills.Of(trial);
        var lost = found.QuorumLosses is [var first, ..] ? first.QuorumLost() : HeldQuorum.Of(trial).LostAt;
        var quorum = lost is { } at ? $"The quorum was lost at {FindingText.Seconds(at)}." : null;
        var topics = TopicText.Outages(TopicOutage.All(trial.History));
        var sentences = new[] { SplitBrain.Headline(trial), quorum, OfProducers(trial), OfConsumers(trial), topics }
            .OfType<string>().ToList();
        return sentences.Count == 0 ? null : string.Join(' ', sentences);
    }

    public static string? OfProducers(Trial trial)
    {
        // Of several faults, the one that stopped the most is told.
        var byUndo = Standstills.Of(trial).Producers.GroupBy(standstill => standstill.Undo);
        if (byUndo.MaxBy(stopped => stopped.Count())?.ToList() is not { } worst)
        {
            return null;
        }

        var (load, ledger) = (trial.Scenario.Load!, Ledger.Of(trial.History));
        var writers = Timeline.Of(trial).Partitions.Sum(partition => PartitionWriter.Of(partition, load, ledger).Count);
        var partitions = Names.Some([.. worst.Select(standstill => standstill.Partition.ToString()).Distinct()]);
        var by = load.Producers.Count > 1 ? $" by {Clients(worst)}" : "";
        var subject = worst.Count == writers ? "All writing" : $"Writing to {partitions}{by}";
        return $"{subject} stopped until the undo ({Longest(worst)}).";
    }

    public static string? OfConsumers(Trial trial) => Standstills.Of(trial).Consumers is { Count: > 0 } stopped
        ? $"Reading by {Clients(stopped)} stopped until the undo ({Longest(stopped)})."
        : null;

    /// <summary>Why the clients waited, or else why the quorum was lost; null if the history doesn't show it.</summary>
    public static string? Cause(Trial trial)
    {
        var found = Standstills.Of(trial);
        var causes = new OutageCauses(trial, Timeline.Of(trial));
        return found.Producers.Concat(found.Consumers).Select(standstill => standstill.Cause)
            .Concat(found.QuorumLosses.Select(loss => causes.OfQuorum(loss.Last)))
            .Append(HeldQuorum.Of(trial).LostAt is { } held ? causes.OfQuorum(held) : null)
            .FirstOrDefault(reason => reason is not null)?.Cause;
    }

    private static string Clients(IEnumerable<Standstill> stopped) =>
        Names.Some([.. stopped.Select(standstill => standstill.Client).Distinct()]);

    private static string Longest(IEnumerable<Standstill> stopped) =>
        FindingText.Seconds(stopped.Max(standstill => standstill.Pause.Length));
}
