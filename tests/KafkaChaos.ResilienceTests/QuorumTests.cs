using NUnit.Framework;
using org.apache.zookeeper;

namespace KafkaChaos.ResilienceTests;

/// <summary>Does ZooKeeper keep its quorum? It needs more than half of its voters.</summary>
internal sealed class QuorumTests() : ClusterFixture(new TestLayoutBuilder()
    .WithName("five-voters")
    .WithZone("a", voters: 2)
    .WithZone("b", voters: 2)
    .WithZone("c", voters: 1)
    .WithZooKeeperSetting("tickTime", "500")
    .Build())
{
    [Test, Category(Tier.Smoke), Category(Tier.Quick), RetryIfOverloaded]
    public async Task FiveVoters_LoseTwo_KeepTheQuorum()
    {
        await Cluster.KillAsync(The.Zone("a"));

        var run = await Cluster.ResetAsync();

        Assert.That(run, Proves.QuorumSurvived);
        Assert.That(run.Quorum.WritesDuringFault, Is.Positive);
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task FiveVoters_LoseThree_AcceptNoWrite()
    {
        await Cluster.KillAsync(The.Zone("a", "c"));

        var run = await Cluster.ResetAsync();

        Assert.That(run, Proves.QuorumLost);
        Assert.That(run.Quorum.WritesDuringFault, Is.Zero);
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task Leader_IsKilledAndStarted_ReturnsAsAFollower()
    {
        var kill = await Cluster.KillAsync(The.QuorumLeader);
        var successor = await Cluster.WaitForNewLeaderAsync(The.QuorumLeader, kill.Nodes[0]);

        await kill.UndoAsync();

        var state = await Cluster.GetStateAsync();
        Assert.That(state.Node(kill.Nodes[0]).IsUp);
        Assert.That(state.QuorumLeader, Is.EqualTo(successor));
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task Leader_AndAtOnceItsSuccessor_AreBothReplaced()
    {
        var kill = await Cluster.KillAsync(The.QuorumLeader);
        var successor = await Cluster.WaitForNewLeaderAsync(The.QuorumLeader, kill.Nodes[0]);
        await Cluster.KillAsync(The.Node(successor));

        var run = await Cluster.ResetAsync();

        Assert.That(run, Proves.QuorumSurvived);
        Assert.That(run, Proves.QuorumLeaderElected);
    }

    [Test, Category(Tier.Quick), RetryIfOverloaded]
    public async Task Session_ThroughAnElection_KeepsItsEphemeralZnode()
    {
        await using var client = new ZooKeeperClient(Cluster.ZooKeeper);
        await client.CallAsync(zk => zk.createAsync("/lock", [], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL));

        var kill = await Cluster.KillAsync(The.QuorumLeader);
        await Cluster.WaitForNewLeaderAsync(The.QuorumLeader, kill.Nodes[0]);

        var znode = await client.CallAsync(zk => zk.existsAsync("/lock"));
        Assert.That(znode?.getEphemeralOwner(), Is.EqualTo(client.SessionId));
        Assert.That(await Cluster.ResetAsync(), Proves.QuorumLeaderElected);
    }

    [Test, Category(Tier.Quick), CancelAfter(120_000)]
    public async Task LockHolder_IsCutOff_LosesItsSessionAndAnotherTakesTheLock(CancellationToken token)
    {
        var (first, second) = (await Cluster.ConnectAsync(token), await Cluster.ConnectAsync(token));
        await using var holder = new ZooKeeperClient(first.ZooKeeper);
        await using var rival = new ZooKeeperClient(second.ZooKeeper);
        await holder.LockAsync("/scheduler", token);

        var cut = await first.IsolateAsync(token);
        await rival.LockAsync("/scheduler", token);
        Assert.That(rival.Expired.IsCompleted, Is.False);
        await cut.UndoAsync(token);

        await holder.Expired.WaitAsync(token);
        Assert.That((await Cluster.ResetAsync(token)).Outage, Is.Null);
    }
}
