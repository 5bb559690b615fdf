using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What may be wrong with the records of a partition's log, by what was sent and what the final read found.</summary>
internal static class LogAnomalies
{
    /// <summary>Acknowledged records found at other offsets than acknowledged, and not there.</summary>
    /// <remarks>Where their log was cut off, a copy in a request that had waited at another broker may come later: with a loss that the scenario allows they are only counted.</remarks>
    public static IChecker Moved { get; } = new AnomalyScan("moved", "{0} of {1} records {2} at a different offset than Kafka acknowledged", In(log =>
        from session in log.Sessions
        from record in session.Odd
        where record.IsMoved
        select new Flaw(record.At, $"{session.Producer} #{record.Sequence} was acknowledged at offset {record.Acknowledged} and read at {record.Found}", log.MarkOf(session, record.Sequence)) { Session = session.Producer }))
    {
        OnlyCounted = Counted.WhereLost,
        Why = (trial, _) => LossReasons.Of(trial, Ledger.Of(trial.History).Logs.SelectMany(log => log.Sessions.SelectMany(session => session.Odd.Where(record => record.IsMoved)
            .Select(record => (log, record.At, trial.Scenario.Load!.AcksOf(session.Producer) == Acks.All))))),
    };

    /// <inheritdoc cref="Duplicates"/>
    public static IChecker Duplicated { get; } = new Duplicates();

    /// <summary>A producer session's later records below an earlier one. A value's place is its lowest offset, so that a copy is a duplicate and no reordering.</summary>
    public static IChecker Reordered { get; } = new AnomalyScan("reordered", "{0} of {1} records {2} out of order", In(log => log.Sessions.SelectMany(session => BelowEarlier(log, session))))
    {
        Why = Retries,
        Allowed = trial => trial.Expect.Reordered!,
        OnlyCounted = trial => Counted.Of(trial, trial.Scenario.Expect.Reordered),
    };

    /// <summary>Offsets with two values, by acknowledgements and reads together.</summary>
    /// <remarks>A log that was cut off gives the offsets of what it lost to others. Such a record is counted as lost, and its offset only where two more values claim it.</remarks>
    public static IChecker Inconsistent { get; } = new AnomalyScan("inconsistent-offsets", "{0} of {1} offsets {2} claimed by two records", In(TwoValues))
    {
        // Of a record that was lost and came back elsewhere.
        OnlyCounted = trial => Counted.WhereLost(trial) is { } lost ? flaw => flaw.Session is not null && lost(flaw) : null,
    };

    /// <summary>Values found whose send certainly failed. Those of transactions are judged with their transactions.</summary>
    public static IChecker AbortedRead { get; } = new AnomalyScan("aborted-read", "{0} of {1} records {2} in the log although their send failed", In(log =>
        from session in log.Sessions
        from record in session.Odd
        where record is { Outcome: Outcome.Failed, Found: not null, InTransaction: false }
        select new Flaw(record.At, $"{session.Producer} #{record.Sequence} failed and was read at offset {record.Found}", log.MarkOf(session, record.Sequence))));

    /// <summary>Values found that nobody sent. Those whose sends the history lacks are told by <see cref="Recording"/>.</summary>
    public static IChecker Phantom { get; } = new AnomalyScan("phantom", "{0} of {1} records {2} in the log although nobody sent them", In(log =>
        log.Strangers.Select(one => new Flaw(one.At, $"offset {one.Offset}: {one}", log.MarkOf(one.Offset)))));

    /// <summary>What producers without idempotence bring about; of others a broker has to keep it away.</summary>
    public static Reason? Retries(Trial trial, IReadOnlyCollection<string> producers)
    {
        var load = trial.Scenario.Load!;
        if (producers.Count == 0 || producers.Any(load.IsIdempotent))
        {
            return null;
        }

        // Idempotence needs acks=all.
        var acks = producers.All(producer => load.AcksOf(producer) == Acks.All) ? null : Remedies.UseAcksAll;
        var subject = $"{FindingText.List(producers)} {(producers.Count == 1 ? "writes" : "write")}";
        return new(
            $"{subject} without idempotence, so a retry can write a record again, or behind later ones.",
            Remedies.Together(acks, Remedies.EnableIdempotence));
    }

    private static Func<Trial, IEnumerable<Flaw>> In(Func<PartitionLog, IEnumerable<Flaw>> flaws) =>
        trial => Ledger.Of(trial.History).Logs.SelectMany(flaws, (log, flaw) => flaw with { Text = $"{log.Name} {flaw.Text}" });

    /// <summary>The records of a session that are in the log before an earlier one.</summary>
    public static IEnumerable<Flaw> BelowEarlier(PartitionLog log, ProducerSession session)
    {
        SentRecord? highest = null;
        foreach (var record in session.Records.Where(record => record.Found is not null))
        {
            if (highest is { } earlier && record.Found < earlier.Found)
            {
                yield return new Flaw(record.At, $"{session.Producer} #{record.Sequence} is at offset {record.Found}, before the earlier #{earlier.Sequence} at {earlier.Found}", log.MarkOf(session, earlier.Sequence), log.MarkOf(session, record.Sequence)) { Session = session.Producer };
            }
            else
            {
                highest = record;
            }
        }
    }

    private static IEnumerable<Flaw> TwoValues(PartitionLog log)
    {
        foreach (var offset in log.Conflicts.GroupBy(one => one.Offset))
        {
            var values = offset.SelectMany(one => new[] { one.One, one.Other }).Distinct().Where(one => !one.IsLost).ToList();
            if (values.Count > 1)
            {
                yield return new Flaw(offset.First().At, $"offset {offset.Key} belongs to {values[0]} and {values[1]}", log.MarkOf(offset.Key)) { Session = values.FirstOrDefault(one => one.IsMoved)?.Session?.Producer };
            }
        }
    }
}
