namespace KafkaChaos.Reports;

/// <summary>An answer for a person, without a layout. The terminal, Markdown and HTML each have a renderer.</summary>
/// <remarks>Each method adds a block, unless that would be empty, so that a caller needs no conditions.</remarks>
internal sealed class Document
{
    private readonly List<Block> _blocks = [];

    public IReadOnlyList<Block> Blocks => _blocks;

    /// <summary>Level 1 is the answer.</summary>
    public Document Heading(Phrase text, int level = 1) => Add(new Block.Heading(text, level), text.Text.Length);

    /// <summary>Sentences that belong together. Each begins a line.</summary>
    public Document Paragraph(params IEnumerable<Phrase?> lines)
    {
        List<Phrase> kept = [.. lines.OfType<Phrase>().Where(line => line.Text.Length > 0)];
        return Add(new Block.Paragraph(kept), kept.Count);
    }

    public Document Paragraph(IEnumerable<string?> lines, Emphasis emphasis = Emphasis.Plain) =>
        Paragraph(lines.OfType<string>().Select(line => new Phrase(line, emphasis)));

    /// <summary>Why it happened, and what to do.</summary>
    public Document Diagnosis(string? cause, string? remedy) => Add(new Block.Diagnosis(cause, remedy), $"{cause}{remedy}".Length);

    public Document List(params IEnumerable<ListItem> items)
    {
        List<ListItem> all = [.. items];
        return Add(new Block.List(all), all.Count);
    }

    public Document List(IEnumerable<string> items) => List(items.Select(item => new ListItem(item)));

    /// <summary>Each row has a cell for each title. The first names the row.</summary>
    public Document Table(IReadOnlyList<string> titles, IEnumerable<IReadOnlyList<Phrase>> rows)
    {
        List<IReadOnlyList<Phrase>> all = [.. rows];
        return Add(new Block.Table(titles, all), all.Count);
    }

    /// <summary>Commands, or lines of a file. They are never wrapped, so that they can be pasted.</summary>
    public Document Code(params IEnumerable<Phrase> lines)
    {
        List<Phrase> all = [.. lines];
        return Add(new Block.Code(all), all.Count);
    }

    public Document Code(IEnumerable<string> lines) => Code(lines.Select(line => new Phrase(line)));

    /// <summary>Code that gets no indentation, because its own matters, as in YAML.</summary>
    public Document Verbatim(IReadOnlyList<string> lines) =>
        Add(new Block.Code([.. lines.Select(line => new Phrase(line))], KeepsMargin: true), lines.Count);

    /// <summary>What a page shows on a click, and a terminal with <c>--verbose</c>.</summary>
    /// <param name="subject">Completes "--verbose shows", such as "3 more notes".</param>
    /// <param name="body">Has nothing that needs an action.</param>
    public Document Details(string subject, Document body) => Add(new Block.Details(subject, body), body.Blocks.Count);

    /// <summary>Where the rest is, such as "Report: runs/1/report.html". A page leaves it out.</summary>
    public Document File(string label, string? path) => path is null ? this : Add(new Block.File(label, path), path.Length);

    /// <summary>What only a page can show. Its maker has passed all text through <see cref="Html.Text"/>.</summary>
    public Document Picture(string markup) => Add(new Block.Picture(markup), markup.Length);

    public Document Append(Document? other)
    {
        _blocks.AddRange(other?.Blocks ?? []);
        return this;
    }

    /// <summary>The same with its details in their places, as <c>--verbose</c> shows it.</summary>
    public Document Unfolded()
    {
        var unfolded = new Document();
        unfolded._blocks.AddRange(_blocks.SelectMany(block => block switch
        {
            Block.Details details => details.Body.Unfolded().Blocks,
            Block.List list => [new Block.List([.. list.Items.Select(item => item with { Body = item.Body?.Unfolded() })])],
            _ => [block],
        }));
        return unfolded;
    }

    /// <summary>Its sentences, for a format without a layout, such as JUnit or an annotation.</summary>
    public IEnumerable<string> Quote() => _blocks.SelectMany(block => block switch
    {
        Block.Heading heading => [heading.Text.Text],
        Block.Paragraph paragraph => paragraph.Lines.Select(line => line.Text),
        Block.Diagnosis diagnosis => diagnosis.Parts.Select(part => $"{part.Word}: {part.Text}"),
        Block.List list => list.Items.SelectMany(Quote),
        Block.Table table => table.Rows.Select(row => string.Join("  ", row.Select(cell => cell.Text))),
        Block.Code code => code.Lines.Select(line => line.Text),
        Block.File file => [$"{file.Label}: {file.Path}"],
        _ => [],
    });

    private static IEnumerable<string> Quote(ListItem item) =>
        [$"{item.Label?.Text}  {item.Text.Text}".TrimStart(), .. item.Body?.Quote().Select(line => $"  {line}") ?? []];

    private Document Add(Block block, int size)
    {
        if (size > 0)
        {
            _blocks.Add(block);
        }

        return this;
    }
}
