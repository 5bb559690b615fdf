using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using Spectre.Console;

namespace KafkaChaos.Tests;

/// <summary>Renders results as the commands do.</summary>
internal static class Shown
{
    public static void Result(IAnsiConsole console, Judgement judgement, string report) =>
        TerminalRenderer.Write(console, new ResultDocument(judgement).Brief(report));

    public static void Checks(IAnsiConsole console, Judgement judgement, string folder, int exitCode) =>
        TerminalRenderer.Write(console, new ResultDocument(judgement).Verbose(folder, exitCode), isVerbose: true);

    public static void Batch(IAnsiConsole console, BatchResult batch, string page) =>
        TerminalRenderer.Write(console, new BatchDocument(batch).Whole(page));

    /// <summary>The page of a suite's first night.</summary>
    public static string Page(BatchResult batch) => SuitePage.Of(batch, [Night.Of(batch, ".")], _ => false);

    /// <summary>The page after these nights. The last has only what <c>suite.json</c> keeps of it.</summary>
    public static string Page(IReadOnlyList<Night> nights, Func<string, bool> isThere)
    {
        var entries =
            from run in nights[^1].Runs
            select new BatchEntry(run.Name, [new(1, run.Outcome, new(run.Reason ?? "", null, null), run.Took, null)]);
        var batch = new BatchResult(nights[^1].Suite, nights[^1].Started, default, [.. entries], IsCancelled: false);
        return SuitePage.Of(batch with { News = NightNews.Of(nights) }, nights, isThere);
    }
}
