namespace KafkaChaos.Histories;

/// <summary>The first line of a history.</summary>
/// <param name="Run">The run's id, as on its containers' labels.</param>
/// <param name="Scenario">The scenario's name.</param>
/// <param name="Utc">Wall-clock time at zero of the run's clock.</param>
/// <param name="Tool">Version of KafkaChaos.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunStarted(string Run, string Scenario, DateTimeOffset Utc, string Tool) : HistoryEvent
{
    /// <summary>The number of the format; null for the first, which had none. From 2 on, a history says what it contains: see <see cref="Contents"/>.</summary>
    public int? Format { get; init; }

    /// <summary>Whether the cluster was somebody else's: what was seen of it was seen from outside. Else null.</summary>
    public bool? Watched { get; init; }

    /// <summary>In an excerpt of a test's cluster, how many of the scenario's steps came before it. Else null.</summary>
    [System.Text.Json.Serialization.JsonInclude]
    internal int? EarlierSteps { get; init; }
}

/// <summary>How a run came to its end.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum RunEnd
{
    /// <summary>Every step was taken and the final read was done.</summary>
    Completed,

    /// <summary>The user or the CI system cancelled it.</summary>
    Cancelled,

    /// <summary>A step or a wait of the run failed; <see cref="RunEnded.Reason"/> says which.</summary>
    Aborted,

    /// <summary>Somebody else took away what the cluster stood on, so that nothing of what followed is its own doing.</summary>
    Disturbed,
}

/// <summary>How the steps and the final read ended; logs and the clean-up follow. Its absence means that the run died.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RunEnded(RunEnd How, string? Reason) : HistoryEvent
{
    /// <summary>What was observed, if the machine or a node ended the run; else null.</summary>
    public string? Seen { get; init; }

    /// <summary>What to do about an aborted or disturbed run; else null. Before format 9, only with <see cref="Seen"/>.</summary>
    public string? Remedy { get; init; }
}

/// <summary>The run waited for a condition, and the timeout passed first.</summary>
/// <param name="From">When the wait began.</param>
/// <param name="To">When it timed out.</param>
/// <param name="Reason">The condition, and what the last poll showed.</param>
/// <param name="Aborted">Whether this aborted the run. If not, the run went on, and the checks judge the cluster.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record WaitTimedOut(TimeSpan From, TimeSpan To, string Reason, bool Aborted) : HistoryEvent;

/// <summary>The run still waits for a condition. Recorded every few seconds of a wait.</summary>
/// <param name="From">When the wait began.</param>
/// <param name="Timeout">How long it may take.</param>
/// <param name="Condition">As it stands after "waiting for".</param>
/// <param name="Seen">What the last poll showed.</param>
internal sealed record StillWaiting(TimeSpan From, TimeSpan Timeout, string Condition, string Seen) : HistoryEvent;

/// <summary>What a run is doing from now on.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Phase
{
    StartingCluster,
    WarmingUp,
    Load,
    Recovering,
    FinalRead,
    CleaningUp,
}

/// <summary>A phase of the run began. Producers write from <see cref="Phase.WarmingUp"/>, and the load that is judged runs from <see cref="Phase.Load"/> to <see cref="Phase.FinalRead"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record PhaseBegan(Phase Phase) : HistoryEvent;

/// <summary>What was launched, with the settings that bound an outage as the processes were given them.</summary>
/// <param name="Software">What each node runs, such as <c>Kafka 3.9.2</c>.</param>
/// <param name="ZooKeeper">Effective <c>zoo.cfg</c> settings common to all members; empty without an ensemble.</param>
/// <param name="Kafka">Effective <c>server.properties</c> settings common to all brokers; empty without brokers.</param>
/// <param name="Producer">Effective settings of the producers.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record ClusterDescribed(
    IReadOnlyDictionary<string, string> Software,
    IReadOnlyDictionary<string, string> ZooKeeper,
    IReadOnlyDictionary<string, string> Kafka,
    IReadOnlyDictionary<string, string> Producer) : HistoryEvent;

/// <summary>How late the harness's own timer fired: its scheduling lag, the largest of one sampling window.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record HarnessLag(TimeSpan Lag) : HistoryEvent
{
    /// <summary>By how much the times of engines and logs, which are by the wall clock, may be misplaced on the run's: how far the wall clock was set back since the sample before.</summary>
    public TimeSpan? ClockDrift { get; init; }
}

/// <summary>How long a packet took from one site to another and back. Only recorded where the topology keeps sites apart.</summary>
/// <param name="From">A node, or <c>clients</c>.</param>
/// <param name="To">A node.</param>
/// <param name="Measured">When it was back.</param>
/// <param name="Took">Without an answer, nothing is recorded.</param>
internal sealed record RoundTripMeasured(string From, string To, TimeSpan Measured, TimeSpan Took) : HistoryEvent;

/// <summary>How long something on the machine had waited, in all since it started, for a processor or for a disk.</summary>
/// <param name="Cpu">Time in which at least one task waited for a processor.</param>
/// <param name="Io">Time in which at least one task waited for a disk.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record MachinePressure(TimeSpan Cpu, TimeSpan Io) : HistoryEvent
{
    /// <summary>How long its processors were idle or ran only niced work, added up; null if that is unknown.</summary>
    public TimeSpan? Idle { get; init; }

    /// <summary>True if the kernel doesn't measure these waits. They are then a low estimate, since the first sample.</summary>
    public bool? Estimated { get; init; }
}

/// <summary>What a node had on its disk.</summary>
/// <param name="Used">Bytes of its data.</param>
/// <param name="Free">Bytes that its file system still had.</param>
internal sealed record DiskMeasured(string Node, long Used, long Free) : HistoryEvent
{
    /// <summary>How long the disk took to keep a write of 4 KiB, on average; null where that was not measured.</summary>
    public TimeSpan? Sync { get; init; }
}

/// <summary>What of this run was still on the machine after the clean-up: containers, networks, volumes, control groups.</summary>
/// <param name="Items">Empty where nothing was left; otherwise kind and name of each.</param>
/// <param name="Kept">The user asked to keep the cluster, so what is left is left on purpose.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LeftoverAudit(IReadOnlyList<string> Items, bool Kept) : HistoryEvent
{
    /// <summary>The nodes of a running cluster that are still down; null if there are none.</summary>
    public IReadOnlyList<UnhealedNode>? Unhealed { get; init; }
}

/// <summary>A node of a running cluster that KafkaChaos broke and could not heal.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Command">What heals it, for a person to paste.</param>
/// <param name="Reason">Why KafkaChaos could not.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record UnhealedNode(string Node, string Command, string Reason);
