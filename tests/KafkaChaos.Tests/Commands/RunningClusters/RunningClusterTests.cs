using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>A cluster that somebody else runs, of which some nodes may be broken: whatever happens, they are healed, and the others are left alone.</summary>
public sealed class RunningClusterTests
{
    private const string Text = """
        question: Does it live?
        topology:
          unknown: [voters]
          zones: { a: { nodes: { kafka-a: { is: kafka, id: 1 } } }, b: { nodes: { kafka-b: { is: kafka, id: 2 } } }, c: { kafka: [3] } }
          kafka: { version: 3.9.2, metadata: kraft }
          topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        load: { rate: 10/s, acks: all }
        steps: [{ after: 1s, kill: { node: kafka-a } }]
        """;

    private readonly ConcurrentQueue<string> _said = [];
    private PaperControl _control = new();
    private string _folder = "";
    private RunningPlatform? _platform;

    private static readonly NetworkRuleSet Everybody = new(0, new FaultOptions.Isolation(Peers.All, Direction.Both));

    private static readonly Scenario Scenario = ScenarioReader.ReadWatched(Text, "test.yaml").Required;

    [SetUp]
    public void Begin() => (_control, _folder) = (new(), Directory.CreateTempSubdirectory("kafkachaos-").FullName);

    [TearDown]
    public async Task End()
    {
        await (_platform?.DisposeAsync() ?? ValueTask.CompletedTask);
        _control.Dispose();
        _said.Clear();
        Directory.Delete(_folder, recursive: true);
    }

    [Test]
    public async Task ANodeIsSeenToGoAndToComeBack()
    {
        var (_, cluster) = await OpenAsync();
        var node = cluster.Named("kafka-a");
        Assert.That(await node.StateAsync(CancellationToken.None), Has.Property("Running").True);
        var before = DateTimeOffset.UtcNow;
        await node.KillAsync(CancellationToken.None);
        var state = await node.StateAsync(CancellationToken.None);
        Assert.That((state.Running, state.End, state.Finished), Is.EqualTo((false, "it refuses connections", state.Finished)));
        Assert.That(state.Finished, Is.InRange(before, DateTimeOffset.UtcNow));
        Assert.That(cluster.Down.Select(one => one.Name), Is.EqualTo((string[])["kafka-a"]));
        await node.StartAsync(CancellationToken.None);
        Assert.That(await node.StateAsync(CancellationToken.None), Has.Property("Running").True);
        Assert.That(cluster.Down, Is.Empty);
    }

