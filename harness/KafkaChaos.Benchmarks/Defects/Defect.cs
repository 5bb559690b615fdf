using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Benchmarks;

/// <summary>A bug that <c>Defects.java</c> plants.</summary>
/// <param name="Name">Turns it on.</param>
/// <param name="Scenario">The built-in one that tests its software.</param>
/// <param name="Harms">The checks for the harm that it can do. A failure of any other is no catch.</param>
internal sealed record Defect(string Name, string Scenario, params IReadOnlyList<string> Harms)
{
    private const string ZooKeeper = ReleaseVariant.OfZooKeeper;
    private const string Kafka = ReleaseVariant.OfReplicas;
    private const string KafkaOnKRaft = $"{Kafka}-kraft";
    private const string KRaft = ReleaseVariant.OfKRaft;

    public static IReadOnlyList<Defect> All { get; } =
    [
        new("minority-commit", ZooKeeper, ZnodeLoss.Property),
        new("no-fsync", ZooKeeper, ZnodeLoss.Property),
        new("diff-skips-one", ZooKeeper, ZnodeAgreement.Property, Invariants.Property),
        new("sessions-dropped", ZooKeeper, LockSafety.Property),
        new("watches-lost", ZooKeeper, Watches.Property),
        new("leader-stays", ZooKeeper, StaleLeader.Property),
        new("acls-lost", ZooKeeper, ZnodeAcls.Property),
        new("early-ack", Kafka, Lost.Property),
        new("min-isr-ignored", Kafka, Survival.Property),
        new("no-truncation", Kafka, ReplicaAgreement.Property),
        new("early-isr", Kafka, Lost.Property),
        new("offsets-lost", Kafka, CommittedOffsets.Property),
        new("aborted-visible", Kafka, Atomicity.Property),
        new("kraft-minority-commit", KRaft, MetadataLoss.Property, Invariants.Property),
        new("diff-not-synced", ZooKeeper, ZnodeLoss.Property, ZnodeAgreement.Property, Invariants.Property),
        new("trunc-ignored", ZooKeeper, ZnodeAgreement.Property, Invariants.Property),
        new("sessions-not-loaded", ZooKeeper, LockSafety.Property, ZnodeAgreement.Property),
        new("truncates-to-watermark", Kafka, Lost.Property),
        new("reads-past-watermark", KafkaOnKRaft, AnomalyIds.ConsumedLost, AnomalyIds.ConsumedMoved),
        new("snapshot-not-synced", KRaft, MetadataLoss.Property, Recovery.Property),
    ];

    /// <summary>Which software has it.</summary>
    public Release Release => BuiltInScenarios.Read(Scenario)!.Required.TestedRelease;
}
