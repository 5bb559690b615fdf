using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>How a figure changed.</summary>
internal enum Trend
{
    /// <summary>There is nothing to compare: it is the baseline's, or one side lacks it.</summary>
    None,

    /// <summary>By no more than the noise.</summary>
    Same,

    Worse,

    Better,
}

/// <summary>A figure of one side.</summary>
/// <param name="Values">Of each run that has it, ascending.</param>
/// <param name="Median">Null where none has it.</param>
/// <param name="Change">Since the baseline; null for the baseline itself, and where either has none.</param>
/// <param name="Threshold">What a change must exceed to be more than noise; null as above.</param>
internal sealed record ComparedCell(IReadOnlyList<double> Values, double? Median, double? Change, double? Threshold, Trend Trend);

/// <summary>A figure of all sides, the baseline's first.</summary>
internal sealed record ComparedRow(string Name, string Unit, IReadOnlyList<ComparedCell> Cells);

/// <summary>A check that fails more often than in the baseline.</summary>
/// <param name="Group">Of which side.</param>
/// <param name="Statement">What was seen in the first run in which it failed.</param>
internal sealed record WorseCheck(string Property, string Group, int Failed, int Runs, int FailedBefore, int RunsBefore, string Statement);

/// <summary>Something else that isn't the same in all runs, and may explain a change.</summary>
/// <param name="What">Such as <c>machine</c>.</param>
/// <param name="Sides">What the runs of each side have of it that not all have.</param>
internal sealed record Difference(string What, IReadOnlyList<IReadOnlyList<string>> Sides);

/// <summary>Runs side by side, the baseline first.</summary>
internal sealed record Comparison(IReadOnlyList<RunGroup> Groups, IReadOnlyList<Difference> Differences, IReadOnlyList<WorseCheck> Checks, IReadOnlyList<ComparedRow> Rows)
{
    // So many repetitions show the noise by their largest difference.
    private const double Few = 3;

    /// <summary>Passed where nothing got worse; inconclusive where a side proves nothing, or shares no figure with the baseline.</summary>
    public Verdict Verdict =>
        Checks.Count > 0 || Rows.Any(row => row.Cells.Any(cell => cell.Trend == Trend.Worse)) ? Verdict.Failed
        : Groups.Any(group => !group.IsCertain) || Groups.Skip(1).Index().Any(group => Rows.All(row => row.Cells[group.Index + 1].Trend == Trend.None)) ? Verdict.Inconclusive
        : Verdict.Passed;

    /// <summary>Whether every side has more than one run.</summary>
    public bool IsRepeated => Groups.All(group => group.Counted.Skip(1).Any());

    public static Comparison Of(IReadOnlyList<RunGroup> groups) => new(
        groups,
        [.. groups[0].Runs[0].Facts.Keys.Select(fact => DifferenceIn(fact, groups)).Where(one => one.Sides.Any(side => side.Count > 0))],
        [.. groups.Skip(1).SelectMany(group => WorseIn(groups[0], group))],
        [.. groups.SelectMany(group => group.Counted).SelectMany(run => run.Figures).DistinctBy(figure => figure.Name).Select(figure => Row(figure, groups))]);

    /// <summary>Compares the values of one figure in conclusive runs.</summary>
    public static ComparedCell Of(IEnumerable<double> before, IEnumerable<double> now, Scale scale) =>
        Cell([.. before.Order()], [.. now.Order()], scale, isBaseline: false, isCertain: true);

    private static Difference DifferenceIn(string fact, IReadOnlyList<RunGroup> groups)
    {
        var common = groups.SelectMany(group => group.Runs).Select(run => run.Facts[fact].Split('\n')).Aggregate((IEnumerable<string>)groups[0].Runs[0].Facts[fact].Split('\n'), (all, lines) => all.Intersect(lines)).ToHashSet();
        return new(fact, [.. groups.Select(group => group.Runs.SelectMany(run => run.Facts[fact].Split('\n')).Distinct().Where(line => !common.Contains(line)).ToList())]);
    }

    private static IEnumerable<WorseCheck> WorseIn(RunGroup before, RunGroup now) =>
        from finding in now.Runs.SelectMany(run => run.Objections).Where(finding => finding.Verdict == Verdict.Failed).DistinctBy(finding => finding.Property)
        let check = new WorseCheck(finding.Property, now.Label, now.Failed(finding.Property), now.Runs.Count, before.Failed(finding.Property), before.Runs.Count, finding.Statement)
        where check.Failed * check.RunsBefore > check.FailedBefore * check.Runs
        select check;

    private static ComparedRow Row(MeasuredFigure figure, IReadOnlyList<RunGroup> groups)
    {
        var values = groups.Select(group => group.Counted.SelectMany(run => run.Figures).Where(one => one.Name == figure.Name).Select(one => one.Value).Order().ToList()).ToList();
        return new(figure.Name, figure.Scale.Name, [.. values.Select((now, place) => Cell(values[0], now, figure.Scale, place == 0, groups[0].IsCertain && groups[place].IsCertain))]);
    }

    private static ComparedCell Cell(List<double> before, List<double> now, Scale scale, bool isBaseline, bool isCertain)
    {
        if (isBaseline || before.Count == 0 || now.Count == 0)
        {
            return new(now, now.Count == 0 ? null : Median(now), null, null, Trend.None);
        }

        var (old, median) = (Median(before), Median(now));
        var change = Difference(old, median);
        var threshold = scale.Threshold(old, Math.Max(Noise(before), Noise(now)), before.Count > 1 && now.Count > 1);
        return new(now, median, change, threshold, !isCertain || Math.Abs(change) <= threshold ? Trend.Same : change > 0 ? Trend.Worse : Trend.Better);
    }

    // More repetitions lie further apart, though their median is surer.
    private static double Noise(List<double> ordered) => Difference(ordered[0], ordered[^1]) * Math.Min(1, Math.Sqrt(Few / ordered.Count));

    private static double Median(List<double> ordered) => ordered.Count % 2 == 1 ? ordered[ordered.Count / 2] : (ordered[(ordered.Count / 2) - 1] + ordered[ordered.Count / 2]) / 2;

    // An outage that didn't end is infinite, and as long as another one.
    private static double Difference(double from, double to) => from.Equals(to) ? 0 : to - from;
}
