using Confluent.Kafka;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs.Serving;

internal sealed class TrackedReaderTests
{
    [Test]
    public async Task Read_WhoseClientFails_MakesTheRunInconclusive()
    {
        await using var cluster = new PaperCluster { Topics = [] };
        var read = ScenarioReader.Read(Path.Combine(Repository.Root, "scenarios", "lose-one-zone-zookeeper-only.yaml"));
        await using var observers = new RunObservers(RunPlan.Of(read, read.Scenario!), cluster, cluster.Recorder);
        cluster.ClientFailure = new KafkaException(ErrorCode.Local_Transport);
        TrackedPartition[] added = [new("payments", 0, new() { [1] = 0, [2] = 1 })];

        await new TrackedReader(observers).ReadAsync(added, hasRecovered: true, CancellationToken.None);

        var story = new Checking.Story();
        story.Add(cluster.Recorded<TrackedRecordsRead>().Single() with { At = TimeSpan.FromSeconds(49) });
        Assert.That(story.Find(TrackedRecords.Property).Verdict, Is.EqualTo(Verdict.Inconclusive));
    }
}
