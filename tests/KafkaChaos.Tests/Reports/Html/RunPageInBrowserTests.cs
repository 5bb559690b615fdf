using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Checking;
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
    [TestCase("isolation", "isolated")]
    [TestCase("slow", "slow network, controller")]
    [TestCase("full", "disk full, controller")]
    [TestCase("upgrade", "up, controller, 3.9.2")]
    public async Task TheMapSaysHowANodeIsAtTheTimeUnderTheCursor(string name, string state)
    {
        await using var page = await Browser.OpenAsync(PageOf(PageStories.All[name]()));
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
        Assert.That(await page.AskAsync<string>(Clock), Is.EqualTo("20.1 s"), "the page opens at the first fault");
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

    private static string PageOf(Story story)
    {
        var run = new RecordedRun(story.Scenario, story.History, new Dictionary<string, string>());
        return RunPage.Of(run, run.Judge());
    }
}
