using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>The result of <c>explain</c> for a person, and its files.</summary>
internal static class ExplainReport
{
    public const string PageFile = "explain.html";

    /// <summary>Replaces the files, so that they have what is known however the program ends.</summary>
    public static void Keep(ExplainResult result, string folder)
    {
        var document = Of(result, folder);
        WholeFile.Write(Path.Combine(folder, PageFile), HtmlRenderer.Page(document));
        WholeFile.Write(Path.Combine(folder, "explain.json"), ExplainJson.Of(result));
        WholeFile.Write(Path.Combine(folder, "explain.md"), MarkdownRenderer.Of(document));
    }

    /// <param name="result">What is shown.</param>
    /// <param name="folder">Where its files are.</param>
    public static Document Of(ExplainResult result, string folder)
    {
        var (table, answer) = (new ExplainTable(result), ExplainText.Answer(result));
        return new Document()
            .Heading(answer[0])
            .Paragraph(string.Join(' ', answer.Skip(1)))
            .Table([$"runs of {result.Scenario}", .. table.Titles], result.Runs.Select(run => Row(table, run, folder)))
            .Append(result.Fixed is { } scenario ? Fix(scenario, folder) : null)
            .Paragraph(ExplainText.Notes(result));
    }

    private static Phrase[] Row(ExplainTable table, ControlRun run, string folder)
    {
        var report = run.Folder is null ? null : RunFiles.In(run.Folder).Report;
        var link = File.Exists(report) ? Path.GetRelativePath(folder, report) : null;
        var label = (run.Damage, run.Doubt) switch
        {
            (null, _) => new Phrase($"{run.Label} (didn't run)", Emphasis.Doubtful),
            (_, not null) => new Phrase($"{run.Label} (proves nothing)", Emphasis.Doubtful),
            _ => new Phrase(run.Label),
        };
        return [label with { Link = link }, .. table.Cells(run)];
    }

    private static Document Fix(FixedScenario scenario, string folder) => new Document()
        .Heading(scenario.Fix.Remedy, level: 2)
        .Paragraph(new Phrase($"{scenario.Path} has these changes:", Link: Path.GetRelativePath(folder, scenario.Path)))
        .Code(scenario.Difference.Select(line => new Phrase(line, line[0] == '+' ? Emphasis.Good : Emphasis.Bad)));
}
