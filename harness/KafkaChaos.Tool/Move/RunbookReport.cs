using Spectre.Console;

namespace KafkaChaos.Tool;

/// <summary>A move's runbook for a person, a program or a page.</summary>
internal static class RunbookReport
{
    public static void Write(IAnsiConsole console, Runbook runbook, ReportFormat format) =>
        FormattedReport.Write(console, runbook, format, MarkdownOf, () => DocumentOf(runbook));

    public static string MarkdownOf(Runbook runbook) =>
        MarkdownRenderer.Of(new Document().Heading($"Move from {runbook.From} to {runbook.To}").Append(DocumentOf(runbook)));

    private static Document DocumentOf(Runbook runbook) => new Document()
        .Paragraph(runbook.Answer)
        .List(runbook.Notes)
        .Append(runbook.Stages.Count == 0
            ? null
            : RunbookDocument.Of(new(runbook.Nodes, runbook.Variables, runbook.NodeCommands), StagesOf(runbook)));

    private static IEnumerable<RunbookChapter> StagesOf(Runbook runbook)
    {
        const string Check = "Check, which changes nothing. If a fact differs, correct the topology and plan again";
        yield return new("Prepare", [new(Check, runbook.Checks)]);
        var before = "";
        foreach (var stage in runbook.Stages)
        {
            string[] worse = stage.WorseFor.Count == 0 ? [] : [$"That is less than today for {Names.And(stage.WorseFor)}."];
            var afterward = string.Join(' ', stage.CanLose.Concat(worse));
            yield return new(
                stage.Title,
                new("Do", stage.Do),
                new("Verify", stage.Verify),
                new("Rollback", stage.Rollback),
                new("Afterward", afterward == before && worse is [] ? [] : [new Instruction.Note(afterward)]));
            before = afterward;
        }
    }
}
