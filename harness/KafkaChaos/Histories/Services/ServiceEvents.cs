using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>The outcome of one input: Kafka's acknowledgement, or the service's HTTP answer.</summary>
/// <param name="Number">From 0. It is the last part of the input's id.</param>
/// <param name="Invoked">When it was sent.</param>
/// <param name="Outcome">Only an input that is <see cref="Outcome.Ok"/> must arrive.</param>
internal sealed record ServiceInput(int Number, TimeSpan Invoked, Outcome Outcome) : HistoryEvent
{
    public int? Partition { get; init; }

    public long? Offset { get; init; }

    /// <summary>Of the HTTP answer; null without one.</summary>
    public int? Status { get; init; }
}

/// <summary>An input's id was seen in an output for the first time, or in one more of its records.</summary>
internal sealed record ServiceOutput(string Source, int Number) : HistoryEvent
{
    /// <summary>How many records of it were there by then; null for one.</summary>
    public int? Times { get; init; }
}

/// <summary>These inputs in a row have arrived: once before the first fault, and once after the recovery.</summary>
/// <param name="IdPrefix">The first digits of every id.</param>
/// <param name="First">The inputs before the first such row don't count, because the service was still starting.</param>
/// <param name="Count">How many.</param>
internal sealed record ServiceWorked(int IdPrefix, int First, int Count) : HistoryEvent;

/// <summary>The record was found that is the template of all inputs, with its marker in these parts or in a header.</summary>
internal sealed record ServiceSampled(bool InKey, bool InValue) : HistoryEvent;

/// <summary>What the warm-up has shown of a service. Its faults aim at this.</summary>
/// <param name="Startup">From the start of its process to its first output.</param>
/// <param name="Throughput">Inputs a second that it passed on. A fast service may manage more.</param>
/// <param name="Rate">Inputs a second that it gets from now on.</param>
/// <param name="Partitions">Those that it read or wrote.</param>
internal sealed record ServiceLearned(
    TimeSpan Startup, double Throughput, double Rate, IReadOnlyList<ServicePartition> Partitions) : HistoryEvent
{
    /// <summary>Null if it neither joined a group nor committed.</summary>
    public string? Group { get; init; }

    /// <summary>The longest time between two commits of a partition; null if none had two.</summary>
    public TimeSpan? CommitInterval { get; init; }

    /// <summary>The partition of <c>output-leader</c>; null if it uses no topic of the topology.</summary>
    public ServicePartition? Aim { get; init; }

    /// <summary>The broker to which the run moved the leader of <see cref="Aim"/>; null if it moved none.</summary>
    public string? NewLeader { get; init; }

    /// <summary>By output, how many records each input had there; null if none had several.</summary>
    public IReadOnlyDictionary<string, int>? Records { get; init; }
}

internal sealed record ServicePartition(string Topic, int Partition)
{
    public override string ToString() => $"{Topic}/{Partition}";
}

/// <summary>What an output, or the input topic, held at the end.</summary>
/// <param name="Source">A topic, or another of <see cref="TeamService.Outputs"/>.</param>
/// <param name="Found">In order.</param>
/// <param name="Error">Why it could not be read to its end; null if it was.</param>
internal sealed record ServiceRead(string Source, IReadOnlyList<FoundInputs> Found, string? Error) : HistoryEvent;

/// <summary>After the final read, inputs were sent while the service was frozen.</summary>
/// <param name="Sent">How many. No other event has them.</param>
/// <param name="Arrived">How many reached the main output all the same.</param>
/// <param name="Others">The other containers that ran.</param>
internal sealed record ServiceAbsent(int Sent, int Arrived, IReadOnlyList<string> Others) : HistoryEvent;

/// <summary>Inputs in a row, of which each was found equally often.</summary>
internal sealed record FoundInputs(int First, int Count, int Times);

/// <summary>A group that is not the run's own committed another offset.</summary>
internal sealed record OffsetCommitted(string Group, string Topic, int Partition, long Offset) : HistoryEvent;

/// <summary>A group that is not the run's own got its first member or another owner, or lost its last member.</summary>
internal sealed record GroupChanged(string Group, bool HasMembers) : HistoryEvent
{
    /// <summary>The service's name if a member is its process, or else a member's container; null if that is unknown.</summary>
    public string? Owner { get; init; }
}

/// <summary>The warm-up has shown that such a group has no record to read, so it plays no part in the way of a request.</summary>
internal sealed record GroupIdle(string Group) : HistoryEvent;

/// <summary>
/// The run is about to kill, stop, start, pause or resume an instance, for a step or with its zone. Or it has isolated or
/// healed the container of the service's database.
/// </summary>
internal sealed record ServiceFault(string Instance, Fault Fault) : HistoryEvent
{
    /// <summary>The index among the service's own steps; null for a zone's fault, and for the undo at the end.</summary>
    public int? ServiceStep { get; init; }

    /// <summary>Of a heal, how many packets the isolation dropped.</summary>
    public long? Packets { get; init; }
}

internal enum ServiceChange
{
    Started,

    /// <summary>The run ended it.</summary>
    Ended,

    /// <summary>It ended by itself.</summary>
    Exited,
    Healthy,
    Unhealthy,
}

/// <summary>What became of the process of an instance, or of a service that was started with it.</summary>
internal sealed record ServiceProcess(string Instance, ServiceChange Change) : HistoryEvent
{
    public long? ExitCode { get; init; }

    /// <summary>Of an exit, the error in its log, or else the last message.</summary>
    public string? LastLine { get; init; }

    /// <summary>Of a command on the host that a step ended, how many connections to Kafka it alone held.</summary>
    public int? Connections { get; init; }
}
