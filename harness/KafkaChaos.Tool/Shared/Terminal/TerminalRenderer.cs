using Spectre.Console;
using Spectre.Console.Rendering;

namespace KafkaChaos.Reports;

/// <summary>A document on a terminal. Sentences are wrapped and never cut; commands and paths stay whole.</summary>
internal sealed class TerminalRenderer
{
    private const int Indent = 2;
    private const int WidestLabel = 34;
    private const int NarrowestText = 24;

    private readonly IAnsiConsole _console;
    private readonly List<string> _folded = [];

    private TerminalRenderer(IAnsiConsole console) => _console = console;

    /// <param name="console">Has the width.</param>
    /// <param name="document">What is shown.</param>
    /// <param name="isVerbose">Whether its details are shown, too. Otherwise one line names them.</param>
    public static void Write(IAnsiConsole console, Document document, bool isVerbose = false)
    {
        var renderer = new TerminalRenderer(console);
        var blocks = (isVerbose ? document.Unfolded() : document).Blocks.Where(block => block is not Block.Picture).ToList();

        // The path comes last, where the eye finds it.
        var files = blocks.AsEnumerable().Reverse().TakeWhile(block => block is Block.File).Count();
        renderer.Write(blocks.SkipLast(files), indent: 0);
        if (renderer._folded.Count > 0 || files > 0)
        {
            var last = blocks.SkipLast(files).LastOrDefault(block => block is not Block.Details);
            renderer.WriteEnd(blocks.TakeLast(files), hasGap: last is not (null or Block.Paragraph));
        }
    }

    private static Style StyleOf(Emphasis emphasis) => emphasis switch
    {
        Emphasis.Faint => new Style(Color.Grey),
        Emphasis.Strong => new Style(decoration: Decoration.Bold),
        Emphasis.Good => new Style(Color.Green),
        Emphasis.Doubtful => new Style(Color.Yellow, decoration: Decoration.Bold),
        Emphasis.Bad => new Style(Color.Red, decoration: Decoration.Bold),
        _ => Style.Plain,
    };

    private void WriteEnd(IEnumerable<Block> files, bool hasGap)
    {
        if (hasGap)
        {
            _console.WriteLine();
        }

        var hint = _folded.Count == 0 ? "" : $"--verbose shows {Names.And(_folded.Distinct())}.";
        WriteWrapped(Phrase.Faint(hint), indent: 0);
        Write(files, indent: 0);
    }

    private void Write(IEnumerable<Block> blocks, int indent)
    {
        Block? previous = null;
        foreach (var block in blocks)
        {
            if (block is Block.Details details)
            {
                _folded.Add(details.Subject);
                continue;
            }

            // Only the top level has gaps, and what explains a block stays close to it.
            var isClose = previous is null or Block.Heading || block is Block.Diagnosis or Block.Code { KeepsMargin: true }
                || (previous, block) is (Block.File or Block.Paragraph or Block.Diagnosis, Block.File);
            if (indent == 0 && (!isClose || (previous, block) is (Block.Heading, Block.Heading or Block.Table)))
            {
                _console.WriteLine();
            }

            Write(block, indent);
            previous = block;
        }
    }

    private void Write(Block block, int indent)
    {
        switch (block)
        {
            case Block.Heading { Text: var text }:
                WriteWrapped(text.Emphasis == Emphasis.Plain ? text with { Emphasis = Emphasis.Strong } : text, indent);
                break;
            case Block.Paragraph paragraph:
                paragraph.Lines.ToList().ForEach(line => WriteWrapped(line, indent));
                break;
            case Block.Diagnosis diagnosis:
                Write([.. diagnosis.Parts.Select(part => new ListItem(part.Text, Phrase.Faint(part.Word.PadRight(4))))], indent);
                break;
            case Block.List list:
                Write(list.Items, indent);
                break;
            case Block.Table table:
                WriteGrid(GridOf(table), indent + Indent);
                break;
            case Block.Code code:
                code.Lines.ToList().ForEach(line => WriteLine(new string(' ', code.KeepsMargin ? 0 : indent + Indent), line));
                break;
            case Block.File file:
                WriteLine(new string(' ', indent), $"{file.Label}: {file.Path}");
                break;
        }
    }

    private void Write(IReadOnlyList<ListItem> items, int indent)
    {
        var widest = items.Max(item => item.Label?.Text.Length);
        var start = widest is null ? indent : Math.Max(indent, Indent);
        var labelWidth = widest is { } width ? Math.Min(width, WidestLabel) + Indent : Indent;
        foreach (var (text, label, body) in items)
        {
            var shown = label ?? Phrase.Faint(widest is null ? "-" : "");
            var padded = SafeText.Line(shown.Text).PadRight(labelWidth - 1);
            WritePart($"{new string(' ', start)}{padded} ", StyleOf(shown.Emphasis));
            WriteWrapped(text, start + labelWidth, isIndented: true);
            Write(body?.Blocks ?? [], start + labelWidth);
        }
    }

    private static Grid GridOf(Block.Table table)
    {
        var grid = new Grid().AddColumns(table.Titles.Count);
        var titles = table.Titles.Select(title => Phrase.Faint(title)).ToList();
        foreach (var row in titles.Exists(title => title.Text.Length > 0) ? table.Rows.Prepend(titles) : table.Rows)
        {
            grid.AddRow([.. row.Select(cell => new Text(SafeText.Line(cell.Text), StyleOf(cell.Emphasis)))]);
        }

        return grid;
    }

    // A grid fills its lines up with spaces, and whoever copies a line would copy them, too.
    private void WriteGrid(IRenderable grid, int indent)
    {
        var width = Math.Max(_console.Profile.Width - indent, NarrowestText);
        foreach (var line in Segment.SplitLines(grid.Render(RenderOptions.Create(_console), width)))
        {
            var last = line.FindLastIndex(segment => !string.IsNullOrWhiteSpace(segment.Text));
            WritePart(last < 0 ? "" : new string(' ', indent), Style.Plain);
            foreach (var (index, segment) in line.Take(last + 1).Index())
            {
                WritePart(index == last ? segment.Text.TrimEnd() : segment.Text, segment.Style);
            }

            StandardOutput.Line(_console, "");
        }
    }

    private void WriteWrapped(Phrase phrase, int indent, bool isIndented = false)
    {
        var width = Math.Max(_console.Profile.Width - indent, NarrowestText);
        var lines = SafeText.Lines(phrase.Text).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(line => line.Length <= width ? [line] : WordWrap.Lines(line, width, keepsUnits: true));
        foreach (var (index, line) in (isIndented ? lines.DefaultIfEmpty("") : lines).Index())
        {
            WriteLine(index == 0 && isIndented ? "" : new string(' ', indent), phrase with { Text = line });
        }
    }

    private void WriteLine(string indent, Phrase phrase)
    {
        WritePart(indent + SafeText.Line(phrase.Text), StyleOf(phrase.Emphasis));
        StandardOutput.Line(_console, "");
    }

    // A Text would break a long path at the console's width.
    private void WritePart(string text, Style style) =>
        new AnsiWriter(_console.Profile.Out.Writer, _console.Profile.Capabilities).Write(text, style);
}
