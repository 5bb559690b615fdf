namespace KafkaChaos.Histories;

/// <summary>
/// After the recovery, the trees of the ZooKeeper servers <see href="checks.md#znodes-agree">were compared</see>.
/// </summary>
/// <param name="Began">When the first read began.</param>
/// <param name="Servers">Every server of the ensemble, whether it was read or not.</param>
/// <param name="Differing">How many znodes differ between servers, and not because of a write in between.</param>
/// <param name="Differences">Up to 32 of those znodes.</param>
/// <param name="Changing">How many znodes were written too often to be compared.</param>
/// <param name="Created">How many of the run's own znodes had been acknowledged before <c>began</c>.</param>
/// <param name="Lost">Those of them that no server has.</param>
internal sealed record ZnodesCompared(
    TimeSpan Began,
    IReadOnlyList<ServerTree> Servers,
    long Differing,
    IReadOnlyList<ZnodeDifference> Differences,
    long Changing,
    long Created,
    IReadOnlyList<string> Lost) : HistoryEvent
{
    /// <summary>When each of the lost ones was acknowledged.</summary>
    public IReadOnlyList<TimeSpan>? LostCreated { get; init; }
}

/// <summary>The tree of one ZooKeeper server.</summary>
/// <param name="Node">The server.</param>
/// <param name="Serves">Whether it said that it is ready. Otherwise, nobody tried to read it.</param>
/// <param name="Znodes">How many znodes it has. Null if it was not read.</param>
/// <param name="Error">Why a server that is ready could not be read.</param>
internal sealed record ServerTree(string Node, bool Serves, long? Znodes, string? Error);

/// <summary>A znode that differs between servers.</summary>
/// <param name="Path">The znode's path from the root of the ensemble.</param>
/// <param name="Copies">
/// By server, a text that is equal for equal copies. A server that lacks the znode is absent.
/// </param>
internal sealed record ZnodeDifference(string Path, IReadOnlyDictionary<string, string> Copies)
{
    /// <summary>Whether its creation was acknowledged. Only the znodes of the trail and the watched ones have it.</summary>
    public bool? Acknowledged { get; init; }

    /// <summary>The transaction that created it. If the copies differ in that, it is the latest.</summary>
    public long? Czxid { get; init; }

    /// <summary>The latest transaction that wrote the data of any copy.</summary>
    public long? Mzxid { get; init; }
}

/// <summary>
/// The in-sync replicas <see href="checks.md#replicas-agree">are to be compared</see>, so each
/// <see cref="ReplicaLog"/> after this has <c>blocks</c>.
/// </summary>
internal sealed record ReplicaComparisonBegan : HistoryEvent;

/// <summary>A range of offsets in the log of one replica. All replicas of a partition have the same ranges.</summary>
/// <param name="First">The first offset of the range.</param>
/// <param name="Last">Its last offset.</param>
/// <param name="Records">How many records the replica has in it, with the markers of transactions.</param>
/// <param name="Digest">A text that is equal if the records are.</param>
internal sealed record LogBlock(long First, long Last, long Records, string Digest);
