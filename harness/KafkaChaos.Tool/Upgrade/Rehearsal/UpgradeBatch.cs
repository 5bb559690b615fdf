namespace KafkaChaos.Tool;

/// <summary>Rehearses an upgrade's runbook: the whole way, the same with lost zones, each rollback, and the release.</summary>
internal sealed class UpgradeBatch
{
    public const string Name = "upgrade";

    private readonly Layout _layout;
    private readonly UpgradeGoal _goal;
    private readonly UpgradeFacts _facts;
    private readonly List<UpgradeStage> _stages;
    private readonly List<string> _notChecked = [];

    private UpgradeBatch(Layout layout, UpgradeGoal goal, UpgradePlatform platform, IReadOnlyList<string> leftOut)
    {
        (_layout, _goal) = (layout with { Topology = UpgradeLayout.WithoutAddresses(layout.Topology) }, goal);
        _facts = new(TopologyOf(_layout), platform, hidesAddresses: true);
        _stages = UpgradeRunbook.StagesOf(_facts, goal);
        if (leftOut.Count > 0)
        {
            _notChecked.Add($"This rehearsal used a smaller copy of the topology. It left out {Names.And(leftOut)}.");
        }

        if (!goal.Finalizes)
        {
            _notChecked.Add(UpgradeGoal.NotFinalized);
        }

        if (platform == UpgradePlatform.Strimzi)
        {
            _notChecked.Add(
                "This rehearsal left out the upgrades of the operator, "
                + "and the releases of Kafka that only the operator needs.");
        }
    }

    /// <param name="layout">The cluster.</param>
    /// <param name="to">The words of an <see cref="UpgradeGoal"/>.</param>
    /// <param name="platform">Who is to carry it out.</param>
    /// <param name="hasRoom">Whether the machine can run a topology; null to keep all nodes.</param>
    /// <param name="finalizes">See <see cref="UpgradeGoal.Finalizes"/>.</param>
    /// <exception cref="ScenarioException">The layout cannot run one of them.</exception>
    public static UpgradeRehearsal Of(
        Layout layout, string to, UpgradePlatform platform, Func<Topology, bool>? hasRoom = null, bool finalizes = true)
    {
        var topology = TopologyOf(layout);
        var objection = UnfinishedMigration.HasBegun(topology)
            ? "its files are from the middle of a migration, where no rehearsal can begin; give those from before it"
            : UpgradeGoal.Objection(topology, to, platform, finalizes);
        if (objection is not null)
        {
            throw new ScenarioException([Problem.Of(layout.Name, objection)]);
        }

        // The runbook names the nodes, so it is written for those of the copy.
        layout = layout with { Topology = UpgradeLayout.WithAllTopicSettings(layout.Topology, topology) };
        var goal = UpgradeGoal.Of(topology, to, platform) with { Finalizes = finalizes };
        var (copy, leftOut) = hasRoom is null ? (layout, []) : SmallerCopies.Of(layout, RehearsalScenario.Rate, Fits);
        return new UpgradeBatch(copy, goal, platform, leftOut).Rehearsal(layout);

        bool Fits(Topology nodes)
        {
            var controllers = goal.Migrates(nodes) ? new UpgradeFacts(nodes, platform).Controllers : [];
            return hasRoom(nodes with { Nodes = [.. nodes.Nodes, .. controllers] });
        }
    }

    private static Topology TopologyOf(Layout layout)
    {
        var read = ScenarioReader.ReadOwnTopology(YamlText.Of(layout.Topology), layout.Name);
        return read.Topology ?? throw new ScenarioException(read.Problems);
    }

    private UpgradeRehearsal Rehearsal(Layout whole)
    {
        var from = _facts.Today.Releases.First(release => release.Kind == _goal.Target.Kind);
        var way = $"from {from.Kind} {from.Version} to {_goal.NameOfEnd(_facts.Today)}";
        var (alone, lossy) = (Steps().Take(_stages), Steps().Take(_stages, withLoss: true));
        var rollbacks = _stages.Where(stage => stage.Back is not null).GroupBy(ReachedBy).ToList();
        BatchItem[] items =
        [
            Item("whole-way", $"Does a cluster go on being written on its way {way}?", alone),
            Item("with-a-zone-lost-in-each-stage", $"Does the way {way} survive the loss of a zone in each stage?", lossy),
            .. rollbacks.Select(undone =>
                Item(NameOfRollback(undone.Key), $"Can the cluster roll back from {undone.Key}?", RollBack([.. undone]))),
            .. ReleaseRow.ItemsOf(_layout, _stages),
        ];
        var conflicts = _goal.Kafka is { } release ? UpgradeChecks.ControllerMinimum(_facts.Today, release) : [];
        var oldBugs = BugsOfToday();
        return new(way, [.. items.Select(item => item with { AllowedBugs = oldBugs })], alone.Stages, lossy.Stages)
        {
            Rollbacks = rollbacks.SelectMany(undone => undone)
                .ToDictionary(stage => stage, stage => NameOfRollback(ReachedBy(stage))),
            Warnings = [.. conflicts.Select(obstacle => $"{obstacle.What} {obstacle.Do}")],
            Ticket = new(whole, _stages),
            Runbook = UpgradeRunbook.DocumentOf(UpgradeRunbook.SetupOf(_facts, _stages), _stages),
            Vendor = _facts.Platform.IsByHand ? null : _facts.Platform.Name,
        };

        static string NameOfRollback(string reached) => $"way-back-from-{reached}";
    }

    // Many of them are races, so a run of the old release would show them only now and then.
    private List<AllowedBug> BugsOfToday() =>
    [
        .. from bug in KnownBug.Recognized
           let release = bug.ReleaseIn(_facts.Today)
           where release is not null
           select new AllowedBug(bug.Id, $"You have {bug.Id} today, with {release}, so the upgrade doesn't bring it."),
    ];

    // A vendor takes both stages of a migration as one, whose rollback has the name of the first.
    private string ReachedBy(UpgradeStage stage) => stage.Migration is null
        ? $"{stage.Software.ToString().ToLowerInvariant()}-{stage.To}"
        : _facts.Platform.IsByHand ? "kraft" : "bridge";

    private UpgradeSteps Steps() => new(_facts.Today, _stages);

    // No cluster is launched in the middle of a migration, or behind it. What a rollback leaves shows in the next try.
    private UpgradeSteps RollBack(List<UpgradeStage> undone)
    {
        var before = _stages.TakeWhile(stage => stage != undone[0]).SkipWhile(stage => stage.Migration is null);
        return Steps().Take([.. before, .. undone]).RollBack(undone).Take(undone.Where(stage => stage.Migration is not null));
    }

    private BatchItem Item(string name, string question, UpgradeSteps steps)
    {
        // A rollback is tried on the cluster as the earlier stages have left it.
        var taken = steps.Stages.Select(stage => stage.Stage).ToList();
        var layout = _stages.TakeWhile(stage => stage != taken[0]).Aggregate(_layout.Topology, UpgradeLayout.After);
        if (taken.Find(stage => stage.Migration is not null) is { } migration)
        {
            layout = UpgradeLayout.WithControllers(layout, _facts.Controllers, migration.To);
        }

        var scenario = new RehearsalScenario(question, Name, layout, steps.Steps)
        {
            HasLoad = _facts.Brokers.Count > 0,
            NotChecked = _notChecked,
        };
        var read = scenario.Read(name);
        return read.Scenario is null
            ? throw new ScenarioException(read.Problems)
            : new BatchItem(name, read) { Skipped = Runnable.WhyNot(read.Required) };
    }
}
