using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

internal sealed class SpreadPageTests
{
    private const string Tiebreaker = "seven-servers-with-a-tiebreaker";
    private const string ThreeSites = "six-servers-in-three-sites";

    private static readonly string[] Layouts = ["six-servers-in-a-and-b", "six-servers-in-a-and-c", "six-servers-in-a-c-and-d"];

    [Test, Slow]
    public void Answer_OfTheBuiltInLayouts_RecommendsThreeSites_AndSaysWhatBrokeAndWhatItNeeds()
    {
        string[] sentences =
        [
            "Use three sites: the smallest layout that lost nothing and kept writing.",
            "Zones a and b lost records when site east lost power.",
            "All copies are in that one site (zones a and b), and the newest records were on no disk yet.",
            "Going from zones a and b to three sites takes 2 more sites and 1 more zone, but no more servers.",
            "Traffic between zones grows by 96 GB a day.",
            $"run move --topology {Layouts[0]} --move-to {ThreeSites}",
            "writes of 1 MB/s",
        ];

        Assert.That(sentences.Where(sentence => !PageAndTerminal(BuiltInColumns()).All(shown => shown.Contains(sentence, StringComparison.Ordinal))), Is.Empty);
        Assert.That(Rows(BuiltInColumns()), Is.EqualTo((string[])
        [
            "zones a and b|1,157|until the site is back|6|192 GB a day|nothing",
            "zones a and c|0, but possible|until the site is back|6|192 GB a day|2 ms",
            "zones a and c with a tiebreaker|0, but possible|13 s|7|259 GB a day|2 ms",
            "three sites|0|13 s|6|288 GB a day|2 ms",
        ]));
    }

    [Test]
    public void Answer_OfTwoSafeLayouts_IsTheOneWithFewerServers()
    {
        var larger = Team("zones: { x: { zookeeper: 1, kafka: 2 }, y: { zookeeper: 1, kafka: 2 }, z: { zookeeper: 1, kafka: 2 } }", 0);

        Assert.That(larger.Result, Is.EqualTo(SpreadResult.KeptWriting));
        Assert.That(new SpreadChoice([Column(Layouts[0], lost: 1), larger with { IsBuiltIn = true }, Safe()]).Recommended!.Name, Is.EqualTo(ThreeSites));
        Assert.That(Answer(Safe(), larger), Is.EqualTo("Keep topology prod: it lost nothing and kept writing."));
        Assert.That(new SpreadChoice([Safe(), larger]).NextStep, Is.Null);
        Assert.That(
            Answer(Safe(), larger with { Sites = [.. larger.Sites.Select(site => site with { Runs = [] })] }),
            Does.StartWith("Topology prod should lose nothing"),
            "nobody should leave a layout that may be safe");
    }

    [TestCase(Tiebreaker, "Records can be lost", "0, but possible|13 s|")]
    [TestCase("six-servers-in-a-c-and-d", "Records can be lost", "|13 s, but may last|")]
    public void Layout_ThatWasOnlyLucky_IsNotRecommended(string layout, string outcome, string cells)
    {
        var lucky = Whole(Column(layout, lost: 0));

        Assert.That(Answer(Column(Layouts[0], lost: 812), lucky), Does.StartWith("None of these layouts is recommended"));
        Assert.That((SpreadWords.Outcome(lucky), lucky.Tone), Is.EqualTo((outcome, Verdict.Inconclusive)));
        Assert.That(Rows(lucky).Single(), Does.Contain(cells));
        Assert.That(PageAndTerminal(Column(Layouts[0], lost: 812), lucky), Has.All.Contains($" plan {Layouts[0]}"));
    }

    [Test]
    public void Layout_ThatItsPlanCallsSafe_ButThatLostRecords_IsNotRecommended()
    {
        var refuted = WithWest(west => west with { Runs = [west.Runs[0] with { Lost = 3, Cause = "A disk lied." }] });

        Assert.That(Answer(refuted), Does.StartWith("None of these layouts is recommended"));
        Assert.That(PageAndTerminal(refuted), Has.All.Contains("A disk lied."));
    }

