using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>What may be wrong with the records of a partition's log, by what was sent and what the final read found.</summary>
internal static class LogAnomalies
{
    /// <summary>Acknowledged records that were found at another offset than the acknowledged one, and not at that.</summary>
    /// <remarks>
    /// After a log was truncated, a copy may still come in a request that had waited at another broker. So with a loss
    /// that the scenario allows, they are only counted.
    /// </remarks>
    public static AnomalyScan Moved { get; } = new(AnomalyIds.Moved, MovedRecords) { IsExpected = Counted.MayLose };

    /// <summary>Values at more than one offset of a partition, whatever the outcome of their sends.</summary>
    /// <remarks>What KafkaChaos's own producer is proven to have duplicated is not held against the cluster.</remarks>
    public static AnomalyScan Duplicated { get; } = new(AnomalyIds.Duplicated, DuplicatedRecords)
    {
        LimitIn = expect => expect.Duplicated,
        IsExpected = (trial, session) => Counted.MayRetry(trial, session, trial.Scenario.Expect.Duplicated),
    };

    /// <summary>A producer session's later records that are in the log before an earlier one.</summary>
    public static AnomalyScan Reordered { get; } = new(AnomalyIds.Reordered, ReorderedRecords)
    {
        LimitIn = expect => expect.Reordered,
        IsExpected = (trial, session) => Counted.MayRetry(trial, session, trial.Scenario.Expect.Reordered),
    };

    /// <summary>Offsets with two values, by acknowledgements and reads together.</summary>
    public static AnomalyScan Inconsistent { get; } = new(AnomalyIds.InconsistentOffsets, trial => Logs(trial).SelectMany(SharedOffsets))
    {
        // Only the offset of a record that was lost and came back elsewhere has a session.
        IsExpected = (trial, session) => session is not null && Counted.MayLose(trial, session),
    };

    /// <summary>Values in the log whose send certainly failed. <see cref="Atomicity"/> judges those of transactions.</summary>
    public static AnomalyScan AbortedRead { get; } = new(AnomalyIds.AbortedRead, trial =>
        Sent(trial, record => record is { Outcome: Outcome.Failed, Found: not null, InTransaction: false }));

    /// <summary>Values in the log that nobody sent. <see cref="RecordGaps"/> has those whose sends the history lacks.</summary>
    public static AnomalyScan Phantom { get; } = new(AnomalyIds.Phantom, trial =>
        Logs(trial).SelectMany(log => log.Strangers, (log, value) => new PhantomRecord(log, value)));

    /// <summary>The records of a session that are in the log before an earlier one.</summary>
    /// <remarks>A value's place is its lowest offset, so that a copy is a duplicate and no reordering.</remarks>
    public static IEnumerable<OvertakingRecord> BelowEarlier(PartitionLog log, ProducerSession session)
    {
        SentRecord? highest = null;
        foreach (var record in session.Records.Where(record => record.Found is not null))
        {
            if (highest is { } earlier && record.Found < earlier.Found)
            {
                yield return new(log, session, record, earlier) { Producer = session.Producer };
            }
            else
            {
                highest = record;
            }
        }
    }

    private static IEnumerable<PartitionLog> Logs(Trial trial) => Ledger.Of(trial.History).Logs;

    public static IEnumerable<SentAnomaly> Sent(Trial trial, Func<SentRecord, bool> isWrong) =>
        from log in Logs(trial)
        from session in log.Sessions
        from record in session.Odd.Where(isWrong)
        select new SentAnomaly(log, session, record);

    private static IEnumerable<SentAnomaly> MovedRecords(Trial trial) => Sent(trial, record => record.IsMoved).Select(WithProducer);

    private static IEnumerable<SentAnomaly> DuplicatedRecords(Trial trial) => Sent(trial, record => record.Copies > 1)
        .Where(sent => !ResentBatches.Of(trial).IsOwn(sent.Log, sent.Session, sent.Record))
        .Select(WithProducer);

    private static IEnumerable<OvertakingRecord> ReorderedRecords(Trial trial) =>
        Logs(trial).SelectMany(log => log.Sessions.SelectMany(session => BelowEarlier(log, session)));

    private static SentAnomaly WithProducer(SentAnomaly sent) => sent with { Producer = sent.Session.Producer };

    // A truncated log gives the offsets of what it lost to others. Such a record counts as lost, and claims no offset.
    private static IEnumerable<SharedOffset> SharedOffsets(PartitionLog log)
    {
        foreach (var conflicts in log.Conflicts.GroupBy(conflict => conflict.Offset))
        {
            var values = conflicts.SelectMany(conflict => new[] { conflict.One, conflict.Other })
                .Distinct()
                .Where(value => !value.IsLost)
                .ToList();
            if (values is [var first, var second, ..])
            {
                var producer = values.Find(value => value.IsMoved)?.Session?.Producer;
                yield return new(log, conflicts.First().At, conflicts.Key, first, second) { Producer = producer };
            }
        }
    }
}
