using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>When steps are taken, and what they wait for.</summary>
[NonParallelizable]
public sealed class NemesisTests
{
    private static readonly Target Leading = new Target.HolderOf(Role.ZooKeeperLeader);

    private PaperCluster _paper = null!;

    [SetUp]
    public void LayOut() => _paper = new PaperCluster(able: true);

    [TearDown]
    public async Task Remove() => await _paper.DisposeAsync();

    [Test]
    public async Task AStepIsNeverTakenBeforeItsTime()
    {
        var steps = Enumerable.Range(0, 20).Select(number => new Step(null, TimeSpan.FromMilliseconds(number), number % 2 == 0 ? Fault.Pause : Fault.Resume, new Target.Nodes(["zookeeper-a-1"])));
        await RunAsync(TimeSpan.Zero, [.. steps]);
        Assert.That(_paper.Recorded<FaultRequested>(), Has.Count.EqualTo(20).And.All.Matches<FaultRequested>(one => one!.At >= one.Due));
    }

    [Test]
    public async Task WhoeverLeadsIsRestartedLast()
    {
        _paper.Leader = "zookeeper-a-1";
        var step = new Step(null, TimeSpan.Zero, Fault.Restart, new Target.Nodes(["zookeeper-a-1", "zookeeper-b-1", "zookeeper-c-1"])) { Options = new FaultOptions.Replacement(Rolling.NodeByNode, false, null) };
        await RunAsync(TimeSpan.FromMinutes(1), step);
        Assert.That(_paper.Recorded<FaultRequested>()[0].Nodes, Is.EqualTo((string[])["zookeeper-b-1", "zookeeper-c-1", "zookeeper-a-1"]));
    }

    [Test]
    public async Task TheFirstStepWaitsUntilEverybodyHasWritten()
    {
        var step = new Step(null, TimeSpan.Zero, Fault.Pause, new Target.Nodes(["zookeeper-a-1"]));
        await Assert.ThrowsAsync<WaitException>(() => RunAsync(TimeSpan.FromMinutes(1), _ => Task.FromException(new WaitException("a record", TimeSpan.Zero, "none")), step));
        Assert.That(_paper.Recorded<FaultRequested>(), Is.Empty);
        await RunAsync(TimeSpan.FromMinutes(1), step);
        Assert.That(_paper.Recorded<FaultRequested>(), Has.Count.EqualTo(1));
    }

    [Test, Slow]
    public async Task ARoleThatNobodyHoldsIsLookedUpAgainUntilSomebodyDoes()
    {
        _paper.Leader = null;
        var running = RunAsync(TimeSpan.FromMinutes(1), new Step(null, TimeSpan.Zero, Fault.Pause, Leading));
        var asked = _paper.Asked;
        await Wait.UntilAsync("the role to be looked up twice", TimeSpan.FromMinutes(1), _ => Task.FromResult(new Look(_paper.Asked >= asked + 6, "")), CancellationToken.None);
        Assert.That(_paper.Recorded<FaultRequested>(), Is.Empty);
        _paper.Leader = "zookeeper-c-1";
        await running;
        Assert.That(_paper.Recorded<FaultRequested>().Single().Nodes, Is.EqualTo((string[])["zookeeper-c-1"]));
    }

    [Test, Slow]
    public async Task ARoleThatNobodyHoldsForTooLongEndsTheRunWithWhatEachMemberWas()
    {
        _paper.Leader = null;
        var late = await Assert.ThrowsAsync<WaitException>(() => RunAsync(TimeSpan.FromMilliseconds(300), new Step(null, TimeSpan.Zero, Fault.Pause, Leading)));
        Assert.That(late!.Message, Is.EqualTo(
            "waited 0.3 s for a node to have the role that step 1 aims at; last seen: "
            + "no ensemble member leads now: zookeeper-a-1 follower, zookeeper-b-1 follower, zookeeper-c-1 follower"));
    }

    [Test, Slow]
    public async Task PartitionLeader_WithoutAQuorum_IsTheOneThatWasLastSeen()
    {
        Step[] steps =
        [
            new(null, TimeSpan.Zero, Fault.Pause, new Target.Nodes(["zookeeper-a-1", "zookeeper-b-1"])),
            new(null, TimeSpan.Zero, Fault.Kill, new Target.LeaderOf("orders", 0)),
        ];
        var nemesis = _paper.MakeNemesis(() => new Look(true, ""), observed: (_, _) => new HashSet<string> { "kafka-a-1" });

        await nemesis.RunAsync(steps, 0, CancellationToken.None);

        Assert.That(_paper.Recorded<FaultRequested>()[1].Nodes, Is.EqualTo((string[])["kafka-a-1"]));
    }

