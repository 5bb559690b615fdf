using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Where do the nodes belong, if zones a and b are one site, and a site can lose power?</summary>
[Category(Tier.Nightly)]
internal sealed class ZoneSpreadTests
{
    // Kafka acknowledges a record before it is on disk, and every copy was in the same site.
    [Test]
    public async Task ZonesAAndB_TheirSiteLosesPower_LoseRecords()
    {
        var run = await SharedRuns.OfAsync("scenarios/zones-a-and-b.yaml");

        Assert.That(run.Records.Lost, Is.Positive);
    }

    // One of two sites always has at least half of the voters.
    [Test]
    public async Task ZonesAAndC_TheLargerSiteLosesPower_KeepRecordsButStop()
    {
        var run = await SharedRuns.OfAsync("scenarios/zones-a-and-c.yaml");

        Assert.That(run.Records.Lost, Is.Zero);
        Assert.That(run.Quorum.Survived, Is.False);
        Assert.That(run.Producer.StoppedUntilUndo);
    }

    [TestCase("east"), TestCase("west"), TestCase("elsewhere")]
    public async Task ZonesAAndCWithATiebreaker_AnySiteLosesPower_KeepWriting(string site)
    {
        var run = await SharedRuns.OfAsync("scenarios/zones-a-and-c-with-a-tiebreaker.yaml");

        Assert.That(run.Step(site).Quorum.Survived);
        Assert.That(run.Step(site).Producer.StoppedUntilUndo, Is.False);
        Assert.That(run.Records.Lost, Is.Zero);
    }
}
