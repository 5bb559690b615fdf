using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What may be wrong with the records that consumers were handed while the load ran.</summary>
internal static class ConsumedAnomalies
{
    /// <summary>Values that a consumer was handed and that are at no offset any more, whether their producer was told that they were written or not.</summary>
    /// <remarks>What is handed over was in every in-sync replica: with it gone, somebody has acted on a record that does not exist.</remarks>
    public static IChecker Lost { get; } = new AnomalyScan("consumed-lost", "{0} of {1} received records {2} gone from the log", Gone)
    {
        OfConsumers = true,
        OnlyCounted = Counted.WhereLost,
        Why = (trial, _) => LossReasons.Of(trial, AllGone(trial).Select(one => (one.Log, one.Handed.At, true))),
    };

    /// <summary>Records that a consumer went past without being handed them, while it had their partition without a change.</summary>
    public static IChecker PollSkip { get; } = new AnomalyScan("poll-skip", "Consumers skipped {3}", trial => Skips(trial).Select(Flaw)) { OfConsumers = true, OnlyCounted = Counted.WhereLost };

    /// <summary>Consumers that were handed a record at or below the one before it, without a change of their partitions.</summary>
    public static IChecker BackwardRead { get; } = new AnomalyScan("backward-read", "{0} of {1} received records came at or below the offset before", trial =>
        from one in Consumption.Of(trial).Odd
        where one.Handed.Offset <= one.Before
        select one.Flaw($"came after offset {one.Before}", one.Log.MarkOf(one.Before!.Value)))
    {
        OfConsumers = true,
        NeedsFinalRead = false,
        OnlyCounted = Counted.WhereLost,
    };

    /// <summary>Consumers that were handed a producer session's earlier record behind a later one, at a higher offset.</summary>
    public static IChecker Reordered { get; } = new AnomalyScan("consumed-reordered", "{0} of {1} received records came after a later one of their producer", trial =>
        from one in Consumption.Of(trial).Odd
        where one.Behind is not null
        let later = one.Behind!.Value
        select one.Flaw($"came after #{later.Sequence} at offset {later.Offset}", one.Log.MarkOf(one.Session!, later.Sequence)))
    {
        OfConsumers = true,
        NeedsFinalRead = false,
        Why = LogAnomalies.Retries,
        Allowed = trial => trial.Expect.Reordered!,
        OnlyCounted = trial => Counted.Of(trial, trial.Scenario.Expect.Reordered),
    };

    /// <summary>Values handed to consumers at one offset and found by the final read at another, and not there.</summary>
    /// <remarks>Of a value at several offsets only the lowest is known; it is a duplicate, and judged as that.</remarks>
    public static IChecker Moved { get; } = new AnomalyScan("consumed-moved", "{0} of {1} received records {2} at a different offset now", trial =>
        Consumption.Of(trial).Odd
            .Where(one => one.Sent is { Outcome: not Outcome.Failed, Found: { } found, Copies: 1 } && found != one.Handed.Offset)
            .DistinctBy(one => (one.Log.Name, one.Handed.Offset, one.Value))
            .Select(one => one.Flaw($"was found at offset {one.Sent!.Value.Found} by the final read")))
    {
        OfConsumers = true,
        OnlyCounted = Counted.WhereLost,
    };

    /// <summary>Values handed to consumers whose send certainly failed. Those of transactions are judged with their transactions.</summary>
    public static IChecker Aborted { get; } = new AnomalyScan("consumed-aborted", "{0} of {1} received records came from a failed send", trial =>
        Consumption.Of(trial).Odd.Where(one => one.Sent is { Outcome: Outcome.Failed, InTransaction: false })
            .DistinctBy(one => (one.Log.Name, one.Handed.Offset)).Select(one => one.Flaw("had failed")))
    {
        OfConsumers = true,
        NeedsFinalRead = false,
    };

    /// <summary>Values handed to consumers that nobody sent. Those whose sends the history lacks are no doing of the cluster's.</summary>
    public static IChecker Phantom { get; } = new AnomalyScan("consumed-phantom", "{0} of {1} received records came from nobody", trial =>
        from handed in Consumption.Of(trial).Odd.Where(one => one.Sent is null).GroupBy(one => one.Log.Name)
        let log = handed.First().Log
        let missed = log.Missed(handed.Select(one => (one.Handed.Producer, one.Handed.Sequence)).Concat(log.Unrecorded.Select(one => (one.Producer, one.Sequence))), Ledger.Of(trial.History).Knows)
        from one in handed.Where(one => one.Handed is not { Producer: { } producer, Sequence: { } sequence } || !missed.Contains((producer, sequence))).DistinctBy(one => one.Handed.Offset)
        select one.Flaw("was sent by nobody"))
    {
        OfConsumers = true,
        NeedsFinalRead = false,
    };

    /// <summary>What was gone past and did not come later in the same turn, where it is a backward read.</summary>
    public static IEnumerable<Skip> Skips(Trial trial)
    {
        var open = new Dictionary<(int Turn, long Offset), Skip>();
        foreach (var one in Consumption.Of(trial).Odd)
        {
            if (one.Log.IsFound(one.Handed))
            {
                open.Remove((one.Turn, one.Handed.Offset));
            }

            if (one.Highest is { } highest && one.Handed.Offset - 1 > highest)
            {
                foreach (var offset in one.Log.FoundBetween(highest + 1, one.Handed.Offset - 1))
                {
                    open.TryAdd((one.Turn, offset), new Skip(one, offset));
                }
            }
        }

        return open.Values;
    }

    // Without read_committed a consumer is handed what may be aborted later.
    private static IEnumerable<Flaw> Gone(Trial trial)
    {
        var causes = new LossCauses(trial, Timeline.Of(trial));
        return AllGone(trial).Select(one => one.Flaw("is nowhere in the final read", EventSubject.ReadEnd(one.Log.Topic, one.Log.Partition)) with { Cause = causes.Of(one.Log, one.Handed.At, byAll: true)?.Fault });
    }

    private static IEnumerable<Delivery> AllGone(Trial trial)
    {
        var reads = FinalReads.Of(trial);
        return Consumption.Of(trial).Odd
            .Where(one => one.Sent is { Outcome: not Outcome.Failed, Found: null } sent && (one.Reader.Committed || !sent.InTransaction) && reads.Proves(one.Log, one.Handed.Offset, one.Handed.At))
            .DistinctBy(one => (one.Log.Name, one.Value));
    }

    private static Flaw Flaw(Skip skip)
    {
        var (one, before) = (skip.After, skip.After.Highest!.Value);
        return new(one.Handed.At, $"{one.Log.Name} offset {skip.Offset}, {one.Log.ValueAt(skip.Offset)}, was skipped: {one.Handed.Consumer} received offset {before}, then {one.Handed.Offset}", one.Log.MarkOf(skip.Offset), one.Log.MarkOf(one.Handed.Offset)) { Session = one.Log.ProducerAt(skip.Offset) };
    }

    /// <param name="After">The first that was handed over beyond it.</param>
    /// <param name="Offset">What was gone past.</param>
    internal sealed record Skip(Delivery After, long Offset);
}
