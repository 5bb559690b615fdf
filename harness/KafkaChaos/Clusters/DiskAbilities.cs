using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>How a disk is stalled or slowed.</summary>
/// <param name="Freezes">Whether every write waits. Otherwise, only those do that must reach the disk.</param>
/// <param name="WritesPerSecond">How many of those pass; null for none.</param>
internal sealed record DiskHold(bool Freezes, int? WritesPerSecond);

/// <summary>Stalls and slows the disks of running nodes.</summary>
internal interface IDiskHolds
{
    /// <summary>Holds the disk for the process that runs now, in place of any earlier hold. A kill or power loss ends it.</summary>
    /// <returns>When it took effect, and on which device.</returns>
    Task<(TimeSpan Done, string Device)> HoldAsync(int step, INode node, DiskHold hold, CancellationToken token);

    /// <summary>Looks once for a thread that waits in the kernel for at least so long; null if there is none.</summary>
    Task<(string Thread, TimeSpan Waited, string? Function)?> FindWaitingAsync(INode node, TimeSpan least, CancellationToken token);

    /// <returns>When the disk worked again.</returns>
    Task<TimeSpan> ReleaseAsync(int step, INode node, CancellationToken token);
}

/// <summary>Damages the files of stopped nodes, and keeps the originals.</summary>
internal interface INodeFiles
{
    /// <param name="addsToEarlier">Whether the node has not served since its last damage, whose originals then stay.</param>
    /// <returns>What was changed; not recorded yet.</returns>
    Task<IReadOnlyList<FileChanged>> DamageAsync(
        int step, INode node, FaultOptions.FileDamage damage, bool addsToEarlier, CancellationToken token);

    /// <summary>Puts the originals back.</summary>
    /// <returns>What was changed; not recorded yet.</returns>
    Task<IReadOnlyList<FileChanged>> RestoreAsync(int step, INode node, CancellationToken token);
}
