using System.Net;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tests.Reports;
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

        Assert.That(await PageOfAsync(cluster), Does.Match("(?s)</h1>.*zones of the nodes are a guess.*<table"));
    }

    [Test]
    public async Task Page_WithMarkupInAName_KeepsItAsText() =>
        Assert.That(await PageOfAsync(new TeamCluster { IsKRaft = true }, "<b>shop"),
            Does.Contain("&lt;b&gt;shop").And.Not.Contain("<b>"));

    [Test]
    public async Task Page_OfARollbackWithoutARun_SaysThatItWasNotTried() =>
        Assert.That(await PageOfAsync(new TeamCluster { IsKRaft = true }), Does.Contain(">not tried</td>"));

    [Test, SecondTier]
    public async Task Page_OnAPhone_NamesEachCellOfItsTable()
    {
        const string Titles = "[...document.querySelectorAll('tbody tr:first-child td')]"
            + ".map(cell => getComputedStyle(cell, '::before').content).join(' ')";
        var html = await PageOfAsync(new TeamCluster { IsKRaft = true });

        await using var page = await Reports.Browser.OpenAsync(html, 390);

        await page.PictureAsync("upgrade-390");
        Assert.That(await page.AskAsync<string>(Titles), Does.Match("Took.*Writes stalled.*zone lost.*Rollback"));
        Assert.That(await page.ProblemsAsync(), Is.Empty);
    }

    [Test]
    public async Task Rehearsal_WhoseOnlyRunPassed_HasOneVerdictAndOneReport()
    {
        var rehearsal = RehearsalOf(new TeamCluster { IsKRaft = true }, "checkout-eu");
        var run = new BatchRun(1, BatchOutcome.Passed, new RunSummary("Ended.", null, null), TimeSpan.Zero, null);
        var runs = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [new("whole-way", [run])], false);
        var table = await rehearsal.ReadAsync(runs, CancellationToken.None);
        var (console, text) = Sample.Plain(120);

        var result = table.Conclude(runs);
        TerminalRenderer.Write(console, RehearsalDocument.WithRuns(table, result, "upgrade.html"));

        Assert.That(Sample.Seen(text).Trim(), Does.StartWith("This doesn't tell").And.Match("passed +whole-way"));
        Assert.That(Sample.Seen(text).Split('\n'), Has.One.StartsWith("Report:").And.None.Contains("scenario passed"));
        Assert.That(GitHubReport.Summary(result), Does.StartWith("# The rehearsal is incomplete.").And.Contain("did not run"));
        Assert.That(ExitCode.Of(result), Is.EqualTo(ExitCode.Inconclusive));
    }

    private static UpgradeRehearsal RehearsalOf(TeamCluster cluster, string name) =>
        UpgradeBatch.Of(Layout.Read(new SourceFile($"{name}.yaml", cluster.Imported()), out _)!, "4.3.1", UpgradePlatform.Kafka);

    private static async Task<string> PageOfAsync(TeamCluster cluster, string name = "checkout-eu")
    {
        var rehearsal = RehearsalOf(cluster, name);
        var stored = await StoredOutages.ReadFileAsync(
            Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Rehearsals", "removed-topic-setting", "history.jsonl.gz"));
        var judgement = stored.Judge().WithoutTrial() with { Folder = null };
        var run = new BatchRun(1, BatchOutcomes.Of(judgement), RunSummary.Of(judgement), TimeSpan.Zero, judgement);
        var started = new DateTimeOffset(2031, 5, 17, 12, 0, 0, TimeSpan.Zero);
        var result = new BatchResult("upgrade", started, TimeSpan.Zero, [new(rehearsal.Items[0].Name, [run])], false);
        return RehearsalDocument.Page(await rehearsal.ReadAsync(result, CancellationToken.None), "/runs");
    }
}
