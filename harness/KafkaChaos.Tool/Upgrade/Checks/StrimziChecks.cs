namespace KafkaChaos.Tool;

/// <summary>What the Strimzi operators on the way demand of a cluster's resources.</summary>
internal static class StrimziChecks
{
    private const string Manual = "Strimzi's manual";
    private const string Notes = "Strimzi's release notes";

    private static readonly UpgradeObstacle UnknownOperators = new(
        UpgradeUrgency.Unknown,
        "Each release of Strimzi knows few releases of Kafka, and no operators are known for this way.",
        "Look at strimzi.io/downloads for those that know yours. From 1.0 on, they read only resources of API version v1.",
        "strimzi.io/downloads");

    // The first operator that needs each release of Kubernetes.
    private static readonly (Version Operator, string Kubernetes)[] Minimums = [(new(0, 48), "1.27"), (new(0, 51), "1.30")];

    public static IEnumerable<UpgradeObstacle> OfUpgrade(
        KafkaSoftware kafka, OriginalSettings stated, IReadOnlyList<UpgradeStage> stages)
    {
        var to = stages[^1].To;
        var isKnown = StrimziReleases.Between(kafka.QualifiedVersion, to) is not null;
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
            .. isKnown ? Operators([.. stages.Select(stage => stage.Operator).OfType<Version>()]) : [UnknownOperators],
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

    private static IEnumerable<UpgradeObstacle> Operators(List<Version> operators)
    {
        var demands =
            from release in operators
            group release by Minimums.LastOrDefault(minimum => release >= minimum.Operator).Kubernetes into alike
            where alike.Key is not null
            select $"Strimzi {alike.First()} needs Kubernetes {alike.Key} or later.";
        if (string.Join(' ', demands) is { Length: > 0 } what)
        {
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
