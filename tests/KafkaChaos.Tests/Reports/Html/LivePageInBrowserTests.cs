using System.Collections.Concurrent;
using System.Text;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Commands;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>The page of <c>up</c> in Chromium, with a cluster that has no containers.</summary>
[SecondTier]
public sealed class LivePageInBrowserTests
{
    private const string AAndB = "six-servers-in-a-and-b";
    private const string Markup = "<img src=x onerror=alert(1)>";

    private const string Large = """
        sites: { east: [a], west: [c], north: [e] }
        zones:
          a: { zookeeper: 1, kafka: 9 }
          c: { zookeeper: 1, kafka: 9 }
          e: { zookeeper: 1, kafka: 9 }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics:
          orders: { partitions: 1000, replication: 3, min.insync.replicas: 2 }
          invoices: { partitions: 1000, replication: 3, min.insync.replicas: 2 }
        """;

    [TestCase(false)]
    [TestCase(true)]
    public Task Demonstration_ByKeyboard_ShowsThePredictionBesideTheLoss(bool isDark) => VisitAsync(AAndB, async (cluster, page) =>
    {
        cluster.Lost = 300;
        await page.ShowsAsync("#actions", "Newest lost");
        await page.PictureAsync($"live-before-{isDark}");
        await PressKeysAsync(page, "Tab", "Tab", "Tab", "Tab", "Enter");
        await page.ShowsAsync("#last-writing", "so far");
        await page.PictureAsync($"live-dark-site-{isDark}");
        Assert.That(await page.TextAsync("h1"), Is.EqualTo("Power loss of site east. Writing has stopped."));
        Assert.That(await page.TextAsync("#map .node"), Does.Contain("no power"));
        await AssertFitsAsync(page);

        await PressKeysAsync(page, "Tab", "Tab", "Tab", "Space");
        await page.ShowsAsync("h1", "After the power loss of site east, 300 acknowledged records are lost.");
        Assert.That(await page.TextAsync("#last-records"), Does.Contain("Newest lost").And.Contain("300 lost"));
        Assert.That(cluster.Calls, Is.EqualTo(["power-off: { site: east }", "reset"]));
        await AssertFitsAsync(page);
    }, isDark);

    [Test]
    public Task ArrowKeys_InThePicture_ChooseTheTarget() => VisitAsync("three-zones-kraft", async (cluster, page) =>
    {
        await PressKeysAsync(page, "Tab", "ArrowDown", "ArrowDown");
        await page.PressAsync("#isolate");
        await page.ShowsAsync("#map", "isolated");
        await page.PictureAsync("live-isolated");
        await page.PressAsync("#restore");
        await page.ShowsAsync("#timeline", "step 2 healed");

        Assert.That(cluster.Calls, Is.EqualTo(["isolate: { zone: b }", "heal: { zone: b }"]));
    });

    [Test]
    public Task Page_OnALargeScreen_FillsItAndNamesItsLayout() => VisitAsync("three-zones-kraft", async (cluster, page) =>
    {
        await page.Page.SetViewportAsync(new() { Width = 1920, Height = 1080 });
        await page.Page.WaitForExpressionAsync("document.body.style.zoom == 1.5");

        Assert.That(await page.AskAsync<int>("document.documentElement.scrollHeight"), Is.EqualTo(1080));
        Assert.That(await page.Page.GetTitleAsync(), Does.StartWith(cluster.LayoutName));
        Assert.That(await page.TextAsync("#layout"), Is.EqualTo($"{cluster.LayoutName} Kafka 3.9.2 on KRaft"));
    });

