namespace KafkaChaos.Model;

/// <summary>What Kafka or ZooKeeper does from some release on.</summary>
/// <remarks>All rules that depend on a version stand here, but for those of <see cref="KnownBug"/>.</remarks>
/// <param name="Software">Whose release.</param>
/// <param name="What">Half a sentence.</param>
/// <param name="Source">Where it was read.</param>
/// <param name="Since">The first release that does it.</param>
internal sealed record VersionRule(NodeKind Software, string What, string Source, Version Since)
{
    /// <summary>The setting with which ZooKeeper starts although <see cref="NeedsSnapshot"/>.</summary>
    public const string TrustEmptySnapshot = "snapshot.trust.empty";

    public static VersionRule KRaft { get; } = new(
        NodeKind.Kafka, "KRaft is ready for production", "KIP-833", new Version(3, 3, 1));

    public static VersionRule NoZooKeeper { get; } = new(
        NodeKind.Kafka, "there is no ZooKeeper mode", "KIP-833; kafka-4.0.0 has no kafka.zk", new Version(4, 0, 0));

    public static VersionRule Migration { get; } = new(
        NodeKind.Kafka, "controllers can take the metadata over from ZooKeeper", "KIP-866", new Version(3, 4, 0))
    { Until = [NoZooKeeper.Since] };

    public static VersionRule MinimumWithinReplicas { get; } = new(
        NodeKind.Kafka, "min.insync.replicas counts as at most the number of replicas", "KAFKA-15583, Partition.effectiveMinIsr", new Version(3, 7, 0));

    public static VersionRule HighWatermarkNeedsMinimum { get; } = new(
        NodeKind.Kafka,
        "consumers get nothing new of a partition while fewer than min.insync.replicas are in sync, whatever the acks",
        "KAFKA-15583, Partition.maybeIncrementLeaderHW",
        new Version(3, 7, 0));

    public static VersionRule UncleanElectionInKRaft { get; } = new(
        NodeKind.Kafka, "KRaft acts on unclean.leader.election.enable", "KAFKA-12670, ConfigurationControlManager.uncleanLeaderElectionEnabledForTopic", new Version(3, 9, 0));

    public static VersionRule ConsumerProtocol { get; } = new(
        NodeKind.Kafka, "the consumer protocol is on by default", "KIP-848", new Version(4, 0, 0));

    public static VersionRule EligibleLeaders { get; } = new(
        NodeKind.Kafka, "KRaft can keep eligible leader replicas", "KIP-966", new Version(4, 0, 0));

    public static VersionRule EligibleLeadersByDefault { get; } = new(
        NodeKind.Kafka, "new KRaft clusters keep eligible leader replicas by default", "KIP-966, KAFKA-18654", new Version(4, 1, 0));

    public static VersionRule FeaturesFromFormatting { get; } = new(
        NodeKind.Kafka, "formatting gives a new cluster more features than the metadata version", "KIP-1022", new Version(4, 0, 0));

    public static VersionRule FlexibleLogDirs { get; } = new(
        NodeKind.Kafka, "DescribeLogDirs has a flexible version", "KIP-482", new Version(2, 6, 0));

    public static VersionRule ControllerShrinksInSync { get; } = new(
        NodeKind.Kafka, "a leader asks the controller to change its in-sync replicas", "KIP-497", new Version(2, 7, 0));

    public static VersionRule ReassignmentByAdminApi { get; } = new(
        NodeKind.Kafka, "kafka-reassign-partitions asks the brokers, and can cancel", "KIP-455", new Version(2, 6, 0));

    public static VersionRule StaticQuorumBecomesDynamic { get; } = new(
        NodeKind.Kafka, "a static quorum of controllers can be made dynamic", "KIP-853, KAFKA-16538", new Version(4, 1, 0));

    public static VersionRule QuorumStateWithoutVoters { get; } = new(
        NodeKind.Kafka,
        "a controller starts with other voters than its file quorum-state names",
        "KAFKA-16207",
        new Version(3, 8, 0));

    public static VersionRule Reconfig { get; } = new(
        NodeKind.ZooKeeper, "reconfig changes the members, behind reconfigEnabled", "ZOOKEEPER-2014", new Version(3, 5, 3));

    public static VersionRule PreVote { get; } = new(
        NodeKind.Kafka, "a KRaft controller asks whether it would win before it stands for election", "KIP-996, ProspectiveState", new Version(4, 0, 0));

    public static VersionRule DumpLogSegmentsInTools { get; } = new(
        NodeKind.Kafka, "DumpLogSegments is in the package org.apache.kafka.tools", "KAFKA-14579", new Version(4, 3, 0));

    public static VersionRule TopicCommandInTools { get; } = new(
        NodeKind.Kafka, "TopicCommand is in the package org.apache.kafka.tools", "KAFKA-14596", new Version(3, 7, 0));

    public static VersionRule PemCertificates { get; } = new(
        NodeKind.Kafka, "certificates can be PEM files", "KIP-651", new Version(2, 7, 0));

