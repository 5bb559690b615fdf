using KafkaChaos.Histories;

namespace KafkaChaos.Checking;

/// <summary>How long the quorum, or the partitions, looked healthy while clients got nothing.</summary>
internal sealed record FalseHealthFact(TimeSpan? Limit) : HealthFact(FalseHealth.Property, Limit)
{
    /// <summary>The outage with the worst verdict, and of those the longest; null if there was none.</summary>
    public HiddenOutage? Worst => Deciding<HiddenOutage>().Concat(Outages).FirstOrDefault();

    /// <summary>All outages of its kind, the longest first.</summary>
    public IReadOnlyList<HiddenOutage> Outages { get; init; } = [];
}

/// <summary>Measures how long nodes looked healthy while clients got nothing. It fails only by a stated limit.</summary>
internal static class FalseHealth
{
    public const string Property = "false-health";

    public static IEnumerable<FalseHealthFact> Check(Trial trial)
    {
        var limit = trial.Scenario.Expect.FalseHealthAtMost;
        if (limit is null && !HealthLimit.IsReported(trial.History))
        {
            return [];
        }

        var outages = HiddenOutage.All(trial)
            .Where(outage => limit is not null || outage.Span.Length >= Standstills.MinWait)
            .ToList();
        if (outages.Count > 0)
        {
            // The quorum and the partitions have one fact each.
            return outages.GroupBy(outage => outage.Writer is null).Select(alike => DecideWorst(trial, [.. alike], limit));
        }

        return limit is null ? [] : [new(limit) { Verdict = WasObserved(trial) ? Verdict.Passed : Verdict.Inconclusive }];
    }

    private static FalseHealthFact DecideWorst(Trial trial, List<HiddenOutage> outages, TimeSpan? limit)
    {
        var times = outages.Select(outage => (outage, outage.Span, outage.Span.To));
        return HealthLimit.Decide(trial, new FalseHealthFact(limit) { Outages = outages }, times);
    }

    private static bool WasObserved(Trial trial)
    {
        var timeline = Timeline.Of(trial);
        return timeline.Began is not null && (timeline.Roles.Count > 0 || trial.History.Of<PartitionState>().Any());
    }
}
