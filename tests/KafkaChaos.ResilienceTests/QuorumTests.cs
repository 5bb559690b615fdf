using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Does the quorum survive? It needs more than half of its voters.</summary>
internal sealed class QuorumTests
{
    [Test, Category(Tier.Quick)]
    public async Task ThreeVoters_LoseOne_KeepTheQuorum()
    {
        var run = await SharedRuns.OfAsync("lose-one-zone-of-three");

        Assert.That(run.Quorum.Survived);
        Assert.That(run.Quorum.WritesDuringFault, Is.Positive);
    }

    [Test, Category(Tier.Nightly)]
    public async Task FiveVoters_LoseTwo_KeepTheQuorum()
    {
        var run = await SharedRuns.OfAsync("scenarios/five-voters-lose-two.yaml");

        Assert.That(run.Step("first").Quorum.Survived);
        Assert.That(run.Step("second").Quorum.Survived);
    }

    [Test, Category(Tier.Nightly)]
    public async Task FourVoters_LikeThree_SurviveOneLossButNotTwo()
    {
        var run = await SharedRuns.OfAsync("scenarios/four-voters-lose-two.yaml");

        Assert.That(run.Step("first").Quorum.Survived);
        Assert.That(run.Step("second").Quorum.Survived, Is.False);
    }

    [Test, Category(Tier.Nightly)]
    public async Task ZooKeeper_WithoutAMajority_AcceptsNoWrite()
    {
        var run = await SharedRuns.OfAsync("lose-the-majority-of-the-voters");

        Assert.That(run.Quorum.Survived, Is.False);
        Assert.That(run.Quorum.WritesDuringFault, Is.Zero);
    }
}