    [Test]
    public void Layouts_AfterCtrlC_AreCalledNotRun_AndHaveNoRowOrPicture()
    {
        var columns = BuiltInColumns();
        columns[2] = columns[2] with { Sites = [.. columns[2].Sites.Select(site => site with { Runs = [] })] };
        columns[3] = columns[3] with { Sites = [.. columns[3].Sites.Select(site => site with { Runs = [] })] };

        Assert.That(Answer(columns), Is.EqualTo("Three sites should lose nothing and keep writing, but that layout was not run."));
        Assert.That(Rows(columns), Has.Count.EqualTo(2));
        Assert.That(Regex.Count(PageAndTerminal(columns)[0], "<figure"), Is.EqualTo(2));
        Assert.That(
            PageAndTerminal(columns),
            Has.All.Contains("Not run: zones a and c with a tiebreaker.").And.None.Contains("?").And.None.Contains("run move"));
    }

    [Test]
    public void Layout_WithASiteThatWasNotRunOrHadTrouble_IsNotRecommended()
    {
        var (partly, troubled) = (WithWest(west => west with { Runs = [] }), WithWest(west => west with { Trouble = "Failed." }));

        Assert.That(Answer(partly), Does.EndWith("but that layout was only partly run."));
        Assert.That(Answer(troubled), Does.EndWith("but the runs did not prove it."));
        Assert.That(Rows(partly, troubled), Has.All.Contains("|not ruled out|not proved|"));
        Assert.That(PageAndTerminal(partly, troubled), Has.None.Contains("Recommended"));
        Assert.That(PageAndTerminal(Safe(), partly with { Name = "other" }), Has.All.Contains("Not run: topology other without site west."));
    }

    [Test]
    public void Layout_OfATeam_ComesFirst_WithItsOwnNames()
    {
        var own = Seoul() with { Name = "<b>shop", Argument = "my shop.yaml" };

        var shown = PageAndTerminal([.. BuiltInColumns(), own]);

        Assert.That(Rows([.. BuiltInColumns(), own])[0], Does.StartWith("topology <b>shop|117|"));
        Assert.That(shown[0], Does.Not.Contain("<b>shop").And.Contain("Without power: zookeeper01.prod.example.com"));
        Assert.That(shown, Has.All.Contains("one site (zones ap-northeast-2a and 2b)").And.None.Contains("kafka-ap-northeast"));
        Assert.That(shown[1], Does.Contain("plan 'my shop.yaml'"), "a built-in layout is no target for its hosts");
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
        Assert.That(run.Write.TotalMilliseconds, Is.EqualTo(5).Within(0.1), "before the power was cut");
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
        column = column with { Sites = [new("east", [.. Enumerable.Repeat(column.Runs[0], 3)])] };

        Assert.That(PageAndTerminal(column), Has.All.Contains("up to 63% of such failures could still lose records"));
    }

    [Test]
    public void Wait_BetweenSitesWithoutADistance_IsNotKnown() =>
        Assert.That(SpreadWords.Wait(Column(Layouts[1], lost: 0).Topology with { Distances = [] }), Is.EqualTo("not known"));

    [TestCase(1, 0, false), TestCase(2, 1, false), TestCase(3, 0, true)]
    public void MeasuredWrites_AreShown_OnlyAsTheRangeOfSeveralConclusiveRuns(int conclusive, int inconclusive, bool areShown)
    {
        var column = Column(Layouts[0], lost: 812);
        var runs = Enumerable.Range(0, conclusive + inconclusive).Select(place => column.Runs[0] with
        {
            Write = TimeSpan.FromMilliseconds(303 + place),
            IsInconclusive = place >= conclusive,
        });
        column = column with { Sites = [new("east", [.. runs])] };

        foreach (var shown in PageAndTerminal(column))
        {
            Assert.That(shown, areShown ? Does.Contain("303 ms to 305 ms") : Does.Not.Contain("303 ms"));
        }
    }

    [Test]
    public void Rows_OfOneLayoutWithTwoReleases_TellThemApart()
    {
        var column = Column(Layouts[0], lost: 1);

        Assert.That(
            Rows(column, column with { Name = "older" }).Select(row => row.Split('|')[0]),
            Is.EqualTo((string[])[$"topology {Layouts[0]}", "topology older"]));
    }

