using System.Text;

namespace KafkaChaos.Tool;

/// <summary>A comparison as Markdown, as for a pull request.</summary>
internal static class ComparisonMarkdown
{
    /// <returns>Ends in a line break; line breaks are <c>\n</c>.</returns>
    public static string Of(Comparison comparison)
    {
        var text = new StringBuilder($"### {ComparisonWords.Verdict(comparison)}: {Markdown.Text(ComparisonWords.Sentence(comparison))}\n\n");
        text.AppendJoin("", ComparisonWords.Sides(comparison).Select(side => $"- **{side.Label}:** {Markdown.Text(side.Text)}\n"));
        text.AppendJoin("", ComparisonWords.Differences(comparison).Select(difference => $"- **differs:** {Markdown.Text(difference)}\n"));
        text.AppendJoin("", ComparisonWords.Worse(comparison).Select(worse => $"- **worse:** {Markdown.Text(worse)}\n"));
        Row(text.Append('\n'), ["Run", "Side", "Verdict", "Result"]);
        Row(text, ["---", "---", "---", "---"]);
        foreach (var (group, run) in comparison.Groups.SelectMany(group => group.Runs.Select(run => (group, run))))
        {
            Row(text, [Markdown.Text(run.Name), group.Label, Html.Class(run.Verdict), Markdown.Text(run.Sentence)]);
        }

        List<string> columns = ["Metric", .. comparison.Groups.SelectMany((group, place) => place == 0 ? [group.Label] : new[] { group.Label, "change" })];
        Row(text.Append('\n'), columns);
        Row(text, columns.Select(_ => "---"));
        foreach (var row in comparison.Rows)
        {
            Row(text, [Markdown.Text(row.Name), .. row.Cells.SelectMany((cell, place) => place == 0 ? [ComparisonWords.Value(row, cell)]
                : new[] { ComparisonWords.Value(row, cell), $"{ComparisonWords.Change(row, cell)} {(cell.Trend == Trend.Worse ? "**worse**" : ComparisonWords.Word(cell.Trend))}".Trim() })]);
        }

        return text.Append('\n').AppendJoin("\n\n", ComparisonWords.Notes(comparison).Select(Markdown.Text)).Append('\n').ToString();
    }

    private static void Row(StringBuilder text, IEnumerable<string> cells) => text.Append("| ").AppendJoin(" | ", cells).Append(" |\n");
}