    [TestCase(null)]
    [TestCase("zookeeper-a-1")]
    public async Task ANewHolderIsNotHitBeforeTheObserverHasSeenIt(string? before)
    {
        var faultsAtEachLook = new List<int>();
        await PauseTheLeaderAsync(() =>
        {
            faultsAtEachLook.Add(_paper.Recorded<FaultRequested>().Count);
            return faultsAtEachLook.Count == 1 ? before : _paper.Leader;
        });
        Assert.That(faultsAtEachLook, Is.EqualTo((int[])[0, 0]));
        Assert.That(_paper.Recorded<FaultRequested>().Single().Nodes, Is.EqualTo((string[])["zookeeper-b-1"]));
    }

    [Test, Slow]
    public async Task AnObserverThatNeverAgreesLeavesTheStepToWhoeverHoldsTheRoleThen()
    {
        await PauseTheLeaderAsync(() =>
        {
            _paper.Leader = "zookeeper-c-1";
            return null;
        });
        Assert.That(_paper.Recorded<FaultRequested>().Single().Nodes, Is.EqualTo((string[])["zookeeper-c-1"]));
    }

    [TestCase("zookeeper-b-1", true)]
    [TestCase("zookeeper-c-1", false)]
    public async Task WhomASlownessIsTowardIsLookedUpAgainAfterItsEffect(string then, bool held)
    {
        _paper.Recorder.Recorded += one => _paper.Leader = one is FaultApplied ? then : _paper.Leader;
        await RunAsync(TimeSpan.FromMinutes(1), new Step(null, TimeSpan.Zero, Fault.Slow, new Target.Nodes(["zookeeper-a-1"])) { Options = new FaultOptions.Slowness(Leading, TimeSpan.FromMilliseconds(20), null, null, null) });
        Assert.That(_paper.Recorded<FaultRequested>().Single().Because, Is.EqualTo("node zookeeper-a-1, toward zookeeper-leader is zookeeper-b-1"));
        Assert.That(_paper.Recorded<RoleChecked>().Select(one => (one.Held, one.Seen)), Is.EqualTo(new[] { ((bool?)held, $"zookeeper-leader is {then}") }));
    }

    [TestCase(Fault.Kill, Fault.Start)]
    [TestCase(Fault.Pause, Fault.Resume)]
    [TestCase(Fault.Restart)]
    [Slow]
    public async Task ANodeThatIsBackIsHitOnlyWhenTheObserversHaveSeenIt(params Fault[] before)
    {
        var (looks, seen) = (0, TimeSpan.MaxValue);
        await PauseAfterAsync(before, _ =>
        {
            seen = ++looks == 2 ? _paper.Recorder.Now : seen;
            return looks >= 2;
        });
        Assert.That(_paper.Recorded<FaultRequested>()[^1].At, Is.GreaterThanOrEqualTo(seen));
    }

    [Test, Slow]
    public async Task AnObserverThatNeverSeesItBackStopsNoStep()
    {
        await PauseAfterAsync([Fault.Kill, Fault.Start], _ => false);
        Assert.That(_paper.Recorded<FaultApplied>()[^1].Fault, Is.EqualTo(Fault.Pause));
    }

    private Task PauseAfterAsync(Fault[] before, Func<Node, bool> isSeenUp) => _paper.MakeNemesis(() => new Look(true, ""), isSeenUp: isSeenUp).RunAsync(
        [.. before.Append(Fault.Pause).Select(fault => new Step(null, TimeSpan.Zero, fault, new Target.Nodes(["zookeeper-a-1"]))
        {
            Options = fault == Fault.Restart ? new FaultOptions.Replacement(Rolling.NodeByNode, false, null) : null,
        })], 0, CancellationToken.None);

    private Task PauseTheLeaderAsync(Func<string?> observed) =>
        _paper.MakeNemesis(() => new Look(true, ""), TimeSpan.FromMinutes(1), observed: (_, _) => observed() is { } holder ? new HashSet<string> { holder } : null)
            .RunAsync([new Step(null, TimeSpan.Zero, Fault.Pause, Leading)], 0, CancellationToken.None);

    private Task RunAsync(TimeSpan vacancy, params Step[] steps) => RunAsync(vacancy, null, steps);

    private Task RunAsync(TimeSpan vacancy, Func<CancellationToken, Task>? ready, params Step[] steps) =>
        _paper.MakeNemesis(() => new Look(true, ""), vacancy, ready).RunAsync(new Scenario("pauses", "", PaperCluster.Topology, null, steps, new Expectations()), CancellationToken.None);
}
