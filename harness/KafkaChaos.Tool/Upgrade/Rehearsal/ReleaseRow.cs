using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>The part of a rehearsal that tests the new releases themselves, in the mode in which the upgrade ends.</summary>
internal static class ReleaseRow
{
    /// <param name="layout">The cluster as it is today.</param>
    /// <param name="stages">Of its runbook.</param>
    /// <exception cref="ScenarioException">A scenario doesn't fit one of the new releases.</exception>
    public static List<BatchItem> ItemsOf(Layout layout, IReadOnlyList<UpgradeStage> stages)
    {
        var today = layout.Read();
        var upgraded = stages.GroupBy(stage => stage.Software, (kind, ofKind) => new Release(kind, ofKind.Last().To))
            .ToList();
        var endsOnKRaft = today.IsKRaft || stages.Any(stage => stage.Migration is not null);
        var after = upgraded.Aggregate(layout.Topology, (software, release) => With(software, release, today));
        var changed = upgraded.Select(release => release.Kind).ToHashSet();
        string[] ofBrokers = changed.Contains(NodeKind.Kafka) ? [ReleaseVariant.OfReplicas, ReleaseVariant.OfRecoveringReplicas] : [];
        string[] ofVoters = endsOnKRaft ? [ReleaseVariant.OfKRaft, ReleaseVariant.OfRecoveringKRaft]
            : changed.Contains(NodeKind.ZooKeeper) ? [ReleaseVariant.OfZooKeeper, ReleaseVariant.OfRecoveringZooKeeper]
            : [];
        return [.. ofBrokers.Concat(ofVoters).Select(Item)];

        BatchItem Item(string name)
        {
            var own = InMode(name, endsOnKRaft);
            if (LackedMoment(own.Required, upgraded) is { } lack)
            {
                return new(name, own) { KeepsLayout = true, Skipped = lack };
            }

            var read = ReleaseVariant.With(own, after, "after the upgrade");
            var old = InMode(name, today.IsKRaft);
            var before = ReleaseVariant.Objection(old.Required.Topology, today) is null
                ? ReleaseVariant.With(old, layout.Topology, "before the upgrade")
                : null;
            return read.Scenario is null
                ? throw new ScenarioException(read.Problems)
                : new(name, read) { KeepsLayout = true, BeforeUpgrade = before?.Scenario is null ? null : before };
        }
    }

    public static UpgradeRow RowOf(IReadOnlyList<BatchEntry> entries)
    {
        // The row has passed only if all of its scenarios ran.
        var worst = entries.Max(entry => entry.Outcome);
        var outcome = worst == BatchOutcome.Passed ? entries.Min(entry => entry.Outcome) : worst;
        var took = TimeSpan.FromTicks(entries.SelectMany(entry => entry.Runs).Sum(run => run.Took.Ticks));
        var times = outcome == BatchOutcome.NotRun ? null : new StageTimes(took, Pause: null);
        return new($"{ReleaseVariant.Tag} scenarios: {BatchOutcomes.Word(outcome)}", null, times, null) { IsStage = false };
    }

    /// <summary>What the headline says of a run that did not pass; null for any other.</summary>
    public static string? Remark(BatchEntry entry) => (entry.Outcome, entry.Decisive?.Summary) switch
    {
        (BatchOutcome.Failed or BatchOutcome.Known, { } summary) =>
            Checking.FactText.Sentences($"In {entry.Name}: {summary.Sentence}", summary.Why),
        (BatchOutcome.NotStarted, { } summary) =>
            $"{entry.Name} could not start: {summary.Sentence} To leave it out, add --skip {ReleaseVariant.Tag}.",
        (BatchOutcome.Inconclusive, _) => $"{entry.Name} is inconclusive, so the new release's guarantees are not proven.",
        _ => null,
    };

    /// <returns>Null if the releases log every moment that the scenario waits for.</returns>
    private static string? LackedMoment(Scenario scenario, List<Release> releases) => (
        from moment in scenario.Steps.Select(step => step.Moment?.Moment).OfType<ProtocolMoment>()
        from node in scenario.Topology.Nodes
        from release in releases
        where release.Kind == node.Kind && moment.SignOf(node)?.Needs?.Holds(release.QualifiedVersion) == false
        select $"{release} lacks the moment {moment.Name}.").FirstOrDefault();

    private static ReadResult InMode(string name, bool isKRaft) =>
        BuiltInScenarios.InMode(name, isKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper);

    // An image with a fixed name holds only the old release, so upgraded nodes get the official one.
    private static YamlMap With(YamlMap layout, Release release, Topology today)
    {
        var (key, image) = release.Kind == NodeKind.Kafka
            ? ("kafka", today.Kafka?.TeamImage)
            : ("zookeeper", today.ZooKeeper?.TeamImage);
        var isOutdated = image is { HasEveryRelease: false } && !today.Releases.Contains(release);
        return UpgradeLayout.With(isOutdated ? Keep(layout, key, name => name != "image") : layout, release);
    }
}
