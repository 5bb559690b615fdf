using NUnit.Framework;

namespace KafkaChaos.ResilienceTests;

/// <summary>Does a producer keep writing while one of three zones is gone?</summary>
/// <remarks>The limits fit these layouts' sessions of 6 to 10 s. Kafka's default on ZooKeeper is 18 s.</remarks>
internal sealed class ProducerContinuityTests
{
    [Test, Category(Tier.Quick)]
    public async Task Producer_ZoneIsKilled_KeepsWriting()
    {
        var run = await SharedRuns.OfAsync("lose-one-zone-of-three");

        Assert.That(run.Producer.StoppedUntilUndo, Is.False);
        Assert.That(run.Producer.LongestPause, Is.LessThan(TimeSpan.FromSeconds(15)));
        Assert.That(run.Records.Lost, Is.Zero);
        Assert.That(run.Records.Duplicated, Is.Zero);
    }

    // A zone that falls silent closes no connection, so the producer also waits for its own timeouts.
    [Test, Category(Tier.Quick)]
    public async Task Producer_ZoneLosesPower_KeepsWriting()
    {
        var run = await SharedRuns.OfAsync("scenarios/zone-loses-power.yaml");

        Assert.That(run.Producer.StoppedUntilUndo, Is.False);
        Assert.That(run.Producer.LongestPause, Is.LessThan(TimeSpan.FromSeconds(30)));
        Assert.That(run.Records.Lost, Is.Zero);
    }

    [Test, Category(Tier.Nightly)]
    public async Task Producer_ZoneIsCutOff_KeepsWriting()
    {
        var run = await SharedRuns.OfAsync("isolate-the-controllers-zone");

        Assert.That(run.Producer.StoppedUntilUndo, Is.False);
        Assert.That(run.Producer.LongestPause, Is.LessThan(TimeSpan.FromSeconds(30)));
        Assert.That(run.Records.Lost, Is.Zero);
    }
}
