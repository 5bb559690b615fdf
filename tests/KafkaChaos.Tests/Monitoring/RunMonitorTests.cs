using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

public sealed class RunMonitorTests
{
    [Test]
    public async Task WhereThereIsNoPrometheusTheRunGoesOnAndSaysSo()
    {
        await using var cluster = new PaperCluster();
        cluster.Recorder.Record(new RunStarted("0badcafe", "paper", cluster.Recorder.Utc, "test") { At = TimeSpan.Zero });
        var folder = Directory.CreateTempSubdirectory("kafkachaos-monitor-").FullName;
        try
        {
            var said = new List<string>();
            using var containers = new MonitoringContainers();
            await using (var monitor = new RunMonitor(new(AlertRules.Own, null), containers, cluster, cluster.Recorder, said.Add))
            {
                await monitor.StartAsync("0badcafe", null, CancellationToken.None);
                await monitor.EndAsync(folder, CancellationToken.None);
            }

            Assert.That(said.Single(), Does.StartWith("warning: there is no monitoring: "));
            Assert.That(cluster.Recorder.Snapshot().Of<AlertsMissing>().ToList(), Has.Count.EqualTo(1));
            Assert.That(await File.ReadAllTextAsync(Path.Combine(folder, "metrics.txt")), Does.Contain("\nkafkachaos_records_sent_total 0 "));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
