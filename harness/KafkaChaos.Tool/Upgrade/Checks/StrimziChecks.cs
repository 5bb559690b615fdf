namespace KafkaChaos.Tool;

/// <summary>What the Strimzi operators on the way demand of a cluster's resources.</summary>
internal static class StrimziChecks
{
    private const string Manual = "Strimzi's manual";
    private const string Notes = "Strimzi's release notes";

    public static IEnumerable<UpgradeObstacle> OfUpgrade(KafkaSoftware kafka, OriginalSettings stated, string to)
    {
        var operators = StrimziReleases.Between(kafka.QualifiedVersion, to)?.Select(leg => leg.Operator).ToList();
        var image = new UpgradeObstacle(
            UpgradeUrgency.Changes,
            "spec.kafka.image doesn't follow the operator or spec.kafka.version.",
            "Change it with each of them, to an image that is built for both.",
            Manual);
        var overrides = new UpgradeObstacle(
            UpgradeUrgency.Changes,
            "From Strimzi 0.46 on, overrides of the storage class are ignored.",
            "Give each storage class a node pool of its own.",
            Notes);
        return
        [
            .. image.IfAny(stated.FactsOf(FactNames.Image)),
            .. VersionRule.NoZooKeeper.Holds(to) ? overrides.IfAny(stated.FactsOf(FactNames.StorageOverrides)) : [],
            .. Conversion(stated.FactsOf(FactNames.ApiVersion), operators, to),
            .. Operators(operators),
        ];
    }

    public static IEnumerable<UpgradeObstacle> OfMigration(Topology topology, OriginalSettings stated)
    {
        var pools = stated.FactsOf(FactNames.NodePools);
        if (pools is not [{ Value: "enabled" }])
        {
            yield return new UpgradeObstacle(
                pools.Count > 0 ? UpgradeUrgency.MustChange : UpgradeUrgency.Check,
                "Strimzi migrates only brokers that are in node pools.",
                "Add a KafkaNodePool named kafka, with the role broker and today's replicas and storage. "
                + "Then annotate the Kafka resource with strimzi.io/node-pools=enabled.",
                Manual).At(pools);
        }

        var line = UpgradeRoute.LineOf(UpgradePlatform.Strimzi.LastWithZooKeeper);
        var levels = stated.OfBrokers.Where(setting => setting.Name == "log.message.format.version")
            .Concat(stated.FactsOf(FactNames.MetadataVersion))
            .Where(level => level.Value?.StartsWith($"{line}", StringComparison.Ordinal) == false);
        foreach (var level in levels)
        {
            var name = level.Name == FactNames.MetadataVersion ? "spec.kafka.metadataVersion" : level.Name;
            var what = $"Strimzi refuses to migrate while {name} is {level.Value}, and not {line}.";
            const string Remedy = "Remove it, so that it follows the release.";
            yield return new UpgradeObstacle(UpgradeUrgency.MustChange, what, Remedy, "Strimzi's code").At([level]);
        }

        yield return new(
            UpgradeUrgency.Check,
            "If the znode /migration is left from an earlier try, the move to KRaft deletes every topic.",
            "In a pod of ZooKeeper, run zookeeper-shell.sh localhost:12181 get "
            + $"{topology.Deployment.Chroot?.TrimEnd('/')}/migration. It must not exist.",
            Manual);
        yield return UpgradeChecks.Routine(
            $"Strimzi after {StrimziReleases.LastWithZooKeeper} can't run ZooKeeper.",
            "Finish the migration before the next operator. Its steps are in "
            + $"https://strimzi.io/docs/operators/{StrimziReleases.LastWithZooKeeper}/deploying",
            Notes);
        yield return UpgradeChecks.Routine(
            "A broker that changes an ISR while KRaft takes over from ZooKeeper can hang, and change none again.",
            "If replicas stay out of sync, restart the broker that leads their partitions.",
            MigrationChecks.Seen);
    }

    // No operator before 0.49 can convert them, so old resources are not in the way of the first stage.
    private static IEnumerable<UpgradeObstacle> Conversion(
        List<StatedSetting> versions, List<string>? operators, string to)
    {
        var conversion = new UpgradeObstacle(
            versions.Count > 0 ? UpgradeUrgency.Changes : UpgradeUrgency.Check,
            "Strimzi 1.0 and later read only resources of API version v1.",
            "Convert yours and the CRDs with Strimzi's tool while you have Strimzi 0.49, 0.50 or 0.51.",
            Notes);
        if (versions.Count == 0)
        {
            return operators?.Contains(StrimziReleases.FirstOfV1) == true ? [conversion] : [];
        }

        var reachesV1 = operators is null ? VersionRule.NoZooKeeper.Holds(to) : Version.Parse(operators[^1]).Major > 0;
        return conversion.IfAny(versions.Where(version => reachesV1 && version.Value != "v1"));
    }

    private static IEnumerable<UpgradeObstacle> Operators(List<string>? operators)
    {
        if (operators is null)
        {
            yield return new(
                UpgradeUrgency.Unknown,
                "Each release of Strimzi knows few releases of Kafka, and no operators are known for this way.",
                "Look at strimzi.io/downloads for those that know yours.",
                "strimzi.io/downloads");
            yield break;
        }

        var last = Version.Parse(operators[^1]);
        if (last >= new Version(0, 48))
        {
            var what = $"Strimzi {last} needs Kubernetes {(last >= new Version(0, 51) ? "1.30" : "1.27")} or later.";
            yield return new(UpgradeUrgency.Check, what, "Run kubectl version.", Notes);
        }

        if (operators.Count > 2)
        {
            yield return new(
                UpgradeUrgency.Check,
                "Strimzi lets you skip operators, but not the migration or the conversion to v1.",
                "If you do, the new operator reports errors until you set a spec.kafka.version that it knows.",
                Manual);
        }
    }
}
