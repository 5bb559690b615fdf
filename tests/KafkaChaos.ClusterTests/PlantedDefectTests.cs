using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The scenarios with the tag <c>release</c> fail on live software that has a bug.</summary>
[OnlyWithAll, NonParallelizable]
public sealed class PlantedDefectTests : ClusterTest
{
    // One is for ZooKeeper alone, one for Kafka on ZooKeeper, and one for KRaft.
    [TestCase("minority-commit")]
    [TestCase("no-truncation")]
    [TestCase("kraft-minority-commit")]
    public async Task Benchmark_OfOneDefect_CatchesIt(string defect)
    {
        var launcher = Path.Combine(ToolProcess.Home, "kafkachaos");

        var (_, output) = await Command.TryAsync("", ToolProcess.Home, launcher, "bench", "defects", defect, "--runs", Runs);

        Assert.That(output, Does.Contain("Planted defects caught: 1 of 1."));
        Assert.That(await Command.DockerAsync("", "images"), Does.Not.Contain("kafkachaos-defective"));
    }
}
