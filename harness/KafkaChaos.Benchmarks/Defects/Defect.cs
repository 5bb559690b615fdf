using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using static KafkaChaos.Benchmarks.BugNeed;
using static KafkaChaos.Benchmarks.RegressionWay;

namespace KafkaChaos.Benchmarks;

/// <summary>A bug that <c>Defects.java</c> plants, or a real one from Apache's history.</summary>
/// <param name="Name">Turns it on.</param>
/// <param name="Scenario">The built-in one that tests its software, or the run of its <see cref="Way"/>.</param>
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
    private const string Work = EverydayWork.Property;
    private const string Survey = UpgradeComparison.Property;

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

        Real("zookeeper-4712", ThreadRace, RecoveringZooKeeper, WrongZnodes)
            .In(NodeKind.ZooKeeper, "3.8.6", sign: null),
        Real("zookeeper-2355", Moment, RecoveringZooKeeper, WrongZnodes),
        Real("zookeeper-3642", Moment, RecoveringZooKeeper, WrongZnodes),
        Real("zookeeper-4269", Moment, RecoveringZooKeeper, Recovery.Property),
        Real("zookeeper-3125", ThreadRace, RecoveringZooKeeper, ZnodeAgreement.Property, Invariants.Property),
        Real("zookeeper-2247", PlainFault, RecoveringZooKeeper,
            Quorum.Property, QuorumWindows.Property, Recovery.Property),
        Real("kafka-13141", PlainFault, RecoveringKafka, [Lost.Property, .. WrongReads]),
        Real("kafka-16352", Moment, RecoveringKafka, StuckTransaction)
            .In(NodeKind.Kafka, "3.6.0", "; cancel sending"),
        Real("kafka-15375", Moment, RecoveringKafkaOnKRaft, DamagedLog),
        Real("kafka-16541", Moment, RecoveringKafkaOnKRaft, DamagedLog),
        Real("kafka-14704", ThreadRace, RecoveringKafka, WrongReads)
            .In(NodeKind.Kafka, "2.8.2", "Non-monotonic update of high watermark"),
        Real("zookeeper-4925", PlainFault, RecoveringZooKeeper, WrongZnodes),

        // The sign is the stack frame that reads the header of a transaction log.
        Real("zookeeper-2332", Moment, RecoveringZooKeeper, Recovery.Property)
            .In(NodeKind.ZooKeeper, "3.8.6", "inStreamCreated(FileTxnLog.java:707)"),
        Real("kafka-6361", Moment, RecoveringKafkaOnKRaft, [ReplicaAgreement.Property, Lost.Property, .. WrongReads]),
        Real("kafka-14144", Moment, RecoveringKafka, Recovery.Property, Availability.Property),

        // In these two, the sign is what an old broker logs as it refuses a new one's request.
        Regression("kafka-16992", OnZooKeeper("2.8.2", "3.6.0"), Work)
            .In(NodeKind.Kafka, "3.6.0", "apiKey: ADD_PARTITIONS_TO_TXN, apiVersion: 4"),
        Regression("kafka-20322", OnKRaft("3.9.2", "4.3.1"), Work) with { Sign = "WRITE_TXN_MARKERS with version 2" },
        Regression("kafka-16583", OnKRaft("3.6.0", "3.9.2"), Work, Invariants.Property, Recovery.Property, UnexpectedExits.Property),

        // The survey misses this setting on a sound release, too, so its failure is no catch.
        Regression(
            "kafka-19851",
            OnKRaft("3.9.2", "4.3.1").WithSetting(["topics", "orders", "settings", "message.format.version"], "3.0-IV1"),
            Work),
        Regression("kafka-16310", OnKRaft("3.6.0", "3.9.2"), Work),
        Regression("kafka-20254", OnKRaft("3.9.2", "4.3.1").Through(UpgradeWork.Finalize), Work, Survey),
        Regression("kafka-16222", ToKRaft("3.9.2"), Work, Survey),
        Regression("kafka-16411", ToKRaft("3.9.2"), Work, Survey),

        // These four were chosen without reading the rehearsal's requests.
        Regression("kafka-15552", ToKRaft("3.9.2"), Work, Survey, Lost.Property, Producer.Property),
        Regression("kafka-19439", OnKRaft("3.9.2", "4.3.1"), Work, CommittedOffsets.Property),
        Regression("kafka-20785", OnKRaft("3.9.2", "4.3.1").Through(UpgradeWork.Finalize), Work)
            .In(NodeKind.Kafka, "4.3.1", "is COMPLETE_ABORT, but received transaction marker result to send: COMMIT"),
        Regression("kafka-21648", OnKRaft("3.9.2", "4.3.1"), Work).In(NodeKind.Kafka, "4.3.1", sign: null),
    ];

    /// <summary>Null for a planted defect.</summary>
    public BugNeed? Need { get; private init; }

    /// <summary>Whether Apache once had it. Unless it is <see cref="Published"/>, a patch undoes its fix.</summary>
    public bool IsReal => Need is not null;

    /// <summary>The upgrade that brings it; null if a <c>release</c> scenario is to find it.</summary>
    public RegressionWay? Way { get; private init; }

    /// <summary>The release that has it without a patch.</summary>
    public Release? Published { get; private init; }

    /// <summary>What a node logs if the defect acts; null if a published release logs nothing of it.</summary>
    /// <remarks>Only the benchmark reads this line of Planted.java. No check knows it.</remarks>
    public string? Sign { get; private init; } = $"The planted defect acted: {Name}";

    /// <summary>Which software has it.</summary>
    public Release Release => Published ?? Way?.Target ?? BuiltInScenarios.Read(Scenario)!.Required.TestedRelease;

    /// <param name="names">Empty for all.</param>
    /// <param name="needs">Their <see cref="BugNeed.Word"/>; empty for all, with the planted defects.</param>
    public static List<Defect> Choose(IReadOnlyList<string> names, IReadOnlyList<string> needs) =>
    [
        .. from defect in All
           where names.Count == 0 || names.Contains(defect.Name)
           where needs.Count == 0 || needs.Contains(defect.Need?.Word)
           select defect,
    ];

    /// <summary>The key of a topology, which is also the name of the software's image.</summary>
    public static string SoftwareOf(Release release) => release.Kind == NodeKind.Kafka ? "kafka" : "zookeeper";

    /// <summary>An image that no run uses unless its topology states it.</summary>
    public static string RepositoryOf(Release release) => $"kafkachaos-defective/{SoftwareOf(release)}";

    /// <summary>Unless the bug is <see cref="Published"/>, its software has the images of <see cref="RepositoryOf"/>.</summary>
    public ReadResult ReadScenario()
    {
        var name = $"{RepositoryOf(Release)}:{TeamImage.VersionMark}";
        var patched = $$"""{ name: "{{name}}", env: { KAFKACHAOS_DEFECT: {{Name}} } }""";
        var image = Published is null ? YamlDocument.Parse(patched, Name, new Problems()) : null;
        var label = IsReal ? "with a real bug" : "with a planted defect";
        if (Way is not null)
        {
            return Way.ReadScenario(image, label);
        }

        var software = SoftwareOf(Release);
        var team = YamlEdit.Put(YamlEdit.Map(null), YamlScalar.Of(Release.Version), software, "version");
        team = image is null ? team : YamlEdit.Put(team, image, software, "image");
        return ReleaseVariant.With(BuiltInScenarios.Read(Scenario)!, team, label);
    }

    public DefectOutcome Judge(IEnumerable<string> logLines, IEnumerable<string> failedChecks)
    {
        if (Sign is { } sign && !logLines.Any(line => line.Contains(sign, StringComparison.Ordinal)))
        {
            return DefectOutcome.NeverActed;
        }

        return failedChecks.Intersect(Harms).Any() ? DefectOutcome.Caught : DefectOutcome.Missed;
    }

    private static Defect Real(string name, BugNeed need, string scenario, params IReadOnlyList<string> harms) =>
        new(name, scenario, harms) { Need = need };

    private static Defect Regression(string name, RegressionWay way, params IReadOnlyList<string> harms) =>
        Real(name, Request, RunName, harms) with { Way = way };

    private Defect In(NodeKind kind, string version, string? sign) =>
        this with { Published = new(kind, version), Sign = sign };
}
