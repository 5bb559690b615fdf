namespace KafkaChaos.Histories;

/// <summary>What is known of an operation after its completion.</summary>
internal enum Outcome
{
    /// <summary>Certainly done.</summary>
    Ok,

    /// <summary>Certainly not done.</summary>
    Failed,

    /// <summary>May or may not have been done.</summary>
    Unknown,
}

/// <summary>
/// A record that was handed to a producer got its outcome, or the wait for one ended. Its <c>producer</c> and
/// <c>sequence</c> identify it.
/// </summary>
/// <param name="Scheduled">When the record was due, at or before <c>invoked</c>.</param>
/// <param name="Invoked">When the client accepted it.</param>
/// <param name="Outcome">It is <c>ok</c> only if the producer asked for an acknowledgement, and got it.</param>
/// <param name="Offset">The record's offset, if the outcome is <c>ok</c>.</param>
internal sealed record SendOperation(
    string Producer,
    string Topic,
    int Partition,
    long Sequence,
    TimeSpan Scheduled,
    TimeSpan Invoked,
    Outcome Outcome,
    long? Offset,
    string? Error) : HistoryEvent
{
    /// <summary>The error of a send that was still waiting for its answer when the run ended.</summary>
    internal const string Unanswered = "no delivery report by the end of the run";

    /// <summary>The error of a send whose client was killed before it told the outcome.</summary>
    internal const string CutOff = "its client's output was cut off";

    /// <summary>Its transaction in the producer, from 0. The <c>outcome</c> is that of the send alone.</summary>
    public long? Transaction { get; init; }
}

/// <summary>The final read found a record. It reads committed records only.</summary>
/// <param name="Producer">
/// Its producer. Null, like <c>sequence</c>, if the value is not one that a producer writes.
/// </param>
internal sealed record ReadRecord(string Topic, int Partition, long Offset, string? Producer, long? Sequence) : HistoryEvent;

/// <summary>
/// The final read of a partition ended. If <c>startOffset</c>, <c>endOffset</c> or <c>endAfter</c> is -1001,
/// librdkafka's "no offset", the line counts as no final read.
/// </summary>
/// <param name="Began">When it began. That must be in the phase <c>final-read</c>.</param>
/// <param name="StartOffset">The first offset in the log.</param>
/// <param name="EndOffset">The end of the log when the read began.</param>
/// <param name="Position">
/// The next offset when the read stopped. Below <c>endOffset</c>, it has not seen everything.
/// </param>
internal sealed record ReadEnded(string Topic, int Partition, TimeSpan Began, long StartOffset, long EndOffset, long Position) : HistoryEvent
{
    /// <summary>
    /// The end of the log when the read ended. Null if nobody answered. The end is stable only if it stayed.
    /// </summary>
    public long? EndAfter { get; init; }

    /// <summary>How many prefilled records it found. These have no events. Null if it found none.</summary>
    public long? Prefilled { get; init; }

    internal long FirstOfLoad => StartOffset + (Prefilled ?? 0);
}
