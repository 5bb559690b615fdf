using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Scenarios of a batch with other versions and on other layouts.</summary>
internal static class BatchVariants
{
    /// <summary>Every scenario with every version; as they are where there is none.</summary>
    public static IReadOnlyList<BatchItem> WithVersions(IReadOnlyList<BatchItem> items, IReadOnlyList<string> versions) =>
        versions.Count == 0 ? items : [.. items.SelectMany(item => versions.Distinct().Select(version => With(item, version)))];

    /// <summary>Every scenario on every layout; as they are where there is none.</summary>
    public static IReadOnlyList<BatchItem> On(IReadOnlyList<BatchItem> items, IReadOnlyList<Layout> layouts) =>
        layouts.Count == 0 ? items
        // On another layout, a scenario of both metadata modes is one.
        : [.. from item in items.DistinctBy(item => item.Read.HasBothModes ? item.Read.Text : item.Name)
              from layout in layouts
              let named = item with { Name = $"{item.Name} on {layout.Name}", Arguments = layout.Path is { } path ? [.. item.Arguments, "--topology", path] : [] }
              let fit = item.Skipped is null ? Fit(named, OnLayout(item.Read, layout)) : named
              select fit.Skipped is null ? fit with { Skipped = Layout.Objection(item.Read.Required, fit.Read.Required) } : fit];

    private static ReadResult OnLayout(ReadResult read, Layout layout) =>
        ScenarioVariant.On(read, layout, OutageLength(read.Required.Topology, layout.Read()));

    /// <summary>An outage that outlasts its scenario's session must outlast the layout's, too, to test a failover.</summary>
    internal static Func<TimeSpan, TimeSpan> OutageLength(Topology own, Topology layout)
    {
        var slowerBy = FailoverTime(layout) - FailoverTime(own);
        var session = ClusterSettings.Of(own).Session;
        return wait => slowerBy > TimeSpan.Zero && wait > session ? wait + slowerBy : wait;

        static TimeSpan FailoverTime(Topology topology) =>
            Bounds.Expiry(topology, ClusterSettings.Of(topology), elected: true);
    }

    private static BatchItem With(BatchItem scenario, string version)
    {
        var item = scenario with { Arguments = scenario.Arguments.Count == 0 ? [] : [.. scenario.Arguments, "--version", version] };
        if (item.Skipped is not null || item.Read.Required.Topology.Kafka is not { Version: var own })
        {
            return item with { Name = $"{item.Name}, Kafka {version}", Skipped = item.Skipped ?? "Its topology has no Kafka." };
        }

        var said = version == own ? $"Kafka {version}" : $"Kafka {version} instead of {own}";
        var name = $"{item.Name}, {said}";
        return version == own ? item with { Name = name } : Fit(item with { Name = name }, ScenarioVariant.WithKafka(item.Read, version, said));
    }

    // What a scenario cannot be with the change is no mistake of anybody.
    internal static BatchItem Fit(BatchItem item, ReadResult read) =>
        read.Problems.FirstOrDefault(problem => problem.Severity == Severity.Error) is { } misfit ? item with { Skipped = $"It doesn't fit: {misfit.Key}: {misfit.Message}." }
        : item with { Read = read, Skipped = BatchInput.Refused(read.Required) };
}
