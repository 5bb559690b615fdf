namespace KafkaChaos.Tool;

/// <summary>Scenarios of a batch with other versions and on other layouts.</summary>
internal static class BatchVariants
{
    /// <summary>Every scenario with every version of Kafka, and each of those with every version of ZooKeeper.</summary>
    /// <param name="items">They stay as they are if there is no version.</param>
    /// <param name="versions">Each is a <see cref="VersionWord"/>.</param>
    public static IReadOnlyList<BatchItem> WithVersions(IReadOnlyList<BatchItem> items, IReadOnlyList<string> versions)
    {
        var releases = versions.Select(VersionWord.Read).Distinct().ToList();
        var variants = releases.GroupBy(release => release.Kind).Aggregate(items, With);
        var withoutRun = releases.Except(variants.Where(item => item.Skipped is null).SelectMany(item => item.Releases));
        return withoutRun.Aggregate(variants, Requiring);
    }

    /// <summary>Every scenario on every layout; as they are where there is none.</summary>
    /// <param name="items">On their own topologies.</param>
    /// <param name="layouts">Take the place of those.</param>
    /// <param name="skip">Names and tags of scenarios that must not run in place of another.</param>
    public static IReadOnlyList<BatchItem> On(
        IReadOnlyList<BatchItem> items, IReadOnlyList<Layout> layouts, IReadOnlyList<string>? skip = null)
    {
        // Each scenario has its layouts side by side.
        var suites = layouts.Select(layout => new LayoutSuite(layout, IsLeftOut).Of(items).Index());
        return layouts.Count == 0
            ? items
            : [.. suites.SelectMany(suite => suite).OrderBy(placed => placed.Index).Select(placed => placed.Item)];

        bool IsLeftOut(BatchItem item) => BatchInput.WordsOf(item).Intersect(skip ?? []).Any();
    }

    /// <summary>Turns a name that results show on a layout, such as a substitute's, into that which the suite has.</summary>
    public static List<string> OwnNames(
        IEnumerable<string> words, IReadOnlyList<BatchItem> items, IReadOnlyList<Layout> layouts)
    {
        var known = items.SelectMany(BatchInput.WordsOf).ToHashSet();
        return [.. words.Select(word => known.Contains(word) ? word : NamesShownAs(word).FirstOrDefault(word))];

        IEnumerable<string> NamesShownAs(string word) =>
            from item in items
            from layout in layouts
            let shown = On([item], [layout])[0]
            where shown.Skipped is null && (shown.Name == word || shown.Name == $"{word} on {layout.Name}")
            select BatchInput.WordsOf(item).First();
    }

    /// <summary>Scenarios on layouts, with enough partitions for every broker to lead one of their load.</summary>
    public static IReadOnlyList<BatchItem> WithLeadingBrokers(IReadOnlyList<BatchItem> items) =>
    [
        .. items.Select(item => item is { Skipped: null, Obstacle: null, Read.Required.TestsRelease: false }
            ? Fit(item, LeadingBrokers.In(item.Read))
            : item),
    ];

    // One of a release's skipped scenarios stands for it, so that the batch can't pass without that release.
    private static IReadOnlyList<BatchItem> Requiring(IReadOnlyList<BatchItem> items, Release release)
    {
        var first = items.FirstOrDefault(item => item.Releases.Contains(release));
        return [.. items.Select(item => ReferenceEquals(item, first) ? item with { IsRequired = true } : item)];
    }

    // A team that tries other releases of Kafka still has its ZooKeeper, whose test has no Kafka.
    private static IReadOnlyList<BatchItem> With(IReadOnlyList<BatchItem> items, IGrouping<NodeKind, Release> releases)
    {
        var isInSuite = items.Any(item => item.Skipped is null && HasSoftware(item));
        return [.. items.SelectMany(item => isInSuite && IsUnaffected(item) ? [item] : VariantsOf(item))];

        IEnumerable<BatchItem> VariantsOf(BatchItem item) => releases.Select(release => With(item, release));

        bool HasSoftware(BatchItem item) => item.Read.Required.Topology.Releases.Any(own => own.Kind == releases.Key);

        bool IsUnaffected(BatchItem item) => item is { KeepsLayout: true, Read.Required.TestsRelease: true } && !HasSoftware(item);
    }

    private static BatchItem With(BatchItem scenario, Release release)
    {
        var word = VersionWord.Of(release);
        var item = scenario with
        {
            Arguments = scenario.Arguments.Count == 0 ? [] : [.. scenario.Arguments, "--version", word],
            Releases = [.. scenario.Releases, release],
        };
        var topology = item.Read.Required.Topology;
        var own = release.Kind == NodeKind.Kafka ? topology.Kafka?.Version : topology.ZooKeeper?.Version;
        if (item.Skipped is not null || own is null)
        {
            return item with { Name = $"{item.Name}, {release}", Skipped = item.Skipped ?? $"Its topology has no {release.Kind}." };
        }

        if (release.QualifiedVersion == own)
        {
            return item with { Name = $"{item.Name}, {release}" };
        }

        var instead = $"{release} instead of {own}";
        return Fit(item with { Name = $"{item.Name}, {instead}" }, ScenarioVariant.WithRelease(item.Read, release, instead));
    }

    // What a scenario cannot be with the change is no mistake of anybody.
    internal static BatchItem Fit(BatchItem item, ReadResult read) =>
        read.Problems.FirstOrDefault(problem => problem.Severity == Severity.Error) is { } misfit ? item with { Skipped = $"It doesn't fit: {misfit.Key}: {misfit.Message}." }
        : item with { Read = read, Skipped = Runnable.WhyNot(read.Required) };
}
