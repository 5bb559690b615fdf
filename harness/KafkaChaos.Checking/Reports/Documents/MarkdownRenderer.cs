using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>A document in the Markdown of GitHub and GitLab.</summary>
internal static class MarkdownRenderer
{
    /// <returns>Ends in a line break; line breaks are <c>\n</c>.</returns>
    public static string Of(Document document) => string.Concat(Lines(document).Select(line => $"{line.TrimEnd()}\n"));

    private static IEnumerable<string> Lines(Document document) => Separated(document.Blocks.Select(Lines));

    private static IEnumerable<string> Lines(Block block) => block switch
    {
        Block.Heading heading => [$"{new string('#', heading.Level)} {Markdown.Text(heading.Text.Text)}"],
        Block.Paragraph paragraph => Separated(paragraph.Lines.Select(line => new[] { Text(line) })),
        Block.Diagnosis diagnosis =>
            Separated(diagnosis.Parts.Select(part => new[] { $"**{part.Title}:** {Markdown.Text(part.Text)}" })),
        Block.List list => list.Items.SelectMany(Lines),
        Block.Table table => Lines(table),
        Block.Code code => Lines(code),
        Block.Details details =>
            [$"<details><summary>{HtmlRenderer.Summary(details)}</summary>", "", .. Lines(details.Body), "", "</details>"],
        Block.File file => [Markdown.Text($"{file.Label}: {file.Path}")],
        _ => [],
    };

    private static IEnumerable<string> Lines(ListItem item)
    {
        var label = item.Label is { Text.Length: > 0 } named ? $"{Text(named)}{(named.Text.EndsWith('.') ? "" : ":")} " : "";
        var body = Lines(item.Body ?? new()).Select(line => $"  {line}").ToList();
        string[] head = [$"- {label}{Text(item.Text)}"];
        return body.Count == 0 ? head : [.. head, "", .. body, ""];
    }

    private static IEnumerable<string> Lines(Block.Table table) =>
    [
        Row(table.Titles.Select(Markdown.Text)),
        $"|{string.Concat(table.Titles.Select(_ => "---|"))}",
        .. table.Rows.Select(row => Row(row.Select(Text))),
    ];

    // No line can close a fence that is longer than its own backticks.
    private static IEnumerable<string> Lines(Block.Code code)
    {
        var fence = new string('`', Math.Max(3, code.Lines.Max(line => line.Text.AsSpan().Count('`')) + 1));
        return [fence, .. code.Lines.Select(line => SafeText.Line(line.Text)), fence];
    }

    private static string Row(IEnumerable<string> cells) => $"| {string.Join(" | ", cells)} |";

    private static string Text(Phrase phrase) => Markdown.Text(phrase.Text.TrimStart()) switch
    {
        [_, ..] text when phrase.Emphasis is Emphasis.Strong or Emphasis.Doubtful or Emphasis.Bad => $"**{text}**",
        var text => text,
    };

    private static IEnumerable<string> Separated(IEnumerable<IEnumerable<string>> parts) => parts
        .Select(part => part.ToList())
        .Where(lines => lines.Count > 0)
        .SelectMany(lines => (lines[^1].Length == 0 ? lines.SkipLast(1) : lines).Prepend(""))
        .Skip(1);
}
