namespace KafkaChaos.Histories;

/// <summary>One record handed to a consumer while the load ran.</summary>
/// <param name="Consumer">Its client.</param>
/// <param name="Producer">Null, with <paramref name="Sequence"/>, where the value is none that a workload writes.</param>
/// <param name="Sequence">See <see cref="SendOperation"/>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ConsumedRecord(string Consumer, string Topic, int Partition, long Offset, string? Producer, long? Sequence) : HistoryEvent;

/// <summary>A consumer's client told how a commit ended. It commits new offsets, and all when it gives partitions back.</summary>
/// <remarks>While a client looks for its coordinator, it holds its commits back and tells nothing.</remarks>
/// <param name="Consumer">Its client.</param>
/// <param name="Group">Its group.</param>
/// <param name="Outcome">Unknown after an error, because clients repeat a commit and tell only of the last try.</param>
internal sealed record GroupCommit(string Consumer, string Group, Outcome Outcome) : HistoryEvent
{
    /// <summary>The client's error code, unless the outcome is <see cref="Outcome.Ok"/>.</summary>
    public string? Error { get; init; }

    public static GroupCommit Of(string consumer, string group, string? error, TimeSpan at) =>
        new(consumer, group, error is null ? Outcome.Ok : Outcome.Unknown) { At = at, Error = error };
}

/// <summary>What became of a consumer's partitions.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum AssignmentChange
{
    /// <summary>It reads them from now on, from where its group had come to.</summary>
    Assigned,

    /// <summary>It gave them back.</summary>
    Revoked,

    /// <summary>They were taken from it: its group went on without it.</summary>
    Lost,
}

/// <summary>Partitions were given to a consumer or taken from it, by its group or by the workload.</summary>
/// <param name="Consumer">Its client.</param>
/// <param name="Change">Which of it.</param>
/// <param name="Partitions">Those concerned; the others stay as they are.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AssignmentChanged(string Consumer, AssignmentChange Change, IReadOnlyList<PartitionReference> Partitions) : HistoryEvent;

/// <summary>A partition by its topic and number.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PartitionReference(string Topic, int Partition);