    [Test]
    public void Row_ASiteWasNotTried_DoesNotSayThatNoRecordIsLost() =>
        Assert.That(Rows(Column(Layouts[1], lost: 0, waits: true)).Single(), Does.Contain("|not ruled out|until the site is back|"));

    [Test]
    public void Row_OneSiteTakesRecordsAndAnotherStopsWriting_HasBoth()
    {
        var column = WithWest(west => west with { Runs = [west.Runs[0] with { Waits = true }] });
        column = column with { Sites = [column.Sites[0] with { Runs = [column.Sites[0].Runs[0] with { Lost = 5 }] }, .. column.Sites.Skip(1)] };

        Assert.That(Rows(column).Single(), Does.Contain("|5|until the site is back|"));
    }

    [Test]
    public void Stop_InAnInconclusiveRun_IsNotProved()
    {
        var column = WithWest(west => west with
        {
            Runs = [west.Runs[0] with { Waits = true, KeepsQuorum = false, IsInconclusive = true }],
            Trouble = "The machine was busy.",
        });

        Assert.That(SpreadWords.Outcome(column), Is.EqualTo("Not proved"));
        Assert.That(Answer(column), Does.EndWith("the runs did not prove it."));
        Assert.That(PageAndTerminal(column), Has.None.Contains("until the site is back").And.None.Contains("add a broker"));
    }

    [Test]
    public async Task Run_WhoseSiteWasBackWithinAnOrdinaryFailover_ProvesNoStop()
    {
        var recorded = await Outages.StoredOutages.ReadAsync("failover-called-until-undo");

        var run = SpreadRun.Of(recorded)!;

        var objections = recorded.Judge().Findings.Where(finding => finding.Verdict != Verdict.Passed);
        Assert.That(objections.Select(finding => finding.Property), Is.EqualTo(["failed-sends"]));
        Assert.That((run.Waits, run.IsInconclusive), Is.EqualTo((true, true)));
    }

    [Test]
    public void Run_WhoseWritesResumedBeforeTheSiteCouldHelp_DoesNotWait()
    {
        var story = new Story();
        story.Change<FaultRequested>(request => request.Step == 1, request => request with { At = Moment.S(25) });
        story.Scenario = story.Scenario with { Expect = new(RecoveredWithin: Moment.S(60)) };

        var run = SpreadRun.Of(new(story.Scenario, story.History, new Dictionary<string, string>()))!;

        Assert.That((run.Waits, run.IsInconclusive), Is.EqualTo((false, false)));
    }

    [Test]
    public void LostRecords_AreShown_BesideThoseThatWereAtRisk()
    {
        var shown = PageAndTerminal(Column(Layouts[0], lost: 812));

        Assert.That(shown[0], Does.Contain("820 of 1,500"));
        Assert.That(shown[1], Does.Match("east +812 +820 of 1,500"));
    }

    [Test]
    public void RecordsAtRisk_OfARun_LeaveOutThoseAfterThePowerFailure()
    {
        var story = PowerAndNetworkFaultTests.As(Fault.PowerOff, Fault.PowerOn);

        var run = SpreadRun.Of(new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>()))!;

