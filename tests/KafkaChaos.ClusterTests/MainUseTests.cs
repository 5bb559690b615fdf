using System.Globalization;
using System.Xml.Linq;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>The shortest real rehearsal of an upgrade and comparison of layouts. Their long forms need --all.</summary>
/// <remarks>They run on the look-alike of Apache's image, which is what users pull.</remarks>
internal sealed class MainUseTests : ClusterTest
{
    private const string Kafka = "kafka: { version: 3.9.2, metadata: kraft, image: official }";

    // Its rounds of everyday work fill two cores. Beside another cluster, the run is overloaded and has to be repeated.
    [Test, NonParallelizable]
    public async Task RunUpgrade_ToKafka4_TakesEveryNodeThereAndLosesNothing()
    {
        var layout = Write("payments.yaml", $$"""
            zones: { east: &node { combined: 1 }, west: *node, north: *node }
            {{Kafka}}
            topics: { payments: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """);

        var runs = await RunAsync(ExitCode.Inconclusive, "upgrade", "--topology", layout, "--to", "4.3.1", "--only", "whole-way");

        var run = runs.Single();
        var lastReleases = run.History.Of<LogLine>()
            .Where(line => line.Sign == LogSign.Release)
            .GroupBy(line => line.Node, (_, lines) => lines.MaxBy(line => line.At)!.Text);
        var judgement = run.Judge();
        var comparisons = judgement.Findings.Where(finding => finding.Property == "upgrade" && !finding.NotTested);
        var errors = XDocument.Load(Path.Combine(Results, "junit.xml")).Descendants("error").Select(error => error.Value);
        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Passed), $"{judgement}");
        Assert.That(errors.Single(), Does.Contain("with-a-zone-lost-in-each-stage did not run"));
        Assert.That(lastReleases.ToList(), Has.Count.EqualTo(3).And.All.Contains("4.3.1"));
        Assert.That(comparisons.Select(finding => finding.Verdict), Is.Not.Empty.And.All.EqualTo(Verdict.Passed));
        AssertEverydayWork(run, judgement);
        Assert.That(judgement.Impact!.AcknowledgedRecords, Is.Positive);
        Assert.That(judgement.Impact.LostRecords, Is.Zero);
        Assert.That(await ReadPageAsync("upgrade.html"), Does.Contain("3.9.2").And.Contain("4.3.1"));
    }

    [Test, OnlyWithAll]
    public async Task RunUpgrade_OfAnOnlyBroker_FailsForItsOutage()
    {
        var layout = Write("ledger.yaml", $$"""
            zones: { cellar: { combined: 1 } }
            {{Kafka}}
            topics: { ledger: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            """);

        var (code, output) = await RunOnLookAlikesAsync(
            "upgrade", "--topology", layout, "--to", "4.3.1", "--only", "whole-way", "--runs", Runs);

        var judgement = (await RecordedRun.ReadAsync(RunFolder, CancellationToken.None)).Judge();
        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(BatchOutcome.Failed), output);
        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        Assert.That(XDocument.Load(Path.Combine(Runs, "junit.xml")).Descendants("failure"), Has.One.Items);
    }

    [Test]
    public async Task RunSpread_OfOneSiteAndOfTwo_LosesRecordsOnlyInTheOneSite()
    {
        Write("one-site.yaml", TwoBrokersIn("{ main: [left, right] }"));
        Write("two-sites.yaml", TwoBrokersIn("{ main: [left], other: [right] }"));
        Write("blackout.yaml", """
            question: What does the loss of a site's power take?
            topology: one-site.yaml
            load: { rate: 40/s, idempotence: false }
            steps:
              - { after: 5s, as: outage, power-off: { site: main } }
              - { after: 10s, power-on: { same-as: outage } }
            """);
        var batch = Write("layouts.yaml", """
            scenarios: blackout.yaml
            topologies: [one-site.yaml, two-sites.yaml]
            spread: true
            """);

        var runs = await RunAsync(ExitCode.Passed, batch);

        var lostByNodesDown = runs.ToLookup(
            run => run.History.Of<FaultRequested>().First().Nodes.Count, run => run.Judge().Impact!.LostRecords);
        Assert.That(lostByNodesDown[1], Is.EqualTo((long[])[0, 0]));
        var lost = lostByNodesDown[2].Single()!.Value;
        Assert.That(lost, Is.Positive);
        var figure = lost.ToString("N0", CultureInfo.InvariantCulture);
        Assert.That(await ReadPageAsync("spread.html"), Does.Match($"data-title=\"Records lost\"[^>]*>{figure}<"));
    }

    // Rounds that agree prove nothing unless their answers are the right ones, and came from mixed releases.
    private static void AssertEverydayWork(RecordedRun run, Judgement judgement)
    {
        var mixed = run.History.Of<WorkDone>().First(round => round.Occasion == WorkOccasion.Mixed);
        var answers = mixed.Answers.ToLookup(answer => answer.Request, answer => answer.Text);
        var finding = judgement.Findings.Single(finding => finding.Property == EverydayWork.Property);

        Assert.That(mixed.Software.Values.Distinct(), Is.EquivalentTo((string[])["Kafka 3.9.2", "Kafka 4.3.1"]));
        Assert.That(answers["a committed read"], Has.Exactly(2).Items.And.All.EqualTo("[committed, last]"));
        Assert.That(answers["the offset of the highest timestamp"], Has.Exactly(2).Items.And.All.EqualTo("1"));
        Assert.That(
            answers["a read of lz4 records"], Is.Not.Empty.And.All.EqualTo("[200 bytes, 0 bytes, a tombstone trace=id trace=null]"));
        Assert.That(answers["the offsets of a group from before"].Single(), Is.EqualTo("as committed"));
        Assert.That(answers["the default quota of users from before"].Single(), Is.EqualTo("present"));
        Assert.That(answers["the moved replica"].Single(), Is.EqualTo("new leads [new], 1 in sync"));
        Assert.That(finding.Note, Does.StartWith("Not tested: ACLs (").And.Not.Contain(";"));
    }

    private string Results => Path.Combine(Runs, "runs");

    private static string TwoBrokersIn(string sites) => $$"""
        sites: {{sites}}
        zones: { left: { combined: 1 }, right: { kafka: 1 } }
        {{Kafka}}
        topics: { payments: { partitions: 2, replication: 2, min.insync.replicas: 2 } }
        """;

    private static async Task<(int Code, string Output)> RunOnLookAlikesAsync(params string[] arguments)
    {
        using var tool = ToolProcess.Start(await TestImages.AsOfficialKafkaAsync("3.9.2", "4.3.1"), ["run", .. arguments]);
        return (await tool.ExitAsync(), tool.Output);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(Runs, name);
        File.WriteAllText(path, text);
        return path;
    }

    private async Task<RecordedRun[]> RunAsync(int expected, params string[] arguments)
    {
        var (code, output) = await OnceMore.IfInDoubtAsync(
            () => RunOnLookAlikesAsync([.. arguments, "--runs", Results]),
            clear: () => Directory.Move(Results, Path.Combine(Runs, $"repeated-{Guid.NewGuid():N}")));
        Assert.That(code, Is.EqualTo(expected), output);

        var histories = Directory.GetFiles(Results, "history.jsonl", SearchOption.AllDirectories);
        return await Task.WhenAll(histories.Select(history => RecordedRun.ReadAsync(history, CancellationToken.None)));
    }

    private Task<string> ReadPageAsync(string name) => File.ReadAllTextAsync(Path.Combine(Results, name));
}
