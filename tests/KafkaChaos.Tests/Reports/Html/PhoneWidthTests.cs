using KafkaChaos.Reports;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>The pages of a night in Chromium, as wide as a phone.</summary>
[SecondTier]
internal sealed class PhoneWidthTests
{
    private const int Width = 390;

    [TestCase(1), TestCase(14)]
    public async Task SuitePage_WithALongStall_HasEachValueBelowItsColumnName(int nights)
    {
        const string Misplaced = """
            ['ran', 'stall'].filter(column => {
              const text = cell => { const range = new Range(); range.selectNodeContents(cell); return range.getBoundingClientRect(); };
              const [name, value] = ['th', 'td'].map(tag => document.querySelector(`${tag}.${column}`));
              return Math.abs(text(name).right - text(value).right) > 1 || text(value).left - value.getBoundingClientRect().left < 4;
            })
            """;
        var night = PlacesInTurnTests.NightOf(await StoredOutages.JudgeAsync("coordinator-loses-power"));
        var slow = night.Runs[0] with { Metrics = [night.Runs[0].Metrics[0] with { Stall = TimeSpan.FromSeconds(118.2) }] };
        var all = Enumerable.Range(14, nights).Select(day => night with { Started = night.Started.AddDays(day), Runs = [slow] });

        await using var page = await Browser.OpenAsync(Shown.Page([.. all], _ => false), Width);

        await page.PictureAsync($"suite-{nights}-{Width}");
        Assert.That(await page.AskAsync<string[]>(Misplaced), Is.Empty);
        Assert.That(await page.ProblemsAsync(), Is.Empty);
    }

    [Test]
    public async Task RunPage_WithACause_HasTheChartBetweenItsTwoTimelines()
    {
        const string Tops = "['.events', '#axis', '#story'].map(part => document.querySelector(part).getBoundingClientRect().top)";
        var run = await StoredOutages.ReadAsync("all-brokers-lose-power");

        await using var page = await Browser.OpenAsync(RunPage.Of(run, run.Judge()), Width);

        await page.PictureAsync($"cause-{Width}");
        Assert.That(await page.AskAsync<double[]>(Tops), Is.Ordered);
        Assert.That(await page.ProblemsAsync(), Is.Empty);
    }
}
