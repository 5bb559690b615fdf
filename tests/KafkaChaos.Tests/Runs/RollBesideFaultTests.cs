using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>A rolling restart waits for all that can recover, and for nothing that another fault keeps out.</summary>
public sealed class RollBesideFaultTests : AgentFixture
{
    private const string Voter = "zookeeper-a-1";
    private const string Broker = "kafka-a-1";

    private static readonly string[] Others = ["zookeeper-b-1", "zookeeper-c-1"];

    [TestCase(Fault.Kill, Voter)]
    [TestCase(Fault.Stop, Voter)]
    [TestCase(Fault.Pause, Voter)]
    [TestCase(Fault.PowerOff, Voter)]
    [TestCase(Fault.Kill, Broker)]
    public async Task Restart_BesideANodeThatIsKeptDown_LeavesOutOnlyThatNode(Fault fault, string node)
    {
        var awaited = new List<Condition>();
        var rolling = new RollingStep(Paper.Faults, LookAsync, () => TimeSpan.FromMinutes(1), Paper.Recorder);
        var options = new FaultOptions.Replacement(Rolling.NodeByNode, WaitForInSync: true, null);
        await DoAsync(fault, node);

        await rolling.ApplyAsync(1, Fault.Restart, options, Paper.Nodes(Others), CancellationToken.None);

        Assert.That(awaited.Cast<Condition.HealthyWithout>().Single().Absent.Single(), Is.EqualTo(node));

        Task<Look> LookAsync(Condition condition, CancellationToken token)
        {
            awaited.Add(condition);
            return Task.FromResult(new Look(true, ""));
        }
    }

    [TestCase(true, Voter, "zookeeper-c-1")]
    [TestCase(false, Voter)]
    public async Task Quorum_WithTwoDeadVoters_IsAwaitedUnlessBothAreKeptDown(bool holds, params string[] absent)
    {
        await DoAsync(Fault.Kill, Voter, "zookeeper-c-1");
        var readiness = new Readiness(Paper.Cluster, Paper.Metadata);
        var conditions = new Conditions(Paper.Cluster, readiness, StateWith(1, [1, 2, 3]), load: null);

        var look = await conditions.LookAsync(new Condition.HealthyWithout(absent.ToHashSet()), CancellationToken.None);

        Assert.That(look.Holds, Is.EqualTo(holds), look.Seen);
    }

    [TestCase(Fault.Kill, true, 2, 2, 3)]
    [TestCase(Fault.Kill, false, 2, 2, Description = "A live replica is behind.")]
    [TestCase(Fault.Kill, false, 1, 1, 2, 3, Description = "The failover is still to come.")]
    [TestCase(Fault.Kill, true, -1, 1, Description = "Only the dead broker may lead.")]
    [TestCase(Fault.Kill, false, -1, 2, Description = "A live broker is about to lead.")]
    [TestCase(Fault.StallDisk, true, 1, 1, Description = "No failover will come.")]
    public void Isr_BesideAnAbsentBroker_NeedsAllThatCanRecover(Fault fault, bool holds, int leader, params int[] isr)
    {
        var watch = new InSyncWatch(StateWith(leader, isr), PaperCluster.Topology);
        watch.Add(Request(fault, Broker));

        Assert.That(watch.Look(watch.ScopeWithout(new HashSet<string> { Broker })).Holds, Is.EqualTo(holds));
    }

    [TestCase(Peers.Nodes, true, 2, 2, 3)]
    [TestCase(Peers.Nodes, false, 2, 2)]
    [TestCase(Peers.Nodes, true, 1, 1)]
    [TestCase(Peers.Clients, false, 2, 2, 3)]
    [TestCase(Peers.Clients, true, 2, 1, 2, 3)]
    public void Isr_BesideCutLinks_NeedsAllThatReachTheLeader(Peers from, bool holds, int leader, params int[] isr)
    {
        var watch = new InSyncWatch(StateWith(leader, isr), PaperCluster.Topology);
        watch.Add(Request(Fault.Isolate, Broker) with { From = [from] });

        Assert.That(watch.Look(watch.ScopeWithout(new HashSet<string>())).Holds, Is.EqualTo(holds));
    }

    [Test]
    public void Isr_FromBeforeARestart_DoesNotCount()
    {
        var watch = new InSyncWatch(StateWith(2, [2, 3]), PaperCluster.Topology);
        watch.Add(Request(Fault.Kill, Broker));
        watch.Add(Request(Fault.Stop, "kafka-c-1"));

        Assert.That(watch.Look(watch.ScopeWithout(new HashSet<string> { Broker })).Holds, Is.False);
    }

    private static FaultRequested Request(Fault fault, string node) =>
        new(0, fault, [node], "", "") { At = TimeSpan.Zero };

    private static ClusterState StateWith(int leader, int[] isr)
    {
        var state = new ClusterState();
        state.Add(new ReplicaAssignment("orders", 0, [1, 2, 3]) { At = TimeSpan.Zero });
        state.Add(new PartitionState("orders", 0, TimeSpan.Zero, leader, 1, isr, 1) { At = TimeSpan.Zero });
        return state;
    }
}
