using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>The page of a run as people see it: in Chromium.</summary>
[SecondTier]
public sealed class RunPageInBrowserTests
{
    private const string Clock = "document.getElementById('clock').textContent";

    private static IEnumerable<string> Stories => PageStories.All.Keys;

    [TestCaseSource(nameof(Stories))]
    public async Task EveryPageIsSoundAndDrawsAllOfItsRows(string name)
    {
        var html = PageOf(PageStories.All[name]());
        foreach (var (width, isDark) in new[] { (1440, false), (390, true) })
        {
            await using var page = await Browser.OpenAsync(html, width, isDark);
            await page.PictureAsync($"{name}-{width}");
            Assert.That(await page.ProblemsAsync(), Is.Empty, $"{width} pixels wide");
            Assert.That(await page.AskAsync<string[]>("[...document.querySelectorAll('#rows .chart')].filter(row => !row.querySelector('path:not(.grid)[d]')).map(row => row.textContent)"), Is.Empty, "charts without a drawing");
            Assert.That(await page.AskAsync<string>("document.getElementById('rows').innerHTML"), Does.Not.Contain("NaN").And.Not.Contain("undefined").And.Not.Contain("Infinity"));
        }
    }

    [TestCase("power", "no power")]
    [TestCase("isolation", "isolated, controller")]
    [TestCase("slow", "slow network, controller")]
    [TestCase("full", "disk full, controller")]
    [TestCase("upgrade", "up, controller, 3.9.2")]
    public async Task TheMapSaysHowANodeIsAtTheTimeUnderTheCursor(string name, string state)
    {
        await using var page = await Browser.OpenAsync(PageOf(PageStories.All[name]()));
        await page.Page.EvaluateExpressionAsync("point(data.faults[0].inEffect)");
        Assert.That(await page.AskAsync<string>("[...document.querySelectorAll('#map .node')].find(node => node.firstChild.textContent === 'kafka-b-1').lastChild.textContent"), Is.EqualTo(state));
    }

    [Test]
    public async Task WhatARunRecordedStaysText()
    {
        await using var page = await Browser.OpenAsync(PageOf(PageStories.All["hostile"]()));
        Assert.That(await page.Page.GetTitleAsync(), Does.StartWith("Failed: </script><script>"));
        Assert.That(await page.AskAsync<int>("document.querySelectorAll('img').length + document.scripts.length"), Is.EqualTo(2), "the data and the page's own script");
        Assert.That(await page.AskAsync<string>("document.body.innerText"), Does.Contain("<img src=x").And.Contain("{{data}}").And.Not.Contain("\u001b").And.Not.Contain("\u202e"));
    }