    [Test]
    public async Task ANodeThatIsNotListedIsNeverTouched()
    {
        var (_, cluster) = await OpenAsync();
        var other = cluster.Named("kafka-3");
        Assert.That(cluster.Objection(Fault.Kill, [other]), Does.Contain("kafka-3 isn't listed under nodes"));
        foreach (var act in new[] { other.KillAsync, (token) => other.StopAsync(TimeSpan.Zero, token), other.PauseAsync, other.StartAsync })
        {
            Assert.That(() => act(CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("doesn't touch kafka-3"));
        }

        Assert.That(_control.Asked, Is.Empty);
    }

    [Test]
    public async Task WhatIsBrokenWhenARunEndsIsHealed()
    {
        var (platform, cluster) = await OpenAsync();
        await cluster.Named("kafka-a").KillAsync(CancellationToken.None);
        _control.Refused.Add("stop kafka-b");
        _control.Crash("kafka-b");
        Assert.That(() => cluster.Named("kafka-b").StopAsync(TimeSpan.FromSeconds(1), CancellationToken.None), Throws.TypeOf<EnvironmentException>());
        await platform.EndFaultsAsync(CancellationToken.None);
        Assert.That(_control.Asked.Skip(2), Is.EquivalentTo((string[])["start kafka-a", "start kafka-b"]), "also the one whose stop reported a failure");
        Assert.That(cluster.Down, Is.Empty);
        await platform.EndFaultsAsync(CancellationToken.None);
        Assert.That(_control.Asked, Has.Count.EqualTo(4), "once");
    }

    [Test]
    public async Task WhatCannotBeHealedIsToldWithTheCommandThatDoesIt()
    {
        var (platform, cluster) = await OpenAsync();
        await cluster.Named("kafka-a").KillAsync(CancellationToken.None);
        _control.Refused.Add("start kafka-a");
        await platform.EndFaultsAsync(CancellationToken.None);
        Assert.That(_said, Has.Some.Contains("kafka-a COULD NOT BE HEALED").And.Some.Contains("do start kafka-a"));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_folder, "heal.txt")), Is.EqualTo("do start kafka-a\ndo start kafka-b\n"));
        Assert.That(await platform.CloseAsync(false, CancellationToken.None), Is.EqualTo((string[])["node kafka-a"]));
        Assert.That(platform.Unhealed.Select(node => node.Command), Is.EqualTo((string[])["do start kafka-a"]));
    }

    [Test]
    public async Task NodesThatAreIsolatedTogetherAreHealedWhenARunEnds()
    {
        var (platform, cluster) = await OpenAsync(cutsOff: true);
        INode[] nodes = [cluster.Named("kafka-a"), cluster.Named("kafka-b")];
        await cluster.Network!.LayAsync(Everybody, nodes, null, CancellationToken.None);
        Assert.That(_control.Asked, Is.EqualTo((string[])["isolate kafka-a with kafka-b", "isolate kafka-b with kafka-a"]));
        Assert.That(cluster.Down.Select(node => node.Name), Is.EqualTo((string[])["kafka-a", "kafka-b"]), "they count as down");
        Assert.That((await cluster.Network.CountAsync(Everybody, nodes, CancellationToken.None)).Met.Values.Select(met => met.Dropped), Is.EqualTo((long[])[7, 7]));
        Assert.That(cluster.Objection(Fault.Kill, [nodes[0]]), Is.EqualTo("kafka-a is isolated, which has to be undone first"));
        await nodes[0].StartAsync(CancellationToken.None);
        await nodes[0].StateAsync(CancellationToken.None);
        Assert.That(cluster.Down.Count(), Is.EqualTo(2), "a start heals no network");
        await platform.EndFaultsAsync(CancellationToken.None);
        Assert.That(_control.Asked.Skip(3), Is.EquivalentTo((string[])["heal kafka-a", "heal kafka-b"]));
        Assert.That(cluster.Down, Is.Empty);
    }

    [Test]
    public async Task ANodeThatSomebodyElseConnectedAgainIsNoEvidence()
    {
        var (_, cluster) = await OpenAsync(cutsOff: true);
        var node = cluster.Named("kafka-a");
        await cluster.Network!.LayAsync(Everybody, [node], null, CancellationToken.None);
        Assert.That(await cluster.Network.LiftAsync(0, node, CancellationToken.None), Has.Property("Dropped").EqualTo(7));
        Assert.That((await cluster.Network.FindRemainsAsync(0, [node], CancellationToken.None)).Remains[node], Is.Empty);
        await cluster.Network.LayAsync(Everybody, [node], null, CancellationToken.None);
        _control.Cut.Clear();
        Assert.That(() => cluster.Network.LiftAsync(0, node, CancellationToken.None), Throws.TypeOf<EnvironmentException>().With.Message.Contains("kafka-a was connected again before it was healed"));
        Assert.That(cluster.Down, Is.Empty, "it is healed all the same");
    }

    [Test]
    public async Task TheSilenceOfAnIsolatedNodeIsNoEndOfItsProcess()
    {
        var (_, cluster) = await OpenAsync();
        var (node, told, looks, isIsolated) = (cluster.Named("kafka-a"), new List<ProcessEvent>(), 0, true);
        using var stop = new CancellationTokenSource();
        await node.KillAsync(CancellationToken.None);
        var following = new NodeConnection(node, () =>
        {
            looks++;
            return isIsolated;
        }, told.Add).FollowAsync(stop.Token);
        await Wait.UntilAsync("several connections to be refused", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(looks > 4, "")), CancellationToken.None);
        Assert.That(told, Is.Empty);
        isIsolated = false;
        await Wait.UntilAsync("the end to be told", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(told.Count > 0, "")), CancellationToken.None);
        await stop.CancelAsync();
        await following;
    }

    [Test]
    public async Task TheCommandsThatHealNetworksAreWrittenWhereAStepIsolates()
    {
        await OpenAsync(cutsOff: true, Text.Replace("kill", "isolate", StringComparison.Ordinal));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_folder, "heal.txt")), Is.EqualTo("do start kafka-a\ndo start kafka-b\ndo heal kafka-a\ndo heal kafka-b\n"));
    }

    [Test]
    public async Task TheCommandsThatResumeNodesAreWrittenWhereAStepPauses()
    {
        _control = new() { Faults = new HashSet<Fault> { Fault.Start, Fault.Pause, Fault.Resume } };
        await OpenAsync(text: Text.Replace("kill", "pause", StringComparison.Ordinal).Replace("start", "resume", StringComparison.Ordinal));
        Assert.That(await File.ReadAllTextAsync(Path.Combine(_folder, "heal.txt")), Is.EqualTo("do start kafka-a\ndo start kafka-b\ndo resume kafka-a\ndo resume kafka-b\n"));
    }

    [Test, Slow]
    public async Task AnExperimentThatNobodyCanSeeAnyMoreIsEnded()
    {
        // Its address for clients is one at which nobody listens.
        var (_, cluster) = await OpenAsync();
        var wasEnded = false;
        Assert.That(
            () => DamageWatch.WhileItBearsAsync(cluster, TimeSpan.FromSeconds(1), async token =>
            {
                await Task.Delay(Timeout.Infinite, token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                wasEnded = true;
            }, CancellationToken.None),
            Throws.TypeOf<EnvironmentException>().With.Message.Contains("worse off than the steps explain").And.Message.Contains("no broker answers"));
        Assert.That(wasEnded, Is.True, "before anybody heals");
    }

    [Test]
    public async Task AnExperimentThatEndsByItselfIsLeftAlone()
    {
        var (_, cluster) = await OpenAsync();
        await DamageWatch.WhileItBearsAsync(cluster, TimeSpan.FromMinutes(1), _ => Task.CompletedTask, CancellationToken.None);
        Assert.That(() => DamageWatch.WhileItBearsAsync(cluster, TimeSpan.FromMinutes(1), _ => throw new InvalidOperationException("a mistake"), CancellationToken.None), Throws.InvalidOperationException);
    }

    private async Task<(RunningPlatform Platform, RunningCluster Cluster)> OpenAsync(bool cutsOff = false, string text = Text)
    {
        _control = cutsOff ? new() { Faults = new HashSet<Fault> { Fault.Kill, Fault.Start, Fault.Isolate, Fault.Heal } } : _control;
        var endpoints = Scenario.Topology.Nodes.ToDictionary(node => node.Name, node => _control.Run(node.Name));
        ControlledNode[] nodes = [new("kafka-a", NodeKind.Kafka, 1, "a", "kafka"), new("kafka-b", NodeKind.Kafka, 2, "b", "kafka")];
        var safeguards = new Safeguards(new FakeClusterAdmin(Scenario.Topology, endpoints), "test.yaml", text) { Times = FakeClusterAdmin.Times };
        var platform = _platform = new RunningPlatform(new("0badcafe", "127.0.0.1:1", endpoints, safeguards) { Breaking = new(_control, nodes, 2) }, _said.Enqueue);
        await using var recorder = new Recorder(Path.Combine(_folder, "history.jsonl"));
        return (platform, (RunningCluster)await platform.OpenAsync(ScenarioReader.ReadWatched(text, "test.yaml").Required, new(Path.Combine(_folder, "configuration"), Path.Combine(_folder, "watcher.log")), recorder, CancellationToken.None));
    }
}
