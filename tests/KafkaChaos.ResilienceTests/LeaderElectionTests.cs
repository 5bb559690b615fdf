using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Does somebody else take over from a leader that dies?</summary>
internal sealed class LeaderElectionTests
{
    // Each kills the zone of the quorum's leader, which also has a broker.
    private const string OnZooKeeper = "lose-one-zone-of-three";
    private const string OnKRaft = "lose-one-zone-of-three-kraft";

    [TestCase(OnZooKeeper), TestCase(OnKRaft), Category(Tier.Quick)]
    public async Task Quorum_LosesItsLeader_ElectsAnother(string scenario)
    {
        var run = await SharedRuns.OfAsync(scenario);

        Assert.That(run.Quorum.LeaderAfter, Is.Not.EqualTo(run.Quorum.LeaderBefore));
        Assert.That(run.Quorum.Elections, Is.Not.Empty);
    }

    [TestCase("lose-the-controller", Category = Tier.Nightly)]
    [TestCase(OnKRaft, Category = Tier.Quick)]
    public async Task Controller_Dies_AnotherTakesOver(string scenario)
    {
        var run = await SharedRuns.OfAsync(scenario);

        Assert.That(run.Controller.After, Is.Not.EqualTo(run.Controller.Before));
    }

    [TestCase(OnZooKeeper), TestCase(OnKRaft), Category(Tier.Quick)]
    public async Task Partitions_LoseTheirLeader_GetAnother(string scenario)
    {
        var run = await SharedRuns.OfAsync(scenario);

        Assert.That(run.Partitions.LeaderChanges, Is.Not.Empty);
        Assert.That(run.Partitions.LeftWithoutLeader, Is.Empty);
    }
}
