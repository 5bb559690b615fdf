using KafkaChaos.Model;
using KafkaChaos.Planning;
using static KafkaChaos.Checking.FindingText;
using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="LogAnomalies"/> and <see cref="ConsumedAnomalies"/>.</summary>
internal static class AnomalyWords
{
    public static Property MovedRow => Property.Row(AnomalyIds.Moved, "changed offsets", CheckRank.Corruption(6),
        PassNeed.Stress, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "Every acknowledged record is at its acknowledged offset.", LogAnomalies.Moved.Check, Describe);

    public static Property DuplicatedRow => Property.Row(AnomalyIds.Duplicated, "duplicate records",
        CheckRank.Corruption(4), PassNeed.Sends, ExcusedBy.Nothing, CheckTraits.OfRecords | CheckTraits.OnlyAtEnd,
        "No record is there twice.", LogAnomalies.Duplicated.Check, DescribeDuplicates,
        TestRequest.Stated("producer.duplicated", expect => expect.Duplicated is not null,
            [PassNeed.Producers, PassNeed.Sends]));

    public static Property ReorderedRow => Property.Row(AnomalyIds.Reordered, "record order", CheckRank.Corruption(5),
        PassNeed.Sends, ExcusedBy.Nothing, CheckTraits.OfRecords | CheckTraits.OnlyAtEnd,
        "The records of each producer are in order.", LogAnomalies.Reordered.Check, Describe,
        TestRequest.Stated("producer.reordered", expect => expect.Reordered is not null,
            [PassNeed.Producers, PassNeed.Sends]));