    public static VersionRule PemKeyFileWithoutPassword { get; } = new(
        NodeKind.Kafka, "a PEM key file needs no password", "fails on 3.2.3, works on 3.3.2", new Version(3, 3, 2));

    public static VersionRule LongerTimeouts { get; } = new(
        NodeKind.Kafka, "a session lasts 18 s, and a replica may lag 30 s", "KIP-537", new Version(2, 5, 0));

    public static VersionRule AclAuthorizer { get; } = new(
        NodeKind.Kafka, "there is the class AclAuthorizer", "KIP-504", new Version(2, 4, 0));

    public static VersionRule NeedsSnapshot { get; } = new(
        NodeKind.ZooKeeper, "a server with transactions and no snapshot doesn't start", "ZOOKEEPER-3056", new Version(3, 5, 0));

    public static VersionRule OneVoterWithObservers { get; } = new(
        NodeKind.ZooKeeper, "a single voter can have observers", "standaloneEnabled", new Version(3, 5, 0));

    public static VersionRule RecursiveList { get; } = new(
        NodeKind.ZooKeeper, "the command line client has ls -R", "fails on 3.4.14, works on 3.5.10", new Version(3, 5, 3));

    public static VersionRule VersionLoggedAtStart { get; } = new(
        NodeKind.ZooKeeper, "a server logs its version before its first election", "logs of 3.5.10 and 3.6.4", new Version(3, 6, 0));

    public static VersionRule TreeDigest { get; } = new(
        NodeKind.ZooKeeper, "a server checks a digest of its tree at each write", "ZOOKEEPER-3512", new Version(3, 6, 0));

    public static VersionRule ToolsTakeBootstrapServer { get; } = new(
        NodeKind.Kafka, "the verifiable clients take --bootstrap-server in place of --broker-list", "KIP-499", new Version(2, 5, 0));

    public static VersionRule VerifiableConsumerNeedsInstanceId { get; } = new(
        NodeKind.Kafka, "VerifiableConsumer requires --group-instance-id", "verifiable_consumer.py of Kafka's system tests", new Version(2, 3, 0))
    { Until = [new(2, 4, 0)] };

    public static VersionRule StrongClientDefaults { get; } = new(
        NodeKind.Kafka, "Java's clients have acks=all, idempotence and a session of 45 s by default", "KIP-679, KIP-735", new Version(3, 0, 0));

    public static VersionRule ScramInKRaft { get; } = new(
        NodeKind.Kafka, "KRaft can keep SCRAM's users", "KIP-900", new Version(3, 5, 0));

    public static VersionRule ScramByAdmin { get; } = new(
        NodeKind.Kafka, "a client can create SCRAM's users", "KIP-554", new Version(2, 7, 0));

    public static VersionRule TopicsWithDefaults { get; } = new(
        NodeKind.Kafka, "a new topic can leave its partitions and replicas to the cluster", "KIP-464", new Version(2, 4, 0));

    public static VersionRule FlexibleQuotaRequests { get; } = new(
        NodeKind.Kafka, "requests for quotas have a flexible version", "AlterClientQuotasRequest", new Version(2, 8, 0));

    public static VersionRule HighestTimestamp { get; } = new(
        NodeKind.Kafka, "a client can ask for the offset of the highest timestamp", "KIP-734", new Version(3, 0, 0));

    public static VersionRule ExactHighestTimestamp { get; } = new(
        NodeKind.Kafka, "the highest timestamp has its record's offset, and not its batch's", "KAFKA-16310", new Version(3, 8, 0));

    public static VersionRule Oracle { get; } = new(
        NodeKind.ZooKeeper, "an oracle can decide for two voters", "ZOOKEEPER-3922, QuorumOracleMaj", new Version(3, 8, 0));

    public static VersionRule LogsEndOfCatchUp { get; } = new(
        NodeKind.ZooKeeper, "a follower logs that it has caught up", "Learner.syncWithLeader", new Version(3, 5, 5));

    public static VersionRule LogsFetchOfSnapshot { get; } = new(
        NodeKind.Kafka, "a KRaft follower logs that it fetches a snapshot", "KafkaRaftClient", new Version(3, 6, 0));

    /// <summary>The first release that no longer does it, of each line that was mended; empty where all do.</summary>
    public IReadOnlyList<Version> Until { get; init; } = [];

    /// <summary>Where <see cref="Since"/> got it as a backport, the first release of the next line that does it.</summary>
    public Version? SinceInNextLine { get; init; }

    /// <summary>Whether a version does it, as a topology calls that version.</summary>
    public bool Holds(string version)
    {
        var asked = ProjectVersion.Of(Software, version);
        return HasChange(asked, [Since, SinceInNextLine ?? Since]) && !HasChange(asked, Until);
    }

    /// <summary>Whether a version has a change that came with the given release of each line, and all later lines.</summary>
    public static bool HasChange(Version asked, IReadOnlyList<Version> firsts) => firsts.Any(first =>
        asked >= first && (first == firsts.Max() || (asked.Major, asked.Minor) == (first.Major, first.Minor)));
}
