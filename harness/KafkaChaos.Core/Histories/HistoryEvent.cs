using System.Text.Json.Serialization;

namespace KafkaChaos.Histories;

/// <summary>One line of a history: an operation, a fault or an observation.</summary>
/// <remarks>
/// All times are on the run's one monotonic clock, from its start; in JSON they are whole nanoseconds.
/// The manual is generated from the comments of the events. A field without a comment has its common meaning:
/// <list type="bullet">
/// <item><term>topic</term><description>The topic's name.</description></item>
/// <item><term>partition</term><description>The partition's number.</description></item>
/// <item><term>offset</term><description>The record's offset.</description></item>
/// <item><term>producer</term><description>The producer's client.</description></item>
/// <item><term>consumer</term><description>The consumer's client.</description></item>
/// <item><term>group</term><description>The consumer group's id.</description></item>
/// <item><term>sequence</term><description>
/// The record's number, from 0 without gaps, for each partition or over all.
/// </description></item>
/// <item><term>invoked</term><description>When the client was asked.</description></item>
/// <item><term>outcome</term><description>Whether it was done.</description></item>
/// <item><term>error</term><description>The client's error, unless the outcome is <c>ok</c>.</description></item>
/// <item><term>reason</term><description>Why it happened.</description></item>
/// <item><term>node</term><description>The node's name.</description></item>
/// <item><term>step</term><description>The step's index from 0, or -1 for the undo at the end.</description></item>
/// <item><term>fault</term><description>The <see href="faults.md">fault</see>, as in the scenario.</description></item>
/// <item><term>since</term><description>
/// The last poll that saw the previous state. The change lies between <c>since</c> and <c>at</c>.
/// </description></item>
/// <item><term>session</term><description>
/// The voter that this session of the quorum probe is bound to. Null for the session across all.
/// </description></item>
/// </list>
/// </remarks>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "type")]
[JsonDerivedType(typeof(RunStarted), "run-started")]
[JsonDerivedType(typeof(RunEnded), "run-ended")]
[JsonDerivedType(typeof(WaitTimedOut), "wait-timed-out")]
[JsonDerivedType(typeof(StillWaiting), "waiting")]
[JsonDerivedType(typeof(PhaseBegan), "phase")]
[JsonDerivedType(typeof(ClusterDescribed), "cluster")]
[JsonDerivedType(typeof(ClientStarted), "client")]
[JsonDerivedType(typeof(SendOperation), "send")]
[JsonDerivedType(typeof(TransactionEnded), "transaction-ended")]
[JsonDerivedType(typeof(ProducerFailed), "producer-failed")]
[JsonDerivedType(typeof(AssignmentChanged), "assignment")]
[JsonDerivedType(typeof(ConsumedRecord), "consumed")]
[JsonDerivedType(typeof(GroupCommit), "group-commit")]
[JsonDerivedType(typeof(ConsumerFailed), "consumer-failed")]
[JsonDerivedType(typeof(ReadRecord), "read")]
[JsonDerivedType(typeof(ReadEnded), "read-ended")]
[JsonDerivedType(typeof(BatchRead), "batch-read")]
[JsonDerivedType(typeof(QuorumWrite), "quorum-write")]
[JsonDerivedType(typeof(QuorumRead), "quorum-read")]
[JsonDerivedType(typeof(SessionRead), "session-read")]
[JsonDerivedType(typeof(SessionExpired), "session-expired")]
[JsonDerivedType(typeof(ZnodesCompared), "znodes-compared")]
[JsonDerivedType(typeof(LockOperation), "lock-operation")]
[JsonDerivedType(typeof(WatchesRestored), "watches-restored")]
[JsonDerivedType(typeof(AclsRead), "acls-read")]
[JsonDerivedType(typeof(IdleOffsetCommitted), "idle-offset-committed")]
[JsonDerivedType(typeof(IdleOffsetRead), "idle-offset-read")]
[JsonDerivedType(typeof(ServiceInput), "service-input")]
[JsonDerivedType(typeof(ServiceOutput), "service-output")]
[JsonDerivedType(typeof(ServiceWorked), "service-worked")]
[JsonDerivedType(typeof(ServiceAbsent), "service-absent")]
[JsonDerivedType(typeof(ServiceSampled), "service-sampled")]
[JsonDerivedType(typeof(ServiceLearned), "service-learned")]
[JsonDerivedType(typeof(ServiceRead), "service-read")]
[JsonDerivedType(typeof(ServiceFault), "service-fault")]
[JsonDerivedType(typeof(ServiceProcess), "service-process")]
[JsonDerivedType(typeof(OffsetCommitted), "offset-committed")]
[JsonDerivedType(typeof(GroupChanged), "group-changed")]
[JsonDerivedType(typeof(GroupIdle), "group-idle")]
[JsonDerivedType(typeof(FaultRequested), "fault-requested")]
[JsonDerivedType(typeof(FaultApplied), "fault-applied")]
[JsonDerivedType(typeof(NameResolved), "name-resolved")]
[JsonDerivedType(typeof(FaultFailed), "fault-failed")]
[JsonDerivedType(typeof(FaultChecked), "fault-checked")]
[JsonDerivedType(typeof(DiskHeld), "disk-held")]
[JsonDerivedType(typeof(FileChanged), "file-changed")]
[JsonDerivedType(typeof(StartRefused), "start-refused")]
[JsonDerivedType(typeof(NodeLeftDown), "node-left-down")]
[JsonDerivedType(typeof(StartDeferred), "start-deferred")]
[JsonDerivedType(typeof(StartCompleted), "start-completed")]
[JsonDerivedType(typeof(StartGivenUp), "start-given-up")]
[JsonDerivedType(typeof(MomentAwaited), "moment-awaited")]
[JsonDerivedType(typeof(RoundUndone), "round-undone")]
[JsonDerivedType(typeof(VoterErased), "voter-erased")]
[JsonDerivedType(typeof(QuorumSplit), "quorum-split")]
[JsonDerivedType(typeof(RoleChecked), "role-checked")]
[JsonDerivedType(typeof(AgentActed), "agent-acted")]
[JsonDerivedType(typeof(AgentMissing), "agent-missing")]
[JsonDerivedType(typeof(MemberRole), "member-role")]
[JsonDerivedType(typeof(BrokerRegistration), "broker-registration")]
[JsonDerivedType(typeof(ControllerSeen), "controller")]
[JsonDerivedType(typeof(MetadataMoved), "metadata-moved")]
[JsonDerivedType(typeof(MetadataRecordSkipped), "metadata-record-skipped")]
[JsonDerivedType(typeof(OwnTopicDeleted), "own-topic-deleted")]
[JsonDerivedType(typeof(MigrationEnded), "migration-ended")]
[JsonDerivedType(typeof(BrokerHung), "broker-hung")]
[JsonDerivedType(typeof(ClusterSurveyed), "survey")]
[JsonDerivedType(typeof(WorkDone), "work")]
[JsonDerivedType(typeof(MetricsCompared), "metrics-compared")]
[JsonDerivedType(typeof(MembersChanged), "members")]
[JsonDerivedType(typeof(TopicLaidOut), "topic-layout")]
[JsonDerivedType(typeof(QuorumRebuilt), "quorum-rebuilt")]
[JsonDerivedType(typeof(BrokerDrained), "broker-drained")]
[JsonDerivedType(typeof(PartitionState), "partition-state")]
[JsonDerivedType(typeof(ReplicaAssignment), "replica-assignment")]
[JsonDerivedType(typeof(TopicAvailabilityChanged), "topic-state")]
[JsonDerivedType(typeof(TopicTruncated), "topic-truncated")]
[JsonDerivedType(typeof(TopicsWatched), "topics-watched")]
[JsonDerivedType(typeof(TwinsMissing), "twins-missing")]
[JsonDerivedType(typeof(ConnectionCut), "connection-cut")]
[JsonDerivedType(typeof(TrackedSends), "tracked-sends")]
[JsonDerivedType(typeof(TrackedRecordsRead), "tracked-read")]
[JsonDerivedType(typeof(UntrackedWrites), "untracked-writes")]
[JsonDerivedType(typeof(ReplicaComparisonBegan), "replica-comparison")]
[JsonDerivedType(typeof(ReplicaLog), "replica-log")]
[JsonDerivedType(typeof(ReplicaLogsMissing), "replica-logs-missing")]
[JsonDerivedType(typeof(NodeProcess), "node-process")]
[JsonDerivedType(typeof(LogLine), "log-line")]
[JsonDerivedType(typeof(RepeatedError), "repeated-error")]
[JsonDerivedType(typeof(ObserverLooked), "observer-looked")]
[JsonDerivedType(typeof(ObserverEnded), "observer-ended")]
[JsonDerivedType(typeof(AlertsEvaluated), "alerts-evaluated")]
[JsonDerivedType(typeof(AlertsMissing), "alerts-missing")]
[JsonDerivedType(typeof(AlertRaised), "alert")]
[JsonDerivedType(typeof(HarnessLag), "harness-lag")]
[JsonDerivedType(typeof(MachinePressure), "machine-pressure")]
[JsonDerivedType(typeof(RoundTripMeasured), "round-trip")]
[JsonDerivedType(typeof(DiskMeasured), "disk")]
[JsonDerivedType(typeof(FetchSourceChanged), "fetch-source")]
[JsonDerivedType(typeof(RateChanged), "rate")]
[JsonDerivedType(typeof(LeadersElected), "leaders-elected")]
[JsonDerivedType(typeof(NodeUsage), "node-usage")]
[JsonDerivedType(typeof(TopicPrefilled), "prefill")]
[JsonDerivedType(typeof(LogsLoaded), "logs-loaded")]
[JsonDerivedType(typeof(LeftoverAudit), "leftovers")]
[JsonDerivedType(typeof(Contents), "contents")]
internal abstract record HistoryEvent
{
    /// <summary>When it was recorded as true: an operation's completion, an observation's moment.</summary>
    public required TimeSpan At { get; init; }
}
