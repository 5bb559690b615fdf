using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>How long this machine's disk takes to sync a small write, as ZooKeeper and KRaft's controllers make them.</summary>
internal static class DiskSpeed
{
    private const int Writes = 20;

    /// <summary>Writes a few kilobytes for it, and removes them.</summary>
    /// <param name="folder">On the disk; need not exist.</param>
    /// <param name="advised">The longest time that is good.</param>
    /// <returns>Null where nothing can be written.</returns>
    public static MachineFact? Look(string folder, TimeSpan advised)
    {
        var place = Path.Combine(DiskPlace.Look("", folder, 0).Path, $".kafkachaos-{Guid.NewGuid():N}");
        try
        {
            using var file = new FileStream(place, new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write, Options = FileOptions.DeleteOnClose, BufferSize = 0 });
            var began = Stopwatch.GetTimestamp();
            for (var write = 0; write < Writes; write++)
            {
                file.Write(new byte[4096]);
                file.Flush(flushToDisk: true);
            }

            return Of(Stopwatch.GetElapsedTime(began) / Writes, advised);
        }
        catch (Exception refused) when (refused is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    internal static MachineFact Of(TimeSpan took, TimeSpan advised)
    {
        var (seen, needed) = ($"{Durations.Milliseconds(took)} to sync a small write", $"{Durations.Milliseconds(advised)} or less");
        return took <= advised ? new("disk speed", FactState.Good, seen, needed, null)
            : new("disk speed", FactState.Limited, seen, needed, "use an SSD, or stop what else writes to this disk: each write of the quorum waits for it");
    }
}
