using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Model;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Clusters;

/// <summary>What a node is given so that it tells its metrics.</summary>
public sealed class NodeMetricsTests
{
    [Test]
    public void TheExporterIsAnAgentOfTheNodesOwnProcess()
    {
        var node = PaperCluster.Topology.NodeNamed("kafka-a-1");
        var image = NodeImage.Built(NodeKind.Kafka, "3.9.2");
        var alone = NodeConfiguration.Of(node, PaperCluster.Topology, image, "10.1.2.3");
        var watched = NodeMetrics.Added(alone, node.Kind, image);
        Assert.That(watched.Command.Except(alone.Command).Single(), Is.EqualTo("-javaagent:/kafkachaos/monitoring/jmx-exporter.jar=9404:/kafkachaos/jmx-exporter.yaml"));
        Assert.That(watched.Files.Keys.Except(alone.Files.Keys).Single(), Is.EqualTo("/kafkachaos/jmx-exporter.yaml"));
    }

    [TestCase("/opt/zookeeper-3.9.4.jar:/opt/zookeeper-prometheus-metrics-3.9.4.jar", 3)]
    [TestCase("/opt/zookeeper-3.9.4.jar", 0)]
    [Platform(Exclude = "Win")]
    public async Task AMemberGetsItsProviderOnlyWhereItsImageHasIt(string jars, int lines)
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-provider-").FullName;
        try
        {
            var (list, settings) = (Path.Combine(folder, "classpath.args"), Path.Combine(folder, "zoo.cfg"));
            await File.WriteAllTextAsync(list, $"-cp\n{jars}\n");
            var alone = new NodeConfiguration(new Dictionary<string, string> { [settings] = "tickTime=500\n" }, ["true", settings]);
            var watched = NodeMetrics.Added(alone, NodeKind.ZooKeeper, NodeImage.Built(NodeKind.ZooKeeper, "3.9.4") with { ClassPath = [$"@{list}"] });
            // A node that is started again keeps its file.
            for (var start = 0; start < 2; start++)
            {
                using var shell = Process.Start(new ProcessStartInfo("sh", ["-c", $"set -e; printf '' >>{settings}; {watched.Then}"]))!;
                await shell.WaitForExitAsync();
                Assert.That(shell.ExitCode, Is.Zero);
            }

            Assert.That((await File.ReadAllLinesAsync(settings)).Count(line => line.StartsWith("metricsProvider.", StringComparison.Ordinal)), Is.EqualTo(lines));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Test]
    public async Task AnExporterThatIsNotThePublishedOneIsRefused()
    {
        var folder = Directory.CreateTempSubdirectory("kafkachaos-exporter-").FullName;
        try
        {
            await File.WriteAllTextAsync(Path.Combine(folder, "jmx_prometheus_javaagent-1.0.1.jar"), "another");
            var refused = await Assert.ThrowsAsync<EnvironmentException>(() => new JmxExporter(folder).GetAsync(_ => { }, CancellationToken.None));
            Assert.That(refused!.Message, Does.Contain("not the one that was published").And.Contain(JmxExporter.Sum));
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [TestCase("3.6.4", "zookeeper-prometheus-metrics-3.6.4.jar", true)]
    [TestCase("3.6.4", "zookeeper-3.6.4.jar", false)]
    [TestCase("3.5.10", "zookeeper-3.5.10.jar", true)]
    [Platform(Exclude = "Win")]
    [Slow]
    public async Task TeamsProvider_InARehearsal_IsLeftOutOnlyIfTheReleaseWouldMissItsJar(string version, string jar, bool isKept)
    {
        const string Line = "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider";
        var topology = new Commands.TeamEnsemble(Line) { Version = version }.Rehearsal().Required.Topology;
        var folder = Directory.CreateTempSubdirectory("kafkachaos-provider-").FullName;
        try
        {
            var image = NodeImage.Built(NodeKind.ZooKeeper, version) with { ClassPath = ["@classpath.args"] };
            var node = NodeConfiguration.Of(topology.Nodes[0], topology, image, "10.1.2.3");
            await File.WriteAllTextAsync(Path.Combine(folder, "classpath.args"), jar);
            await File.WriteAllTextAsync(Path.Combine(folder, "zoo.cfg"), node.Files[NodeConfiguration.ZooKeeperFile]);

            var start = node.Then.Replace(NodeConfiguration.ZooKeeperFile, "zoo.cfg", StringComparison.Ordinal);
            var output = await Bash.RunAsync(folder, $"{start}cat zoo.cfg");

            Assert.That(output, isKept ? Does.Contain(Line) : Does.Not.Contain(Line).And.Contain(NodeMetrics.NoProviderLine));
            Assert.That(topology.Rehearsal!.Missing, Is.Empty);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
