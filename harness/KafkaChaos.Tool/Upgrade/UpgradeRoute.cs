namespace KafkaChaos.Tool;

/// <summary>The stages between two releases, in their order.</summary>
internal static class UpgradeRoute
{
    private const string LastOfConfluent = "7.9.0";

    // Kafka's manual asks for its fixes of the migration.
    private static readonly Version FirstToMigrate = new(3, 9, 1);

    // Older brokers can't use ZooKeeper 3.8 (KIP-902).
    private static readonly Version FirstForNewZooKeeper = new(2, 4);

    /// <summary>Every stage that somebody takes who restarts the nodes, still without instructions.</summary>
    public static List<UpgradeStage> ByHand(Topology topology, UpgradeGoal goal, UpgradePlatform platform)
    {
        var stages = goal.Kafka is null ? [] : OfKafka(topology, goal, platform, withOperators: false);
        if (goal.ZooKeeper is { } release)
        {
            var place = stages.TakeWhile(stage => LineOf(stage.From) < FirstForNewZooKeeper).Count();
            stages.Insert(place, Bare(UpgradeWork.ZooKeeper, topology.ZooKeeper!.Version, release));
        }

        return stages;
    }

    /// <summary>The stages in a vendor's manual.</summary>
    public static List<UpgradeStage> OfVendor(Topology topology, UpgradeGoal goal, UpgradePlatform platform)
    {
        var (isKRaft, isStrimzi) = (topology.IsKRaft, platform == UpgradePlatform.Strimzi);
        List<UpgradeStage> stages = [];
        foreach (var stage in OfKafka(topology, goal, platform, withOperators: isStrimzi))
        {
            isKRaft |= stage.Work == UpgradeWork.End;
            if (stage.Work == UpgradeWork.Operator)
            {
                stages.Add(stage);
            }
            else if (platform.Ways.TryGetValue(stage.Work, out var way))
            {
                stages.Add(InWords(stage, way, isKRaft));
            }
        }

        return isStrimzi ? StrimziResources.WithTheirStages(stages, topology) : stages;
    }

    /// <summary>The release on which a cluster migrates that has this one.</summary>
    public static string ReleaseOfMigration(string release, UpgradePlatform platform)
    {
        var isOfLastLine = LineOf(release) == LineOf(platform.LastWithZooKeeper);
        if (ProjectVersion.IsConfluent(NodeKind.Kafka, release))
        {
            return isOfLastLine ? release : LastOfConfluent;
        }

        var lacksFixes = platform.IsByHand && ProjectVersion.Of(NodeKind.Kafka, release) < FirstToMigrate;
        return isOfLastLine && !lacksFixes ? release : platform.LastWithZooKeeper;
    }

    /// <summary>Major and minor, as Apache counts them.</summary>
    public static Version LineOf(string version) =>
        ProjectVersion.Of(NodeKind.Kafka, version) is var own ? new(own.Major, own.Minor) : own;

    /// <summary>A later release may change its files on disk by itself, and one that is too old can't be rehearsed.</summary>
    public static bool IsRollbackKnown(string from, string to) => !SupportedReleases.IsNewerKafka(to)
        && SupportedReleases.KafkaOnZooKeeper.SupportOf(new(NodeKind.Kafka, from)) != ReleaseSupport.Refused;

    private static UpgradeStage Bare(UpgradeWork work, string from, string to) => new(work, from, to, "", null);

    private static UpgradeStage InWords(UpgradeStage stage, UpgradeWay way, bool isKRaft)
    {
        var text = way.Do
            .Replace("{version}", stage.To, StringComparison.Ordinal)
            .Replace("{line}", $"{LineOf(stage.To)}", StringComparison.Ordinal)
            .Replace("{pin}", StrimziReleases.Pin(isKRaft, LineOf(stage.From)), StringComparison.Ordinal);
        var goesDown = ProjectVersion.Of(NodeKind.Kafka, stage.To) < ProjectVersion.Of(NodeKind.Kafka, stage.From);
        var why = goesDown ? $" That is an older patch, because the next operator doesn't know {stage.From}." : "";
        var worded = stage with { Do = text + why, Back = way.Back };
        return stage.Work != UpgradeWork.Software || IsRollbackKnown(stage.From, stage.To)
            ? worded
            : worded.WithUnprovenRollback();
    }

    // With operators, it has Strimzi's own upgrades, and the releases that lead from one to the next.
    private static List<UpgradeStage> OfKafka(Topology topology, UpgradeGoal goal, UpgradePlatform platform, bool withOperators)
    {
        var (from, to, isKRaft) = (topology.Kafka!.QualifiedVersion, goal.Kafka!, topology.IsKRaft);
        var protocol = topology.Kafka.Settings.GetValueOrDefault(MigrationSettings.ProtocolVersion);
        string? installed = null;
        List<UpgradeStage> stages = [];
        if (goal.Migrates(topology))
        {
            if (!UnfinishedMigration.HasBegun(topology))
            {
                Upgrade(VersionRule.NoZooKeeper.Holds(to) ? ReleaseOfMigration(from, platform) : to);
            }

            stages.AddRange(UnfinishedMigration.Remaining(topology).Select(work => Bare(work, from, from)));
            isKRaft = true;
        }

        if (from != to)
        {
            Upgrade(to);
        }

        return goal.Finalizes || stages is not [.., { Work: UpgradeWork.Finalize }] ? stages : stages[..^1];

        void Upgrade(string target)
        {
            if (!withOperators || StrimziReleases.Between(from, target, needsZooKeeper: !isKRaft) is not { } legs)
            {
                Replace(target);
                return;
            }

            foreach (var (release, next) in legs)
            {
                var text = $"Upgrade the operator to Strimzi {release}{(installed is null ? ", unless you have it" : "")}. "
                    + $"Keep spec.kafka.version at {from}.";
                var stage = new UpgradeStage(UpgradeWork.Operator, from, from, text, "Install the old operator again.");
                stages.AddRange(release == installed ? [] : [stage with { IsBackUnproven = true, Operator = new(release) }]);
                installed = release;
                Replace(next);
            }
        }

        void Replace(string next)
        {
            var level = isKRaft ? from : protocol ?? from;
            if (from != next)
            {
                stages.Add(Bare(UpgradeWork.Software, from, next));
            }

            if (LineOf(level) < LineOf(next))
            {
                stages.Add(Bare(isKRaft ? UpgradeWork.Finalize : UpgradeWork.Protocol, from, next));
                protocol = null;
            }

            from = next;
        }
    }
}
