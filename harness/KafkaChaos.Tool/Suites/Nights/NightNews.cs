using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>What earlier nights add to the last one. Every summary of a suite begins with it, and it fails nothing.</summary>
internal static class NightNews
{
    /// <param name="nights">Of one suite, the oldest first.</param>
    /// <returns>A paragraph for the changed outcomes, each changed stall, all other changes, and each open failure.</returns>
    public static List<string> Of(IReadOnlyList<Night> nights)
    {
        var scenarios = ScenarioNights.In(nights);
        var stalls = scenarios.Select(scenario => scenario.CompareStall()).OfType<StallChange>().ToList();
        var others = scenarios.SelectMany(ChangesOf).Except(stalls.SelectMany(stall => stall.Causes)).ToList();
        var failures =
            from scenario in scenarios
            where scenario.OpenFailure is not null
            let night = scenario.OpenFailure!.Value
            select $"{scenario.Name} failed on {DayOf(nights[night])}, and hasn't passed since. {scenario.Runs[night]!.Reason}";
        string[] ofOthers = others.Count > 0 ? [LayoutFacts.Tell(others)] : [];
        var ofStalls = stalls.OrderBy(stall => stall.Trend).Select(stall => stall.Text);
        return [.. Outcomes(nights, scenarios), .. ofStalls, .. ofOthers, .. failures];
    }

    public static string DayOf(Night night) => night.Started.UtcDateTime.ToString("d MMM", CultureInfo.InvariantCulture);

    // An old trouble is named, too, so that it doesn't pass for a new one.
    private static IEnumerable<string> Outcomes(IReadOnlyList<Night> nights, List<ScenarioNights> scenarios)
    {
        var compared = scenarios.Where(scenario => scenario.Outcome > BatchOutcome.Skipped && scenario.RanBefore is not null);
        var changed =
            from scenario in compared
            let before = scenario.Runs[scenario.RanBefore!.Value]!.Outcome
            where before != scenario.Outcome
            orderby scenario.Outcome descending
            group scenario.Name by (scenario.Outcome, Before: before, Night: scenario.RanBefore!.Value) into alike
            let now = $"{Names.Some([.. alike])} {BatchOutcomes.Told(alike.Key.Outcome, alike.Count())}"
            select $"New: {now} ({DayOf(nights[alike.Key.Night])}: {BatchOutcomes.Word(alike.Key.Before)}).";
        var repeated =
            from scenario in compared
            where scenario is { Outcome: >= BatchOutcome.Inconclusive, NightsInARow: > 1 }
            select $"Not new: {scenario.Name} {BatchOutcomes.Told(scenario.Outcome, 1)}, {scenario.NightsInARow} nights in a row.";
        return changed.Concat(repeated);
    }

    // A scenario of the rotation would tell again what the others told days ago.
    private static List<string> ChangesOf(ScenarioNights scenario) =>
        scenario.Last is { IsRotating: false, Metrics: [var now, ..] }
        && scenario.Runs.SkipLast(1).SelectMany(run => run?.Metrics ?? []).LastOrDefault() is { } before
            ? now.ChangesSince(before)
            : [];
}
