using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;
using NUnit.Framework.Interfaces;

namespace KafkaChaos.ClusterTests;

/// <summary>However the tool ends, a cluster of plain processes is healthy afterward, and has none of its topics.</summary>
/// <remarks>The tests take turns on one cluster, because each must leave it as it was.</remarks>
[NonParallelizable]
public sealed partial class HealingTests : ClusterTest
{
    private const string KillForLong = "[{ after: 0s, kill: { zone: a } }, { after: 10m, start: { zone: a } }]";

    private static (MetadataMode Mode, PlainCluster Cluster)? _shared;

    public enum Stage
    {
        BeforeFault,
        DuringFault,
        AfterFault,
        WhileHealing,
    }

    private static PlainCluster Cluster => _shared!.Value.Cluster;

    private static string[] Commands => File.ReadAllLines(InCluster("commands.log"));

    [OneTimeTearDown]
    public static async Task RemoveCluster()
    {
        await (_shared?.Cluster.DisposeAsync() ?? ValueTask.CompletedTask);
        _shared = null;
    }

    [TearDown]
    public async Task RemoveClusterIfFailed()
    {
        if (TestContext.CurrentContext.Result.Outcome.Status == TestStatus.Failed)
        {
            await RemoveCluster();
        }
    }

    [Test]
    public Task Run_KilledDuringAFault_IsHealedByItsWatcher() => EndAsync(MetadataMode.ZooKeeper, Stage.DuringFault, Signal.Kill);

    [Test, OnlyWithAll]
    public Task Run_OnKRaftEndedBySignal_LeavesAHealthyCluster([Values] Stage stage, [Values] Signal signal) =>
        EndAsync(MetadataMode.KRaft, stage, signal);

    // What a signal does is the same in both modes.
    [Test, OnlyWithAll]
    public Task Run_OnZooKeeperEndedByCtrlC_LeavesAHealthyCluster([Values] Stage stage) =>
        EndAsync(MetadataMode.ZooKeeper, stage, Signal.Interrupt);

    [Test, OnlyWithAll]
    public async Task HardRestart_WithoutASupervisor_StartsTheBrokerOnceItsSessionHasEnded()
    {
        await UseClusterAsync();
        var steps = "[{ after: 0s, hard-restart: { node: k1 } }, { after: 0s, restart: { node: k2 } }]";

        var (code, output) = await ToolProcess.RunAsync("run", FileOf(steps), "--yes", "--runs", Runs, "--verbose");

        Assert.That(Commands, Is.EqualTo((string[])["kill k1", "start k1", "stop k2", "start k2"]), output);
        Assert.That(code, Is.AnyOf(0, 2), output);
        Assert.That(output, Does.Contain("with every step").And.Contain("KafkaChaos removed its topic"));
        TestContext.Out.WriteLine(output);
        await AssertCleanAsync();
    }

    private static string InCluster(string file) => Path.Combine(Cluster.Folder, file);