        Assert.That(run.AtRisk, Is.Positive.And.LessThan(run.Acknowledged));
    }

    [Test]
    public void Run_WhoseRecordsCouldNotBeRead_HasNoResult()
    {
        var story = PowerAndNetworkFaultTests.As(Fault.PowerOff, Fault.PowerOn);
        story.Remove<ReadRecord>();
        story.Remove<ReadEnded>();

        Assert.That(SpreadRun.Of(new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>())), Is.Null);
    }

    [Test, SecondTier]
    public async Task ThePageIsSoundForEveryone()
    {
        var troubled = Whole(Column(Tiebreaker, lost: 0));
        troubled = troubled with { Sites = [.. troubled.Sites.SkipLast(1), troubled.Sites[^1] with { Trouble = "<b>A busy machine.</b>" }] };
        var html = PageOf(Column(Layouts[0], lost: 812, waits: true), troubled, Safe(), Seoul());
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
        Assert.That(PageOf(column), Does.Not.Match("class=\"[^\"]*(passed|good)"));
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
        Assert.That(Column(ThreeSites, lost: 0).Tone, Is.EqualTo(Verdict.Inconclusive), "west did not run");
    }

    private static SpreadColumn[] BuiltInColumns() =>
    [
        Column(Layouts[0], lost: 1157, waits: true),
        Whole(Column(Layouts[1], lost: 0, waits: true)),
        Whole(Column(Tiebreaker, lost: 0)),
        Safe(),
    ];

    private static SpreadDocument DocumentOf(SpreadColumn[] columns) => new(columns, "runs/spread.html", 1_000_000);

    private static string PageOf(params SpreadColumn[] columns) => DocumentOf(columns).Page();

    private static string Answer(params SpreadColumn[] columns) => DocumentOf(columns).Whole().Quote().First();

    private static List<string> Rows(params SpreadColumn[] columns) =>
    [
        .. DocumentOf(columns).Whole().Blocks.OfType<Block.Table>().Single().Rows
            .Select(row => string.Join('|', row.Select(cell => cell.Text))),
    ];

    private static string[] PageAndTerminal(params SpreadColumn[] columns)
    {
        var (console, text) = Sample.Plain(300);
        TerminalRenderer.Write(console, DocumentOf(columns).Whole(), isVerbose: true);
        return [PageOf(columns), Sample.Seen(text)];
    }

    private static SpreadColumn Safe() => Whole(Column(ThreeSites, lost: 0));

    private static SpreadColumn Seoul() => Team(
        """
        sites: { seoul-main-building: [ap-northeast-2a, ap-northeast-2b], ap-northeast-2c: [ap-northeast-2c] }
        zones:
          ap-northeast-2a: { zookeeper: 2, kafka: 2 }
          ap-northeast-2b: { zookeeper: 2, kafka: 1 }
          ap-northeast-2c: { zookeeper: 1 }
        names:
          ap-northeast-2a:
            zookeeper: [zookeeper01.prod.example.com, zookeeper04.prod.example.com]
            kafka: [kafka01.prod.example.com, kafka03.prod.example.com]
          ap-northeast-2b: { zookeeper: [zookeeper02.prod.example.com, zookeeper05.prod.example.com], kafka: kafka02.prod.example.com }
          ap-northeast-2c: { zookeeper: zookeeper03.prod.example.com }
        """,
        lost: 117);

    private static SpreadColumn Team(string places, long lost)
    {
        const string Rest = """
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper }
            topics: { payments: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
            """;
        var read = ScenarioReader.ReadOwnTopology($"{places}\n{Rest}\n", "prod.yaml");
        Assert.That(read.Topology, Is.Not.Null, string.Join('\n', read.Problems));
        return Whole(Column("prod", read.Topology, lost, waits: lost > 0)) with { IsBuiltIn = false };
    }

    // Each other site did the same as the first.
    private static SpreadColumn Whole(SpreadColumn column)
    {
        var sites = column.Topology.Nodes.Select(column.Topology.DomainOf).Distinct();
        return column with { Sites = [.. sites.Select(site => column.Worst with { Name = site })] };
    }

    private static SpreadColumn WithWest(Func<SpreadSite, SpreadSite> change)
    {
        var column = Safe();
        return column with { Sites = [.. column.Sites.Select(site => site.Name == "west" ? change(site) : site)] };
    }

    private static RecordedRun Cut(string name) => new(PageStories.All[name]().Scenario, PageStories.All[name]().History, new Dictionary<string, string>());

    private static SpreadColumn Column(string layout, long lost, bool waits = false)
    {
        var path = Path.Combine(Repository.Root, "scenarios", "topologies", $"{layout}.yaml");
        return Column(layout, ScenarioReader.ReadTopology(path).Topology!, lost, waits);
    }

    // Its first site lost power.
    private static SpreadColumn Column(string name, Topology topology, long lost, bool waits)
    {
        var site = topology.Zones[0].Domain;
        var down = topology.Nodes.Where(node => topology.DomainOf(node) == site).Select(node => node.Name).ToList();
        var run = new SpreadRun(down, 1500, lost, TimeSpan.FromSeconds(13), waits, !waits) { Write = TimeSpan.FromMilliseconds(8.4), AtRisk = 820 };
        var plan = Plans.Of(name, topology, Acks.All, new PlanScope(Pairs: false, Transient: false));
        return new SpreadColumn(name, topology, plan, [new SpreadSite(site, [run])]) { IsBuiltIn = true };
    }
}
