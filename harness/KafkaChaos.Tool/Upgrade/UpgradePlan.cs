namespace KafkaChaos.Tool;

/// <summary>Whether a cluster can begin its upgrade.</summary>
internal enum UpgradeReadiness
{
    Ready,
    NotReady,
    Unknown,
}

/// <summary>
/// The plan of an upgrade has its stages, and what stands in their way. It rests on the topology alone.
/// </summary>
/// <param name="Name">The name of the scenario or the topology file.</param>
/// <param name="From">The release that the topology has.</param>
/// <param name="To">The release to go to.</param>
/// <param name="Platform">What restarts the nodes.</param>
/// <param name="Answer">The sentences of the answer.</param>
/// <param name="Stages">The stages, in their order.</param>
/// <param name="Obstacles">What stands in the way, the most urgent first.</param>
/// <output>plan --to</output>
internal sealed record UpgradePlan(
    string Name, string From, string To, string Platform, IReadOnlyList<string> Answer, IReadOnlyList<UpgradeStage> Stages, IReadOnlyList<UpgradeObstacle> Obstacles)
{
    /// <summary>Whether the cluster can begin its upgrade.</summary>
    public UpgradeReadiness Readiness => Obstacles.MinBy(obstacle => obstacle.Urgency)?.Urgency switch

    {
        UpgradeUrgency.MustChange => UpgradeReadiness.NotReady,
        UpgradeUrgency.Unknown => UpgradeReadiness.Unknown,
        _ => UpgradeReadiness.Ready,
    };

    /// <summary>
    /// Sums up a migration's edits for the first broker and controller. Empty without a migration, or if the platform
    /// makes them.
    /// </summary>
    public IReadOnlyList<StageFile> Files { get; init; } = [];

    /// <summary>The known bugs that the upgrade ends, ZooKeeper's included.</summary>
    public IReadOnlyList<FixedBug> FixedBugs { get; init; } = [];

    /// <summary>The known bugs that stay, because the upgrade leaves ZooKeeper out.</summary>
    public IReadOnlyList<FixedBug> RemainingBugs { get; init; } = [];

    /// <summary>What the placeholders in the stages' actions stand for.</summary>
    public IReadOnlyList<RunbookVariables> Variables => Setup.Variables;

    /// <summary>How to stop, replace and start the nodes.</summary>
    public IReadOnlyList<Instruction> NodeCommands => Setup.Commands;

    internal RunbookSetup Setup { get; private init; } = new([], [], []);

    /// <summary>The operator or the images that <see cref="Readiness"/> doesn't cover.</summary>
    public IReadOnlyList<string> NotJudged { get; init; } = [];

    /// <summary>Such as <c>from Kafka 3.6.0 to 3.9.2</c>.</summary>
    internal string Way { get; private init; } = "";

    internal bool HasRunbook => Stages.Any(stage => stage.Actions.Count > 0);

    /// <param name="name">As above.</param>
    /// <param name="topology">To which there is no <see cref="UpgradeGoal.Objection"/>.</param>
    /// <param name="to">The words of an <see cref="UpgradeGoal"/>.</param>
    /// <param name="platform">As above.</param>
    /// <param name="finalizes">See <see cref="UpgradeGoal.Finalizes"/>.</param>
    public static UpgradePlan Of(string name, Topology topology, string to, UpgradePlatform platform, bool finalizes = true)
    {
        var goal = UpgradeGoal.Of(topology, to, platform) with { Finalizes = finalizes };
        var target = goal.Target;
        var today = topology.Releases.First(release => release.Kind == target.Kind);
        var facts = new UpgradeFacts(topology, platform);
        var stages = platform.IsByHand ? UpgradeRunbook.StagesOf(facts, goal) : UpgradeRoute.OfVendor(topology, goal, platform);
        stages = WorseAnswers.AddTo(stages, topology, facts);
        var obstacles = ObstaclesOf(topology, goal, to, stages, platform)
            .Concat(RestartChecks.Of(topology, stages))
            .Concat(UnfinishedMigration.Doubts(topology))
            .Distinct().OrderBy(obstacle => obstacle.Urgency);
        var stays = FixedBug.Along(topology, stages).ToLookup(bug => bug.Stays);
        var plan = new UpgradePlan(name, today.Version, target.QualifiedVersion, platform.Name, [], stages, [.. obstacles])
        {
            Files = platform.IsByHand ? [.. StageFile.Of(facts, stages)] : [],
            FixedBugs = [.. stays[false]],
            RemainingBugs = [.. stays[true]],
            Setup = UpgradeRunbook.SetupOf(facts, stages),
            NotJudged = UnjudgedLayers.Of(topology, platform, stages),
            Way = $"from {ProjectVersion.Name(today.Kind, today.QualifiedVersion)} to {goal.NameOfEnd(topology)}",
        };
        string[] answer = today.Kind == NodeKind.Kafka
            ? [.. plan.Inferred(), .. RollbacksOf(stages), .. WaysOf(topology.Kafka!, plan.To, platform)]
            : [.. RollbacksOf(stages), "Restart one server at a time, and wait until it has caught up with the leader."];
        var doubts = goal.Releases.Where(release => KnownReleases.MayNotExist(release.Kind, release.QualifiedVersion))
            .Select(release => $"{release.Kind} {release.QualifiedVersion} is not known to exist. "
                + "Check its number, and read its release notes.");
        var costs = finalizes ? plan.Costs() : plan.Costs().Append(UpgradeGoal.NotFinalized);
        return plan with { Answer = [plan.Headline(topology, today, goal), .. plan.Limits(), .. costs, .. doubts, .. answer] };
    }

    /// <summary>A plan without stages, if they can't be told without today's release; null otherwise.</summary>
    public static UpgradePlan? OfUnknownWay(string name, Topology topology, string to, UpgradePlatform platform)
    {
        var isOfItsSoftware = topology.Releases.Any(release => release.Kind == UpgradeGoal.SoftwareOf(to));
        var goal = isOfItsSoftware ? UpgradeGoal.Of(topology, to, platform) : null;
        if (goal?.WithUnknownWay(topology) is not { } kind || (kind == NodeKind.ZooKeeper && !platform.IsByHand))
        {
            return null;
        }

        var today = topology.Releases.First(release => release.Kind == goal.Target.Kind);
        var way = $"to {goal.NameOfEnd(topology)}";
        var doubt = new UpgradeObstacle(
            UpgradeUrgency.Unknown,
            $"Nothing names today's release of {kind}.",
            $"Import with {UpgradeGoal.OptionOf(kind)}.",
            "the import");
        string[] answer = [$"Can't tell: the way {way} depends on the release that you have."];
        return new(name, today.Version, goal.Target.QualifiedVersion, platform.Name, answer, [], [doubt]) { Way = way };
    }

    private static List<UpgradeObstacle> ObstaclesOf(
        Topology topology, UpgradeGoal goal, string words, List<UpgradeStage> stages, UpgradePlatform platform)
    {
        var ofZooKeeper =
            goal.ZooKeeper is { } release ? ZooKeeperUpgradeChecks.Of(BeforeZooKeeper(topology, stages), release) : [];
        if (goal.Kafka is not { } to)
        {
            return [.. ofZooKeeper, .. UpgradeDoubts.Unread(topology)];
        }

        var (ofKafka, stated) = (stages.FindAll(stage => stage.Software == NodeKind.Kafka), OriginalSettings.Of(topology));
        return
        [
            .. ofZooKeeper,
            .. new UpgradeSettings(stated, topology.Kafka!.QualifiedVersion, ofKafka).Obstacles(),
            .. SettingConflicts.Of(topology, ofKafka),
            .. UpgradeDoubts.Of(topology, stated, to),
            .. goal.EndsOnKRaft && !topology.IsKRaft ? MigrationChecks.Of(topology, stated, platform) : [],
            .. UpgradeChecks.Of(topology, stages, platform, words),
            .. platform.IsByHand ? DynamicQuorumChecks.Of(topology, ofKafka) : [],
        ];
    }

    // Old brokers are upgraded before the ensemble, so it meets their new release.
    private static Topology BeforeZooKeeper(Topology topology, List<UpgradeStage> stages) =>
        stages.TakeWhile(stage => stage.Software == NodeKind.Kafka).LastOrDefault() is { } earlier
            ? topology with { Kafka = topology.Kafka! with { Version = earlier.To } }
            : topology;

    private string Headline(Topology topology, Release release, UpgradeGoal goal)
    {
        var (kind, from) = (release.Kind, release.QualifiedVersion);
        var through = Stages.FirstOrDefault(stage => stage.Work == UpgradeWork.End)?.To switch
        {
            null => "",
            var migrated when migrated == To => "",
            var migrated when migrated == from => ", through KRaft",
            var migrated => $", through {ProjectVersion.Name(NodeKind.Kafka, migrated)} and KRaft",
        };
        var route = Plurals.Count(Stages.Count, "stage") + through;
        var count = Obstacles.Count(obstacle => obstacle.Urgency == Obstacles[0].Urgency);
        var things = count == 1 ? "1 thing is" : $"{count} things are";
        var ready = NotJudged.Count == 0 ? "Ready" : $"Ready, as far as Apache's {kind} goes";
        var canGo = $"{ProjectVersion.Name(kind, from)} can go to {goal.NameOfEnd(topology)} in {route}.";
        return Readiness switch
        {
            UpgradeReadiness.NotReady => $"Not ready: {things} in the way {Way}. The upgrade has {route}.",
            UpgradeReadiness.Unknown => $"Can't tell: {things} unknown on the way {Way}. The upgrade has {route}.",
            _ when kind == NodeKind.Kafka && topology.Original is { LacksTopicSettings: true } =>
                $"{ready}, if your topics have no settings of their own: {canGo} {UpgradeDoubts.DescribeTopics}",
            _ => $"{ready}: {canGo}",
        };
    }

    private IEnumerable<string> Limits() => NotJudged.Count == 0
        ? []
        : [$"Not judged: {Names.And(NotJudged)}. Read the vendor's upgrade notes, and try the upgrade on a copy of your own."];

    private IEnumerable<string> Costs()
    {
        var costly = Stages.Index().Where(stage => stage.Item.TakesAway.Count > 0).Select(stage => $"{stage.Index + 1}").ToList();
        return costly.Count == 0 ? [] : [$"Some failures do more damage after {Numbered(costly)} than they do today."];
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
                : $"There is no rollback from {Numbered(final)}, so let production run for a while "
                    + $"before {(final.Count == 1 ? "it" : "each")}.";
        }

        if (unproven.Count > 0)
        {
            yield return $"A rollback from {Numbered(unproven)} is not known to work.";
        }

        if (stages.FindIndex(stage => stage.BackCondition is not null) is >= 0 and var limited)
        {
            var which = stages.Count == 1 ? "" : $" from stage {limited + 1}";
            yield return $"You can go back{which} only {stages[limited].BackCondition}.";
        }
        else if (final.Count + unproven.Count == 0)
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
