using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Benchmarks;

/// <summary>A bug that <c>Defects.java</c> plants, or a real one from Apache's history.</summary>
/// <param name="Name">Turns it on.</param>
/// <param name="Scenario">The built-in one that tests its software.</param>
/// <param name="Harms">The checks for the harm that it can do. A failure of any other is no catch.</param>
internal sealed record Defect(string Name, string Scenario, params IReadOnlyList<string> Harms)
{
    private const string RecoveringZooKeeper = ReleaseVariant.OfRecoveringZooKeeper;
    private const string RecoveringKafka = ReleaseVariant.OfRecoveringReplicas;
    private const string RecoveringKafkaOnKRaft = $"{RecoveringKafka}-kraft";
    private const string ZooKeeper = ReleaseVariant.OfZooKeeper;
    private const string Kafka = ReleaseVariant.OfReplicas;
    private const string KafkaOnKRaft = $"{Kafka}-kraft";
    private const string KRaft = ReleaseVariant.OfKRaft;

    private static readonly string[] WrongZnodes = [ZnodeAgreement.Property, Invariants.Property, ZnodeLoss.Property];
    private static readonly string[] WrongReads = [AnomalyIds.ConsumedLost, AnomalyIds.ConsumedMoved];
    private static readonly string[] DamagedLog = [Lost.Property, ReplicaAgreement.Property, Recovery.Property];

    private static readonly string[] StuckTransaction =
        [Producer.Property, Availability.Property, ConsumerDelay.Property, Undelivered.Property];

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

        Real("zookeeper-4712", RecoveringZooKeeper, WrongZnodes).In(NodeKind.ZooKeeper, "3.8.6", sign: null),
        Real("zookeeper-2355", RecoveringZooKeeper, WrongZnodes),
        Real("zookeeper-3642", RecoveringZooKeeper, WrongZnodes),
        Real("zookeeper-4269", RecoveringZooKeeper, Recovery.Property),
        Real("zookeeper-3125", RecoveringZooKeeper, ZnodeAgreement.Property, Invariants.Property),
        Real("zookeeper-2247", RecoveringZooKeeper, Quorum.Property, QuorumWindows.Property, Recovery.Property),
        Real("kafka-13141", RecoveringKafka, [Lost.Property, .. WrongReads]),
        Real("kafka-16352", RecoveringKafka, StuckTransaction).In(NodeKind.Kafka, "3.6.0", "; cancel sending"),
        Real("kafka-15375", RecoveringKafkaOnKRaft, DamagedLog),
        Real("kafka-16541", RecoveringKafkaOnKRaft, DamagedLog),
        Real("kafka-14704", RecoveringKafka, WrongReads)
            .In(NodeKind.Kafka, "2.8.2", "Non-monotonic update of high watermark"),
        Real("zookeeper-4925", RecoveringZooKeeper, WrongZnodes),

        // The sign is the stack frame that reads the header of a transaction log.
        Real("zookeeper-2332", RecoveringZooKeeper, Recovery.Property)
            .In(NodeKind.ZooKeeper, "3.8.6", "inStreamCreated(FileTxnLog.java:707)"),
        Real("kafka-6361", RecoveringKafkaOnKRaft, [ReplicaAgreement.Property, Lost.Property, .. WrongReads]),
        Real("kafka-14144", RecoveringKafka, Recovery.Property, Availability.Property),
    ];

    /// <summary>Whether Apache once had it. Unless it is <see cref="Published"/>, <c>RealBugs.java</c> has its patch.</summary>
    public bool IsReal { get; private init; }

    /// <summary>The release that has it without a patch.</summary>
    public Release? Published { get; private init; }

    /// <summary>What a node logs if the defect acts; null if a published release logs nothing of it.</summary>
    /// <remarks>Only the benchmark reads this line of Planted.java. No check knows it.</remarks>
    public string? Sign { get; private init; } = $"The planted defect acted: {Name}";

    /// <summary>Which software has it.</summary>
    public Release Release => Published ?? BuiltInScenarios.Read(Scenario)!.Required.TestedRelease;

    public DefectOutcome Judge(IEnumerable<string> logLines, IEnumerable<string> failedChecks)
    {
        if (Sign is { } sign && !logLines.Any(line => line.Contains(sign, StringComparison.Ordinal)))
        {
            return DefectOutcome.NeverActed;
        }

        return failedChecks.Intersect(Harms).Any() ? DefectOutcome.Caught : DefectOutcome.Missed;
    }

    private static Defect Real(string name, string scenario, params IReadOnlyList<string> harms) =>
        new(name, scenario, harms) { IsReal = true };

    private Defect In(NodeKind kind, string version, string? sign) =>
        this with { Published = new(kind, version), Sign = sign };
}
