using KafkaChaos.Model;

namespace KafkaChaos.Histories;

/// <summary>What a member, of an ensemble or of KRaft's controllers, says of itself.</summary>
internal enum MemberMode
{
    Leader,
    Follower,
    Observer,
    Standalone,

    /// <summary>It answers, but has no quorum, or is in an election.</summary>
    NotServing,

    /// <summary>It does not answer.</summary>
    Silent,
}

/// <summary>The role of a ZooKeeper server or a KRaft controller changed.</summary>
/// <param name="Mode">What the node says of itself.</param>
/// <param name="Epoch">The upper half of its last zxid, or on KRaft its leader epoch. Null if it is not ready.</param>
internal sealed record MemberRole(string Node, TimeSpan Since, MemberMode Mode, long? Epoch) : HistoryEvent;

/// <summary>A broker's registration appeared, changed or went.</summary>
/// <param name="Broker">The broker's id.</param>
/// <param name="Registered">Whether it is in <c>/brokers/ids</c>, or on KRaft registered and not fenced.</param>
/// <param name="Epoch">The registration's czxid, or on KRaft the broker epoch.</param>
internal sealed record BrokerRegistration(int Broker, TimeSpan Since, bool Registered, long? Epoch) : HistoryEvent;

/// <summary>The controller or its epoch changed.</summary>
/// <param name="Broker">
/// The controller's id, or on KRaft that of the active controller. Null while there is none.
/// </param>
/// <param name="Epoch">The value of <c>/controller_epoch</c>, or on KRaft the leader epoch.</param>
internal sealed record ControllerSeen(TimeSpan Since, int? Broker, int Epoch) : HistoryEvent;

/// <summary>Kafka's metadata moved, as in a migration. Without this event, it stays where the topology says.</summary>
/// <param name="Mode">Where it is from now on.</param>
internal sealed record MetadataMoved(MetadataMode Mode) : HistoryEvent;

/// <summary>
/// KRaft's metadata log has records that KafkaChaos can't read. This event stands once for each type and version, and
/// makes the <see href="setups.md#releases">checks that rest on that log</see> inconclusive.
/// </summary>
/// <param name="RecordType">Kafka's number of the type, its <c>apiKey</c>.</param>
/// <param name="Version">The version of that type.</param>
internal sealed record MetadataRecordSkipped(long RecordType, long Version) : HistoryEvent;

/// <summary>
/// A partition's state changed. This event and <see cref="ReplicaAssignment"/> cover the topology's topics. Unless the
/// cluster is <c>watched</c>, they also cover <c>__consumer_offsets</c> and <c>__transaction_state</c>, once Kafka has
/// created them. A client's coordinator is the leader of one of their partitions: Java's hash of its <c>group</c> or
/// <c>transactional.id</c>, without the sign, modulo <c>offsets.topic.num.partitions</c> or
/// <c>transaction.state.log.num.partitions</c> of <see cref="ClusterDescribed"/>.
/// </summary>
/// <param name="Leader">The leader's broker id, or -1 while there is none.</param>
/// <param name="LeaderEpoch">The leader epoch, which grows with every election.</param>
/// <param name="InSync">The broker ids of the in-sync replicas.</param>
/// <param name="ControllerEpoch">
/// The epoch of the controller that wrote the state, or on KRaft the leader epoch of the batch.
/// </param>
internal sealed record PartitionState(
    string Topic,
    int Partition,
    TimeSpan Since,
    int Leader,
    int LeaderEpoch,
    IReadOnlyList<int> InSync,
    int ControllerEpoch) : HistoryEvent
{
    /// <summary>The eligible leader replicas, which may lead though they are out of sync; null if it has none.</summary>
    public IReadOnlyList<int>? Eligible { get; init; }
}

/// <summary>The replicas of a partition were seen for the first time, or changed.</summary>
/// <param name="Replicas">
/// Their broker ids from now on, with the preferred leader first. During a reassignment, they are the old and the new
/// ones. The list is empty once Kafka has removed the partition from its metadata, and then all its records are lost.
/// </param>
internal sealed record ReplicaAssignment(string Topic, int Partition, IReadOnlyList<int> Replicas) : HistoryEvent;

/// <summary>
/// KRaft's metadata log shows that a client deleted a topic of KafkaChaos's own: that of the quorum probe, or one that
/// it loads beside a test. <see href="check-rules.md#deleted-topics">No check fails</see> such a run.
/// </summary>
/// <param name="Topic">The topic's name.</param>
internal sealed record OwnTopicDeleted(string Topic) : HistoryEvent;

/// <summary>What a log line shows.</summary>
internal enum LogSign
{
    /// <summary>A ZooKeeper server won an election. The line has the time that it took.</summary>
    ElectionWon,

    /// <summary>ZooKeeper's leader is ready.</summary>
    LeaderServes,

    /// <summary>A client's ZooKeeper session expired.</summary>
    SessionExpired,

    /// <summary>This broker became the controller.</summary>
    ControllerElected,

    /// <summary>This broker became a partition's leader.</summary>
    PartitionLed,

    /// <summary>The broker's registration from before its restart was still there.</summary>
    NodeExists,

    /// <summary>The process names its version as it starts.</summary>
    Release,

    /// <summary>A broker refused a producer's batch as out of sequence.</summary>
    OutOfSequence,

    /// <summary>
    /// The last line, at most 10 s before an exit, that reports a lack of memory, disk space, files or addresses.
    /// </summary>
    HostError,

    /// <summary>
    /// The first of a series in which a ZooKeeper server without transactions refuses clients that have seen some.
    /// </summary>
    RefusedWithoutData,

    /// <summary>
    /// The first of a series in which ZooKeeper refuses the writes of a migration's controller for a stale version.
    /// </summary>
    DualWriteRefused,

    /// <summary>
    /// A grave error, whether the node exits or not: no memory, disk space or files, a failed log directory, a fatal
    /// error or a dead thread. A node has at most one a second, and they are thinned out to at most 200.
    /// </summary>
    NodeError,

    /// <summary>A starting node cut or dropped a corrupt part of a data, metadata or transaction log.</summary>
    LogCut,

    /// <summary>
    /// The error with which a process exited. The text is only that error, without secrets, and the time is the exit's.
    /// </summary>
    ExitError,

    /// <summary>
    /// A ZooKeeper server's tree doesn't have the digest that came with a transaction or a snapshot. That is a
    /// <see href="checks.md#invariants">broken invariant</see>.
    /// </summary>
    DigestMismatch,

    /// <summary>
    /// A ZooKeeper server was told to commit another transaction than its next one, and halts. That is a broken
    /// invariant, too.
    /// </summary>
    UnmatchedCommit,

    /// <summary>A ZooKeeper server begins to catch up by the transactions that it lacks, which may be none.</summary>
    CatchUpByDiff,

    /// <summary>A ZooKeeper server begins to catch up by a truncation. The line has the last zxid that may stay.</summary>
    CatchUpByTruncation,

    /// <summary>A ZooKeeper server begins to catch up by a snapshot from its leader.</summary>
    CatchUpBySnapshot,

    /// <summary>A ZooKeeper server reads a snapshot from its own disk. The file's name has its zxid.</summary>
    SnapshotRead,

    /// <summary>A KRaft node can't write its metadata in the cluster's <c>metadata.version</c>.</summary>
    MetadataUnwritable,
}

/// <summary>A line of a node's log shows something that the checks need. The time is Docker's.</summary>
/// <param name="Sign">What the line shows.</param>
/// <param name="Text">The line as logged.</param>
internal sealed record LogLine(string Node, LogSign Sign, string Text) : HistoryEvent;
