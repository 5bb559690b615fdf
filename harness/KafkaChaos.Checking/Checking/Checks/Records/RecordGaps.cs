using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>A place at which a history's records contradict each other, or show that some are missing.</summary>
internal closed record RecordGap;

/// <summary>A send with more than one outcome.</summary>
internal sealed record RepeatedOutcome(PartitionLog Log, ProducerSession Session, long Sequence, TimeSpan At, int Outcomes)
    : RecordGap;

/// <summary>A transaction that was both committed and aborted.</summary>
internal sealed record RepeatedTransactionEnd(string Producer, long Number) : RecordGap;

/// <summary>A partition with records that were read, but whose sends the history lacks.</summary>
internal sealed record UnrecordedSends(PartitionLog Log) : RecordGap;

/// <summary>The sequence numbers from <paramref name="First"/> up to the recorded <paramref name="Next"/> are missing.</summary>
internal sealed record MissingSequences(PartitionLog Log, ProducerSession Session, long First, long Next) : RecordGap;

/// <summary>An offset that the final read passed, and of which the history lacks what it found.</summary>
internal sealed record MissingRead(PartitionLog Log, ReadEnded End, long Offset) : RecordGap;

/// <summary>Finds each <see cref="RecordGap"/> of a history.</summary>
internal static class RecordGaps
{
    /// <param name="ledger">What was sent and read.</param>
    /// <param name="compacts">Whether the brokers take records out of their logs.</param>
    public static IEnumerable<RecordGap> Of(Ledger ledger, bool compacts) =>
    [
        .. RepeatedOutcomes(ledger),
        .. ledger.Transactions.Contradicted.Select(ended => new RepeatedTransactionEnd(ended.Producer, ended.Number)),
        .. ledger.Logs.Where(log => log.Unrecorded.Count > 0).Select(log => new UnrecordedSends(log)),
        .. ledger.Logs.SelectMany(log => log.Sessions, (log, session) => (Log: log, Session: session))
            .GroupBy(writer => writer.Session.Producer)
            .SelectMany(producer => SequenceHoles([.. producer])),
        .. compacts ? [] : ledger.Logs.Select(FirstMissingRead).OfType<MissingRead>(),
    ];

    private static IEnumerable<RepeatedOutcome> RepeatedOutcomes(Ledger ledger) =>
        from extra in ledger.Contradicted
        group extra.At by (extra.Log, extra.Session, extra.Sequence) into send
        select new RepeatedOutcome(send.Key.Log, send.Key.Session, send.Key.Sequence, send.First(), send.Count() + 1);

    // A producer numbers its records from 0, in each partition or across all. A number that it used twice shows which.
    private static IEnumerable<MissingSequences> SequenceHoles(List<(PartitionLog Log, ProducerSession Session)> partitions)
    {
        if (partitions.TrueForAll(partition => partition.Session.Count == partition.Session.Highest + 1))
        {
            return [];
        }

        List<Send> sends =
        [
            .. from partition in partitions
               from sent in partition.Session.Records
               orderby sent.Sequence
               select new Send(partition.Log, partition.Session, sent.Sequence),
        ];
        var countsAcrossAll = partitions.Count > 1
            && sends.Zip(sends.Skip(1)).All(pair => pair.First.Sequence != pair.Second.Sequence);
        return countsAcrossAll
            ? Holes(sends, previous: -1)
            : sends.GroupBy(send => send.Log).SelectMany(ofLog => Holes(ofLog, Inherited(ofLog.First())));
    }

    // A session that takes another's place may go on with its numbers.
    private static long Inherited(Send first) =>
        first.Log.Sessions.Any(other => other.Highest == first.Sequence - 1) ? first.Sequence - 1 : -1;

    private static IEnumerable<MissingSequences> Holes(IEnumerable<Send> sends, long previous)
    {
        foreach (var (log, session, sequence) in sends)
        {
            // A hole with a record that was read is reported as that record's missing send.
            var isHole = sequence - 1 > previous && !log.Unrecorded.Exists(value =>
                value.Producer == session.Producer && value.Sequence > previous && value.Sequence < sequence);
            if (isHole)
            {
                yield return new(log, session, previous + 1, sequence);
            }

            previous = sequence;
        }
    }

    // A log without transactions has a record at each offset.
    private static MissingRead? FirstMissingRead(PartitionLog log)
    {
        if (log.End is not { } end || log.Sessions.Any(session => session.Transacts) || log.Filled == 0)
        {
            return null;
        }

        var reached = Math.Min(end.Position, end.EndOffset);
        if (log.IsFull(end.FirstOfLoad, reached))
        {
            return null;
        }

        // Another tool may have sent an unacknowledged record in a transaction, which hides it from the final read.
        var hidden = log.Sessions.Sum(session => session.Odd.LongCount(record => record.Outcome != Outcome.Ok));
        var empty = log.Empty(end.FirstOfLoad, reached).Take((int)Math.Min(hidden + 1, int.MaxValue)).ToList();
        return empty.Count > hidden ? new(log, end, empty[0]) : null;
    }

    private readonly record struct Send(PartitionLog Log, ProducerSession Session, long Sequence);
}