    private static async Task UseClusterAsync(MetadataMode mode = MetadataMode.ZooKeeper)
    {
        if (_shared?.Mode != mode)
        {
            await RemoveCluster();
            _shared = (mode, await PlainCluster.StartAsync(mode, "offsets.topic.num.partitions=1"));
            using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = Cluster.Bootstrap }).Build();
            await admin.CreateTopicsAsync([new() { Name = "orders", NumPartitions = 3, ReplicationFactor = 3 }]);
        }

        await File.WriteAllTextAsync(InCluster("commands.log"), "");
    }

    private static Task UntilAsync(string condition, Func<bool> holds, Func<string> seen) => Wait.UntilAsync(
        condition, TimeSpan.FromMinutes(3), _ => Task.FromResult(new Look(holds(), seen())), CancellationToken.None);

    private static async Task AssertCleanAsync()
    {
        await Cluster.WaitUntilHealthyAsync();
        await UntilAsync("the run's topics to be gone", () => OurTopics().Count == 0, () => "some are listed");

        static List<TopicMetadata> OurTopics() =>
        [
            .. Enumerable.Range(1, 3).SelectMany(broker => Cluster.Ask(broker).Topics)
                .Where(topic => topic.Topic.StartsWith(RunningPlatform.TopicPrefix, StringComparison.Ordinal)),
        ];
    }

    private static async Task HeldAsync(string verb, ToolProcess tool)
    {
        var (held, exit) = (InCluster($"held-{verb}"), tool.ExitAsync());
        await UntilAsync($"the {verb} command to begin", () => File.Exists(held) || exit.IsCompleted, () => tool.Output);
        Assert.That(held, Does.Exist, tool.Output);
    }

    private static void Hold(string verb)
    {
        File.Delete(InCluster($"held-{verb}"));
        File.WriteAllText(InCluster($"hold-{verb}"), "");
    }

    private async Task EndAsync(MetadataMode mode, Stage stage, Signal signal)
    {
        await UseClusterAsync(mode);
        var (steps, commands) = stage switch
        {
            Stage.BeforeFault => ("[{ after: 10m, kill: { zone: a } }]", Array.Empty<string>()),
            Stage.AfterFault => (
                "[{ after: 0s, pause: { zone: a } }, { after: 1s, resume: { zone: a } }, { after: 10m, kill: { zone: b } }]",
                ["pause k1", "resume k1"]),
            _ => (KillForLong, ["kill k1", "start k1"]),
        };
        using var tool = StartRun(FileOf(steps));
        await ReachAsync(stage, tool);

        tool.Signal(signal);
        File.Delete(InCluster("hold-start"));

        Assert.That(await tool.ExitAsync(), Is.EqualTo(signal == Signal.Kill ? 137 : 130), tool.Output);
        if (signal == Signal.Kill)
        {
            await HealedByWatcherAsync();
        }

        Assert.That(UndoJournal.Peek(RunFolder)?.IsClosed, Is.True, tool.Output);
        Assert.That(Commands, Is.EqualTo(commands), tool.Output);
        await AssertCleanAsync();
    }

    private async Task ReachAsync(Stage stage, ToolProcess tool)
    {
        if (stage == Stage.BeforeFault)
        {
            await WrittenAsync("history.jsonl", "\"phase\":\"load\"", tool);
            return;
        }

        await InEffectAsync(tool, stage == Stage.AfterFault ? 1 : 0);
        if (stage == Stage.WhileHealing)
        {
            Hold("start");
            tool.Signal(Signal.Interrupt);
            await HeldAsync("start", tool);
        }
    }

    private async Task HealedByWatcherAsync()
    {
        await UntilAsync("the watcher to end", () => WatcherOfRun() is null, () => Read("watcher.log"));
        Assert.That(Read("watcher.log"), Does.Contain("The cluster is healed"));
    }

    private int? WatcherOfRun()
    {
        var arguments = $"guard-cluster\0{RunFolder}\0";
        return Directory.GetDirectories("/proc")
            .Select(folder => int.TryParse(Path.GetFileName(folder), out var id) ? id : (int?)null)
            .FirstOrDefault(id => id is not null && CommandLineOf(id.Value).EndsWith(arguments, StringComparison.Ordinal));

        static string CommandLineOf(int process)
        {
            try
            {
                return File.ReadAllText($"/proc/{process}/cmdline");
            }
            catch (IOException)
            {
                return "";
            }
        }
    }

    private Task WrittenAsync(string file, string text, ToolProcess tool) =>
        UntilAsync($"{file} to say {text}", () => Read(file).Contains(text, StringComparison.Ordinal), () => tool.Output);

    private string Read(string file) =>
        Directory.GetFiles(Runs, file, SearchOption.AllDirectories) is [var path, ..] ? File.ReadAllText(path) : "";

    private string FileOf(string steps, string? section = null) => Scenario($$"""
        question: Does it survive?
        {{section ?? Cluster.Section}}
        load: { rate: 30/s, acks: all }
        steps: {{steps}}
        """);

    private ToolProcess StartRun(string file) => ToolProcess.Start("run", file, "--yes", "--runs", Runs);
}
