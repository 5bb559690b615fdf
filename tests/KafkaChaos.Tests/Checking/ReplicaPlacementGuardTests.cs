using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>Where three replicas may be among four brokers, of which the first and the fourth share a zone.</summary>
internal sealed class ReplicaPlacementGuardTests
{
    private static TestCaseData[] Assignments =>
    [
        Case("in three zones", On(2, 3, 4), Passed),
        Case("in two zones", On(2, 1, 4), Failed),
        Case("in two zones, without racks", WithoutRacks(On(2, 1, 4)), Passed),
        Case("one too many", On(2, 3, 1, 4), Failed),
        Case("one too few, without racks", WithoutRacks(On(2, 3)), Failed),
        Case("on a broker that the topology lacks", On(2, 3, 9), Passed),
        Case("as placed", Placed(On(2, 3, 1)), Passed),
        Case("not as placed", Placed(On(2, 3, 4)), Failed),
        Case("in sync on another broker", On(2, 3, 1).Partition(30, 2, 1, 2, 3, 4), Inconclusive),
    ];

    [TestCaseSource(nameof(Assignments))]
    public void Replicas_MustBeAsPlacedOrElseSpread(MetadataStory story, Verdict verdict) =>
        Assert.That(Placement.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));

    private static MetadataStory On(params int[] replicas) => new MetadataStory()
        .WithTopology(topology => topology with { Nodes = [.. topology.Nodes, new("broker-4", NodeKind.Kafka, 4, "z1")] })
        .Without<ReplicaAssignment>().Without<PartitionState>().Assigned(9, replicas).Partition(9, 2, 0, replicas);

    private static MetadataStory WithoutRacks(MetadataStory story) =>
        story.WithTopology(topology => topology with { Kafka = topology.Kafka! with { Racks = false } });

    private static MetadataStory Placed(MetadataStory story) =>
        story.WithTopology(topology => topology with { Topics = [topology.Topics[0] with { Placement = [[B2, B3, B1]] }] });
}
