using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The claim, the check before each fault, and outages that no step caused.</summary>
public sealed class OneExperimentTests : HealingFixture
{
    [Test]
    public async Task Claim_TwoRunsFindItEmpty_BelongsToOne()
    {
        var bothHaveRead = new TaskCompletionSource();
        var writers = 0;
        Admin.BeforeAppend = () =>
        {
            if (Interlocked.Increment(ref writers) == 2)
            {
                bothHaveRead.SetResult();
            }

            return bothHaveRead.Task;
        };

        var owners = await Task.WhenAll(ClaimAsync("first"), ClaimAsync("second"));

        Assert.That(writers, Is.EqualTo(2));
        Assert.That(owners[0].Run, Is.EqualTo(owners[1].Run));
    }

    [Test]
    public async Task Run_AnotherHasTheClaim_IsRefusedAndLeavesIt()
    {
        await ClaimAsync("other");

        Assert.That(
            () => OpenAsync(),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("run other claimed it").And.Message.Contains(" heal test.yaml"));
        await new ClusterClaim(Admin).ReleaseAsync(Run);

        Assert.That((await new ClusterClaim(Admin).ReadAsync())!.Run, Is.EqualTo("other"));
    }

    [Test]
    public async Task Fault_WhileAReplicaCatchesUp_WaitsForIt()
    {
        var (_, cluster) = await OpenAsync();
        var pollsLeft = 3;
        Admin.IsBehind = broker => broker == 2 && pollsLeft-- > 0;

        await cluster.ReadyAsync(Fault.Stop, [cluster.Named("kafka-1")], CancellationToken.None);

        Assert.That(pollsLeft, Is.Negative);
    }

    [Test, Slow]
    public async Task Fault_AnotherBrokerIsGoneButStillListed_IsRefused()
    {
        var (_, cluster) = await OpenAsync(FakeClusterAdmin.Times with { Node = TimeSpan.FromSeconds(3) });
        Admin.HasSession = _ => true;
        Control.Crash("kafka-2");

        Assert.That(
            () => cluster.ReadyAsync(Fault.Kill, [cluster.Named("kafka-1")], CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("did not break kafka-1"));
    }

    [Test]
    public async Task Fault_OnlyTheRunsOwnNodeIsDown_IsAllowed()
    {
        var (_, cluster) = await OpenAsync();
        await cluster.Named("kafka-1").KillAsync(CancellationToken.None);

        Assert.That(() => cluster.ReadyAsync(Fault.Kill, [cluster.Named("kafka-2")], CancellationToken.None), Throws.Nothing);
    }

    [Test]
    public async Task Fault_BeforeEach_HasAllUnbrokenNodesIdentifiedByTheRunsTopic()
    {
        var (_, cluster) = await OpenAsync();
        List<string> asked = [];
        Control.Identifying = (nodes, identity) =>
        {
            asked.Add($"{string.Join(' ', nodes)} by {identity.Topic}");
            return Task.CompletedTask;
        };

        await cluster.ReadyAsync(Fault.Kill, [cluster.Named("kafka-1")], CancellationToken.None);
        await cluster.Named("kafka-1").KillAsync(CancellationToken.None);
        await cluster.ReadyAsync(Fault.Kill, [cluster.Named("kafka-2")], CancellationToken.None);

        Assert.That(asked, Is.EqualTo((string[])[$"kafka-1 kafka-2 kafka-3 by {Topic}", $"kafka-2 kafka-3 by {Topic}"]));
    }

    [Test]
    public async Task Fault_TheClaimWasRemoved_IsRefused()
    {
        var (_, cluster) = await OpenAsync();
        await Admin.DeleteAsync([ClusterClaim.Topic]);

        Assert.That(
            () => cluster.ReadyAsync(Fault.Kill, [cluster.Named("kafka-1")], CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("Somebody removed"));
    }

    [Test]
    public async Task Experiment_ANodeRestartedWithoutAStep_DoesNotComplete()
    {
        var (platform, _) = await OpenAsync();
        Recorder.Record(Exit("kafka-2", 0));
        Recorder.Record(new NodeProcess("kafka-2", ProcessChange.Started, "accepts connections") { At = Recorder.Now });

        Assert.That(
            () => platform.GuardAsync(_ => Task.CompletedTask, CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("no step caused").And.Message.Contains("kafka-2 refuses"));
    }

    [TestCase("kafka-1", 12, null)]
    [TestCase("kafka-1", 21, "kafka-1 refuses connections")]
    [TestCase("kafka-2", 12, "kafka-2 refuses connections")]
    public void Exit_DuringARollingRestart_IsExplainedOnlyForTheNodeThatIsDown(string node, double at, string? outage)
    {
        var watch = AfterRestartOfFirstBroker();
        watch.Add(Exit(node, at));
        Assert.That(watch.Find(TimeSpan.FromSeconds(60)), Is.EqualTo(outage));
    }

    [TestCase(1, 25, 30, null)]
    [TestCase(1, 40, 45, "kafka-1 was dropped from the cluster")]
    [TestCase(2, 25, 25.5, null)]
    [TestCase(2, 25, 27, "kafka-2 was dropped from the cluster")]
    public void Broker_IsUnlistedForAWhile_IsAnOutageUnlessAFaultExplainsIt(int broker, double from, double to, string? outage)
    {
        var watch = AfterRestartOfFirstBroker();
        watch.Add(new BrokerRegistration(broker, TimeSpan.Zero, false, null) { At = TimeSpan.FromSeconds(from) });
        watch.Add(new BrokerRegistration(broker, TimeSpan.Zero, true, null) { At = TimeSpan.FromSeconds(to) });
        Assert.That(watch.Find(TimeSpan.FromSeconds(60)), Is.EqualTo(outage));
    }

    [TestCase(10.2, null)]
    [TestCase(12, "zookeeper-a-1 refuses connections")]
    public void ZooKeeper_DropsConnections_IsAnOutageOnlyIfThatLasts(double back, string? outage)
    {
        var zooKeeper = Scenario.Topology.Nodes[0] with { Name = "zookeeper-a-1", Kind = NodeKind.ZooKeeper, Role = NodeRole.Voter };
        var watch = new OutageWatch(Scenario.Topology with { Nodes = [zooKeeper] }, TimeSpan.Zero);
        watch.Add(Exit(zooKeeper.Name, 10));
        watch.Add(new NodeProcess(zooKeeper.Name, ProcessChange.Started, "accepts connections") { At = TimeSpan.FromSeconds(back) });
        Assert.That(watch.Find(TimeSpan.FromSeconds(60)), Is.EqualTo(outage));
    }

    // The broker is down from 10 s to 20 s.
    private static OutageWatch AfterRestartOfFirstBroker()
    {
        var watch = new OutageWatch(Scenario.Topology, TimeSpan.FromSeconds(18));
        var (from, to) = (TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(20));
        watch.Add(new FaultRequested(0, Fault.Restart, ["kafka-1", "kafka-2"], "", "") { At = from });
        watch.Add(new FaultRequested(0, Fault.Stop, ["kafka-1"], "", "") { At = from });
        watch.Add(new FaultApplied(0, Fault.Start, "kafka-1", to, to, to, "") { At = to });
        return watch;
    }

    private static NodeProcess Exit(string node, double at) =>
        new(node, ProcessChange.Exited, "refuses connections") { At = TimeSpan.FromSeconds(at) };

    private Task<ClaimOwner> ClaimAsync(string run) =>
        new ClusterClaim(Admin).TakeAsync(
            new(run, "machine", "folder", DateTimeOffset.UtcNow), Scenario.Topology.Topics[0], CancellationToken.None);
}