    [Test]
    public async Task TheKeyboardMovesTheCursorAndTheMap()
    {
        await using var page = await Browser.OpenAsync(PageOf(new Story()));
        const string Killed = "[...document.querySelectorAll('#map .dead')].map(node => node.firstChild.textContent)";
        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("22.0 s"), "the page opens during the first fault");
        await page.Page.FocusAsync("#cursor");
        await page.Page.Keyboard.PressAsync("Home");
        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("9.0 s"));
        Assert.That(await page.AskAsync<string[]>(Killed), Is.Empty);
        for (var press = 0; press < 30; press++)
        {
            await page.Page.Keyboard.PressAsync("ArrowRight");
        }

        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("21.6 s"));
        Assert.That(await page.AskAsync<string[]>(Killed), Is.EqualTo(Story.Victims));
    }

    [Test]
    public async Task ATimeInTheTextLeadsToItsPlaceAndIntoTheAddress()
    {
        await using var page = await Browser.OpenAsync(PageOf(new Story()));
        await page.Page.FocusAsync("#story li:last-child a");
        await page.Page.Keyboard.PressAsync("Enter");
        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("50.0 s"));
        Assert.That(page.Page.Url, Does.EndWith("#t=50"));
    }

    [Test]
    public async Task Axis_TwoFaultsOverlap_TellsDurationsFromMoments()
    {
        await using var page = await OpenStoredAsync("shared-storage-stalls");

        // A stop is worded as in the headline, which gives whole seconds no decimal.
        var times = (await TextsAsync(page, "#rows svg text"))
            .Where(text => text.Contains('.', StringComparison.Ordinal) || text.StartsWith("stopped", StringComparison.Ordinal));
        Assert.That(times.ToList(), Has.Count.EqualTo(5).And.All.Match(@"for \d+(\.\d)? s\)?$"));
    }

    [Test]
    public async Task Cursor_TwoFaultsOverlap_NamesItsTimeAndBothFaults()
    {
        await using var page = await OpenStoredAsync("shared-storage-stalls");

        await page.Page.EvaluateExpressionAsync("point(40000)");

        Assert.That(await TextsAsync(page, ".ruler .label"), Is.EqualTo((string[])["Values at 40.0 s"]));
        Assert.That(
            (await TextsAsync(page, "#moment")).Single(),
            Does.StartWith("Since 21.6 s: The whole cluster has a stalled disk\n").And.EndWith("kafka-b-1 was killed"));
    }

    [Test]
    public async Task Axis_OfAFailedService_BeginsWithItAndFoldsTheQuorum()
    {
        await using var page = await OpenStoredAsync("../Services/rare-commits");

        var names = await TextsAsync(page, "#rows > .row .label span:first-child");
        Assert.That(names.Skip(2).Take(2), Is.EqualTo((string[])["Inputs", "Lost"]));
        Assert.That(names, Does.Contain("Committed").And.None.StartsWith("zookeeper"));
        Assert.That(
            await TextsAsync(page, "#rows .bar text"),
            Does.Contain("killed").And.Contain("clients can't reach the leader").And.Not.Contain("no leader"));
        Assert.That(await TextsAsync(page, "#story span"), Has.One.EndsWith("was killed").And.One.EndsWith("was started again"));
        Assert.That(await page.AskAsync<string>("document.body.innerText"), Does.Not.Contain("znode").And.Not.Contain("You can"));
        Assert.That(await page.ProblemsAsync(), Is.Empty);
    }

    [Test]
    public async Task Link_ToAFault_MovesTheCursorToItsRequest()
    {
        await using var page = await OpenStoredAsync("shared-storage-stalls");

        await page.Page.FocusAsync("#story li:nth-child(2) a");
        await page.Page.Keyboard.PressAsync("Enter");

        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("21.6 s"));
    }

    [TestCaseSource(nameof(Stories))]
    public async Task Legend_OfAnyPage_ExplainsEveryBar(string name)
    {
        await using var page = await Browser.OpenAsync(PageOf(PageStories.All[name]()));

        var unexplained = await page.AskAsync<string[]>("""
            [...document.querySelectorAll('#rows .bar:not(.off), #rows rect[class], #rows path:not(.grid, [d=""])')]
              .filter(shape => !KEY.some(([kinds, meaning]) => kinds.split(' ').some(kind => shape.classList.contains(kind))
                && [...document.querySelectorAll('#key li')].some(entry => entry.textContent === meaning)))
              .map(shape => shape.getAttribute('class'))
            """);
        Assert.That(unexplained, Is.Empty);
        Assert.That(await TextsAsync(page, "#key li"), Does.Not.Contain("frozen"), "no story freezes a node");
    }

    [TestCase("power")]
    [TestCase("clients")]
    public async Task ItPrintsOnTwoSheets(string name)
    {
        await using var page = await Browser.OpenAsync(PageOf(PageStories.All[name]()), isDark: true);
        Assert.That(await page.SheetsAsync(), Is.EqualTo(2));
    }

    [Test]
    public async Task ARunInWhichMuchFailedPrintsOnTwoSheetsToo()
    {
        var story = PageStories.All["power"]();
        var run = new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>());
        var judgement = run.Judge();
        var lost = judgement.Findings.First(finding => finding.Verdict == Verdict.Failed);
        await using var page = await Browser.OpenAsync(RunPage.Of(run, judgement with { Findings = [.. judgement.Findings, .. Enumerable.Repeat(lost, 20)] }));
        Assert.That(await page.SheetsAsync(), Is.EqualTo(2));
        Assert.That(await page.AskAsync<string>("document.querySelector('.paper').innerText"), Does.Match("^[0-9]+ more checks on the page itself"));
    }

    private static async Task<OpenPage> OpenStoredAsync(string name)
    {
        var run = await StoredOutages.ReadAsync(name);
        return await Browser.OpenAsync(RunPage.Of(run, run.Judge()));
    }

    private static Task<string[]> TextsAsync(OpenPage page, string selector) =>
        page.AskAsync<string[]>($"[...document.querySelectorAll('{selector}')].map(element => element.textContent)");

    private static string PageOf(Story story)
    {
        var run = new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>());
        return RunPage.Of(run, run.Judge());
    }
}
