namespace KafkaChaos.Checking;

/// <summary>What a check rests on, and so which histories it can judge.</summary>
[Flags]
internal enum CheckTraits
{
    None = 0,

    /// <summary>It also judges a history in which nobody observed the cluster.</summary>
    OfRecords = 1,

    /// <summary>It also judges a running cluster, as all checks of records do.</summary>
    SeenFromOutside = 2,

    /// <summary>It has nothing to go by in a history that has only what clients did.</summary>
    OfCluster = 4,

    /// <summary>It is inconclusive if a record of the metadata log could not be read.</summary>
    ReadsMetadataLog = 8,

    /// <summary>It needs the whole history, or evidence that is collected when the load has ended.</summary>
    OnlyAtEnd = 16,

    /// <summary>Every measured value rests on it, even if another check has failed the run.</summary>
    Foundation = 32,

    /// <summary>It asks how a team's service copes with an outage, which was made for that and is no news.</summary>
    OfService = 64,
}

/// <summary>What may excuse the objections of a check.</summary>
[Flags]
internal enum ExcusedBy
{
    Nothing = 0,

    /// <summary>The host had ended a node that was needed.</summary>
    HostExit = 1,

    BusyMachine = 2,
    Host = HostExit | BusyMachine,

    /// <summary>The fault may have missed a node.</summary>
    NoProof = 4,

    /// <summary>The plan predicts that outage for a twin, to which nobody asked KafkaChaos to write.</summary>
    Twin = 8,

    /// <summary>The scenario accepts what the fault did: an outage, or the loss of a topic's records.</summary>
    Accepted = 16,

    /// <summary>The check needs every node, even a voter that the quorum does not miss.</summary>
    AnyHostExit = 32 | HostExit,
    AnyHost = AnyHostExit | BusyMachine,
}

/// <summary>The place of a failed check among others. The lowest number comes first.</summary>
internal sealed record CheckRank(int? AmongLosses, int? AmongOutages, int? AmongCorruptions = null)
{
    public static CheckRank Unranked { get; } = new(null, null);

    /// <summary>What cannot be brought back comes before everything else.</summary>
    public static CheckRank Loss(int place) => new(place, null);

    /// <summary>Damaged data comes next, because it stays when an outage is over.</summary>
    public static CheckRank Corruption(int place) => new(null, null, place);

    /// <summary>A cause comes before its effects, and what clients feel before what only the cluster does.</summary>
    public static CheckRank Outage(int place) => new(null, place);
}
