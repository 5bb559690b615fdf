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

    /// <summary>The servers of an ensemble can come to differ. Every plan warns of that.</summary>
    DivergedZnodes,
}

/// <summary>A bug of Kafka or ZooKeeper. This is the only table of them, and <c>docs/known-bugs.md</c> is made from it.</summary>
/// <param name="Rule">Which releases have it. Its source is the bug's key in Apache's tracker.</param>
internal record KnownBug(VersionRule Rule)
{
    public const string Tag = "known-bug";

    /// <summary>The folder of the scenarios' files, below that of the other scenarios.</summary>
    public const string Folder = "known-bugs";

    private const string LostInSynchronization = "a server can lose acknowledged znodes while it synchronizes after an election";

    private const string FailsToCatchUp = "a follower can fail while it catches up under load, and then logs the same writes again";

    private const string LogsAfterItsLeader =
        "a follower that has lost its leader can log uncommitted writes or drop committed ones, which shows after a restart";

    public static IReadOnlyList<KnownBug> All { get; } =
    [
        // Only the line 3.4 got a fix, as ZOOKEEPER-1558. The source of 3.9.7 still has the bug.
        new ShownBug(
            "zookeeper-1549-dirty-snapshot",
            UnfixedZooKeeper("ZOOKEEPER-1549", "a server keeps uncommitted writes that got into its snapshot"),
            "3.9.4",
            Fixed: null)
        {
            Symptom = "a server truncates its log, and then loads a later snapshot of its own. "
                + "Only unacknowledged writes from between the two differ",
            Recovery = "While another server leads, stop that one, empty its version-2 folders, and start it.",
            IsMetByReleaseScenarios = true,
        },
        new ShownBug(
            "zookeeper-2332-empty-log",
            ZooKeeper(
                "ZOOKEEPER-2332", "a server doesn't start if a crash left its newest transaction log empty", new Version(3, 9, 3)),
            "3.8.6",
            "3.9.4")
        { Symptom = "a server whose newest log was emptied refuses to start with an EOFException" },

        // Only the line 3.4 got a fix, as ZOOKEEPER-1653. ZOOKEEPER-4269 helps only if currentEpoch.tmp was written.
        new ShownBug(
            "zookeeper-2354-old-epoch",
            UnfixedZooKeeper("ZOOKEEPER-2354", "a server may never start again after a crash while it catches up"),
            "3.9.4",
            Fixed: null)
        {
            Symptom = "a server ends in a catch-up, and then exits with \"is older than the last zxid\", "
                + "or with \"Found null\" for currentEpoch.tmp",
            Recovery = "Delete currentEpoch and currentEpoch.tmp in that server's version-2 folder, and start it.",
            IsMetByReleaseScenarios = true,
        },

        // It came with the fix for ZOOKEEPER-3911 in Learner.syncWithLeader. That fix was reverted before 3.5.9.
        new(ZooKeeper("ZOOKEEPER-4394", FailsToCatchUp, new Version(3, 9, 3)) with
        {
            Since = new(3, 5, 10),
            SinceInNextLine = new(3, 6, 3),
        })
        {
            Symptom = "a server replays its log, and finds wrong digests only for transactions that it got in a catch-up",
            IsMetByReleaseScenarios = true,
        },
        new(ZooKeeper("ZOOKEEPER-4643", LostInSynchronization, new(3, 8, 5), new(3, 9, 3))) { Harm = BugHarm.LostZnodes },
        new(ZooKeeper("ZOOKEEPER-4646", LostInSynchronization, new(3, 8, 5), new(3, 9, 3))) { Harm = BugHarm.LostZnodes },

        // Before 3.4.10, a server read its log anew for each election, so its memory could not differ from that.
        new(ZooKeeper("ZOOKEEPER-4712", LogsAfterItsLeader, new Version(3, 9, 3)) with { Since = new(3, 4, 10) })
        {
            Harm = BugHarm.DivergedZnodes,
            Symptom = "a follower lost its leader while it was writing to its disk, and later finds a wrong digest "
                + "at that place in its own log, or has znodes that the others lack",
            IsMetByReleaseScenarios = true,
        },
        new(ZooKeeper("ZOOKEEPER-4785", LostInSynchronization, new(3, 8, 5), new(3, 9, 2))) { Harm = BugHarm.LostZnodes },
        new ShownBug(
            "zookeeper-4925-missing-log",
            ZooKeeper("ZOOKEEPER-4925", "a server that lacks a transaction log serves an incomplete tree", new Version(3, 9, 4)),
            "3.8.6",
            "3.9.4")
        {
            Harm = BugHarm.LostZnodes,
            Symptom = "a server started although one of its logs was removed, and only it has other znodes",
        },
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
        {
            Metadata = MetadataMode.KRaft,
            Symptom = "a controller claims to lead for too long, and is isolated all that time",
            IsMetByReleaseScenarios = true,
        },
        new ShownBug(
            "kafka-16164-returning-voter",
            KRaft("KAFKA-16164", "a KRaft controller that returns from a partition deposes a healthy leader", new(4, 0, 0)),
            "3.9.2",
            "4.3.1")
        {
            Metadata = MetadataMode.KRaft,
            Symptom = "each election beyond the limit follows the return of an isolated controller",
        },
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

    /// <summary>The evidence by which a result names it, as half a sentence; null if no result does.</summary>
    public string? Symptom { get; init; }

    /// <summary>Whether the scenarios that test a release can fail by it, so that <c>init</c> warns of it.</summary>
    public bool IsMetByReleaseScenarios { get; init; }

    /// <summary>How to repair what it has done, in a sentence. A bug without a fix has that instead.</summary>
    public string? Recovery { get; init; }

    public string Id => Rule.Source;

    /// <summary>The first release from which on all have the fix; null if there is none.</summary>
    public Release? Fix => Rule.Until is [.., var last] ? new(Rule.Software, last.ToString()) : null;

    /// <summary>Which release fixes it, in a sentence.</summary>
    public string Outlook => Fix is { } fix ? $"{fix} fixes it." : "No later release is known to fix it.";

    /// <summary>Those that a result can name.</summary>
    public static IEnumerable<KnownBug> Recognized => All.Where(bug => bug.Symptom is not null);

    /// <summary>The bugs of a release of ZooKeeper that harm its znodes.</summary>
    public static List<KnownBug> OfZnodes(string version) =>
        [.. Of(BugHarm.LostZnodes, version), .. Of(BugHarm.DivergedZnodes, version)];

    /// <summary>The release with this bug that a cluster runs; null if it runs none, or in a mode without the bug.</summary>
    public Release? ReleaseIn(Topology topology) => Metadata is null || Metadata == topology.Kafka?.Metadata
        ? topology.Releases.FirstOrDefault(release => release.Kind == Rule.Software && Rule.Holds(release.QualifiedVersion))
        : null;

    /// <summary>The bugs of a release that do such harm.</summary>
    /// <param name="harm">It also tells whose release is meant.</param>
    /// <param name="version">As a topology calls it.</param>
    public static List<KnownBug> Of(BugHarm harm, string version) =>
        [.. All.Where(bug => bug.Harm == harm && bug.Rule.Holds(version))];

    /// <summary>The first release that has none of these bugs, each of which must have a fix.</summary>
    public static Release FixOf(IEnumerable<KnownBug> bugs) => bugs.MaxBy(bug => bug.Rule.Until[^1])!.Fix!;

    private static VersionRule ZooKeeper(string id, string what, params IReadOnlyList<Version> fixes) =>
        new(NodeKind.ZooKeeper, what, id, new(3, 0, 0)) { Until = fixes };

    private static VersionRule UnfixedZooKeeper(string id, string what) => new(NodeKind.ZooKeeper, what, id, new(3, 5, 0));

    protected static VersionRule Kafka(string id, string what, Version since, Version fix) =>
        new(NodeKind.Kafka, what, id, since) { Until = [fix] };

    private static VersionRule KRaft(string id, string what, Version fix) => Kafka(id, what, VersionRule.KRaft.Since, fix);
}

/// <summary>A bug that a built-in scenario shows.</summary>
/// <param name="Scenario">The name of that scenario.</param>
/// <param name="Rule">Which releases have it.</param>
/// <param name="Affected">The scenario's own release, on which it was seen to fail.</param>
/// <param name="Fixed">A release on which it was seen to pass; null if none has a fix.</param>
internal sealed record ShownBug(string Scenario, VersionRule Rule, string Affected, string? Fixed) : KnownBug(Rule)
{
    /// <summary>What follows <c>run</c> in the command that runs it on these releases.</summary>
    public IReadOnlyList<string> Arguments => Fixed is null
        ? [Scenario]
        : [Scenario, "--version", $"{VersionWord.Of(new(Rule.Software, Affected))},{VersionWord.Of(new(Rule.Software, Fixed))}"];
}
