using Spectre.Console;

namespace KafkaChaos.Benchmarks;

/// <summary>The table in which a benchmark prints what it measured, as Markdown for its place in docs/contributing/benchmarks.md, and the median of it.</summary>
internal static class Figures
{
    // Where the output is no terminal, the library takes 80 and breaks figures in two.
    private const int LeastWidth = 160;

    public static Table Of(params string[] columns)
    {
        AnsiConsole.Profile.Width = Math.Max(AnsiConsole.Profile.Width, LeastWidth);
        return new Table { Border = TableBorder.Markdown }.AddColumns(columns);
    }

    /// <summary>The one in the middle, or half way between the two there.</summary>
    public static double Median(IEnumerable<double> figures)
    {
        var ordered = figures.Order().ToList();
        return (ordered[(ordered.Count - 1) / 2] + ordered[ordered.Count / 2]) / 2;
    }
}
