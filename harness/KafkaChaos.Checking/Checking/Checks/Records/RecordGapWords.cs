using static KafkaChaos.Model.Plurals;

namespace KafkaChaos.Checking;

/// <summary>The words of <see cref="RecordGaps"/>.</summary>
internal static class RecordGapWords
{
    public static Flaw FlawOf(RecordGap gap) => gap switch
    {
        RepeatedOutcome(var log, var session, var sequence, var at, var outcomes) =>
            new(at, $"record #{sequence} of {session.Producer} in {log.Name} has {outcomes} outcomes", log.MarkOf(session, sequence)),
        RepeatedTransactionEnd(var producer, var number) =>
            new(TimeSpan.Zero, $"transaction {number} of {producer} was both committed and aborted"),
        UnrecordedSends(var log) => Unrecorded(log),
        MissingSequences hole => Missing(hole),
        MissingRead(var log, var end, var offset) => new(
            end.At,
            $"the final read of {log.Name} passed offset {offset}, but what it found there is missing",
            EventSubject.ReadEnd(log.Topic, log.Partition)),
    };

    private static Flaw Unrecorded(PartitionLog log)
    {
        var (count, first) = (log.Unrecorded.Count, log.Unrecorded[0]);
        var text = $"{Count(count, "record")} of {log.Name} {Agree(count, "has", "have")} no recorded send, "
            + $"but {Agree(count, "was", "were")} read; the first is {first}";
        return new(first.At, text, log.MarkOf(first.Offset));
    }

    private static Flaw Missing(MissingSequences hole)
    {
        var (log, session, first, next) = hole;
        var numbers = Agree(next - first, $"#{first}", $"#{first} to #{next - 1}");
        var text = $"{numbers} of {session.Producer} {Agree(next - first, "is", "are")} missing before #{next} in {log.Name}";
        return new(session.Of(next)!.Value.At, text, log.MarkOf(session, next));
    }
}
