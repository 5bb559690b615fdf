using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A run that Prometheus watches.</summary>
public sealed partial class MonitoringTests : ClusterTest
{
    private const string LoseAZone = """
        question: Which alerts fire?
        topology:
          zones:
            a: { zookeeper: 1, kafka: 1 }
            b: { zookeeper: 1, kafka: 1 }
            c: { zookeeper: 1 }
          zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
          kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 6000 } }
          topics: { orders: { partitions: 2, replication: 2, min.insync.replicas: 1 } }
        load: { producers: { orders: { rate: 20/s } }, consumers: { readers: { group: readers } } }
        steps:
          - { after: 5s, kill: { zone: b } }
          - { after: 14s, start: { zone: b } }
        expect: { alerts: { KafkaNodeDown: { fires-within: 10s }, KafkaZooKeeperSessionLost: silent } }
        """;

    [Test]
    public async Task AZoneLossFiresAlertsAndAKeptClusterCanBeLookedAtUntilItIsRemoved()
    {
        var output = await RunAndKeepAsync(LoseAZone);
        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        try
        {
            var told = verdict.Findings.Single(finding => finding.Alerts?.Any(alert => alert.Fault is not null) == true);
            Assert.That(told.Alerts!.Where(alert => alert.Fate == AlertFate.Fired).Select(alert => alert.Alert), Is.SupersetOf((string[])["KafkaNodeDown", "ZooKeeperMemberMissing"]), output);
            // Its condition holds for about the 10 s that it waits. AlertTests has it fire, in a longer outage.
            var history = await HistoryAsync();
            Assert.That(history.Of<AlertRaised>().Select(one => one.Alert), Has.Member("KafkaUnderReplicatedPartitions"), output);
            Assert.That(await File.ReadAllTextAsync(Path.Combine(RunFolder, "metrics.txt")), Does.Contain("kafkachaos_fault_active{fault=\"kill\",target=\"kafka-b-1\",zone=\"b\"} 1 "));

            Assert.That(
                await Command.DockerAsync("", "run", "--rm", "--network", "none", "--volume", $"{RunFolder}/prometheus:/data", "--entrypoint", "/usr/bin/promtool", MonitoringImage.Name, "tsdb", "dump", "--match", "kafkachaos_fault_active", "/data"),
                Does.Contain("kafka-b-1"), "any Prometheus can show it again");
            await AssertPrometheusIsUnprivilegedAsync(verdict.Run, new Uri(Address().Match(output).Value));

            using var prometheus = new PrometheusApi(new Uri(Address().Match(output).Value));
            foreach (var metric in new[] { "kafka_server_replicamanager_underreplicatedpartitions", "kafka_brokers", "kafka_consumergroup_lag", "zookeeper_avgrequestlatency", "quorum_size", "kafkachaos_fault_active" })
            {
                Assert.That(await prometheus.SamplesAsync(metric, TimeSpan.FromMinutes(5), CancellationToken.None), Is.Not.Empty, metric);
            }

            const string AsStrimziNamesIt = "kafka_network_requestmetrics_totaltimems_count_total";
            Assert.That(await prometheus.HasDataAsync(AsStrimziNamesIt, TimeSpan.FromMinutes(5), CancellationToken.None));
            await new PanelQueries(prometheus, cluster: "").AssertAllAnswerAsync("kafka", "kafka-zookeeper");
        }
        finally
        {
            await RemoveKeptAsync();
        }

        await NothingIsLeftAsync(verdict.Run);
        await ExporterEndsAsync(verdict.Run);
    }

    [Test]
    [OnlyWithAll]
    public async Task Panels_OfALabeledKRaftCluster_AnswerWithAndWithoutAFault()
    {
        const string OnKRaft = """
            question: What do the dashboards show?
            topology:
              zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
              kafka: { version: 3.9.2, metadata: kraft }
              topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            load: { producers: { orders: { rate: 20/s } }, consumers: { readers: { group: readers } } }
            steps:
              - { after: 8s, kill: { zone: b } }
              - { after: 25s, start: { zone: b } }
            """;
        var output = await RunAndKeepAsync(OnKRaft, "--label", "cluster=prod");
        try
        {
            using var prometheus = new PrometheusApi(new Uri(Address().Match(output).Value));
            await new PanelQueries(prometheus, "prod").AssertAllAnswerAsync("kafka", "kafka-kraft");
        }
        finally
        {
            await RemoveKeptAsync();
        }
    }

    [Test]
    [OnlyWithAll]
    public async Task NothingIsLeftOfTheMonitoringWhereTheToolIsKilled()
    {
        using var tool = ToolProcess.Start("run", Scenario(Topologies.TwoBrokers + "steps: [ { after: 60s, kill: { zone: a } } ]\n"), "--runs", Runs, "--observe");
        await tool.PrintedAsync("load: ");
        var run = (await tool.TraceAsync(Engine))!.Run;
        Assert.That(Processes(), Has.Some.Contains(ExporterOf(run)));
        tool.Signal(Signal.Kill);
        await tool.ExitAsync();
        await ExporterEndsAsync(run);
        await Wait.UntilAsync("the watcher to remove everything", TimeSpan.FromSeconds(20), async token =>
        {
            var left = await new Cleaner(Engine).LeftoversAsync(run, token);
            return new Look(left.Count == 0, string.Join(", ", left));
        }, CancellationToken.None);
    }

    private static async Task AssertPrometheusIsUnprivilegedAsync(string run, Uri address)
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        using var answer = await client.PostAsync(new Uri(address, "api/v1/admin/tsdb/snapshot"), null);
        var container = await Engine.InspectAsync($"kafkachaos-{run}-prometheus", CancellationToken.None);

        Assert.That(await answer.Content.ReadAsStringAsync(), Does.Contain("admin APIs disabled"));
        Assert.That(container!.Config!.User, Does.StartWith("65534"));
    }

    private Task<string> RunAndKeepAsync(string scenario, params string[] options) => PassesAsync(async () =>
    {
        var (code, output) = await ToolProcess.RunAsync(["run", Scenario(scenario), "--runs", Runs, "--keep", "--verbose", .. options]);
        if (code != 0)
        {
            await RemoveKeptAsync();
        }

        return (code, output);
    });

    private async Task RemoveKeptAsync()
    {
        var (code, output) = await ToolProcess.RunAsync("clean", ScenarioTests.RunOf(RunFolder));
        Assert.That(code, Is.Zero, output);
    }

    private static string ExporterOf(string run) => $"\0export\0{run}\0";

    internal static Task ExporterEndsAsync(string run) => Wait.UntilAsync("the exporter to end", TimeSpan.FromSeconds(10), _ =>
        Task.FromResult(new Look(!Processes().Any(one => one.Contains(ExporterOf(run), StringComparison.Ordinal)), "it runs")), CancellationToken.None);

    private static IEnumerable<string> Processes() => Directory.EnumerateDirectories("/proc").Select(process =>
    {
        try
        {
            return File.ReadAllText(Path.Combine(process, "cmdline"));
        }
        // No process, or one that has ended.
        catch (IOException)
        {
            return "";
        }
    });

    [GeneratedRegex(@"(?<=Prometheus: )http://\S+")]
    private static partial Regex Address();
}
