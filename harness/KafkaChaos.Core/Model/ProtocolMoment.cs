using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>How the log of some nodes shows a moment.</summary>
/// <param name="IsOf">Whether a node is of the kind that logs it.</param>
/// <param name="Begins">The line with which it begins.</param>
/// <param name="Ends">The line that ends it; null if none does. If both have a group <c>log</c>, those must agree.</param>
internal sealed record MomentSign(Func<Node, bool> IsOf, Regex Begins, Regex? Ends = null)
{
    /// <summary>The releases that log it; null if all do.</summary>
    public VersionRule? Needs { get; init; }

    /// <summary>Whether the line only names a new leader, and the moment begins with that leader's first write.</summary>
    public bool AwaitsWrite { get; init; }

    /// <summary>The text of <see cref="Ends"/> if a user typed it, so that perhaps no node ever logs it.</summary>
    public string? TypedEnd { get; init; }

    public bool IsEndOf(string beginning, string line) =>
        Ends?.Match(line) is { Success: true } end && end.Groups["log"].Value == Begins.Match(beginning).Groups["log"].Value;
}

/// <summary>A short time in the protocols of Kafka or ZooKeeper at which a step can aim its fault.</summary>
/// <param name="Name">As a scenario writes it. It completes "the moment ...".</param>
/// <param name="Clause">Completes "when ...".</param>
/// <param name="Owners">The nodes that have it, for people to read.</param>
/// <param name="Signs">One for each kind of these nodes.</param>
internal sealed record ProtocolMoment(string Name, string Clause, string Owners, params IReadOnlyList<MomentSign> Signs)
{
    // The lines with which a ZooKeeper server begins to catch up, in every release.
    public const string Diff = "Getting a diff from the leader";
    public const string Truncation = "Truncating log to get in sync with the leader";
    public const string Snapshot = "Getting a snapshot from leader";

    /// <summary>How long a moment lasts if no line ends it.</summary>
    public static readonly TimeSpan UsualLength = TimeSpan.FromSeconds(1);

    private const string Voters = "ZooKeeper voters and KRaft controllers";
    private const string Servers = "ZooKeeper servers";
    private const string Brokers = "brokers";

    // The name of a partition's log, such as __consumer_offsets-3.
    private const string Log = @"(?<log>[\w.-]+-\d+)";

    // Before Kafka 2.6, only a leader logs this, and so it doesn't say that it is one.
    private const string PartitionLed = $@"(Leader|broker=\d+\]) {Log} (with topic id \S+ )?starts at [Ll]eader [Ee]poch";

    // Kafka names the epoch from 2.4.1 on. Earlier releases log no end of this, so only their groups have the moment.
    private const string LoadingTransactions = @"Loading transaction metadata from (?=\S+ at epoch)";

    // A follower that gives up goes back to the election. The election's own connections log other exceptions.
    private const string EndOfCatchUp = "received UPTODATE|Exception when (following|observing) the leader|New election";

    public static IReadOnlyList<ProtocolMoment> All => field ??=
    [
        new("election", "an election has begun", Voters,
            new(IsZooKeeperVoter, new(@"New election\. My id"), new("LEADER ELECTION TOOK")),
            new(IsController, new("Completed transition to (Prospective|Candidate)"),
                new("Completed transition to (Leader|Follower)"))),
        new("first-commit", "a new leader of the quorum has acknowledged its first write", Voters,
            new(IsZooKeeperVoter, new("LEADING - LEADER ELECTION TOOK")) { AwaitsWrite = true },
            new(IsController, new(@"Completed transition to Leader\(")) { AwaitsWrite = true }),
        new("catch-up", "a follower catches up", Servers, CatchUpBy($"{Diff}|{Truncation}|{Snapshot}")),
        new("diff", "a follower catches up by a difference", Servers, CatchUpBy(Diff)),
        new("truncation", "a follower catches up by a truncation", $"{Servers} and KRaft controllers",
            CatchUpBy(Truncation),
            new(IsController, new(@"Truncated to offset \d+ from Fetch response"))),
        new("snapshot", "a follower catches up by a snapshot", $"{Servers} and KRaft controllers",
            CatchUpBy(Snapshot),
            new(IsController, new("Fetching snapshot .* from Fetch response"), new("Fully truncated the log at"))
            {
                Needs = VersionRule.LogsFetchOfSnapshot,
            }),
        new("log-loading", "a broker loads its logs", Brokers,
            new MomentSign(
                IsBroker, new(@"Loading logs( from log dirs|\.)"), new(@"Loaded \d+ logs in |Logs loading complete"))),
        new("log-truncation", "a broker truncates a log", Brokers,
            new MomentSign(IsBroker, new(@"Log partition=(?!__cluster_metadata).*\] Truncating to offset \d"))),
        new("first-write", "a partition's new leader has acknowledged its first write", Brokers,
            new MomentSign(IsBroker, new(PartitionLed)) { AwaitsWrite = true }),
        new("coordinator-loading", "a coordinator loads its state", Brokers,
            new MomentSign(
                IsBroker,
                new($"(Scheduling loading of (offsets and group )?metadata from |{LoadingTransactions}){Log}"),
                new($"(Finished loading (of|offsets and group)|Completed loading transaction) metadata from {Log}"))),
    ];

    public static ProtocolMoment Named(string name) => All.Single(moment => moment.Name == name);

    /// <summary>The moment between two lines of any node's log, each given as plain text.</summary>
    public static ProtocolMoment OfLines(string text, string? until) => new(
        $"after \"{text}\"",
        $"a node logs \"{text}\"",
        "nodes",
        new MomentSign(_ => true, new(Regex.Escape(text)), until is null ? null : new(Regex.Escape(until)))
        {
            TypedEnd = until,
        });

    /// <returns>Null if such a node never has this moment.</returns>
    public MomentSign? SignOf(Node node) => Signs.FirstOrDefault(sign => sign.IsOf(node));

    private static MomentSign CatchUpBy(string beginning) =>
        new(node => node.Kind == NodeKind.ZooKeeper, new(beginning), new(EndOfCatchUp))
        {
            Needs = VersionRule.LogsEndOfCatchUp,
        };

    private static bool IsZooKeeperVoter(Node node) => node.Role == NodeRole.Voter;

    private static bool IsController(Node node) => node.IsController;

    private static bool IsBroker(Node node) => node.IsBroker;
}
