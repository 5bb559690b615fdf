namespace KafkaChaos.Agents;

/// <summary>What to do to the files of a stopped node.</summary>
/// <param name="Damage">Null to put the originals back.</param>
/// <param name="AddsToEarlier">Whether the node has not run since its last damage, whose originals then stay.</param>
internal sealed record FileOrder(DamageOrder? Damage, bool AddsToEarlier)
{
    /// <summary>Precedes it on the agent's command line.</summary>
    public const string Option = "--files";
}

/// <param name="Folders">Below the disk's root. Those that the node doesn't have are skipped.</param>
/// <param name="Format">Of the files in them.</param>
/// <param name="Which">Of each folder's files.</param>
/// <param name="How">What is done to each.</param>
/// <param name="AsAfterCrash">Whether Kafka's marker of a clean shutdown goes, too.</param>
internal sealed record DamageOrder(
    IReadOnlyList<string> Folders, FileFormat Format, FileSelection Which, FileEdit How, bool AsAfterCrash)
{
    /// <summary>Of a checkpoint, the name of its file; else null.</summary>
    public string? Name { get; init; }
}

internal enum FileFormat
{
    ZooKeeperLog,
    ZooKeeperSnapshot,
    KafkaSegment,
    KRaftSnapshot,
    Checkpoint,
}

internal enum FileSelection
{
    Newest,
    Middle,
    AllButOldest,
    All,
}

internal enum FileEdit
{
    Torn,
    Changed,
    Empty,
    Missing,
}

/// <param name="Error">Why it was not done; null if it was.</param>
/// <param name="Changes">What was read from the disk before and after.</param>
internal sealed record FileAnswer(string? Error, IReadOnlyList<FileChange> Changes);

/// <param name="Path">Below the disk's root.</param>
/// <param name="Before">Null if it was not there.</param>
/// <param name="After">Null if it is gone.</param>
internal sealed record FileChange(string Path, FileState? Before, FileState? After)
{
    /// <summary>Of the byte that was changed; else null.</summary>
    public long? Offset { get; init; }
}

internal sealed record FileState(long Bytes, uint Crc32C);