    [Test]
    public Task LargeCluster_FaultOfATest_IsShownAndSummedUp() => VisitAsync(Large, async (cluster, page) =>
    {
        await cluster.TakeAsync(StepJson.Parse(Encoding.UTF8.GetBytes("""{"kill": {"node": "kafka-a-1"}}""")));

        await page.ShowsAsync("#last-title", "Step 1 killed kafka-a-1");
        await page.ShowsAsync("#partitions", "38 of orders");
        await page.PictureAsync("live-large");
        Assert.That(await page.AskAsync<int>("document.querySelectorAll('.node').length"), Is.EqualTo(30));
        Assert.That(await page.AskAsync<int>("document.querySelectorAll('*').length"), Is.LessThan(600));
        Assert.That(await page.AskAsync<int>("$('map').scrollHeight - $('map').clientHeight"), Is.Zero);
        await AssertFitsAsync(page);
    });

    [Test]
    public Task RefusedStep_WithMarkup_IsSaidAsText() => VisitAsync(AAndB, async (cluster, page) =>
    {
        cluster.Refusal = new(StepOutcome.Impossible, Markup);
        cluster.Told = [new(Markup, 0, 1, [1], [1])];

        await page.PressAsync("#kill");

        await page.ShowsAsync("#notice", $"Refused: {Markup}");
        await page.ShowsAsync("#partitions", $"{Markup}/0");
        Assert.That(await page.AskAsync<int>("document.images.length"), Is.Zero);
    });

    [Test]
    public Task Requests_OfThePage_HaveNoReferrer() => VisitAsync(AAndB, async (_, page) =>
    {
        var referrers = new ConcurrentQueue<string>();
        page.Page.Request += (_, asked) => referrers.Enqueue(asked.Request.Headers.GetValueOrDefault("Referer", ""));

        await page.PressAsync("#kill");

        await page.ShowsAsync("#timeline", "step 1 killed");
        Assert.That(referrers, Is.Not.Empty.And.All.Empty);
    });

    [Test]
    public Task Page_InAFrame_IsNotShown() => VisitAsync(AAndB, async (_, page) =>
    {
        await using var outer = await Browser.OpenAsync($"""<iframe src="{page.Page.Url}"></iframe>""");

        var frame = outer.Page.Frames.Single(frame => frame.ParentFrame is not null);
        Assert.That(await frame.QuerySelectorAsync("#map"), Is.Null);
    });

    [TestCase(true)]
    [TestCase(false)]
    public async Task Page_ClusterEnds_SaysSoAndTakesNoStep(bool isServerGone)
    {
        await using var cluster = new FakeLiveCluster(AAndB);
        using var server = ControlServer.Start(cluster);
        await using var page = await Browser.VisitAsync(server.Url);
        await page.ShowsAsync("#timeline", "ready");

        cluster.IsEnding = !isServerGone;
        if (isServerGone)
        {
            server.Dispose();
        }

        await page.ShowsAsync("h1", "The cluster has ended.");
        Assert.That(await page.AskAsync<int>("document.querySelectorAll('button[aria-disabled=false]').length"), Is.Zero);
    }

    private static async Task PressKeysAsync(OpenPage page, params string[] keys)
    {
        foreach (var key in keys)
        {
            await page.Page.Keyboard.PressAsync(key);
        }
    }

    private static async Task AssertFitsAsync(OpenPage page)
    {
        Assert.That(await page.ProblemsAsync(), Is.Empty);
        Assert.That(await page.AskAsync<int>("document.documentElement.scrollHeight"), Is.EqualTo(720));
    }

    private static async Task VisitAsync(string topology, Func<FakeLiveCluster, OpenPage, Task> test, bool isDark = false)
    {
        await using var cluster = new FakeLiveCluster(topology);
        using var server = ControlServer.Start(cluster);
        using var stop = new CancellationTokenSource();
        var writing = cluster.WriteAsync(stop.Token);
        try
        {
            await using var page = await Browser.VisitAsync(server.Url, isDark);
            await page.ShowsAsync("h1", "Every node is up. Records are being written.");
            await test(cluster, page);
        }
        finally
        {
            await stop.CancelAsync();
            await writing;
        }
    }
}
