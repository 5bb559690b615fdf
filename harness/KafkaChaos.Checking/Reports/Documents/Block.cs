namespace KafkaChaos.Reports;

/// <summary>An item of a list.</summary>
/// <param name="Text">What it says.</param>
/// <param name="Label">Stands in a column before the text, such as a time or a verdict; null for a bullet.</param>
/// <param name="Body">What belongs under it.</param>
internal sealed record ListItem(Phrase Text, Phrase? Label = null, Document? Body = null);

/// <summary>A part of a <see cref="Document"/>, whose methods of the same names describe them.</summary>
internal abstract record Block
{
    internal sealed record Heading(Phrase Text, int Level) : Block;

    internal sealed record Paragraph(IReadOnlyList<Phrase> Lines) : Block;

    internal sealed record Diagnosis(string? Cause, string? Remedy) : Block
    {
        public IEnumerable<(string Word, string Title, string Text)> Parts =>
            from part in new[] { (Word: "why", Title: "Why", Text: Cause), (Word: "do", Title: "What to do", Text: Remedy) }
            where !string.IsNullOrEmpty(part.Text)
            select (part.Word, part.Title, part.Text);
    }

    internal sealed record List(IReadOnlyList<ListItem> Items) : Block;

    internal sealed record Table(IReadOnlyList<string> Titles, IReadOnlyList<IReadOnlyList<Phrase>> Rows) : Block;

    internal sealed record Code(IReadOnlyList<Phrase> Lines, bool KeepsMargin = false) : Block;

    internal sealed record Details(string Subject, Document Body) : Block;

    internal sealed record File(string Label, string Path) : Block;

    internal sealed record Picture(string Markup) : Block;
}
