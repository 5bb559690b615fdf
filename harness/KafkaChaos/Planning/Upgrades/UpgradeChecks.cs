using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What an upgrade needs beside other settings: clients, Java, hardware, releases without known defects.</summary>
internal static class UpgradeChecks
{
    public static IEnumerable<UpgradeObstacle> Of(Topology topology, string to, UpgradePlatform platform)
    {
        var kafka = topology.Kafka!;
        var (from, until) = (ProjectVersion.Of(NodeKind.Kafka, kafka.QualifiedVersion), ProjectVersion.Of(NodeKind.Kafka, to));
        var isManaged = platform == UpgradePlatform.Msk;
        return
        [
            .. Topics(topology),
            .. ControllerMinimum(topology, to),
            .. platform == UpgradePlatform.Kafka ? MissingSnapshot(topology) : [],
            .. Defects(topology, to, platform),
            .. UpgradeRoute.LeavesZooKeeper(kafka, to) ? isManaged ? ManagedMigration() : Migration(topology) : [],
            .. Comes(new(4, 0, 0)) ? Four(isManaged, kafka) : [],
            .. Comes(new(3, 8, 0)) && platform == UpgradePlatform.Kafka
                ? [new(UpgradeUrgency.Check, "Kafka unpacks its compression libraries into /tmp.", "Mount it so that programs can run there, or set KAFKA_OPTS=\"-DZstdTempFolder=FOLDER -Dorg.xerial.snappy.tempdir=FOLDER\".", "upgrade notes of 3.8")]
                : Array.Empty<UpgradeObstacle>(),
            .. platform == UpgradePlatform.Strimzi ? Operators(kafka, to) : [],
            .. isManaged ? [new(UpgradeUrgency.Check, "Amazon MSK offers only some releases.", "Run aws kafka get-compatible-kafka-versions --cluster-arn ARN to see where yours can go.", "Amazon's manual")] : Array.Empty<UpgradeObstacle>(),
        ];

        bool Comes(Version release) => from < release && until >= release;
    }

    private static IEnumerable<UpgradeObstacle> Topics(Topology topology)
    {
        foreach (var topic in TopicClass.Of(topology.Topics))
        {
            if (topic.Replication == 1)
            {
                yield return new(UpgradeUrgency.MustChange, $"{Names.Some(topic.Topics)}: while the broker of a partition restarts, nobody can read or write it.", "Give each partition more replicas with kafka-reassign-partitions.sh.", "its replication is 1");
            }
            else if (topic.MinInsyncReplicas >= topic.Replication)
            {
                var lowered = $"set min.insync.replicas to {topic.Replication - 1} until the upgrade is over";
                var risk = topic.Replication == 2 ? " With 1, the loss of one broker can lose acknowledged records." : "";
                yield return new(
                    UpgradeUrgency.MustChange,
                    $"{Names.Some(topic.Topics)}: while a broker restarts, acks=all can't write.",
                    $"Give each partition {topic.MinInsyncReplicas + 1} replicas, or {lowered}.{risk}",
                    "every replica must be in sync");
            }
        }
    }

    public static IEnumerable<UpgradeObstacle> ControllerMinimum(Topology topology, string to)
    {
        if (topology.Kafka is { HasEligibleLeaders: false } && VersionRule.EligibleLeadersByDefault.Holds(to)
            && MinimumConflict.Of(topology) is { } conflict)
        {
            yield return new(
                UpgradeUrgency.MustChange,
                "Finalizing turns on eligible leader replicas, and then min.insync.replicas is the controllers' "
                + $"{conflict.OfControllers}, not the brokers' {conflict.OfBrokers}.",
                conflict.Remedy,
                "Kafka's manual of eligible leader replicas");
        }
    }

    private static IEnumerable<UpgradeObstacle> MissingSnapshot(Topology topology)
    {
        if (topology is { ZooKeeper.Version: var version, HidesVoters: false } && !VersionRule.NeedsSnapshot.Holds(version))
        {
            yield return new(
                UpgradeUrgency.MustChange,
                $"A server of {ProjectVersion.Name(NodeKind.ZooKeeper, version)} may have no snapshot, and later releases don't start without one.",
                $"Upgrade ZooKeeper with {VersionRule.TrustEmptySnapshot}=true. When every server runs again, restart each with "
                + $"{VersionRule.TrustEmptySnapshot}=false, because the setting would hide a lost snapshot.",
                VersionRule.NeedsSnapshot.Source);
        }
    }

