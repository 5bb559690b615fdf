using KafkaChaos.Checking;
using KafkaChaos.Planning;

namespace KafkaChaos.Reports;

/// <summary>A document as a page that needs no server, no network and no script.</summary>
/// <param name="encode">Makes HTML of a sentence.</param>
internal sealed class HtmlRenderer(Func<string, string> encode)
{
    /// <param name="document">Its first heading is the page's title.</param>
    /// <param name="pictureStyles">The style sheets of its pictures, by <see cref="PageTemplate.Read"/>.</param>
    public static string Page(Document document, params IEnumerable<string> pictureStyles)
    {
        var title = document.Blocks.OfType<Block.Heading>().FirstOrDefault()?.Text.Text ?? "KafkaChaos";
        var parts = new Dictionary<string, string>
        {
            ["title"] = Html.Text(title),
            ["blocks"] = new HtmlRenderer(Html.Text).Of(document),
        };
        return PageTemplate.Fill(typeof(HtmlRenderer), "document", parts, pictureStyles);
    }

    public static string Summary(Block.Details details) => Html.Text(Names.Sentence(details.Subject).TrimEnd('.'));

    /// <summary>The blocks alone, for a page that has a template of its own.</summary>
    public string Of(Document? document) => string.Concat(document?.Blocks.Select(Of) ?? []);

    private string Of(Block block) => block switch
    {
        Block.Heading heading => Element($"h{heading.Level}", heading.Text, MarkOf(heading.Text.Emphasis)) + "\n",
        Block.Paragraph paragraph => $"<div class=\"text\">{string.Concat(paragraph.Lines.Select(line => Element("p", line)))}</div>\n",
        Block.Diagnosis diagnosis => $"<dl class=\"diagnosis\">{string.Concat(diagnosis.Parts.Select(Of))}</dl>\n",
        Block.List list when list.Items.Any(item => item.Label is not null) => $"<dl>{string.Concat(list.Items.Select(Term))}</dl>\n",
        Block.List list => $"<ul class=\"bullets\">{string.Concat(list.Items.Select(Bullet))}</ul>\n",
        Block.Table table => Of(table),
        Block.Code code => $"<pre>{string.Join('\n', code.Lines.Select(CodeLine))}</pre>\n",
        Block.Details details => $"<details><summary>{Summary(details)}</summary>\n{Of(details.Body)}</details>\n",
        Block.Picture picture => $"{picture.Markup}\n",
        _ => "",
    };

    // A terminal sets a command apart with backticks.
    private string Of((string Word, string Title, string Text) part)
    {
        var html = encode(part.Text);
        var text = html.Split('`') is [var before, var command, var after] ? $"{before}<code>{command}</code>{after}" : html;
        return $"<dt>{part.Title}</dt><dd>{text}</dd>";
    }

    private string Term(ListItem item) => $"{Element("dt", item.Label ?? "")}<dd>{Element("p", item.Text)}{Of(item.Body)}</dd>\n";

    private string Bullet(ListItem item) => $"<li>{Element("p", item.Text)}{Of(item.Body)}</li>\n";

    private string Of(Block.Table table)
    {
        var titles = table.Titles.Select(title => $"<th scope=\"col\">{Html.Text(title)}</th>");
        var rows = table.Rows.Select(row => $"<tr>{string.Concat(row.Zip(table.Titles).Select(Cell))}</tr>\n");
        return $"<table class=\"plain\"><thead><tr>{string.Concat(titles)}</tr></thead><tbody>\n{string.Concat(rows)}</tbody></table>\n";
    }

    // A narrow screen has no room for the table's head, and shows the title beside each cell.
    private string Cell((Phrase Text, string Title) cell, int column) => column == 0
        ? Element("th", cell.Text, attributes: " scope=\"row\"")
        : Element("td", cell.Text, attributes: $" data-title=\"{Html.Text(cell.Title)}\"");

    private static string CodeLine(Phrase line) =>
        line.Emphasis == Emphasis.Plain ? Html.Text(line.Text) : $"<span{ClassOf(line)}>{Html.Text(line.Text)}</span>";

    private string Element(string name, Phrase phrase, string mark = "", string attributes = "")
    {
        var text = phrase.Link is { } path ? $"<a href=\"{Html.Address(path)}\">{Html.Text(phrase.Text)}</a>" : encode(phrase.Text);
        return $"<{name}{attributes}{ClassOf(phrase)}>{mark}{text}{phrase.Picture}</{name}>";
    }

    private static string ClassOf(Phrase phrase) =>
        phrase.Emphasis == Emphasis.Plain ? "" : $" class=\"{phrase.Emphasis.ToString().ToLowerInvariant()}\"";

    private static string MarkOf(Emphasis emphasis) => emphasis switch
    {
        Emphasis.Good => Html.Mark(Verdict.Passed),
        Emphasis.Doubtful => Html.Mark(Verdict.Inconclusive),
        Emphasis.Bad => Html.Mark(Verdict.Failed),
        _ => "",
    };
}
