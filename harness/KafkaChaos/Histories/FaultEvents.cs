using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>A step was due and its target was resolved; the requests go out now.</summary>
/// <param name="Step">Index of the step, from 0; or -1 for the undo at the end of a run.</param>
/// <param name="Fault">What is done.</param>
/// <param name="Nodes">The nodes that it goes to.</param>
/// <param name="Because">How the target was resolved, such as <c>zookeeper-leader is zookeeper-b-1, in zone b</c>.</param>
/// <param name="Method">By what means, such as <c>parallel Docker API calls</c>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FaultRequested(int Step, Fault Fault, IReadOnlyList<string> Nodes, string Because, string Method) : HistoryEvent
{
    /// <summary>When the step was due, by the end of the step before or by its condition; null for an undo at the end of a run and for parts of a rolling step.</summary>
    public TimeSpan? Due { get; init; }

    /// <summary>Of an isolation: from whom; else null.</summary>
    public IReadOnlyList<Peers>? From { get; init; }

    /// <summary>Of a partial partition, in place of <see cref="From"/>: the nodes at the other end; else null.</summary>
    public IReadOnlyList<string>? Others { get; init; }

    /// <summary>Whether no packet passes between its nodes and some others.</summary>
    internal bool CutsLinks => Fault == Fault.Isolate || Others is not null;

    /// <summary>Whether it blocks only the connections that others open to its nodes.</summary>
    internal bool IsFirewall => Direction == Model.Direction.ConnectionsIn;

    /// <summary>Whether it cuts some connections between nodes, so that what they lose depends on who leads.</summary>
    internal bool IsPartial => Others is not null || (IsFirewall && From is not [Peers.Clients]);

    /// <summary>Of an isolation: which packets are dropped, as seen from the nodes; else null.</summary>
    public Direction? Direction { get; init; }

    /// <summary>What injects the fault; null before format 5.</summary>
    public Injector? Injector { get; init; }
}

/// <summary>What injects a fault. Of a fault with several parts, such as a restart, it injects the first.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum Injector
{
    /// <summary>KafkaChaos' agent, which acts on all nodes at one instant.</summary>
    Agent = 0,

    /// <summary>Docker's API, with one call for each node.</summary>
    Docker = 1,

    /// <summary>Anything else: the user's commands, Kubernetes, a request to Kafka, or the cluster's operators.</summary>
    Other = 2,
}

/// <summary>A fault took effect on one node. The effect lies between <paramref name="Sent"/> and <paramref name="Seen"/>.</summary>
/// <param name="Sent">When the request was sent.</param>
/// <param name="Seen">When the effect was seen.</param>
/// <param name="Effect">When the engine says that it happened (a container's end or start), on the run's clock.</param>
/// <param name="Proof">What was seen, such as <c>exited 137</c>.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FaultApplied(int Step, Fault Fault, string Node, TimeSpan Sent, TimeSpan Seen, TimeSpan Effect, string Proof) : HistoryEvent
{
    /// <summary>Where the kernel froze the process: when it was asked to. The process stopped running between this and <see cref="Effect"/>; null where only its end was seen.</summary>
    public TimeSpan? Freezing { get; init; }

    /// <summary>When a process that was frozen before it was killed was seen to be dead, by the kernel's word; null where it lives, or was not frozen.</summary>
    public TimeSpan? Died { get; init; }

    /// <summary>Of a loss of power: when no packet entered or left the node any more; else null.</summary>
    public TimeSpan? Silenced { get; init; }

    /// <summary>Of a loss of power: when the node's disk was shut without being written; null where it was not mounted, and for other faults.</summary>
    public TimeSpan? DiskShut { get; init; }

    /// <summary>Packets that the fault had met by <see cref="Seen"/>: of an isolation, those dropped; of a slowness, those delayed, lost or limited; of a heal, all of these; of a power-on, those that had left the node while it was off, null where nothing counted them. Else null.</summary>
    public long? Packets { get; init; }

    /// <summary>Of a slowness that loses packets: how many of <see cref="Packets"/> it had lost; else null.</summary>
    public long? Lost { get; init; }

    /// <summary>Of a slowness that delays, and of a heal: how many of <see cref="Packets"/> were delayed; else null.</summary>
    public long? Delayed { get; init; }

    /// <summary>Of the same: packets that were to be delayed and went on at once, none of <see cref="Packets"/>; else null.</summary>
    public long? Undelayed { get; init; }

    /// <summary>Of a slowness that limits the rate: how many of <see cref="Packets"/> had passed the limit; else null.</summary>
    public long? Limited { get; init; }

    /// <summary>Of a heal: what stood of the network's faults afterwards, as the kernel said; else null.</summary>
    public IReadOnlyList<string>? Remains { get; init; }

    /// <summary>Of a disk that is filled or emptied: free bytes before; else null.</summary>
    public long? RoomBefore { get; init; }

    /// <summary>Of a disk that is filled or emptied: free bytes after; else null.</summary>
    public long? RoomAfter { get; init; }

    /// <summary>Of a wipe: the UUID of the file system that was on the node's disk; else null.</summary>
    public string? FileSystemBefore { get; init; }

    /// <summary>Of a wipe: the UUID of the file system that is on it now; else null.</summary>
    public string? FileSystemAfter { get; init; }

    /// <summary>True if the step has not waited for the node, because it could not get ready then; else null.</summary>
    public bool? Unready { get; init; }
}

