using KafkaChaos.Reports;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Reports;

/// <summary>The page of ZooKeeper alone, in Chromium.</summary>
[SecondTier]
internal sealed class EnsemblePageInBrowserTests
{
    private const string CutLabels = """
        [...document.querySelectorAll('text.fault')].filter(label => {
          const own = label.getBoundingClientRect(), track = label.closest('.track').getBoundingClientRect();
          return own.left < track.left || own.right > track.right;
        }).map(label => label.textContent)
        """;

    [TestCase(1440)]
    [TestCase(390)]
    public async Task Page_WithoutBrokers_HasNoRowOfRecordsAndWholeLabels(int width)
    {
        var run = await StoredOutages.ReadAsync("others/majority-gone-beside-spares");

        await using var page = await Browser.OpenAsync(RunPage.Of(run, run.Judge()), width);

        await page.PictureAsync($"ensemble-{width}");
        var rows = await page.AskAsync<string>("document.getElementById('rows').textContent");
        Assert.That(rows, Does.Contain("Quorum").And.Contain("lost power").And.Not.Match("Writing|Records"));
        Assert.That(await page.AskAsync<string[]>(CutLabels), Is.Empty);
    }
}
