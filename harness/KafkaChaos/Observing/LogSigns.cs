using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Observing;

/// <summary>The log lines of ZooKeeper and Kafka that prove an event, in the wording of every supported release.</summary>
internal static class LogSigns
{
    /// <summary>The event that a stored line shows; null where it shows none.</summary>
    /// <param name="kind">Which process logged it.</param>
    /// <param name="line">As stored: the engine's time stamp, a space, the line.</param>
    public static (DateTimeOffset At, LogSign Sign, string Text)? Read(NodeKind kind, string line) =>
        Sign(kind, line) is { } sign && StampedLine.Read(line) is var (at, text) ? (at, sign, text) : null;

    private static LogSign? Sign(NodeKind kind, string line) => kind switch
    {
        NodeKind.ZooKeeper when ElectionWon.IsMatch(line) => LogSign.ElectionWon,
        NodeKind.ZooKeeper when LeaderServes.IsMatch(line) => LogSign.LeaderServes,
        NodeKind.ZooKeeper when SessionExpired.IsMatch(line) => LogSign.SessionExpired,
        NodeKind.ZooKeeper when RefusedWithoutData.IsMatch(line) => LogSign.RefusedWithoutData,
        NodeKind.ZooKeeper when DigestMismatch.IsMatch(line) => LogSign.DigestMismatch,
        NodeKind.ZooKeeper when UnmatchedCommit.IsMatch(line) => LogSign.UnmatchedCommit,
        NodeKind.ZooKeeper when Has(line, ProtocolMoment.Diff) => LogSign.CatchUpByDiff,
        NodeKind.ZooKeeper when Has(line, ProtocolMoment.Truncation) => LogSign.CatchUpByTruncation,
        NodeKind.ZooKeeper when Has(line, ProtocolMoment.Snapshot) => LogSign.CatchUpBySnapshot,
        NodeKind.ZooKeeper when Has(line, "Reading snapshot ") => LogSign.SnapshotRead,
        NodeKind.Kafka when VoteWon.IsMatch(line) => LogSign.ElectionWon,
        NodeKind.Kafka when ControllerElected.IsMatch(line) => LogSign.ControllerElected,
        NodeKind.Kafka when PartitionLed.IsMatch(line) => LogSign.PartitionLed,
        NodeKind.Kafka when NodeExists.IsMatch(line) => LogSign.NodeExists,
        NodeKind.Kafka when OutOfSequence.IsMatch(line) => LogSign.OutOfSequence,
        NodeKind.Kafka when DualWriteRefused.IsMatch(line) => LogSign.DualWriteRefused,
        NodeKind.Kafka when Has(line, "UnwritableMetadataException: Metadata has been lost") => LogSign.MetadataUnwritable,
        NodeKind.ZooKeeper when ZooKeeperRelease.IsMatch(line) => LogSign.Release,
        NodeKind.Kafka when KafkaRelease.IsMatch(line) => LogSign.Release,
        NodeKind.ZooKeeper when TransactionLogCut.IsMatch(line) => LogSign.LogCut,
        NodeKind.Kafka when SegmentCut.IsMatch(line) => LogSign.LogCut,
        _ => null,
    };

    private static bool Has(string line, string text) => line.Contains(text, StringComparison.Ordinal);

    private static Regex ElectionWon => field ??= new(@"\bLEADING - LEADER ELECTION TOOK - \d+");

    // ZooKeeper 3.4 logs only the second. Later releases log both, from a thread whose name has no slash there.
    private static Regex LeaderServes => field ??= new(
        @"Peer state changed: leading - broadcast|QuorumPeer\[myid=\d+\]/.*Have quorum of supporters");

    private static Regex SessionExpired => field ??= new(@"Expiring session 0x[0-9a-f]+, timeout of \d+ms exceeded");

    // The leader of an empty ensemble has the first zxid of epoch 1. A server that only lags has a higher one.
    private static Regex RefusedWithoutData => field ??= new(@"Refusing session.* our last zxid is 0x(0|100000000) ");

    // ZooKeeper holds the first back for 15 minutes if it has just logged the same for a snapshot.
    private static Regex DigestMismatch => field ??= new("Digests are not matching|First digest mismatch on txn");

    private static Regex UnmatchedCommit => field ??= new("Committing zxid 0x[0-9a-f]+ but next pending txn");

    private static Regex VoteWon => field ??= new(@"\[RaftManager (id|nodeId)=\d+\] Completed transition to Leader\(");

    // In ZooKeeper mode, and in KRaft.
    private static Regex ControllerElected => field ??= new(
        @"successfully elected as the controller\. Epoch incremented to \d+|Becoming the active controller at epoch \d+");

    private static Regex PartitionLed => field ??= new(@"Leader \S+ (with topic id \S+ )?starts at leader epoch \d+");

    private static Regex NodeExists => field ??= new(
        @"Error while creating ephemeral at /brokers/ids/\d+, node already exists");

    private static Regex OutOfSequence => field ??= new(@"OutOfOrderSequenceException: Out of order sequence number");

    private static Regex DualWriteRefused => field ??= new("Conditional update on KRaft Migration ZNode failed");

    private static Regex TransactionLogCut => field ??= new("Last transaction was partial|Delete empty tail log file");

    // A follower that truncates to its leader's log does so in any failover, and in other words.
    private static Regex SegmentCut => field ??= new(@"Corruption found in segment \d+|Deleting the corrupt segment");

    // The server's own line: a broker's ZooKeeper client logs the same of itself as Client environment.
    private static Regex ZooKeeperRelease => field ??= new(@"Server environment:zookeeper\.version=\d");

    private static Regex KafkaRelease => field ??= new(@"Kafka version ?: \d.*AppInfoParser");
}
