using System.Collections.Frozen;

namespace KafkaChaos.Tool;

/// <summary>The platforms on which a vendor restarts the nodes, as its manual describes them.</summary>
internal sealed partial record UpgradePlatform
{
    /// <summary>Pods that the Strimzi operator restarts (KafkaRoller, KafkaAvailability).</summary>
    public static UpgradePlatform Strimzi { get; } = new(
        "strimzi",
        Deployment.Strimzi,
        // The last one that an operator without ZooKeeper still knows.
        "3.9.1",
        UpgradeWait.MinimumInSync,
        "Strimzi restarts the next broker while min.insync.replicas stay in sync without it. It doesn't wait for the "
        + "others, so partitions can be exactly at that minimum, and one more failure stops writing.",
        new Dictionary<UpgradeWork, UpgradeWay>
        {
            [UpgradeWork.Software] = new(
                "Set {pin} unless it is set, or the operator raises it at once. "
                + "Then set spec.kafka.version to {version}.",
                "Set the old version again."),
            [UpgradeWork.Protocol] = new(
                "In spec.kafka.config, set inter.broker.protocol.version to \"{line}\".", null),
            [UpgradeWork.Bridge] = new(
                "Add a node pool that has only the role controller, and persistent storage. "
                + "Right after that, annotate the Kafka resource with strimzi.io/kraft=migration.",
                "In the state KRaftPostMigration, annotate it with strimzi.io/kraft=rollback. Wait for "
                + "KRaftDualWriting. Delete the controllers' node pool and its volume claims. Annotate with "
                + "strimzi.io/kraft=disabled. Before another try, delete the znode /migration if it is left."),
            [UpgradeWork.End] = new(
                "When kubectl get kafka shows the state KRaftPostMigration, annotate with strimzi.io/kraft=enabled. In "
                + "the state KRaft, remove spec.zookeeper, inter.broker.protocol.version and "
                + "log.message.format.version.",
                null),
            [UpgradeWork.Finalize] = new("Remove spec.kafka.metadataVersion. The operator then raises it.", null),
        }.ToFrozenDictionary())
    {
        Origin = "These steps come from Strimzi's manual, and no rehearsal has the operator: "
            + "https://strimzi.io/docs/operators/latest/deploying#assembly-upgrade-str",
    };

    /// <summary>Amazon MSK, which has no downgrade at all.</summary>
    public static UpgradePlatform Msk { get; } = new(
        "msk",
        Deployment.Msk,
        "3.9.2",
        UpgradeWait.Unknown,
        "Amazon restarts one broker at a time. Its manual doesn't say what it waits for.",
        new Dictionary<UpgradeWork, UpgradeWay>
        {
            [UpgradeWork.Software] = new(
                "Choose Kafka {line} in the console, or with aws kafka update-cluster-kafka-version.", null),
            [UpgradeWork.End] = new(
                "When the cluster is ACTIVE, choose 3.9.x.kraft with aws kafka update-cluster-kafka-version. "
                + "Amazon replaces ZooKeeper by itself.",
                null),
        }.ToFrozenDictionary())
    {
        Origin = "These steps come from Amazon's manual, and no rehearsal runs on Amazon MSK: "
            + "https://docs.aws.amazon.com/msk/latest/developerguide/version-upgrades.html",
    };

    /// <summary>Says whose manual the stages come from, with a link; null if they are the rehearsed ones.</summary>
    public string? Origin { get; private init; }

    /// <summary>The platform that runs a cluster, as its files have shown.</summary>
    public static UpgradePlatform Of(Topology topology) => All.FirstOrDefault(
        platform => platform.Name.Equals(topology.Deployment.Operator, StringComparison.OrdinalIgnoreCase), Kafka);
}
