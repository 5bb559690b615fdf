using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Does a producer keep writing while one of three zones is gone?</summary>
/// <remarks>The limits fit this layout's sessions of 6 s. Kafka's default on ZooKeeper is 18 s.</remarks>
internal sealed class ProducerContinuityTests() : ClusterFixture(TestLayout.Named("three-zones"))
{
    // A zone that falls silent closes no connection, so producers also wait for their own timeouts.
    [Test, Category(Tier.Smoke), Category(Tier.Quick), RetryIfOverloaded, CancelAfter(300_000)]
    public async Task Producer_ZoneLosesPower_KeepsWriting(CancellationToken token)
    {
        using var shop = new OrderShop(Cluster.Bootstrap, "orders");
        var before = await shop.PlaceAsync(100, token);

        await Cluster.PowerOffAsync(The.ZoneOf(The.QuorumLeader), token);
        var during = await shop.PlaceAsync(100, token);
        var run = await Cluster.ResetAsync(token);

        Assert.That(shop.ReadAll(token), Is.SupersetOf(before.Concat(during)));
        Assert.That(run, Proves.QuorumLeaderElected);
        Assert.That(run, Proves.PartitionLeadersElected);
        Assert.That(run, Proves.ProducersContinuedWithin(TimeSpan.FromSeconds(30)));
        Assert.That(run, Proves.NoRecordLost.IgnoringUntracked);
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task Producer_ZoneIsKilled_KeepsWriting()
    {
        await Cluster.KillAsync(The.ZoneOf(The.LeaderOf("orders", 0)));

        var run = await Cluster.ResetAsync();

        Assert.That(run, Proves.ProducersContinuedWithin(TimeSpan.FromSeconds(15)));
        Assert.That(run, Proves.NoRecordLost);
    }

    [Test, Category(Tier.Nightly), RetryIfOverloaded]
    public async Task Producer_ZoneIsCutOff_KeepsWriting()
    {
        await Cluster.IsolateAsync(The.ZoneOf(The.Controller));

        var run = await Cluster.ResetAsync();

        Assert.That(run, Proves.ProducersContinued);
        Assert.That(run, Proves.NoRecordLost);
    }
}
