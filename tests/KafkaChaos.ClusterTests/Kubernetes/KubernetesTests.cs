using System.Runtime.Versioning;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Pods of a real Kubernetes cluster, which wasn't prepared for KafkaChaos, and loses a zone to it.</summary>
[OnlyWithAll]
[SupportedOSPlatform("linux")]
public sealed partial class KubernetesTests : ClusterTest
{
    [Test]
    public async Task ItLosesAZoneAndGetsItsVerdict()
    {
        string folder;
        await using (var kubernetes = await OwnKubernetes.StartAsync(Engine, await RightsAsync()))
        {
            folder = kubernetes.Folder;
            var broken = await BreakAsync(kubernetes);
            await IsWellAsync(kubernetes);

            // What is broken when somebody has enough of it is healed at once.
            Directory.Delete(RunFolder, recursive: true);
            using var tool = ToolProcess.StartWithin(kubernetes.Inside, null, "run", Scenario(Text("{ after: 10m, start: { zone: a } }")), "--yes", "--runs", Runs);
            await InEffectAsync(tool, 0);
            tool.Signal(Signal.Interrupt);
            Assert.That(await tool.ExitAsync(), Is.EqualTo(130), tool.Output);
            Assert.That(tool.Output, Does.Contain($"healing {broken}").And.Not.Contain("COULD NOT BE HEALED"));
            await IsWellAsync(kubernetes);
        }

        Assert.That(Directory.Exists(folder), Is.False);
    }

    [Test]
    public async Task Run_PodsOnlyResembleItsNodes_TouchesNoneOfThem()
    {
        var lookalikes = Path.Combine(ToolProcess.Home, "tests", "KafkaChaos.ClusterTests", "Kubernetes", "lookalikes.yaml");
        var resources = $"{await RightsAsync()}---\n{await File.ReadAllTextAsync(lookalikes)}";
        await using var kubernetes = await OwnKubernetes.StartAsync(Engine, resources);
        await kubernetes.AskAsync("wait", "pods", "--all", "--for", "condition=Ready", "--timeout", "3m");
        var before = await PodsAsync();
        (string Cluster, string Seen)[] cases =
        [
            (OfKRaft("zookeeper-6"), "no process in it that has a log directory"),
            (OfKRaft("legacy-7"), "it runs node 0 of cluster"),
            (OfKRaft("kafka-1"), "it runs node 1 of cluster"),
            (OfKRaft("twin-4"), "another cluster with the same id"),
            (OfZooKeeper("zookeeper-6"), "doesn't count the requests"),
        ];

        foreach (var (cluster, seen) in cases)
        {
            var (code, output) = await RestartAsync(cluster, times: 1);
            Assert.That(await PodsAsync(), Is.EqualTo(before), output);
            Assert.That(code, Is.AnyOf(2, 3), output);
            var unwrapped = string.Join(' ', output.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries));
            Assert.That(unwrapped, Does.Contain("is not proved").And.Contain(seen));
        }

        // The second restart hits a pod that has replaced the first one.
        var (_, restarted) = await RestartAsync(OfZooKeeper("zookeeper-5"), times: 2);
        var history = (await RecordedRun.ReadAsync(Directory.GetDirectories(Runs).Max()!, CancellationToken.None)).History;
        Assert.That(history.Of<FaultApplied>().Count(applied => applied.Fault == Fault.Kill), Is.EqualTo(2), restarted);
        Assert.That((await PodsAsync()).Except(before), Has.Exactly(1).Items.And.All.StartsWith("zookeeper-5="));

        static string OfKRaft(string pod) => $$"""bootstrap: kafka-0:9092, nodes: { target: { zone: a, id: 0, host: {{pod}} } }""";

        static string OfZooKeeper(string pod) => $$"""
            bootstrap: 10.90.0.17:9092, zookeeper: 10.90.0.15:2181, nodes: { legacy-7: { zone: b, id: 0 },
                target: { zone: a, host: {{pod}}, zookeeper: 10.90.0.15:2181 } }
            """;

        async Task<string[]> PodsAsync() =>
            (await kubernetes.AskAsync("get", "pods", "--output", "jsonpath={range .items[*]}{.metadata.name}={.metadata.uid} {end}"))
                .Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

        Task<(int Code, string Output)> RestartAsync(string cluster, int times)
        {
            var file = Scenario($$"""
                question: Does staging survive a restart?
                cluster: { kubernetes: { namespace: kafka, context: staging }, {{cluster}} }
                load: { rate: 10/s }
                steps: [{{string.Join(", ", Enumerable.Repeat("{ after: 1s, hard-restart: { node: target } }", times))}}]
                """);
            return ToolProcess.RunWithinAsync(kubernetes.Inside, "run", file, "--yes", "--runs", Runs);
        }
    }

    /// <returns>The broker in the zone that was lost.</returns>
    private async Task<string> BreakAsync(OwnKubernetes kubernetes)
    {
        var steps = "{ after: 20s, start: { zone: a } }\n  - { after: 3s, pause: { zone: b } }\n  - { after: 20s, resume: { zone: b } }";
        var said = await PassesAsync(() => ToolProcess.RunWithinAsync(kubernetes.Inside, "run", Scenario(Text(steps)), "--yes", "--runs", Runs));
        Assert.That(said, Does.Contain("Kubernetes with Chaos Mesh").And.Contain("KafkaChaos removed its topic"));
        var history = (await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).History;
        foreach (var struck in history.Of<FaultApplied>().Where(one => one.Fault is Fault.Kill or Fault.Pause))
        {
            Assert.That(history.Of<BrokerRegistration>().Any(one => !one.Registered && $"kafka-{one.Broker}" == struck.Node && one.At > struck.Sent), Is.True, $"the cluster itself said that {struck.Node} was gone");
        }

        return history.Of<FaultApplied>().Single(one => one.Fault == Fault.Kill).Node;
    }

    private static async Task IsWellAsync(OwnKubernetes kubernetes)
    {
        await kubernetes.AskAsync("rollout", "status", "statefulset/kafka", "--timeout", "1m");
        Assert.That(await kubernetes.AskAsync("get", "podchaos,networkchaos", "--output", "name"), Is.Empty);
    }

    // Those that the manual tells its readers to give.
    private static async Task<string> RightsAsync() =>
        Resources().Matches(await File.ReadAllTextAsync(Path.Combine(ToolProcess.Home, "docs", "cluster-files.md"))).Select(block => block.Groups[1].Value).Single(text => text.Contains("kind: Role\n", StringComparison.Ordinal));

    private static string Text(string undo) => $$"""
        question: Does staging survive the loss of a zone?
        cluster:
          bootstrap: [kafka-0:9092, kafka-1:9092]
          kubernetes: { namespace: kafka, context: staging, selector: app=kafka }
        load: { rate: 30/s, acks: all }
        steps:
          - { after: 5s, kill: { zone: a } }
          - {{undo}}
        """;

    [GeneratedRegex("```yaml\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Resources();
}
