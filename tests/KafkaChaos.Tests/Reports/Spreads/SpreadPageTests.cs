using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

public sealed class SpreadPageTests
{
    private static readonly string[] Layouts = ["six-servers-in-a-and-b", "six-servers-in-a-and-c", "six-servers-in-a-c-and-d", "six-servers-in-a-and-c-with-a-witness"];

    [TestCase("six-servers-in-a-and-b", "One site", "zones a and b")]
    [TestCase("six-servers-in-a-and-c", "Two sites", "zones a and c")]
    [TestCase("six-servers-in-a-c-and-d", "Two sites, three zones", "zones a, c and d")]
    [TestCase("six-servers-in-a-and-c-with-a-witness", "Two sites and a tiebreaker", "zones a and c, and a vote in zone w")]
    public void ALayoutIsToldInWords(string layout, string title, string where)
    {
        var column = Column(layout, lost: 0);
        Assert.That((SpreadWords.Title(column.Topology), SpreadWords.Where(column.Topology)), Is.EqualTo((title, where)));
    }

    [Test]
    public void WhatWasLostAndForHowLongWritingStoppedComesFromTheHistory()
    {
        var story = PageStories.All["power"]();
        var run = SpreadRun.Of(new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>()))!;
        Assert.That(run.Down, Is.EquivalentTo(Story.Victims));
        Assert.That(run.Lost, Is.EqualTo(28), "sequences 6 to 19 of two partitions");
        Assert.That(run.Pause.TotalSeconds, Is.EqualTo(7).Within(1), "nothing is acknowledged from 20 s to 27 s");
        Assert.That((run.Waits, run.KeepsQuorum), Is.EqualTo((false, true)));
        Assert.That((run.Write.TotalMilliseconds, run.SlowWrite.TotalMilliseconds), Is.EqualTo((5.0, 5.0)).Using<double>((one, other) => Math.Abs(one - other) < 0.1), "before the power was cut");
        Assert.That(SpreadRun.Of(Cut("just-begun")), Is.Null);
    }

    [Test]
    public void WritingThatWaitsForTheSiteIsNeverToldInSeconds()
    {
        var column = Column(Layouts[1], lost: 0, waits: true);
        Assert.That(SpreadWords.Pause(column.Worst), Is.EqualTo("until the site is back"));
        Assert.That(SpreadWords.Outcome(column), Is.EqualTo("Writing stops"));
    }

    [Test]
    public void NoLossInAFewRunsIsNotSoldAsNone()
    {
        var column = Column(Layouts[2], lost: 0);
        Assert.That(SpreadWords.Repeated(column with { Sites = [new("east", [.. Enumerable.Repeat(column.Runs[0], 3)])] }), Is.EqualTo(" in 3 runs. Up to 63% of such failures could still lose records"));
    }

    [Test]
    public void ThePriceOfTheOtherSiteIsShown()
    {
        var column = Column(Layouts[1], lost: 0);
        Assert.That((SpreadWords.Median(column.Writes), SpreadWords.Write(column)), Is.EqualTo(("8.4 ms", "99% take up to 31 ms. Its sites are 2 ms apart.")));
        Assert.That(SpreadWords.Write(column with { Sites = [new("east", [column.Runs[0], column.Runs[0] with { Write = TimeSpan.FromMilliseconds(12) }])] }), Does.EndWith(" The median was 8.4 ms to 12 ms in 2 runs."));
        Assert.That((SpreadWords.Traffic(column.Topology, 10_000_000), SpreadWords.Traffic(Column(Layouts[0], lost: 0).Topology, 10_000_000)), Is.EqualTo(("1,920 GB a day", "0 GB a day")));
    }

    [Test, SecondTier]
    public async Task ThePageIsSoundForEveryone()
    {
        IReadOnlyList<SpreadColumn> columns = [Column(Layouts[0], lost: 812), Column(Layouts[1], lost: 0, waits: true), WithWest(west => west), WithWest(west => west with { Trouble = "Inconclusive. <b>A busy machine.</b>" })];
        var html = SpreadPage.Of(columns, "runs", 1_000_000);
        Assert.That(
            html,
            Does.Contain("<h1>1 of 3 layouts kept writing whichever site failed. 1 lost records. 1 more is not proved.</h1>"));
        Assert.That(html, Does.Contain("&lt;b&gt;A busy").And.Not.Contain("{{"));
        foreach (var (width, isDark) in new[] { (1440, false), (390, true) })
        {
            await using var page = await Browser.OpenAsync(html, width, isDark);
            await page.PictureAsync($"spread-{width}");
            Assert.That(await page.ProblemsAsync(), Is.Empty, $"{width} pixels wide");
        }

        await using var printed = await Browser.OpenAsync(html);
        Assert.That(await printed.SheetsAsync(), Is.EqualTo(1));
    }

    [Test]
    public void Layout_ThatStopsWithoutItsOtherSite_IsJudgedByThatSite()
    {
        var column = WithWest(west => west with { Runs = [west.Runs[0] with { Waits = true }] });

        Assert.That((column.Worst.Name, SpreadWords.Outcome(column)), Is.EqualTo(("west", "Writing stops")));
        Assert.That(SpreadWords.OtherSites(column), Is.EqualTo("Site east: 0 lost, stopped for 13 s."));
        Assert.That(SpreadPage.Of([column], "runs", 1), Does.Not.Match("class=\"[^\"]*passed"));
    }

    [Test]
    public void Headline_NoLayoutHasAResult_ClaimsNothing()
    {
        var notRun = Column(Layouts[0], lost: 0) with { Sites = [new("east", []) { Trouble = "Site east: not run." }] };

        Assert.That(
            SpreadWords.Headline([notRun, notRun]),
            Is.EqualTo("This doesn't tell which layouts keep writing when a site fails."));
    }

    [Test]
    public void Headline_OneLayoutLacksAResult_CountsItApart()
    {
        IReadOnlyList<SpreadColumn> columns = [Column(Layouts[0], lost: 812), WithWest(west => west with { Runs = [] })];

        Assert.That(
            SpreadWords.Headline(columns),
            Is.EqualTo("0 of 1 layout kept writing whichever site failed. 1 lost records. 1 more is not proved."));
    }

    // A run that is cut off undoes its faults early, and doesn't read the records back.
    [TestCase(RunEnd.Cancelled)]
    [TestCase(RunEnd.Aborted)]
    public void Run_ThatWasCutOffAfterItsUndo_HasNoResult(RunEnd how)
    {
        var story = PowerAndNetworkFaultTests.As(Fault.PowerOff, Fault.PowerOn);
        story.Remove<ReadRecord>();
        story.Remove<ReadEnded>();
        story.Change<RunEnded>(_ => true, end => end with { How = how });

        Assert.That(SpreadRun.Of(new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>())), Is.Null);
    }

    [Test]
    public void Layout_IsGreen_OnlyWithAGoodResultForEverySite()
    {
        Assert.That(WithWest(west => west).Tone, Is.EqualTo(Verdict.Passed));
        Assert.That(WithWest(west => west with { Runs = [] }).Tone, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(WithWest(west => west with { Trouble = "Failed." }).Tone, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(Column(Layouts[2], lost: 0).Tone, Is.EqualTo(Verdict.Inconclusive), "west did not run");
    }

    [TestCase("six-servers-in-a-and-c", "Some can be lost if copies are out of sync.")]
    [TestCase("six-servers-in-three-sites", "")]
    public void NoLostRecord_WhereThePlanAllowsSome_ComesWithAWarning(string layout, string expected) =>
        Assert.That(SpreadWords.Risk(Column(layout, lost: 0)), Is.EqualTo(expected));

    [Test]
    public void Page_WhereOneLayoutStoppedAndAnotherDidNot_EndsWithTheMoveBetweenThem()
    {
        IReadOnlyList<SpreadColumn> columns = [Column(Layouts[0], lost: 812), WithWest(west => west)];

        var html = SpreadPage.Of(columns, "runs", 1_000_000);

        Assert.That(html, Does.Contain($"run move --topology {Layouts[0]} --move-to {Layouts[2]}"));
        Assert.That(SpreadMove.Command([columns[1]]), Is.Null);
        Assert.That(SpreadMove.Command([columns[0]]), Does.EndWith("--move-to wanted.yaml"));
    }

    private static SpreadColumn WithWest(Func<SpreadSite, SpreadSite> change)
    {
        var column = Column(Layouts[2], lost: 0);
        return column with { Sites = [column.Worst, change(column.Worst with { Name = "west" })] };
    }

    private static RecordedRun Cut(string name) => new(PageStories.All[name]().Scenario, PageStories.All[name]().History, new Dictionary<string, string>());

    private static SpreadColumn Column(string layout, long lost, bool waits = false)
    {
        var path = Path.Combine(Repository.Root, "scenarios", "topologies", $"{layout}.yaml");
        var topology = ScenarioReader.ReadTopology(path).Topology!;
        var down = topology.Nodes.Where(node => topology.DomainOf(node) == "east").Select(node => node.Name).ToList();
        return new SpreadColumn(layout, topology, Plans.Of(layout, topology, Acks.All, new PlanScope(Pairs: false, Transient: false)), [new SpreadSite("east", [new SpreadRun(down, 1500, lost, TimeSpan.FromSeconds(13), waits, !waits) { Write = TimeSpan.FromMilliseconds(8.4), SlowWrite = TimeSpan.FromMilliseconds(31) }])]);
    }
}
