using System.Globalization;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>A comparison in sentences and cells, the same in every format.</summary>
internal static class ComparisonWords
{
    public const string Missing = "missing";

    private const int MostDifferences = 4;

    // The table marks all of them.
    private const int MostFigures = 6;

    // Below it, the cluster's own work explains the wait.
    private const double MostStarved = 0.5;

    public static string Verdict(Comparison comparison) => comparison.Verdict switch
    {
        Checking.Verdict.Passed => "Not worse",
        Checking.Verdict.Failed => "Worse",
        _ => "Inconclusive",
    };

    public static string Sentence(Comparison comparison)
    {
        var rows = comparison.Rows.Count(row => row.Cells.Any(cell => cell.Trend == Trend.Worse));
        string[] worse = [.. new[] { (comparison.Checks.Count, "check"), (rows, "figure") }.Where(one => one.Item1 > 0).Select(one => Plurals.Count(one.Item1, one.Item2))];
        return comparison.Verdict switch
        {
            Checking.Verdict.Failed => $"{string.Join(" and ", worse)} got worse.",
            Checking.Verdict.Passed => $"No check and none of {Plurals.Count(comparison.Rows.Count, "figure")} got worse.",
            _ => comparison.Groups.FirstOrDefault(group => !group.IsCertain) is { } doubtful
                ? $"Every run {doubtful.Label} is inconclusive, so this comparison proves nothing. Run the scenario again."
                : "The runs have no figure in common, so this comparison proves nothing.",
        };
    }

    /// <summary>Whose each side is, such as <c>before</c> and <c>lose-one-zone-of-three, Kafka 3.9.2</c>.</summary>
    public static IEnumerable<(string Label, string Text)> Sides(Comparison comparison) =>
        comparison.Groups.Select(group => (group.Label, string.Join(" and ", group.Runs.Select(run => run.Title).Distinct())));

    /// <summary>What is not the same on all sides, such as <c>machine: 2 cores, then 4 cores</c>.</summary>
    public static IEnumerable<string> Differences(Comparison comparison)
    {
        // Of another scenario every line differs, and it is named already.
        var others = comparison.Differences.Any(one => one.What == ComparedRun.Scenario);
        return comparison.Differences.Where(one => !others || one.What != ComparedRun.ScenarioFile)
            .Select(one => $"{one.What}: {string.Join(" → ", one.Sides.Select(side => side.Count == 0 ? "(nothing)" : string.Join("; ", side.Take(MostDifferences)) + (side.Count > MostDifferences ? $"; {side.Count - MostDifferences} more" : "")))}");
    }

    /// <summary>What a reader must know of how it was compared.</summary>
    public static IEnumerable<string> Notes(Comparison comparison)
    {
        yield return comparison.IsRepeated
            ? "A figure is worse if its median rose by more than the noise between repetitions, and by more than 20%."
            : $"{(comparison.Groups.All(group => group.Runs.Count == 1) ? "Each side has one run" : "A side has only one run")}, so the noise is not known. A figure is worse if it rose by more than 50%, and by more than 1 s (acknowledgements: 0.1 s). With three runs on each side, smaller changes count.";
        if (comparison.Groups.Any(group => group.Starved > MostStarved))
        {
            yield return $"The machine was short of CPU or disk for {string.Join(" and ", comparison.Groups.Select(group => $"{group.Starved?.ToString("0%", CultureInfo.InvariantCulture) ?? "an unknown share"} of the load {group.Label}"))}, which can change every time. To compare versions, run them in turn, with nothing else on the machine.";
        }

        var doubtful = comparison.Groups.Where(group => group.IsCertain).SelectMany(group => group.Runs).Where(run => run.Verdict == Checking.Verdict.Inconclusive).Select(run => run.Name).ToList();
        if (doubtful.Count > 0)
        {
            yield return $"The figures of inconclusive runs don't count: {string.Join(", ", doubtful)}.";
        }
    }

    /// <summary>What got worse, a sentence each: every check, and the first figures.</summary>
    public static IEnumerable<string> Worse(Comparison comparison)
    {
        var checks = comparison.Checks.Select(check => $"The check {Checking.Property.TitleWithId(check.Property)} failed in {check.Failed} of {Plurals.Count(check.Runs, "run")} {check.Group}, and in {check.FailedBefore} of {check.RunsBefore} before: {check.Statement}");
        var figures = comparison.Rows.SelectMany(row => row.Cells.Index().Where(cell => cell.Item.Trend == Trend.Worse).Select(cell =>
            $"{row.Name}: {Amount(row, row.Cells[0].Median)} before, {Amount(row, cell.Item.Median)} {comparison.Groups[cell.Index].Label} ({Change(row, cell.Item)}; more than {Amount(row, cell.Item.Threshold)} counts)")).ToList();
        return [.. checks, .. figures.Take(MostFigures), .. figures.Count > MostFigures ? [$"{figures.Count - MostFigures} more in the table"] : Array.Empty<string>()];
    }

    /// <summary>The median, with the lowest and the highest where there are several.</summary>
    public static string Value(ComparedRow row, ComparedCell cell) =>
        cell.Values is [var least, .., var most] && least != most ? $"{Amount(row, cell.Median)} ({Amount(row, least)} to {Amount(row, most)})" : Amount(row, cell.Median);

    /// <summary>Such as <c>+1.2 s, +20%</c>; empty for the baseline and where there is nothing to compare.</summary>
    public static string Change(ComparedRow row, ComparedCell cell)
    {
        if (cell.Change is not { } change)
        {
            return "";
        }

        var before = cell.Median!.Value - change;
        var share = before > 0 && double.IsFinite(change) ? ", " + (change / before).ToString("+0%;-0%;0%", CultureInfo.InvariantCulture) : "";
        return change == 0 ? "0" : $"{(change > 0 ? "+" : "-")}{Amount(row, Math.Abs(change))}{share}";
    }

    private static string Amount(ComparedRow row, double? value) => value switch
    {
        null => Missing,
        { } infinite when !double.IsFinite(infinite) => "without end",
        { } records when row.Unit == Scale.Records.Name => Plurals.Count((long)records),
        { } seconds => Durations.Seconds(TimeSpan.FromSeconds(seconds)),
    };
}
