using System.Text;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>A runbook as text, Markdown or JSON. Commands are never wrapped, so that they can be pasted.</summary>
internal static class RunbookReport
{
    public static string Of(Runbook runbook, ReportFormat format) => format switch
    {
        ReportFormat.Json => FormattedReport.JsonOf(runbook) + "\n",
        ReportFormat.Markdown => MarkdownOf(runbook),
        _ => TextOf(runbook),
    };

    private static string TextOf(Runbook runbook)
    {
        var text = new StringBuilder();
        Lines("", runbook.Answer);
        text.Append(runbook.Notes.Count > 0 ? "\n" : "");
        Lines("- ", runbook.Notes);
        foreach (var (number, (title, sections)) in StagesOf(runbook).Index())
        {
            Lines("\n", [$"{number}. {title}"]);
            foreach (var (heading, items) in sections)
            {
                Lines("   ", [$"{heading}:"]);
                foreach (var item in items)
                {
                    Lines($"   {item.Indent}- ", [item.Text]);
                    Lines($"       {item.Indent}", item.Code);
                }
            }
        }

        return text.ToString();

        void Lines(string indent, IEnumerable<string> lines) =>
            text.AppendJoin("", lines.Select(line => $"{indent}{Printable.Line(line)}\n"));
    }

    private static string MarkdownOf(Runbook runbook)
    {
        var text = new StringBuilder($"# {Markdown.Text($"Move from {runbook.From} to {runbook.To}")}\n\n");
        text.AppendJoin("", runbook.Answer.Concat(runbook.Notes).Select(sentence => $"- {Markdown.Text(sentence)}\n"));
        foreach (var (number, (title, sections)) in StagesOf(runbook).Index())
        {
            text.Append("\n## ").Append(Markdown.Text($"Stage {number}: {title}")).Append('\n');
            foreach (var (heading, items) in sections)
            {
                text.Append("\n### ").Append(heading).Append('\n');
                foreach (var item in items)
                {
                    // Indented code has no fence that a name could close.
                    text.Append('\n').Append(item.Indent).Append("- ").Append(Markdown.Text(item.Text));
                    text.Append(item.Code.Count > 0 ? "\n\n" : "\n");
                    text.AppendJoin("", item.Code.Select(line => $"      {item.Indent}{Printable.Line(line)}\n"));
                }
            }
        }

        return text.ToString();
    }

    private static IEnumerable<(string Title, (string Heading, List<Item> Items)[] Sections)> StagesOf(Runbook runbook)
    {
        if (runbook.Stages.Count == 0)
        {
            yield break;
        }

        var variables = runbook.Variables
            .Select(group => new Item($"{string.Join(", ", group.Names)}: {group.Text}", group.Command is null ? [] : [group.Command]))
            .ToList();
        var checks = ("Check, which changes nothing. If a fact differs, correct the topology and plan again", ItemsOf(runbook.Checks));
        const string Set = "Set these variables in each shell that you use. A command that lacks one doesn't run";
        yield return ("Check the assumptions", variables.Count > 0 ? [(Set, variables), checks] : [checks]);
        foreach (var stage in runbook.Stages)
        {
            string[] worse = stage.WorseFor.Count == 0 ? [] : [$"That is less than today for {Names.And(stage.WorseFor)}."];
            yield return (stage.Title,
            [
                ("Do", ItemsOf(stage.Do)),
                ("Verify", ItemsOf(stage.Verify)),
                ("Rollback", ItemsOf(stage.Rollback)),
                ("Afterward", [new(string.Join(' ', stage.CanLose.Concat(worse)), [])]),
            ]);
        }
    }

    private static List<Item> ItemsOf(IEnumerable<Instruction> instructions, string indent = "") =>
    [
        .. instructions.SelectMany(instruction =>
            ItemsOf(instruction.Parts(), $"{indent}  ").Prepend(ItemOf(instruction) with { Indent = indent })),
    ];

    private static Item ItemOf(Instruction instruction)
    {
        var text = Readable(instruction.Text);
        if (instruction is Instruction.Shell { Prints: { } expected } check)
        {
            var demand = check.Repeats ? "Repeat until it prints the lines with #." : "It must print the lines with #.";
            var advice = check.Otherwise is null ? "" : $" If it doesn't: {check.Otherwise}";
            return new($"{text} {demand}{advice}", [.. check.Lines, .. expected.Select(line => $"# {Readable(line)}")]);
        }

        // No program would refuse a placeholder in a configuration file, so the shell makes such lines.
        return instruction is Instruction.Edit && instruction.Lines.SelectMany(Placeholder.VariablesIn).Any()
            ? new(
                $"{text.TrimEnd(':')} the lines that this prints:",
                [$@"printf '%s\n' {string.Join(' ', instruction.Lines.Select(Placeholder.Quoted))}"])
            : new(text, instruction.Lines);
    }

    private static string Readable(string text) => Placeholder.Fill(text, variable => $"${variable}");

    private sealed record Item(string Text, IReadOnlyList<string> Code, string Indent = "");
}
