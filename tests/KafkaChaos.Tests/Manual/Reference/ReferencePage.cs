using System.Text.RegularExpressions;

namespace KafkaChaos.Tests.Manual;

/// <summary>The Markdown of a generated page, built block by block.</summary>
internal sealed class ReferencePage
{
    private readonly List<string> _blocks = [];

    /// <param name="title">The first heading.</param>
    /// <param name="source">Tells a contributor where to change the page's texts.</param>
    public ReferencePage(string title, string source)
    {
        Add($"# {title}");
        Add($"*This page is [generated](../CONTRIBUTING.md#generated-pages) from {source}.*");
    }

    public static string Code(string text) => $"`{text}`";

    public static string Codes(IEnumerable<string> texts) => string.Join(", ", texts.Select(Code));

    /// <summary>A link to a heading of the same page. The anchor is the one that GitHub makes.</summary>
    public static string Link(string text, string heading) =>
        $"[{text}](#{Regex.Replace(heading.ToLowerInvariant(), @"[^\w\- ]", "").Replace(' ', '-')})";

    /// <summary>Keeps a text that is not Markdown from being read as such.</summary>
    public static string Plain(string text) => Regex.Replace(text, @"[<*]|(?<!\w)_", @"\$0");

    /// <summary>Adds a heading, a paragraph or any other block, unless it is empty.</summary>
    public void Add(string block)
    {
        if (block.Length > 0)
        {
            _blocks.Add(block);
        }
    }

    /// <summary>Adds a table, unless it has no rows.</summary>
    public void AddTable(string[] header, IEnumerable<string[]> rows) => Add(Table(header, rows));

    public static string Table(string[] header, IEnumerable<string[]> rows)
    {
        var lines = rows.Select(Row).ToList();
        var rule = string.Concat(header.Select(_ => "|---")) + "|";
        return lines.Count == 0 ? "" : string.Join('\n', [Row(header), rule, .. lines]);
    }

    public override string ToString() => string.Join("\n\n", _blocks) + "\n";

    private static string Row(string[] cells) =>
        $"| {string.Join(" | ", cells.Select(cell => Regex.Replace(cell.Replace("|", @"\|"), "\n+", "<br>")))} |";
}
