using DotNet.Testcontainers.Configurations;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>What tests do to their cluster beside what they should: none of it leaves anything behind.</summary>
public sealed class TestClusterTests : ClusterTest
{
    internal const string ThreeMembers = """
        zones:
          a: { zookeeper: 1 }
          b: { zookeeper: 1 }
          c: { zookeeper: 1 }
        zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
        """;

    private TestClusterOptions Options => new() { Runs = Runs, Progress = TestContext.Out };

    private Task<TestCluster> StartAsync(CancellationToken token = default) =>
        TestCluster.StartAsync(TestLayout.Parse(ThreeMembers), Options, token);

    [Test]
    public async Task AFaultThatCannotBeIsRefusedAndOneThatNobodyUndidIsUndone()
    {
        await using var cluster = await StartAsync();
        Assert.That(async () => await cluster.BreakAsync(Fault.Migrate, Target.Zone("a")), Throws.InvalidOperationException.With.Message.Contains("Migrate wasn't named at the start"));
        Assert.That(async () => await cluster.BreakAsync(Fault.Kill, Target.Zone("d")), Throws.TypeOf<ScenarioException>().With.Message.Contains("unknown zone; given d"));
        await cluster.BreakAsync(Fault.Kill, Target.Zone("a"));
        Assert.That(async () => await cluster.BreakAsync(Fault.Kill, Target.Zone("a")), Throws.TypeOf<ScenarioException>().With.Message.Contains("down since an earlier step"));

        var judgement = await cluster.JudgeAsync();
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed), judgement.ToString());
        Assert.That(await cluster.JudgeAsync(), Is.EqualTo(judgement), "asked again");
        Assert.That(async () => await cluster.BreakAsync(Fault.Kill, Target.Zone("b")), Throws.InvalidOperationException.With.Message.Contains("JudgeAsync has ended this run"));
        await NothingIsLeftAsync(judgement.Run);

        var again = (await RecordedRun.ReadAsync(cluster.Folder, CancellationToken.None)).Judge();
        Assert.That(again.Verdict, Is.EqualTo(Verdict.Passed), again.ToString());
    }

    [Test]
    public async Task OneCluster_ThroughRefusalsAndResets_GivesEachPartItsOwnResults()
    {
        await using var cluster = await TestCluster.StartAsync(TestLayout.Parse(ThreeMembers), Options);
        Assert.That(TestcontainersSettings.ResourceReaperEnabled);
        Assert.That(TestcontainersSettings.WaitStrategyInterval, Is.Null);

        var leader = await cluster.KillAsync(The.QuorumLeader);
        Assert.That(() => cluster.BreakAsync(Fault.Start, The.Zone("a", "b", "c")), Throws.TypeOf<ScenarioException>());
        var successor = await cluster.WaitForNewLeaderAsync(The.QuorumLeader, leader.Nodes[0]);
        Assert.That(() => cluster.WaitAsync(Until.AllVotersJoined, TimeSpan.FromSeconds(1)), Throws.TypeOf<TimeoutException>());
        await leader.UndoAsync();
        await leader.UndoAsync();
        var first = await cluster.ResetAsync();
        await cluster.KillAsync(The.Node(leader.Nodes));
        Assert.That(() => cluster.WaitForNewLeaderAsync(The.QuorumLeader, leader.Nodes[0]), Throws.ArgumentException);
        var open = (await cluster.GetStateAsync()).Faults.Single();
        var second = await cluster.ResetAsync();
        var idle = await cluster.ResetAsync();

        // These don't depend on the verdict, which a busy machine may leave open.
        Assert.That(first.Trial!.QuorumOutcomes.Single().Successor?.Node, Is.EqualTo(successor));
        Assert.That(second.Trial!.QuorumOutcomes.Single() is { HitLeader: false, Survived: true }, $"{second}");
        Assert.That(second.Trial!.Faults.Steps.Select(action => action.Step), Is.EqualTo([0, 1]));
        Assert.That(open.Step, Is.EqualTo(1));
        Assert.That(StaleClaim.All(idle.Trial!), Is.Empty);
        Assert.That(() => idle.Quorum, Throws.InvalidOperationException);

        var (_, again) = await ToolProcess.RunAsync("check", Path.Combine(cluster.Folder, "reset-2"), "--format", "json");
        Assert.That(again.Trim(), Is.EqualTo(Reports.VerdictFile.Of([second]).Trim()));
    }

    [Test]
    public async Task OwnContainer_InTheNetwork_ReachesZooKeeperAndOutlivesTheCluster()
    {
        await using var cluster = await StartAsync();
        await using var own = new DotNet.Testcontainers.Builders.ContainerBuilder(AgentImage.Name)
            .WithDockerEndpoint(Engine.Access)
            .WithNetwork(cluster.Network)
            .WithEntrypoint("sleep", "600")
            .WithCleanUp(false)
            .Build();
        try
        {
            await own.StartAsync();
            var server = cluster.NetworkZooKeeper.Split(',')[0].Replace(':', '/');
            var answer = await own.ExecAsync(["bash", "-c", $"exec 3<>/dev/tcp/{server}; echo srvr >&3; cat <&3"]);
            await cluster.DisposeAsync();

            Assert.That(answer.Stdout, Does.Contain("Mode: "), answer.Stderr);
            await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder));
            Assert.That((await own.ExecAsync(["true"])).ExitCode, Is.Zero);
        }
        finally
        {
            await Engine.RemoveAsync(own.Id);
        }
    }

    [Test]
    public async Task Program_KilledWithAllItsChildren_LeavesNothing()
    {
        using var holder = await HeldCluster.StartAsync(Scenario(ThreeMembers), Runs);

        holder.Kill(entireProcessTree: true);

        await Wait.UntilAsync("the run to be removed and judged", TimeSpan.FromMinutes(2), PollAsync, CancellationToken.None);
        await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder));

        Task<Look> PollAsync(CancellationToken token) =>
            Task.FromResult(new Look(!Platforms.IsAlive(ScenarioTests.RunOf(RunFolder)), "it goes on"));
    }

    [Test, OnlyWithAll]
    public async Task Program_StoppedAsAtABreakpoint_KeepsItsClusterAndPasses()
    {
        using var holder = await HeldCluster.StartAsync(Scenario(ThreeMembers), Runs);

        await Command.TryAsync("", "/", "sh", "-c", $"kill -STOP {holder.Id}; sleep 40; kill -CONT {holder.Id}");
        await holder.StandardInput.WriteLineAsync();

        Assert.That(await holder.StandardOutput.ReadToEndAsync(), Does.StartWith("Passed: "));
    }

    [Test, OnlyWithAll]
    public async Task Twins_ASiteLosesPower_ShowWhatTheLayoutsTopicsSuffer()
    {
        var layout = new TestLayoutBuilder()
            .WithName("session-with-twins")
            .WithZone("a", site: "east", voters: 1, brokers: 1)
            .WithZone("c", site: "west", voters: 1, brokers: 2)
            .WithZone("w", site: "far", voters: 1)
            .WithZooKeeperSetting("tickTime", "500")
            .WithKafkaSetting("zookeeper.session.timeout.ms", "6000")
            .WithTopic("orders", partitions: 1, replicas: 2, minInSyncReplicas: 2)
            .WithTopic("scratch", [["kafka-a-1"]], minInSyncReplicas: 1)
            .WithTopic("western", [["kafka-c-1", "kafka-c-2"]], minInSyncReplicas: 2)
            .Build();
        await using var cluster = await TestCluster.StartAsync(layout, Options);
        using (var admin = new Confluent.Kafka.AdminClientBuilder([new("bootstrap.servers", cluster.Bootstrap)]).Build())
        {
            await admin.CreateTopicsAsync(
            [
                new() { Name = "strict", NumPartitions = 1, ReplicationFactor = 3, Configs = new() { ["min.insync.replicas"] = "3" } },
                new() { Name = "sound", NumPartitions = 1, ReplicationFactor = 3 },
            ]);
        }

        var state = await cluster.WaitAsync(now => now.Partition("strict", 0).Leader is not null);
        await cluster.PowerOffAsync(The.Site("east"));
        var first = await cluster.ResetAsync();
        await cluster.KillAsync(The.Site("far"));
        var second = await cluster.ResetAsync();
        var whole = await cluster.JudgeAsync();

        Assert.That(state.Partition("kafkachaos-twin-of-orders", 0).Replicas, Is.EqualTo(state.Partition("orders", 0).Replicas));
        Assert.That(first.Outage, Does.Contain("scratch and orders").And.Not.Contain("western"), $"{first}");
        Assert.That(first.Producer.StoppedUntilUndo);
        Assert.That(first.NotChecked, Has.One.StartsWith("A fault left strict too few replicas"));
        Assert.That(second.NotChecked, Has.None.Contains("strict"));
        Assert.That(first.Records.Lost, Is.Positive.And.EqualTo(whole.Records.Lost));
        Assert.That(second is { Outage: null, Records.Lost: 0 }, $"{second}");
        Assert.That((first.Verdict, second.Verdict, whole.Verdict), Is.EqualTo((Verdict.Failed, Verdict.Passed, Verdict.Failed)));
    }

    [Test]
    public async Task ATestThatThrowsLeavesNothingBehind()
    {
        var folder = "";
        async Task TestAsync()
        {
            await using var cluster = await StartAsync();
            folder = cluster.Folder;
            await cluster.BreakAsync(Fault.Pause, Target.Zone("a"));
            throw new InvalidDataException("the test's own");
        }

        Assert.That(TestAsync, Throws.TypeOf<InvalidDataException>());
        await NothingIsLeftAsync(ScenarioTests.RunOf(folder));
        var judgement = (await RecordedRun.ReadAsync(folder, CancellationToken.None)).Judge();
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(judgement.ToString(), Does.Contain("The test ended without a judgement"));
    }

    [Test]
    public void AStartThatIsCancelledLeavesNothingBehind()
    {
        using var cancelled = new CancellationTokenSource();
        var starting = StartAsync(cancelled.Token);
        Assert.That(async () =>
        {
            await Wait.UntilAsync("the cluster to be started", TimeSpan.FromMinutes(2), _ => Task.FromResult(new Look(Directory.GetDirectories(Runs).Length > 0, "no run folder")), CancellationToken.None);
            await cancelled.CancelAsync();
            await starting;
        }, Throws.InstanceOf<OperationCanceledException>());
        Assert.That(async () => await NothingIsLeftAsync(ScenarioTests.RunOf(RunFolder)), Throws.Nothing);
    }

    [TestCase(Signal.Interrupt)]
    [TestCase(Signal.Terminate)]
    [OnlyWithAll]
    public async Task AProgramThatIsEndedRemovesItsClusterFirst(Signal signal)
    {
        using var holder = await HeldCluster.StartAsync(Scenario(ThreeMembers), Runs);
        ToolProcess.Send(holder.Id, signal);
        await holder.WaitForExitAsync();

        // The fence can only go after the process.
        var left = await new Cleaner(Engine).LeftoversAsync(ScenarioTests.RunOf(RunFolder), CancellationToken.None);
        Assert.That(left, Has.All.StartsWith("container kafkachaos-fence-"));
    }
}
