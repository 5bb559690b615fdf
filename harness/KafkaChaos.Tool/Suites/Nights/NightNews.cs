using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>What earlier nights add to the last one. Every summary of a suite begins with it, and it fails nothing.</summary>
internal static class NightNews
{
    /// <param name="nights">Of one suite, the oldest first.</param>
    /// <returns>A paragraph for each changed stall, for all other changes, and for each failure that is still open.</returns>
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
        return [.. stalls.OrderBy(stall => stall.Trend).Select(stall => stall.Text), .. ofOthers, .. failures];
    }

    public static string DayOf(Night night) => night.Started.UtcDateTime.ToString("d MMM", CultureInfo.InvariantCulture);

    // A scenario of the rotation would tell again what the others told days ago.
    private static List<string> ChangesOf(ScenarioNights scenario) =>
        scenario.Last is { IsRotating: false, Metrics: [var now, ..] }
        && scenario.Runs.SkipLast(1).SelectMany(run => run?.Metrics ?? []).LastOrDefault() is { } before
            ? now.ChangesSince(before)
            : [];
}
