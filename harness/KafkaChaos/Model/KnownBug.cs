namespace KafkaChaos.Model;

/// <summary>Which plans warn of a bug.</summary>
internal enum BugHarm
{
    /// <summary>Only the plan of an upgrade that fixes it names it.</summary>
    Other,

    /// <summary>Acknowledged znodes can be lost. Every plan warns of that.</summary>
    LostZnodes,

    /// <summary>It strikes while brokers of two releases run side by side.</summary>
    BrokenUpgrade,
}

/// <summary>A bug of Kafka or ZooKeeper. This is the only table of them, and <c>docs/known-bugs.md</c> is made from it.</summary>
/// <param name="Rule">Which releases have it. Its source is the bug's key in Apache's tracker.</param>
internal record KnownBug(VersionRule Rule)
{
    public const string Tag = "known-bug";

    /// <summary>The folder of the scenarios' files, below that of the other scenarios.</summary>
    public const string Folder = "known-bugs";

    private const string LostInSynchronization = "a server can lose acknowledged znodes while it synchronizes after an election";

    public static IReadOnlyList<KnownBug> All { get; } =
    [
        new ShownBug(
            "zookeeper-2332-empty-log",
            ZooKeeper(
                "ZOOKEEPER-2332", "a server doesn't start if a crash left its newest transaction log empty", new Version(3, 9, 3)),
            "3.8.6",
            "3.9.4"),
        new(ZooKeeper("ZOOKEEPER-4643", LostInSynchronization, new(3, 8, 5), new(3, 9, 3))) { Harm = BugHarm.LostZnodes },
        new(ZooKeeper("ZOOKEEPER-4646", LostInSynchronization, new(3, 8, 5), new(3, 9, 3))) { Harm = BugHarm.LostZnodes },
        new(ZooKeeper("ZOOKEEPER-4785", LostInSynchronization, new(3, 8, 5), new(3, 9, 2))) { Harm = BugHarm.LostZnodes },
        new ShownBug(
            "zookeeper-4925-missing-log",
            ZooKeeper("ZOOKEEPER-4925", "a server that lacks a transaction log serves an incomplete tree", new Version(3, 9, 4)),
            "3.8.6",
            "3.9.4")
        { Harm = BugHarm.LostZnodes },
        new ShownBug(
            "kafka-15046-sync-under-lock",
            Kafka("KAFKA-15046", "producers wait for a slow disk whenever a broker rolls a segment", new(0, 11, 0), new(3, 7, 0)),
            "3.6.0",
            "3.9.2"),
        new(Kafka(
            "KAFKA-15353",
            "a rolling restart can leave partitions with no replica in sync, so that nobody can write to them",
            new(3, 5, 0),
            new(3, 5, 2)))
        { Harm = BugHarm.BrokenUpgrade },
        new ShownBug(
            "kafka-15489-isolated-leader",
            KRaft("KAFKA-15489", "a KRaft leader that can't reach the other controllers never steps down", new(3, 7, 0)),
            "3.6.0",
            "3.9.2")
        { Metadata = MetadataMode.KRaft },
        new ShownBug(
            "kafka-16164-returning-voter",
            KRaft("KAFKA-16164", "a KRaft controller that returns from a partition deposes a healthy leader", new(4, 0, 0)),
            "3.9.2",
            "4.3.1")
        { Metadata = MetadataMode.KRaft },
        new(Kafka(
            "KAFKA-20322",
            "transactional producers can end with an UnsupportedVersionException during a rolling upgrade",
            new(4, 2, 0),
            new(4, 2, 1)))
        { Harm = BugHarm.BrokenUpgrade },
        .. SettingBug.Rows(),
    ];

    /// <summary>Those that a built-in scenario shows.</summary>
    public static IEnumerable<ShownBug> Shown => All.OfType<ShownBug>();

    public BugHarm Harm { get; init; }

    /// <summary>Where a cluster must keep its metadata to have it; null if that doesn't matter.</summary>
    public MetadataMode? Metadata { get; init; }

    public string Id => Rule.Source;

    /// <summary>The first release from which on all have the fix.</summary>
    public Release Fix => new(Rule.Software, Rule.Until[^1].ToString());

    /// <summary>The bugs of a release that do such harm.</summary>
    /// <param name="harm">It also tells whose release is meant.</param>
    /// <param name="version">As a topology calls it.</param>
    public static List<KnownBug> Of(BugHarm harm, string version) =>
        [.. All.Where(bug => bug.Harm == harm && bug.Rule.Holds(version))];

    /// <summary>The first release that has none of these bugs.</summary>
    public static Release FixOf(IEnumerable<KnownBug> bugs) => bugs.MaxBy(bug => bug.Rule.Until[^1])!.Fix;

    private static VersionRule ZooKeeper(string id, string what, params IReadOnlyList<Version> fixes) =>
        new(NodeKind.ZooKeeper, what, id, new(3, 0, 0)) { Until = fixes };

    protected static VersionRule Kafka(string id, string what, Version since, Version fix) =>
        new(NodeKind.Kafka, what, id, since) { Until = [fix] };

    private static VersionRule KRaft(string id, string what, Version fix) => Kafka(id, what, VersionRule.KRaft.Since, fix);
}

/// <summary>A bug that a built-in scenario shows.</summary>
/// <param name="Scenario">The name of that scenario.</param>
/// <param name="Rule">Which releases have it.</param>
/// <param name="Affected">The scenario's own release, on which it was seen to fail.</param>
/// <param name="Fixed">A release on which it was seen to pass.</param>
internal sealed record ShownBug(string Scenario, VersionRule Rule, string Affected, string Fixed) : KnownBug(Rule)
{
    /// <summary>What follows <c>run</c> in the command that runs it on both releases.</summary>
    public IReadOnlyList<string> Arguments =>
        [Scenario, "--version", $"{VersionWord.Of(new(Rule.Software, Affected))},{VersionWord.Of(new(Rule.Software, Fixed))}"];
}
