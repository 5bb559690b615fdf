using System.Text.Json.Serialization;

namespace KafkaChaos.Histories;

/// <summary>What a client of a run is.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ClientKind
{
    Producer,
    Consumer,
}

/// <summary>A client was made, with the settings that it was given.</summary>
/// <param name="Client">Its name: the producer or consumer of its operations.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Settings">By its library's names; where the servers are is left out.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClientStarted(string Client, ClientKind Kind, IReadOnlyDictionary<string, string> Settings) : HistoryEvent
{
    /// <summary>The consumer group that it joins; null for a producer, and where its partitions are assigned.</summary>
    public string? Group { get; init; }

    /// <summary>Of a client in a container, its library and release, or its image; otherwise null.</summary>
    public string? Software { get; init; }

    /// <summary>Null if it is outside of all zones.</summary>
    public string? Zone { get; init; }

    /// <summary>How often it commits new offsets; null unless each answer is a <see cref="GroupCommit"/>.</summary>
    [JsonInclude]
    internal TimeSpan? CommitInterval { get; init; }
}

/// <summary>Why a producer's client writes no more.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ProducerFailure
{
    /// <summary>An error that the client cannot mend, as one of sequence numbers.</summary>
    Fatal,

    /// <summary>A newer client with its transactional id, or the coordinator's time-out, took its place.</summary>
    Fenced,

    /// <summary>Whether its transaction was committed was not answered within the transaction's own time-out; the harness gave it up.</summary>
    Unanswered,

    /// <summary>Its container ended, or could not be started.</summary>
    Exited,

    /// <summary>It printed more than a run takes, and was killed.</summary>
    Flooded,

    /// <summary>It never reported a record.</summary>
    Silent,
}

/// <summary>A producer's client gave up for good: nothing that it is given is sent any more.</summary>
/// <param name="Producer">The producer session.</param>
/// <param name="Failure">Which way.</param>
/// <param name="Reason">The client's error.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ProducerFailed(string Producer, ProducerFailure Failure, string Reason) : HistoryEvent;

/// <summary>A consumer's client gave up for good: it reads nothing any more.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ConsumerFailed(string Consumer, string Reason) : HistoryEvent
{
    /// <summary>How a client in a container failed; null for a fatal error of any other.</summary>
    public ProducerFailure? Failure { get; init; }
}
