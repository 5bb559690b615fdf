using System.Globalization;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Observing;

/// <summary>What nodes have on their disks, how it grows, and how fast the disks are.</summary>
public sealed class DiskTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Topology Topology = ScenarioReader.ReadTopologyText("""
        zones: { a: { zookeeper: 1, kafka: 1 } }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper, disk: { size: 240GB, kind: ssd } }
        topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        """, "disks.yaml").Topology!;

    private const string Sizes = """
        5120	/kafkachaos/disk/data
        Filesystem     1024-blocks     Used Available Capacity Mounted on
        overlay          102107096 45000000  50000000      48% /

        """;

    [TestCase("20+0 records out\n81920 bytes (82 kB, 80 KiB) copied, 0.0492 s, 1.7 MB/s\n", 2.46)]
    [TestCase("81920 bytes (80.0KB) copied, 4.92e-02 seconds, 1.6MB/s\n", 2.46)]
    [TestCase("uptimes 100.25 100.5 101\n", 12.5)]
    [TestCase("uptimes 100.25 100.75 101\n", 0)]
    [TestCase("dd: invalid output flag: dsync\n", null)]
    public void WhatTheNodesToolsPrintIsRead(string dd, double? milliseconds)
    {
        var measured = DiskSampler.Read("kafka-a-1", Sizes + dd)!;
        Assert.That((measured.Used, measured.Free, measured.Sync?.TotalMilliseconds), Is.EqualTo((5120L * 1024, 50000000L * 1024, milliseconds)));
    }

    [Test]
    [Platform("Linux")]
    public async Task Sync_WithOrWithoutDsync_IsMeasured([Values] bool hasDsync)
    {
        // Debian's BusyBox also prints no time.
        var dd = hasDsync ? ":" : """dd() { [[ $* != *dsync* ]] && command dd status=noxfer "$@"; }""";
        var script = DiskSampler.Sync.Replace($"{KafkaChaos.Clusters.NodeConfiguration.Data}/", "$$-", StringComparison.Ordinal);

        var output = await Bash.RunAsync(Path.GetTempPath(), dd + script);

        Assert.That(DiskSampler.Read("kafka-a-1", Sizes + output)!.Sync, Is.Not.Null, output);
    }

    [Test]
    public void WithoutSizesNothingIsKnown() => Assert.That(DiskSampler.Read("kafka-a-1", "du: not found\n"), Is.Null);

    [Test]
    public void TheForecastIsThatOfTheStatedDiskOrOfThisMachines()
    {
        // In 36 s, a hundredth of an hour.
        var forecast = new DiskForecast(Topology, [At("kafka-a-1", 10, 0), At("zookeeper-a-1", 10, 0), At("kafka-a-1", 46, 1_000_000), At("zookeeper-a-1", 46, 0)], at => at - Start);
        forecast.Add("kafka-a-1", Line(9, 5000));
        forecast.Add("kafka-a-1", Line(20, 10_000 - 1));
        forecast.Add("kafka-a-1", "\tat java.base/java.lang.Thread.run");
        Assert.That(forecast.ToString(), Does.Contain("\n        0.0 MB        0.0 MB  zookeeper-a-1 doesn't grow\n      100.0 MB        1.0 MB  kafka-a-1 fills its 240 GB in 99 days\n"));
    }

    [Test]
    public void OneMeasurementIsNoForecast() => Assert.That(new DiskForecast(Topology, [At("kafka-a-1", 10, 0)], at => at - Start).ToString(), Is.Empty);

    [Test]
    public void ThePageShowsWhichDiskIsSlowerThanAdvised()
    {
        History With(params HistoryEvent[] events)
        {
            var story = new Checking.Story();
            events.ToList().ForEach(story.Add);
            return story.History;
        }

        var page = RunSections.Disks(With(At("kafka-a-1", 50, 0) with { Sync = TimeSpan.FromMilliseconds(2.44) }, At("zookeeper-a-1", 50, 0) with { Sync = TimeSpan.FromMilliseconds(31) }), Topology);
        Assert.That(page.Unfolded().Quote(), Is.SupersetOf(["kafka-a-1  2.4 ms  ", "zookeeper-a-1  31.0 ms  slower"]));
        Assert.That(RunSections.Disks(With(), Topology).Blocks, Is.Empty);
    }

    private static DiskMeasured At(string node, int second, long used) => new(node, used, 50_000_000_000) { At = TimeSpan.FromSeconds(second) };

    private static string Line(int second, int bytes) => string.Create(CultureInfo.InvariantCulture, $"{Start.AddSeconds(second):O} {new string('x', bytes)}");
}
