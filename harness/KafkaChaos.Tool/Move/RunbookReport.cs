namespace KafkaChaos.Tool;

/// <summary>A move's runbook as text, Markdown or JSON.</summary>
internal static class RunbookReport
{
    public static string Of(Runbook runbook, ReportFormat format) => format switch
    {
        ReportFormat.Json => FormattedReport.JsonOf(runbook) + "\n",
        ReportFormat.Markdown => MarkdownOf(runbook),
        _ => TextOf(runbook),
    };

    private static string TextOf(Runbook runbook) => string.Concat(
        RunbookText.Lines("", runbook.Answer),
        runbook.Notes.Count > 0 ? "\n" : "",
        RunbookText.Lines("- ", runbook.Notes),
        RunbookText.Plain(StagesOf(runbook)));

    private static string MarkdownOf(Runbook runbook) => string.Concat(
        $"# {Markdown.Text($"Move from {runbook.From} to {runbook.To}")}\n\n",
        string.Concat(runbook.Answer.Concat(runbook.Notes).Select(sentence => $"- {Markdown.Text(sentence)}\n")),
        RunbookText.InMarkdown(StagesOf(runbook)));

    private static IEnumerable<RunbookChapter> StagesOf(Runbook runbook)
    {
        if (runbook.Stages.Count == 0)
        {
            yield break;
        }

        const string Check = "Check, which changes nothing. If a fact differs, correct the topology and plan again";
        yield return new("Check the assumptions", [.. RunbookText.SectionsOf(runbook.Variables), new(Check, runbook.Checks)]);
        foreach (var stage in runbook.Stages)
        {
            string[] worse = stage.WorseFor.Count == 0 ? [] : [$"That is less than today for {Names.And(stage.WorseFor)}."];
            yield return new(
                stage.Title,
                new("Do", stage.Do),
                new("Verify", stage.Verify),
                new("Rollback", stage.Rollback),
                new("Afterward", [new Instruction.Note(string.Join(' ', stage.CanLose.Concat(worse)))]));
        }
    }
}
