namespace KafkaChaos.Tool;

/// <summary>Whether a cluster can begin its upgrade.</summary>
internal enum UpgradeReadiness
{
    Ready,
    NotReady,
    Unknown,
}

/// <summary>The way from one release to another, and what stands in it, from the topology alone.</summary>
/// <param name="Name">Of the scenario or the topology file.</param>
/// <param name="From">The release that the topology has.</param>
/// <param name="To">The release to go to.</param>
/// <param name="Platform">Who carries it out.</param>
/// <param name="Answer">One sentence each.</param>
/// <param name="Stages">In their order.</param>
/// <param name="Obstacles">The most urgent first.</param>
internal sealed record UpgradePlan(
    string Name, string From, string To, string Platform, IReadOnlyList<string> Answer, IReadOnlyList<UpgradeStage> Stages, IReadOnlyList<UpgradeObstacle> Obstacles)
{
    public UpgradeReadiness Readiness => Obstacles.MinBy(obstacle => obstacle.Urgency)?.Urgency switch
    {
        UpgradeUrgency.MustChange => UpgradeReadiness.NotReady,
        UpgradeUrgency.Unknown => UpgradeReadiness.Unknown,
        _ => UpgradeReadiness.Ready,
    };

    /// <summary>
    /// What a migration changes in the nodes' files; empty if there is none, or if the platform does that.
    /// </summary>
    public IReadOnlyList<StageFile> Files { get; init; } = [];

    /// <summary>The known bugs that the cluster is rid of afterward, ZooKeeper's included.</summary>
    public IReadOnlyList<FixedBug> FixedBugs { get; init; } = [];

    /// <summary>What the placeholders in the stages' actions stand for.</summary>
    public IReadOnlyList<RunbookVariables> Variables { get; init; } = [];

    internal bool HasRunbook => Stages.Any(stage => stage.Actions.Count > 0);

    /// <summary>Why there is nothing to plan; null where there is.</summary>
    public static string? Objection(Topology topology, string to, UpgradePlatform? platform = null)
    {
        var target = UpgradeRoute.TargetOf(topology, to);
        var kind = target.Kind;
        if (topology.Releases.FirstOrDefault(release => release.Kind == kind) is not { QualifiedVersion: var today })
        {
            var hint = kind == NodeKind.Kafka ? $"; for ZooKeeper, write --to zookeeper:{to}" : "";
            return $"it has no {kind} to upgrade{hint}";
        }

        if (kind == NodeKind.ZooKeeper && platform is { IsByHand: false })
        {
            return $"{platform.Name} chooses ZooKeeper's release itself; give --to a release of Kafka";
        }

        if (kind == NodeKind.ZooKeeper && topology.HasUnknownVoters)
        {
            return "its ensemble is unknown; import zoo.cfg, too";
        }

        return ProjectVersion.Of(kind, target.QualifiedVersion) <= ProjectVersion.Of(kind, today)
            ? $"it has {ProjectVersion.Name(kind, today)}; give --to a later release"
            : null;
    }

    /// <param name="name">As above.</param>
    /// <param name="topology">To which there is no <see cref="Objection"/>.</param>
    /// <param name="to">A <see cref="VersionWord"/>.</param>
    /// <param name="platform">As above.</param>
    public static UpgradePlan Of(string name, Topology topology, string to, UpgradePlatform platform)
    {
        var target = UpgradeRoute.TargetOf(topology, to);
        var today = topology.Releases.First(release => release.Kind == target.Kind);
        var facts = new UpgradeFacts(topology, platform);
        var stages = platform.IsByHand
            ? UpgradeRunbook.StagesOf(facts, target)
            : UpgradeRoute.OfVendor(topology.Kafka!, target.QualifiedVersion, platform);
        var obstacles = ObstaclesOf(topology, stages, platform).Concat(RestartChecks.Of(topology, stages))
            .Distinct().OrderBy(obstacle => obstacle.Urgency);
        var plan = new UpgradePlan(name, today.Version, target.QualifiedVersion, platform.Name, [], stages, [.. obstacles])
        {
            Files = platform.IsByHand ? [.. StageFile.Of(facts, stages)] : [],
            FixedBugs = [.. FixedBug.Along(topology, stages)],
            Variables = UpgradeRunbook.VariablesOf(facts, stages),
        };
        string[] answer = today.Kind == NodeKind.Kafka
            ? [.. plan.Inferred(), .. RollbacksOf(stages), .. WaysOf(topology.Kafka!, plan.To, platform)]
            : [.. RollbacksOf(stages), "Restart one server at a time, and wait until it has caught up with the leader."];
        string[] doubt = KnownReleases.MayNotExist(target.Kind, plan.To)
            ? [$"{target.Kind} {plan.To} is not known to exist. Check its number, and read its release notes."]
            : [];
        return plan with { Answer = [plan.Headline(topology, today), .. doubt, .. answer] };
    }

    private static List<UpgradeObstacle> ObstaclesOf(Topology topology, List<UpgradeStage> stages, UpgradePlatform platform)
    {
        var ofZooKeeper = stages.Where(stage => stage.Software == NodeKind.ZooKeeper)
            .SelectMany(stage => ZooKeeperUpgradeChecks.Of(topology, stage.To));
        if (stages.FindAll(stage => stage.Software == NodeKind.Kafka) is not [.., { To: var to }] ofKafka)
        {
            return [.. ofZooKeeper, .. UpgradeDoubts.Unread(topology)];
        }

        var (kafka, stated) = (topology.Kafka!, OriginalSettings.Of(topology));
        return
        [
            .. ofZooKeeper,
            .. new UpgradeSettings(stated, kafka.QualifiedVersion, ofKafka).Obstacles(),
            .. UpgradeDoubts.Of(topology, stated, to),
            .. UpgradeRoute.LeavesZooKeeper(kafka, to) ? MigrationChecks.Of(topology, stated, platform) : [],
            .. UpgradeChecks.Of(topology, stages, platform),
            .. platform.IsByHand ? DynamicQuorumChecks.Of(topology, ofKafka) : [],
        ];
    }

    private string Headline(Topology topology, Release release)
    {
        var (kind, from) = (release.Kind, release.QualifiedVersion);
        var today = ProjectVersion.Name(kind, from);
        var target = ProjectVersion.IsConfluent(kind, To) ? ProjectVersion.Name(kind, To) : To;
        var through = Stages.FirstOrDefault(stage => stage.Work == UpgradeWork.End)?.To switch
        {
            null => "",
            var migrated when migrated == from => ", through KRaft",
            var migrated => $", through {ProjectVersion.Name(NodeKind.Kafka, migrated)} and KRaft",
        };
        var route = Plurals.Count(Stages.Count, "stage") + through;
        var count = Obstacles.Count(obstacle => obstacle.Urgency == Obstacles[0].Urgency);
        var things = count == 1 ? "1 thing is" : $"{count} things are";
        return Readiness switch
        {
            UpgradeReadiness.NotReady =>
                $"Not ready: {things} in the way from {today} to {target}. The upgrade has {route}.",
            UpgradeReadiness.Unknown =>
                $"Can't tell: {things} unknown on the way from {today} to {target}. The upgrade has {route}.",
            _ when kind == NodeKind.Kafka && topology.Original is { LacksTopicSettings: true } =>
                $"Ready, if your topics have no settings of their own: {today} can go to {target} in {route}. "
                + UpgradeDoubts.DescribeTopics,
            _ => $"Ready: {today} can go to {target} in {route}.",
        };
    }

    private IEnumerable<string> Inferred()
    {
        var asked = SettingTable.Brokers.StandIn(To);
        return asked.ToString() == To ? [] : [$"What {To} accepts is inferred from the jars of Kafka {asked}."];
    }

    private static IEnumerable<string> RollbacksOf(List<UpgradeStage> stages)
    {
        var final = stages.Index().Where(one => one.Item.Back is null).Select(one => $"{one.Index + 1}").ToList();
        var unproven = stages.Index().Where(one => one.Item.IsBackUnproven).Select(one => $"{one.Index + 1}").ToList();
        if (final.Count > 0)
        {
            yield return final.Count == stages.Count
                ? $"There is no rollback{(stages.Count == 1 ? "" : " from any of them")}."
                : $"There is no rollback from {Numbered(final)}.";
        }

        if (unproven.Count > 0)
        {
            yield return $"A rollback from {Numbered(unproven)} is not known to work.";
        }
        else if (final.Count == 0)
        {
            yield return $"You can go back{(stages.Count == 1 ? "" : " from every stage")}.";
        }
    }

    private static IEnumerable<string> WaysOf(KafkaSoftware kafka, string to, UpgradePlatform platform)
    {
        if (platform == UpgradePlatform.Strimzi && StrimziReleases.Between(kafka.QualifiedVersion, to) is null)
        {
            yield return "KafkaChaos doesn't know Strimzi's operators for the whole way, so it may need more stages.";
        }

        yield return platform.Waits;
        if (platform.Origin is { } origin)
        {
            yield return origin;
        }
    }

    private static string Numbered(List<string> stages) => $"{Plurals.Noun(stages.Count, "stage")} {Names.And(stages)}";
}
