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
