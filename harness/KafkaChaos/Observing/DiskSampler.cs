using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Observing;

/// <summary>Records what each node has on its disk and, where asked, how long that disk takes to keep a small write.</summary>
internal sealed class DiskSampler(ICluster cluster, Recorder recorder)
{
    // For a disk that hangs.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    // As ZooKeeper and KRaft's controllers write: a few bytes, of which each must be on the disk before the next.
    private const int Writes = 20;

    private const string Size = $"du -sk {NodeConfiguration.Data}; df -Pk {NodeConfiguration.Data}";

    // BusyBox's dd lacks dsync, and may print no time. There each write gets a dd of its own, and a round without
    // syncs shows what those processes cost.
    internal static readonly string Sync = string.Create(CultureInfo.InvariantCulture, $$"""
        ; f={{NodeConfiguration.Data}}/kafkachaos-sync; export LC_ALL=C
        now() { read -r seconds idle </proc/uptime; echo "$seconds"; }
        round() { for i in $(seq {{Writes}}); do dd if=/dev/zero of=$f bs=4096 count=1 seek=$i conv=$1 || return; done; now; }
        if dd if=/dev/zero of=$f count=0 oflag=dsync 2>/dev/null
        then dd if=/dev/zero of=$f bs=4096 count={{Writes}} oflag=dsync 2>&1
        else echo uptimes $(exec 2>/dev/null; now; round notrunc; round fsync); fi
        rm -f $f
        """);

    /// <param name="withSync">Whether to write, too.</param>
    /// <param name="token">Ends it.</param>
    public Task MeasureAsync(bool withSync, CancellationToken token) => Task.WhenAll(cluster.Nodes.Select(async node =>
    {
        using var said = new MemoryStream();
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Patience);
        try
        {
            await node.ExecuteAsync(["sh", "-c", withSync ? Size + Sync : Size], said, limit.Token);
        }
        // It does not run, or has no such tools: no verdict needs this.
        catch (Exception problem) when (problem is EnvironmentException or OperationCanceledException && !token.IsCancellationRequested)
        {
            return;
        }

        if (Read(node.Name, Encoding.UTF8.GetString(said.ToArray())) is { } measured)
        {
            recorder.Record(measured with { At = recorder.Now });
        }
    }));

    /// <param name="node">Whose disk it is.</param>
    /// <param name="said">By <c>du</c>, <c>df</c> and <c>dd</c>, in this order.</param>
    /// <returns>Null where the sizes are missing.</returns>
    internal static DiskMeasured? Read(string node, string said) => Sizes.Match(said) is { Success: true } sizes
        ? new(node, Kilobytes(sizes.Groups["used"]), Kilobytes(sizes.Groups["free"])) { At = default, Sync = SyncIn(said) }
        : null;

    private static TimeSpan? SyncIn(string output)
    {
        if (Copied.Match(output) is { Success: true } copied)
        {
            return TimeSpan.FromSeconds(Seconds(copied.Groups[1]) / Writes);
        }

        if (Uptimes.Match(output) is not { Success: true, Groups: var uptimes })
        {
            return null;
        }

        var withoutSyncs = Seconds(uptimes[2]) - Seconds(uptimes[1]);
        var withSyncs = Seconds(uptimes[3]) - Seconds(uptimes[2]);
        return TimeSpan.FromSeconds(Math.Max(0, withSyncs - withoutSyncs) / Writes);
    }

    private static double Seconds(Group number) => double.Parse(number.Value, CultureInfo.InvariantCulture);

    private static long Kilobytes(Group number) => long.Parse(number.Value, CultureInfo.InvariantCulture) * 1024;

    private static Regex Sizes => field ??= new(@"\A(?<used>\d+)\s.*\n.*\n\S+\s+\d+\s+\d+\s+(?<free>\d+)\s");

    private static Regex Copied => field ??= new(@"copied, ([\d.e+-]+) s");

    private static Regex Uptimes => field ??= new(@"uptimes ([\d.]+) ([\d.]+) ([\d.]+)");
}
