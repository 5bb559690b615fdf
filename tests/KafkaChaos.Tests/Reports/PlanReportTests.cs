using System.Text.Json;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Reports.Sample;

namespace KafkaChaos.Tests.Reports;

internal sealed class PlanReportTests
{
    private static readonly Plan Plan = PlanTests.PlanOf("spread-over-a-c-and-a-witness");

    [Test]
    public void TheTableShowsVerdictsAndEachReasonOnce()
    {
        var (console, text) = Plain(200);
        TerminalRenderer.Write(console, DocumentOf(Plan, isBrief: false), isVerbose: true);
        var seen = Seen(text);
        Assert.That(seen, Does.Contain("any one broker").And.Contain("site elsewhere (w)").And.Contain("What this means"));
        Assert.That(seen.Split("2 of 3 ZooKeeper voters live, and a majority is 2.\n"), Has.Length.EqualTo(2), "once as a footnote");
        Assert.That(seen, Does.Match(@"site east \(a, b\) or site west \(c, d\)\s+yes \[1\]\s+yes \[\d+\]\s+orders\s+yes \[\d+\]\s+yes \[\d+\]\s+no \[\d+\]\s+may \[\d+\]"));
    }

    [TestCase("spread-over-a-and-b")]
    [TestCase("spread-over-a-and-c")]
    [TestCase("spread-over-a-c-and-a-witness")]
    public void Plan_WithoutVerbose_HasTheAnswerAndAllStepsButNoTable(string layout)
    {
        var plan = PlanTests.PlanOf(layout);
        var (console, text) = Plain(100);
        TerminalRenderer.Write(console, DocumentOf(plan, isBrief: true));
        var lines = Seen(text).Split('\n');
        var words = string.Join(' ', lines.Select(line => line.Trim()));
        Assert.That(words, Does.StartWith(string.Join(' ', plan.Answer.SkipLast(1))));
        Assert.That(plan.Target.Steps.Select(step => step.Remedy), Is.Not.Empty.And.All.Matches<string>(step => words.Contains(step!, StringComparison.Ordinal)));
        Assert.That(lines, Has.All.Length.LessThanOrEqualTo(100).And.Some.StartsWith("--verbose"));
        Assert.That(lines, Has.None.Contains("lost by kill").And.Length.LessThan(25));
    }

    [Test]
    public void Plan_OfPairs_ShowsItsTableWithoutVerbose() => Assert.That(
        DocumentOf(Sketch.Of("a=x:1/1 b=y:1/1 c=z:1/1", Sketch.Topic(3, 2)).Plan(pairs: true), isBrief: true).Quote(),
        Has.Some.StartsWith("any two sites at once").Or.Some.Contains(" + "));

    [Test]
    public void MarkdownHasEveryReason()
    {
        var text = MarkdownRenderer.Of(DocumentOf(Plan, isBrief: false));
        var cells = Plan.Rows.SelectMany(row => (row with { Controller = null }).Cells).OfType<Cell>();
        Assert.That(cells.Select(cell => $": {Markdown.Text(cell.Reason)}\n"), Is.All.Matches<string>(reason => text.Contains(reason!, StringComparison.Ordinal)));
    }

    [Test]
    public void JsonHasEveryCell()
    {
        using var json = JsonDocument.Parse(FormattedReport.JsonOf(Plan));
        var east = json.RootElement.GetProperty("rows").EnumerateArray().Single(row => row.GetProperty("name").GetString() == "site east (a, b)");
        Assert.That(east.GetProperty("unit").GetString(), Is.EqualTo("domain"));
        var cell = east.GetProperty("topics")[0].GetProperty("lostByPowerLoss");
        Assert.That(cell.GetProperty("answer").GetString(), Is.EqualTo("conditional"));
        Assert.That(cell.GetProperty("verdict").GetString(), Is.EqualTo("may"));
        Assert.That(cell.GetProperty("reason").GetString(), Does.Contain("Worst case"));
        Assert.That(json.RootElement.GetProperty("acks").GetString(), Is.EqualTo("all"));
    }

    [TestCase(LossKind.Pair, Unit.Node, 44850L, 1750L, "44,850 pairs of nodes: 1,750 are no worse than their parts and are not shown.")]
    [TestCase(LossKind.Pair, Unit.Domain, 1L, 0L, "1 pair of sites: 0 are no worse than their parts and are not shown.")]
    [TestCase(LossKind.WhileRestarting, Unit.Zone, 12L, 3L, "12 losses of a zone while another node restarts: 3 are no worse than their parts and are not shown.")]
    public void CountsAreSentences(LossKind kind, Unit unit, long losses, long said, string text) =>
        Assert.That(PlanTable.CountOf(new PlanCount(kind, unit, losses, said)), Is.EqualTo(text));

    [Test]
    public void NamesOfOthersAreHarmlessInMarkdown() => Assert.That(
        MarkdownRenderer.Of(DocumentOf(Sketch.Of("a|<b=x:1/1", Sketch.Topic(1, 1)).Plan(), isBrief: false)),
        Does.Contain("a\\|\\<b").And.Not.Contain("a|<b"));

    private static Document DocumentOf(Plan plan, bool isBrief) => new PlanDocument(plan, plan.Target.Today).Of(isBrief);
}
