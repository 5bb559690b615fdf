namespace KafkaChaos.Tool;

/// <summary>One scenario through the nights of its suite.</summary>
/// <param name="Name">As the batch named it.</param>
/// <param name="Runs">One for each night, the oldest first; null if the suite didn't have it then.</param>
internal sealed record ScenarioNights(string Name, IReadOnlyList<NightRun?> Runs)
{
    // A second round of an election adds this much now and then, which a few nights don't show as noise yet.
    private const double ChanceSeconds = 3;

    public NightRun? Last => Runs[^1];

    public BatchOutcome Outcome => Last?.Outcome ?? BatchOutcome.NotRun;

    /// <summary>Whether the suite still has it, if only in its rotation.</summary>
    public bool IsCurrent => Last is not null || Runs.Last(run => run is not null)!.IsRotating;

    /// <summary>The index of the last night in which it ran; null if it never did.</summary>
    public int? LastRan => LastNightWith(outcome => outcome is > BatchOutcome.Skipped and not BatchOutcome.NotStarted);

    /// <summary>The index of an earlier night in which it failed, if it hasn't passed since; otherwise null.</summary>
    public int? OpenFailure
    {
        get
        {
            var night = LastNightWith(outcome => outcome is BatchOutcome.Failed or (>= BatchOutcome.Passed and <= BatchOutcome.Known));
            return IsCurrent && night < Runs.Count - 1 && Runs[night.Value]!.Outcome == BatchOutcome.Failed ? night : null;
        }
    }

    public int Troubles => Runs.Count(run => run is { Outcome: >= BatchOutcome.Inconclusive });

    /// <summary>The index of the last night in which it had its turn; null if there is none.</summary>
    public int? LastDue => LastNightWith(outcome => outcome > BatchOutcome.Skipped);

    /// <summary>The same before this night.</summary>
    public int? RanBefore => (this with { Runs = [.. Runs.SkipLast(1)] }).LastDue;

    /// <summary>How many of its last turns came to the same as last night's.</summary>
    public int NightsInARow => Runs.Reverse()
        .Where(run => run?.Outcome > BatchOutcome.Skipped)
        .TakeWhile(run => run!.Outcome == Outcome)
        .Count();

    /// <param name="nights">Of one suite, the oldest first.</param>
    public static List<ScenarioNights> In(IReadOnlyList<Night> nights) =>
    [
        .. from name in nights.SelectMany(night => night.Runs).Select(run => run.Name).Distinct()
           select new ScenarioNights(name, [.. nights.Select(night => night.Runs.FirstOrDefault(run => run.Name == name))]),
    ];

    /// <summary>How last night's stall differs from those of earlier runs that hit the same roles; null if it doesn't.</summary>
    public StallChange? CompareStall() => WithStall([Last])
        .GroupBy(run => string.Join(' ', run.Roles))
        .Select(alike => Compare([.. alike]))
        .FirstOrDefault(change => change is not null);

    private static IEnumerable<RunMetrics> WithStall(IEnumerable<NightRun?> runs) =>
        runs.SelectMany(run => run?.Metrics ?? []).Where(metrics => metrics.Stall is not null);

    private static IEnumerable<double> SecondsOf(List<RunMetrics> runs) => runs.Select(run => run.Stall!.Value.TotalSeconds);

    private static string RangeOf(List<RunMetrics> runs)
    {
        var stalls = runs.Select(run => run.Stall!.Value).Order().Select(Durations.Seconds).Distinct().ToList();
        return stalls is [var only] ? only : $"{stalls[0]} to {stalls[^1]}";
    }

    private StallChange? Compare(List<RunMetrics> now)
    {
        // Runs from before an earlier change would count as noise, and hide the next one.
        var earlier = WithStall(Runs.SkipLast(1)).Where(run => run.Roles.SequenceEqual(now[0].Roles)).Reverse().ToList();
        var before = earlier.TakeWhile(run => earlier[0].ChangesSince(run).Count == 0).ToList();
        var compared = Comparison.Of(SecondsOf(before), SecondsOf(now), Scale.Recovery);
        if (compared.Trend is not (Trend.Worse or Trend.Better))
        {
            return null;
        }

        var causes = now[0].ChangesSince(before[0]);
        var why = causes.Count > 0 ? LayoutFacts.Tell(causes) : "The releases, settings and kind of machine are the same.";
        return causes.Count > 0 || Math.Abs(compared.Change!.Value) > ChanceSeconds
            ? new(compared.Trend, $"{Name}: Writing stalls for {RangeOf(now)}, and was {RangeOf(before)}. {why}", causes)
            : null;
    }

    private int? LastNightWith(Func<BatchOutcome, bool> fits) =>
        Runs.Index().Where(night => night.Item is { } run && fits(run.Outcome)).Max(night => (int?)night.Index);
}

/// <summary>A stall that is longer or shorter than in earlier nights.</summary>
/// <param name="Trend">Which of the two.</param>
/// <param name="Text">With the scenario's name and the causes.</param>
/// <param name="Causes">What else has changed since those nights, a sentence each.</param>
internal sealed record StallChange(Trend Trend, string Text, IReadOnlyList<string> Causes);
