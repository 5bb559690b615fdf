using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

internal sealed class LogLoadingTests
{
    [Test]
    public void Starts_UncleanThenClean_RecoverFromTheFirstUnflushedSegment()
    {
        const string Begin = "Loading logs from log dirs ArrayBuffer(/data)";
        const string Load = "Completed load of Log(dir=/data/a-b-1, topic=a-b, partition=1, highWatermark=0, logEndOffset=900)";
        const string Recover = "[LogLoader partition=a-b-1, dir=/data] Recovering unflushed segment";
        const string End = "Loaded 1 logs in 97ms";
        string[] lines = [$"{Recover} 0.", Begin, $"{Recover} 300. 0/2", $"{Recover} 600. 1/2", Load, End, Begin, Load, End];
        var topology = new Topology([], [], null, null, [new("a-b", 2, 1, 1) { PrefillBytes = 1 << 20 }]);
        var loading = new LogLoading("kafka-a-1", topology, time => time - DateTimeOffset.UnixEpoch);

        foreach (var (second, line) in lines.Index())
        {
            loading.Add($"1970-01-01T00:00:0{second}.000000000Z {line}");
        }

        Assert.That(
            loading.All.Select(start => (start.Began.Seconds, start.At.Seconds, start.Recovered, start.Logs.Single())),
            Is.EqualTo([(1, 5, true, new LoadedLog("a-b", 1, 300, 900)), (6, 8, false, new LoadedLog("a-b", 1, 900, 900))]));
    }
}