    private static IEnumerable<UpgradeObstacle> Defects(Topology topology, string to, UpgradePlatform platform)
    {
        var kafka = topology.Kafka!.QualifiedVersion;
        foreach (var version in new[] { kafka, to })
        {
            foreach (var bug in KnownBug.Of(BugHarm.BrokenUpgrade, version))
            {
                var what = $"With {ProjectVersion.Name(NodeKind.Kafka, version)}, {bug.Rule.What}.";
                var remedy = version == to
                    ? $"Go to {bug.Fix.Version} or later."
                    : $"{bug.Fix} fixes that. Upgrade when a pause does no harm.";
                yield return new(UpgradeUrgency.Changes, what, remedy, bug.Id);
            }
        }

        if (topology is { ZooKeeper.Version: var zookeeper, HidesVoters: false }
            && KnownBug.Of(BugHarm.LostZnodes, zookeeper) is [_, ..] losses)
        {
            var what = $"{ProjectVersion.Name(NodeKind.ZooKeeper, zookeeper)} can lose acknowledged znodes.";
            var remedy = platform == UpgradePlatform.Kafka
                ? $"Upgrade ZooKeeper to {KnownBug.FixOf(losses).Version} first, the leader last."
                : $"{platform.Name} chooses ZooKeeper's release itself. A move to KRaft ends that risk.";
            yield return new(UpgradeUrgency.Changes, what, remedy, Names.And(losses.Select(bug => bug.Id)));
        }
    }

    private static IEnumerable<UpgradeObstacle> Migration(Topology topology)
    {
        var voters = topology.Voters.Count();
        yield return new(UpgradeUrgency.MustChange, $"KRaft needs {(topology.HidesVoters ? 3 : voters)} new controllers, which run beside ZooKeeper for a while.", "Put them where the ZooKeeper nodes are, each with 5 GB of memory and 5 GB of disk, and with ids that no broker has.", "Kafka's manual of KRaft");
        yield return new(UpgradeUrgency.Check, "If the znode /migration is left from an earlier try, the move to KRaft deletes every topic.", "Run zookeeper-shell.sh HOST:2181 get /migration. It must not exist.", "seen with Kafka 3.9.2");
        yield return new(UpgradeUrgency.Check, "A broker that changes an ISR while KRaft takes over from ZooKeeper can hang, and change none again.", "If you can, keep the controllers down until the last broker is in sync, and give that broker a longer initial.broker.registration.timeout.ms. If replicas stay out of sync, restart the broker that leads their partitions.", "seen with Kafka 3.9.2");
        yield return new(
            UpgradeUrgency.Check,
            "A controller that loses its connection to ZooKeeper during the migration can stop telling brokers of any change.",
            "Don't restart ZooKeeper meanwhile. Watch ZkWriteBehindLag, and restart the active controller if it keeps growing.",
            "seen with Kafka 3.9.2");
    }

    private static IEnumerable<UpgradeObstacle> ManagedMigration() =>
        [new(UpgradeUrgency.MustChange, "Amazon MSK moves only clusters in three Availability Zones to KRaft, and only without access to ZooKeeper.", "Set ZookeeperAccess.Enabled to false with aws kafka update-connectivity.", "Amazon's manual")];

    private static IEnumerable<UpgradeObstacle> Four(bool isManaged, KafkaSoftware kafka)
    {
        yield return new(UpgradeUrgency.Check, "Kafka 4 refuses clients older than 2.1.", "On Kafka 3.9, DeprecatedRequestsPerSec (kafka.network:type=RequestMetrics) must stay 0 on every broker. To find a client, set the log level of kafka.request.logger to DEBUG and search for requestApiVersionDeprecated.", "KIP-896");
        yield return new(UpgradeUrgency.Check, $"Kafka 4 needs Java 17 for {(isManaged ? "Connect and tools" : "brokers, Connect and tools")}, and Java 11 for its clients.", "Run java -version where they run.", "KIP-750, KIP-1013");
        yield return new(UpgradeUrgency.Check, "Java producers from 2.8 on can write a record to a wrong topic.", "Give them at least 3.9.2, 4.0.2 or 4.1.2 of Kafka's client.", "KAFKA-19012");
        if (!isManaged)
        {
            yield return new(UpgradeUrgency.Check, "Kafka 4 logs with Log4j 2.", "Convert your own log4j.properties to log4j2.yaml.", "upgrade notes of 4.0");
        }

        if (kafka.Metadata == MetadataMode.KRaft && !isManaged)
        {
            yield return new(UpgradeUrgency.Check, "Kafka 4 needs a metadata.version of at least 3.3.", "Run kafka-features.sh describe, and raise it first if it is older.", "upgrade notes of 4.0");
        }
    }

    private static IEnumerable<UpgradeObstacle> Operators(KafkaSoftware kafka, string to)
    {
        var steps = StrimziReleases.Between(kafka.QualifiedVersion, to);
        if (steps is null)
        {
            yield return new(UpgradeUrgency.Check, "Each release of Strimzi knows few releases of Kafka.", "Look at strimzi.io/downloads for those that know yours.", "strimzi.io/downloads");
        }

        if (steps?.Any(leg => leg.Operator == StrimziReleases.FirstOfV1) == true)
        {
            yield return new(UpgradeUrgency.MustChange, "Strimzi 1.0 and later read only resources of API version v1.", "Convert yours while you have Strimzi 0.49, 0.50 or 0.51.", "release notes of Strimzi 1.0");
        }

        if (UpgradeRoute.LeavesZooKeeper(kafka, to))
        {
            yield return new(UpgradeUrgency.MustChange, $"Strimzi after {StrimziReleases.LastWithZooKeeper} can't run ZooKeeper.", $"Move to KRaft with Strimzi {StrimziReleases.LastWithZooKeeper}, before the next operator.", "release notes of Strimzi 0.46");
        }
    }
}
