using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>The stored runs for a person.</summary>
internal static class KeptRunsDocument
{
    /// <param name="runs">In the order in which they are shown.</param>
    /// <param name="folder">Where they are.</param>
    public static Document Of(IReadOnlyList<KeptRun> runs, string folder) => new Document()
        .Paragraph(runs.Count == 0 ? $"There are no runs in {folder}. Start one: {ToolName.Here} run" : null)
        .List(runs.Select(run => new ListItem(VerdictOf(run), DayOf(run), new Document().Paragraph(Phrase.Faint(run.Sentence)))));

    private static string DayOf(KeptRun run) =>
        run.Started?.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'", CultureInfo.InvariantCulture) ?? "unknown date";

    private static Phrase VerdictOf(KeptRun run) => run switch
    {
        { HasExpectedDamage: true } => new($"passed{VerdictWords.WithDamage}  {run.Name}", Emphasis.Doubtful),
        { Verdict: Checking.Verdict.Passed } => new($"passed  {run.Name}", Emphasis.Good),
        { Verdict: { } verdict } => Phrase.Of($"{verdict.ToString().ToUpperInvariant()}  {run.Name}", verdict),
        _ => Phrase.Faint($"no verdict  {run.Name}"),
    };
}
