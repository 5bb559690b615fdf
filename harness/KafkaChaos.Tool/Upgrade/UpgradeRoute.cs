namespace KafkaChaos.Tool;

/// <summary>The stages between two releases, in their order.</summary>
internal static class UpgradeRoute
{
    private const string LastOfConfluent = "7.9.0";
    private const string LastZooKeeper = "3.9.4";

    // Kafka's manual asks for its fixes of the migration.
    private static readonly Version FirstToMigrate = new(3, 9, 1);

    // Older brokers can't use ZooKeeper 3.8 (KIP-902).
    private static readonly Version FirstForLastZooKeeper = new(2, 4);

    /// <summary>Whether the cluster has to leave ZooKeeper on the way.</summary>
    public static bool LeavesZooKeeper(KafkaSoftware kafka, string to) =>
        kafka.Metadata == MetadataMode.ZooKeeper && VersionRule.NoZooKeeper.Holds(to);

    /// <summary>The release that a <see cref="VersionWord"/> means for a cluster.</summary>
    public static Release TargetOf(Topology topology, string word) => (VersionWord.Read(word), topology.Kafka) switch
    {
        ({ Kind: NodeKind.Kafka }, { } kafka) => new(NodeKind.Kafka, ProjectVersion.AsTarget(word, kafka)),
        var (release, _) => release,
    };

    /// <summary>Every stage that somebody takes who restarts the nodes, still without instructions.</summary>
    public static List<UpgradeStage> ByHand(Topology topology, Release target, UpgradePlatform platform)
    {
        if (target.Kind == NodeKind.ZooKeeper)
        {
            return [Bare(UpgradeWork.ZooKeeper, topology.ZooKeeper!.Version, target.Version)];
        }

        var stages = OfKafka(topology.Kafka!, target.QualifiedVersion, platform, withOperators: false);
        var place = stages.FindIndex(stage => LineOf(stage.From) >= FirstForLastZooKeeper);
        if (platform.IsByHand && place >= 0 && topology is { ZooKeeper.Version: var today, HasUnknownVoters: false }
            && ProjectVersion.Of(NodeKind.ZooKeeper, today) < Version.Parse(LastZooKeeper))
        {
            stages.Insert(place, Bare(UpgradeWork.ZooKeeper, today, LastZooKeeper));
        }

        return stages;
    }

    /// <summary>The stages in a vendor's manual.</summary>
    public static List<UpgradeStage> OfVendor(KafkaSoftware kafka, string to, UpgradePlatform platform)
    {
        var isKRaft = kafka.Metadata == MetadataMode.KRaft;
        List<UpgradeStage> stages = [];
        foreach (var stage in OfKafka(kafka, to, platform, withOperators: platform == UpgradePlatform.Strimzi))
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

        return stages;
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
        var worded = stage with { Do = text, Back = way.Back };
        return stage.Work != UpgradeWork.Software || IsRollbackKnown(stage.From, stage.To)
            ? worded
            : worded.WithUnprovenRollback();
    }

    private static string ReleaseOfMigration(string today, UpgradePlatform platform)
    {
        var isOfLastLine = LineOf(today) == LineOf(platform.LastWithZooKeeper);
        if (ProjectVersion.IsConfluent(NodeKind.Kafka, today))
        {
            return isOfLastLine ? today : LastOfConfluent;
        }

        var lacksFixes = platform.IsByHand && ProjectVersion.Of(NodeKind.Kafka, today) < FirstToMigrate;
        return isOfLastLine && !lacksFixes ? today : platform.LastWithZooKeeper;
    }

    // With operators, it has Strimzi's own upgrades, and the releases that lead from one to the next.
    private static List<UpgradeStage> OfKafka(KafkaSoftware kafka, string to, UpgradePlatform platform, bool withOperators)
    {
        var from = kafka.QualifiedVersion;
        var isKRaft = kafka.Metadata == MetadataMode.KRaft;
        var protocol = kafka.Settings.GetValueOrDefault(MigrationSettings.ProtocolVersion);
        string? installed = null;
        List<UpgradeStage> stages = [];
        if (LeavesZooKeeper(kafka, to))
        {
            Upgrade(ReleaseOfMigration(from, platform));
            UpgradeWork[] migration = [UpgradeWork.Bridge, UpgradeWork.KRaft, UpgradeWork.End];
            stages.AddRange(migration.Select(work => Bare(work, from, from)));
            isKRaft = true;
        }

        Upgrade(to);
        return stages;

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
                stages.AddRange(release == installed ? [] : [stage with { IsBackUnproven = true }]);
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
