using System.Net;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The page of a rehearsal has what a change ticket needs.</summary>
internal sealed class UpgradePageTests
{
    [Test]
    public async Task Page_OfAnImportedCluster_HasItsFilesTheDateTheReleasesAndTheRunbook()
    {
        var page = WebUtility.HtmlDecode(await PageOfAsync(new TeamCluster("max.connections.per.ip=5") { IsKRaft = true }));

        Assert.That(page, Does.Contain("checkout-eu").And.Contain("west.properties").And.Contain("2031-05-17"));
        Assert.That(page, Does.Match("Before.*Kafka 3.9.2").And.Match("After.*Kafka 4.3.1"));
        Assert.That(page, Does.Match("Compared.*settings").And.Match("Missing.*your max.connections.per.ip"));
        Assert.That(page, Does.Contain("kafka-features.sh").And.Contain("--release-version 4.3"));
    }

    [Test]
    public async Task Page_WithGuessedZones_SaysSoInItsHeadline()
    {
        var cluster = new TeamCluster { IsKRaft = true, Edit = text => $"unknown: [zones]\n{text}" };

        Assert.That(await PageOfAsync(cluster), Does.Match("(?s)<header>.*zones.*guess.*</header>"));
    }

    [Test]
    public async Task Page_WithMarkupInAName_KeepsItAsText() =>
        Assert.That(await PageOfAsync(new TeamCluster { IsKRaft = true }, "<b>shop"),
            Does.Contain("&lt;b&gt;shop").And.Not.Contain("<b>"));

    private static async Task<string> PageOfAsync(TeamCluster cluster, string name = "checkout-eu")
    {
        var layout = Layout.Read(new SourceFile($"{name}.yaml", cluster.Imported()), out _)!;
        var rehearsal = UpgradeBatch.Of(layout, "4.3.1", UpgradePlatform.Kafka);
        var stored = await StoredOutages.ReadFileAsync(
            Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Rehearsals", "removed-topic-setting", "history.jsonl.gz"));
        var judgement = stored.Judge().WithoutTrial() with { Folder = null };
        var run = new BatchRun(1, BatchOutcomes.Of(judgement), RunSummary.Of(judgement), TimeSpan.Zero, judgement);
        var started = new DateTimeOffset(2031, 5, 17, 12, 0, 0, TimeSpan.Zero);
        var result = new BatchResult("upgrade", started, TimeSpan.Zero, [new(rehearsal.Items[0].Name, [run])], false);
        return UpgradePage.Of(await rehearsal.ReadAsync(result, CancellationToken.None), "/runs");
    }
}
