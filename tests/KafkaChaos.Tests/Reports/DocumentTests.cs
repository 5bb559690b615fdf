using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

internal sealed class DocumentTests
{
    private const string Hostile = "<img src=x> [a](https://b) `c` | *d*";

    private static Document Sample => new Document()
        .Heading(new("FAILED  night", Emphasis.Bad))
        .Paragraph("orders lost 3 records.", null, "")
        .Diagnosis("It has one replica.", "Give it three.")
        .List(new ListItem("kafka01 stopped", "5.0 s"), new ListItem("kafka01 is back", "12.0 s"))
        .Table(["Site", "Lost"], [["east", "3"]])
        .Details("2 notes", new Document().List(["first", "second"]))
        .Code("kafka-topics.sh --list")
        .File("Report", "runs/report.html");

    [Test]
    public void Terminal_OfEachBlock_NamesTheDetailsBeforeThePath() => Assert.That(OnTerminal(Sample), Is.EqualTo("""
        FAILED  night
        orders lost 3 records.
          why   It has one replica.
          do    Give it three.

          5.0 s   kafka01 stopped
          12.0 s  kafka01 is back

          Site  Lost
          east  3

          kafka-topics.sh --list

        --verbose shows 2 notes.
        Report: runs/report.html

        """));

    [Test]
    public void Terminal_Verbose_ShowsTheDetailsInTheirPlace() => Assert.That(
        OnTerminal(Sample, isVerbose: true), Does.Contain("east  3\n\n- first\n- second\n\n  kafka").And.Not.Contain("--verbose"));

    [Test]
    public void Terminal_LongerThanItsWidth_WrapsSentencesButNoCommandOrPath()
    {
        var words = string.Join(' ', Enumerable.Repeat("word", 30));

        var lines = OnTerminal(new Document().Paragraph(words).Code(words).File("Report", words)).Split('\n');

        Assert.That(lines.Where(line => line.Length > 0).Select(line => line.Split("word").Length - 1), Is.EqualTo([24, 6, 30, 30]));
    }

    [Test]
    public void Markdown_OfEachBlock_FoldsTheDetails() => Assert.That(MarkdownRenderer.Of(Sample), Is.EqualTo("""
        # FAILED  night

        orders lost 3 records.

        **Why:** It has one replica.

        **What to do:** Give it three.

        - 5\.0 s: kafka01 stopped
        - 12\.0 s: kafka01 is back

        | Site | Lost |
        |---|---|
        | east | 3 |

        <details><summary>2 notes</summary>

        - first
        - second

        </details>

        ```
        kafka-topics.sh --list
        ```

        Report: runs/report.html

        """));

    [Test]
    public void Markdown_NumberedItem_HasNoColon() =>
        Assert.That(MarkdownRenderer.Of(new Document().List(new ListItem("Add a site.", "1."))), Is.EqualTo("- 1\\. Add a site.\n"));

    [Test]
    public void Markdown_CodeWithAFence_CannotEndItsBlock() =>
        Assert.That(MarkdownRenderer.Of(new Document().Code("```", "# heading")), Is.EqualTo("````\n```\n# heading\n````\n"));

    [Test]
    public void Renderers_MarkupInEveryPlace_KeepItText()
    {
        var document = new Document()
            .Heading(Hostile)
            .Paragraph(new Phrase(Hostile, Emphasis.Bad, Link: "javascript:a/\"b"))
            .Diagnosis(Hostile, Hostile)
            .List(new ListItem(Hostile, Hostile, new Document().List([Hostile])))
            .Table([Hostile, Hostile], [[Hostile, Hostile]])
            .File(Hostile, Hostile);

        var page = HtmlRenderer.Page(new Document().Append(document).Details(Hostile, new Document().Code(Hostile)));

        Assert.That(page, Does.Not.Contain("<img").And.Contain("href=\"javascript%3Aa/%22b\""));
        Assert.That(MarkdownRenderer.Of(document), Does.Not.Match(@"(?<!\\)(<img|\[a|`c|\*d)"));
        Assert.That(OnTerminal(new Document().Heading("a\u001b[2Jb")), Is.EqualTo("a\uFFFD[2Jb\n"));
    }

    private static string OnTerminal(Document document, bool isVerbose = false)
    {
        using var writer = new StringWriter();
        TerminalRenderer.Write(StandardOutput.Plain(writer), document, isVerbose);
        return writer.ToString();
    }
}