/// <summary>A node has exited by itself, and stays down because the scenario has no supervisor.</summary>
internal sealed record NodeLeftDown(string Node) : HistoryEvent;

/// <summary>A step did not wait for a running node, because only a later step can let it get ready.</summary>
/// <param name="Reason">What is in its way, as a clause.</param>
internal sealed record StartDeferred(string Node, string Reason) : HistoryEvent;

/// <summary>A node whose start was deferred has got ready.</summary>
internal sealed record StartCompleted(string Node) : HistoryEvent;

/// <summary>Nothing was known to be in a node's way, but it did not get ready. The run goes on without it.</summary>
/// <param name="Step">The step that waited for it.</param>
internal sealed record StartGivenUp(int Step, string Node) : HistoryEvent
{
    /// <summary>When the wait began that timed out; null if the node exited.</summary>
    public TimeSpan? Since { get; init; }

    /// <inheritdoc cref="FaultFailed.ExitCode"/>
    public long? ExitCode { get; init; }

    /// <summary>The last error or line of its log; null if that is empty.</summary>
    public string? Error { get; init; }
}

/// <summary>A fault could not be applied to a node, or had no effect there.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record FaultFailed(int Step, Fault Fault, string Node, string Reason) : HistoryEvent
{
    /// <summary>Of a start: the exit code of the node's process, where it ran and ended again and again with an error of its own, and not of the machine; else null.</summary>
    public long? ExitCode { get; init; }
}

/// <summary>The kernel was asked whether a fault of an earlier step is still in force on a node.</summary>
/// <param name="Step">The step that applied the fault.</param>
/// <param name="Seen">What was read, as a clause.</param>
internal sealed record FaultChecked(int Step, Fault Fault, string Node, string Seen) : FaultEvidence(Step, Node)
{
    /// <summary>The first format that has these events, and in which a stalled or slow disk outlives its node's process.</summary>
    public const int FirstFormat = 11;

    /// <summary>Null if it could not be read.</summary>
    public bool? Holds { get; init; }

    /// <summary>True if the step that ends the fault comes next; else null.</summary>
    public bool? Last { get; init; }
}

/// <summary>A second look at what a step's target is, right after the fault took effect, where it hangs on a role or on who leads a partition.</summary>
/// <param name="Step">Index of the step, from 0.</param>
/// <param name="Held">Whether the target is still the nodes that the fault went to; null where nobody holds the role or nobody could tell, as after the loss of a ZooKeeper leader.</param>
/// <param name="Seen">What the look said.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record RoleChecked(int Step, bool? Held, string Seen) : HistoryEvent;

/// <summary>What the agent did to the kernel's files and processes for a step, in order, as a shell would have been told.</summary>
/// <param name="Step">Index of the step, or <see cref="Preparation"/>.</param>
/// <param name="Commands">One a line.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgentActed(int Step, IReadOnlyList<string> Commands) : HistoryEvent
{
    /// <summary>In place of a step's index, of what is prepared before the first.</summary>
    public const int Preparation = -2;
}

/// <summary>A start of the agent failed. After the second the engine does its work, where it can: not at one instant.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record AgentMissing(string Reason) : HistoryEvent;

/// <summary>What can happen to a node's process.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ProcessChange
{
    Started,
    Exited,
}

/// <summary>A node's process started or ended, whoever asked for it; <see cref="HistoryEvent.At"/> is the engine's time of it.</summary>
/// <param name="Detail">Exit code and reason, for people to read.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record NodeProcess(string Node, ProcessChange Change, string Detail) : HistoryEvent
{
    /// <summary>The exit code that Docker reported; null for a start, without Docker, and before format 5.</summary>
    public long? ExitCode { get; init; }

    /// <summary>Whether Docker reported that the kernel's OOM killer ended the process; null as above.</summary>
    public bool? OomKilled { get; init; }
}