    public static Property InconsistentOffsetsRow => Property.Row(AnomalyIds.InconsistentOffsets, "inconsistent offsets",
        CheckRank.Corruption(7), PassNeed.Stress, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No offset belongs to two records.", LogAnomalies.Inconsistent.Check, Describe);

    public static Property AbortedReadRow => Property.Row(AnomalyIds.AbortedRead, "failed sends in log",
        CheckRank.Corruption(9), PassNeed.FailedSend, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No record was read whose send had failed.", LogAnomalies.AbortedRead.Check, Describe);

    public static Property PhantomRow => Property.Row(AnomalyIds.Phantom, "records never sent", CheckRank.Corruption(8),
        PassNeed.Stress, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No record was read that nobody sent.", LogAnomalies.Phantom.Check, Describe);

    public static Property ConsumedLostRow => Property.Row(AnomalyIds.ConsumedLost, "consumed but lost",
        CheckRank.Loss(9), PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No record that a consumer received is gone.", ConsumedAnomalies.Lost.Check, Describe);

    public static Property PollSkipRow => Property.Row(AnomalyIds.PollSkip, "skipped records", CheckRank.Corruption(10),
        PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No consumer skipped a record.", ConsumedAnomalies.PollSkip.Check, Describe);

    public static Property BackwardReadRow => Property.Row(AnomalyIds.BackwardRead, "consumer rewinds",
        CheckRank.Unranked, PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No consumer went back in a partition.", ConsumedAnomalies.BackwardRead.Check, Describe);

    public static Property ConsumedReorderedRow => Property.Row(AnomalyIds.ConsumedReordered, "consumed order",
        CheckRank.Corruption(11), PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "Consumers received the records of each producer in order.", ConsumedAnomalies.Reordered.Check, Describe);

    public static Property ConsumedMovedRow => Property.Row(AnomalyIds.ConsumedMoved, "consumed offsets",
        CheckRank.Corruption(12), PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "Consumers received every record at the offset where it is.", ConsumedAnomalies.Moved.Check, Describe);

    public static Property ConsumedAbortedRow => Property.Row(AnomalyIds.ConsumedAborted, "failed sends consumed",
        CheckRank.Corruption(14), PassNeed.FailedDelivery, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No consumer received a record whose send had failed.", ConsumedAnomalies.Aborted.Check, Describe);

    public static Property ConsumedPhantomRow => Property.Row(AnomalyIds.ConsumedPhantom, "consumed, never sent",
        CheckRank.Corruption(13), PassNeed.Deliveries, ExcusedBy.Nothing, CheckTraits.OfRecords,
        "No consumer received a record that nobody sent.", ConsumedAnomalies.Phantom.Check, Describe);

    public static Finding Describe(AnomalyFact fact, Trial trial)
    {
        var statement = FactText.Sentences($"{Claim(fact)} ({Allowed(fact.Allowed)}).{Beside(fact.Expected)}", Caveat(fact));
        var source = fact.Scan.OfConsumers ? "consumer" : "final read";
        var evidence = Examples.Of(trial.History, source, [.. fact.First.Select(anomaly => FlawOf(fact, anomaly, trial))]);
        var finding = fact.Say(statement, [new(fact.Property, fact.Count, "records")], evidence)
            .Against(fact.Count - fact.Expected, fact.Allowed)
            .WhereInDoubt(Doubt(fact, trial))
            .WhereFailed(() => Explain(fact, trial));
        return finding with
        {
            Brief = Brief(fact),
            Note = NoteOf(fact),
            Partitions = fact.Partitions.Count > 0 ? [.. fact.Partitions] : null,
            Clients = fact.Producers.Count > 0 ? [.. fact.Producers] : null,
        };
    }

    /// <summary>The same, with the duplicates that KafkaChaos's own producer made.</summary>
    public static Finding DescribeDuplicates(AnomalyFact fact, Trial trial)
    {
        var (finding, own) = (Describe(fact, trial), trial.ResentBatches.OwnCount);
        var note = $"KafkaChaos's own producer duplicated {Count(own, "record")} by a known defect of librdkafka";
        return own == 0 ? finding : finding with
        {
            Statement = $"{note}, which is not the cluster's failure. Apart from that, {finding.Statement}",
            Figures = [.. finding.Figures, new("duplicated by KafkaChaos's producer", own, "records")],
            Note = finding.Note is null ? note : $"{finding.Note}. {note}",
        };
    }

    // Producers without idempotence pass with these, and their team must still learn of them.
    private static string? NoteOf(AnomalyFact fact)
    {
        var were = $"{Count(fact.Count, "record")} {Agree(fact.Count, "was", "were")}";
        return fact switch
        {
            { Verdict: Verdict.Passed, Count: > 0, Property: AnomalyIds.Duplicated } => $"{were} written more than once",
            { Verdict: Verdict.Passed, Count: > 0, Property: AnomalyIds.Reordered } => $"{were} written out of order",
            _ => null,
        };
    }

    private static string Claim(AnomalyFact fact)
    {
        var (some, are) = ($"{Count(fact.Count)} of {Count(fact.Total)}", Agree(fact.Count, "is", "are"));
        return fact.Property switch
        {
            AnomalyIds.Moved => $"{some} records {are} at a different offset than Kafka acknowledged",
            AnomalyIds.Duplicated => $"{some} records {are} at more than one offset",
            AnomalyIds.Reordered => $"{some} records {are} out of order",
            AnomalyIds.InconsistentOffsets => $"{some} offsets {are} claimed by two records",
            AnomalyIds.AbortedRead => $"{some} records {are} in the log although their send failed",
            AnomalyIds.Phantom => $"{some} records {are} in the log although nobody sent them",
            AnomalyIds.ConsumedLost => $"{some} received records {are} gone from the log",
            AnomalyIds.PollSkip => $"Consumers skipped {Count(fact.Count, "record")}",
            AnomalyIds.BackwardRead => $"Consumers went back in a partition {Count(fact.Count, "time")} without a rebalance",
            AnomalyIds.ConsumedReordered => $"{some} received records came after a later one of their producer",
            AnomalyIds.ConsumedMoved => $"{some} received records {are} at a different offset now",
            AnomalyIds.ConsumedAborted => $"{some} received records came from a failed send",
            AnomalyIds.ConsumedPhantom => $"{some} received records came from nobody",
            _ => throw new ArgumentOutOfRangeException(nameof(fact), fact.Property, "This anomaly has no words."),
        };
    }

    private static string? Brief(AnomalyFact fact)
    {
        var claim = fact.Property switch
        {
            AnomalyIds.Duplicated =>
                $"{Count(fact.Count)} of {Count(fact.Total, "record")} {Agree(fact.Count, "was", "were")} duplicated",
            _ => Claim(fact),
        };
        return fact.Verdict switch
        {
            Verdict.Passed => null,
            Verdict.Failed => FactText.Sentences($"{claim}.", fact.CountAllowance(fact.Allowed)),
            _ when fact.Total == 0 => $"No record was {Seen(fact)}, so the check {fact.Property} proves nothing.",
            _ => $"The final read was incomplete, so the check {fact.Property} proves nothing.",
        };
    }

    private static string Seen(AnomalyFact fact) => fact.Scan.OfConsumers ? "received" : "read";

    private static string? Caveat(AnomalyFact fact) => fact switch
    {
        { Total: 0 } => $"Nothing was {Seen(fact)}, so this proves nothing.",
        { UnprovenPartitions: > 0 } =>
            $"The final read of {Count(fact.UnprovenPartitions, "partition")} was incomplete, so there may be more.",
        _ => null,
    };

    private static Reason? Doubt(AnomalyFact fact, Trial trial) => fact.UnprovenPartitions > 0
        ? RunCauses.OfFinalRead(trial)
        : RunCauses.Of(trial.History) ?? new($"Nothing was {Seen(fact)}, so nothing could be wrong.", "Let the load run longer.");

    private static Reason? Explain(AnomalyFact fact, Trial trial)
    {
        var load = trial.Scenario.Load!;
        return fact.Property switch
        {
            AnomalyIds.Moved => LossReasons.Of(
                trial, fact.Scan.Find(trial).Select(moved => (moved.Log, moved.At, load.AcksOf(moved.Producer!) == Acks.All))),
            AnomalyIds.ConsumedLost => LossReasons.Of(trial, fact.Scan.Find(trial).Select(gone => (gone.Log, gone.At, true))),
            AnomalyIds.Duplicated => Retries(load, fact.Producers) ?? trial.ResentBatches.ReasonOfOthers,
            AnomalyIds.Reordered or AnomalyIds.ConsumedReordered => Retries(load, fact.Producers),
            _ => null,
        };
    }

    // Only producers without idempotence bring this about. For all others, the broker has to prevent it.
    private static Reason? Retries(Load load, IReadOnlyCollection<string> producers)
    {
        if (producers.Count == 0 || producers.Any(load.IsIdempotent))
        {
            return null;
        }

        // Idempotence needs acks=all.
        var acks = producers.All(producer => load.AcksOf(producer) == Acks.All) ? null : new AcksAll();
        var effect = $"{Agree(producers.Count, "writes", "write")} without idempotence, "
            + "so a retry can write a record again, or behind later ones.";
        return new($"{List(producers)} {effect}")
        {
            Change = Change.Of(acks, new Idempotence()),
            Gist = $"{LimitText.NamedOrCounted(producers, "producer")} {effect}",
        };
    }

    private static Flaw FlawOf(AnomalyFact fact, Anomaly anomaly, Trial trial)
    {
        var log = anomaly.Log;
        return anomaly switch
        {
            SentAnomaly sent => RecordText.Flaw(log, sent.Session, sent.Record, Fate(fact, sent.Record)),
            OvertakingRecord later => Overtaking(later),
            SharedOffset(_, var at, var offset, var first, var second) =>
                new(at, $"{log.Name} offset {offset} belongs to {first} and {second}", log.MarkOf(offset)),
            PhantomRecord { Value: var value } =>
                new(value.At, $"{log.Name} offset {value.Offset}: {value}", log.MarkOf(value.Offset)),
            SkippedRecord skip => Skipped(skip),
            _ => Received(fact, ((ReceivedAnomaly)anomaly).Delivery, trial),
        };
    }

    private static string Fate(AnomalyFact fact, SentRecord record) => fact.Property switch
    {
        AnomalyIds.Moved => $"was acknowledged at offset {record.Acknowledged} and read at {record.Found}",
        AnomalyIds.Duplicated => $"is at {record.Copies} offsets, first at {record.Found}",
        _ => $"failed and was read at offset {record.Found}",
    };

    private static Flaw Overtaking(OvertakingRecord later)
    {
        var (log, session, record, earlier) = later;
        var flaw = RecordText.Flaw(
            log, session, record, $"is at offset {record.Found}, before the earlier #{earlier.Sequence} at {earlier.Found}");
        return flaw with { Marks = [log.MarkOf(session, earlier.Sequence), .. flaw.Marks] };
    }

    private static Flaw Skipped(SkippedRecord skip)
    {
        var (log, next) = (skip.Log, skip.After.Handed);
        var text = $"{log.Name} offset {skip.Offset}, {log.ValueAt(skip.Offset)}, was skipped: "
            + $"{next.Consumer} received offset {skip.After.Highest}, then {next.Offset}";
        return new(next.At, text, log.MarkOf(skip.Offset), log.MarkOf(next.Offset));
    }

    private static Flaw Received(AnomalyFact fact, Delivery delivery, Trial trial)
    {
        var log = delivery.Log;
        return fact.Property switch
        {
            AnomalyIds.ConsumedLost => delivery.Flaw("is nowhere in the final read", EventSubject.ReadEnd(log.Topic, log.Partition)) with
            {
                Cause = new LossCauses(trial, trial.Timeline).Of(log, delivery.Handed.At, byAll: true)?.Fault,
            },
            AnomalyIds.BackwardRead => delivery.Flaw($"came after offset {delivery.Before}", log.MarkOf(delivery.Before!.Value)),
            AnomalyIds.ConsumedReordered when delivery.Behind is var (offset, sequence) =>
                delivery.Flaw($"came after #{sequence} at offset {offset}", log.MarkOf(delivery.Session!, sequence)),
            AnomalyIds.ConsumedMoved => delivery.Flaw($"was found at offset {delivery.Sent!.Value.Found} by the final read"),
            AnomalyIds.ConsumedAborted => delivery.Flaw("had failed"),
            _ => delivery.Flaw("was sent by nobody"),
        };
    }
}
