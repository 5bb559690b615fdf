using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What the rehearsal of an upgrade says first, and when it ends early.</summary>
internal sealed class UpgradeHeadlineTests
{
    private const string Layout = """
        zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
        kafka: { version: 3.9.2, metadata: kraft }
        topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
        """;

    [Test]
    public async Task Node_RefusesTheNewRelease_IsQuotedAndEndsTheRehearsal()
    {
        var stored = await ReadAsync("small-segments");
        var run = RunOf(stored.Judge());

        Assert.That(HeadlineOf(Rehearsal(), run), Does.StartWith("Not every way")
            .And.Contain("combined-a-1 refused to start in step 1")
            .And.Contain("Invalid value 524288 for configuration segment.bytes"));
        Assert.That(Rehearsal().EndsAfter(run), Is.True);
    }

    [Test]
    public async Task Stage_InWhichANodeRefused_HasNoTime()
    {
        var stored = await ReadAsync("small-segments");
        var runs = new RehearsedRuns(new Dictionary<string, RecordedRun> { ["whole-way"] = stored });

        Assert.That(runs.TimesOf("whole-way", 0, 0), Is.EqualTo(StageTimes.Aborted));
    }

    [Test]
    public async Task Setting_RemovedByTheNewRelease_IsNamedWithTheChangedDefaults()
    {
        var run = RunOf((await ReadAsync("removed-topic-setting")).Judge());

        Assert.That(HeadlineOf(Rehearsal(), run), Does.StartWith("Not every way")
            .And.Contain("message.timestamp.difference.max.ms of orders and orders-sample is gone")
            .And.Contain("12 defaults changed: message.timestamp.after.max.ms"));
        Assert.That(Rehearsal().EndsAfter(run), Is.False);
    }

    [Test]
    public void Node_RefusesTheOldRelease_TellsNothingAndIsQuoted()
    {
        var summary = new RunSummary("kafka-a-1 does not serve.", "its process exited (no class X)\n    its log", null);
        var run = new BatchRun(1, BatchOutcome.NotStarted, summary, TimeSpan.Zero, null);

        Assert.That(HeadlineOf(Rehearsal(), run), Does.StartWith("This doesn't tell").And.EndWith("(no class X)."));
        Assert.That(Rehearsal().EndsAfter(run), Is.True);
    }

    [Test, Slow]
    public void FirstSentence_OfAnIncompleteRehearsal_NamesWhatWasMissing([Values] Verdict verdict)
    {
        var run = RunOf(new Judgement(verdict, "run", "whole-way", "", []));

        var headline = HeadlineOf(Rehearsal("the login by GSSAPI", "your topics"), run, run);

        Assert.That(headline.Split(". ")[0], Does.Contain("the login by GSSAPI and your topics"));
        Assert.That(headline, Does.Not.Contain("The cluster can go"));
    }

    private static Task<RecordedRun> ReadAsync(string name) => StoredOutages.ReadFileAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Rehearsals", name, "history.jsonl.gz"));

    [Test]
    public async Task Variants_OnePassesAndOneDoesNotFit_IsInconclusive()
    {
        var layout = new Layout("mine", null, (YamlMap)YamlDocument.Parse(Layout, "mine.yaml", new Problems())!);
        var variants = RehearsalVariants.Of(
            layout.Read().Releases,
            [new(NodeKind.Kafka, "3.9.2"), new(NodeKind.Kafka, "4.3.1")],
            releases => UpgradeBatch.Of(UpgradeLayout.With(layout, releases), "4.3.1", UpgradePlatform.Kafka));
        var passed = RunOf(new Checking.Story().Judge());
        var entries = variants.Items.Where(item => item.Skipped is null).Select(item => new BatchEntry(item.Name, [passed]));
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [.. entries], false);

        var table = await variants.ReadAsync(result, CancellationToken.None);

        Assert.That((ExitCode.Of(result), ExitCode.Of(table.Conclude(result))), Is.EqualTo((ExitCode.Passed, ExitCode.Inconclusive)));
    }

    [TestCase(BatchOutcome.Failed), TestCase(BatchOutcome.Damaged)]
    [Slow]
    public async Task Variants_OnePassesOneIsUnsafeAndOneDoesNotFit_EachHasItsOwnAnswer(BatchOutcome harmful)
    {
        var layout = new Layout("mine", null, (YamlMap)YamlDocument.Parse(Layout, "mine.yaml", new Problems())!);
        string[] versions = ["3.9.2", "4.0.0", "4.3.1"];
        var variants = RehearsalVariants.Of(
            layout.Read().Releases,
            versions.Select(version => new Release(NodeKind.Kafka, version)),
            releases => UpgradeBatch.Of(UpgradeLayout.With(layout, releases), "4.3.1", UpgradePlatform.Kafka));
        var passed = RunOf(new Checking.Story().Judge());
        var entries =
            from item in variants.Items
            where item.Skipped is null
            let fails = item.Name == "whole-way, Kafka 4.0.0 instead of 3.9.2"
            select new BatchEntry(item.Name, [passed with { Outcome = fails ? harmful : BatchOutcome.Passed }]);
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [.. entries], false);

        var table = await variants.ReadAsync(result, CancellationToken.None);

        Assert.That(table.Headline, Does.StartWith("Not rehearsed with Kafka 4.3.1 instead of 3.9.2: "));
        Assert.That(table.Headline, Does.Contain("can go from Kafka 3.9.2 to 4.3.1 while it is written"));
        Assert.That(table.Headline, Does.Contain("Not every way from Kafka 4.0.0 to 4.3.1 is safe"));
        Assert.That(table.Runs.Select(run => run.Name), Is.EqualTo(result.Entries.Select(entry => entry.Name)));
        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(ExitCode.Failed));
    }

    [TestCase("", ExitCode.Inconclusive)]
    [TestCase("com.example.Other", ExitCode.Inconclusive)]
    [TestCase("com.example.Reporter", ExitCode.Passed)]
    public async Task Rehearsal_WithoutATeamsPlugIn_PassesOnlyIfThatIsLeftOutByName(string leftOut, int code)
    {
        const string WithPlugIn = "kraft, settings: { metric.reporters: com.example.Reporter } }";
        var text = Layout.Replace("kraft }", WithPlugIn, StringComparison.Ordinal);
        var layout = new Layout("mine", null, (YamlMap)YamlDocument.Parse(text, "mine.yaml", new Problems())!);
        var rehearsal = UpgradeBatch.Of(layout, "4.3.1", UpgradePlatform.Kafka) with { LeftOut = [leftOut] };
        var passed = new BatchRun(1, BatchOutcome.Passed, new("Passed.", null, null), TimeSpan.Zero, null);
        var entries = rehearsal.Items.Select(item => new BatchEntry(item.Name, [passed]));
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [.. entries], false);

        var table = await rehearsal.ReadAsync(result, CancellationToken.None);

        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(code), table.Headline);
    }

    private static BatchRun RunOf(Judgement judgement) =>
        new(1, BatchOutcomes.Of(judgement), RunSummary.Of(judgement), TimeSpan.Zero, judgement.WithoutTrial());

    private static string HeadlineOf(UpgradeRehearsal rehearsal, params BatchRun[] runs)
    {
        var entries = rehearsal.Items.Zip(runs, (item, run) => new BatchEntry(item.Name, [run]));
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [.. entries], false);
        return new UpgradeHeadline(rehearsal, result).Write();
    }

    private static UpgradeRehearsal Rehearsal(params string[] missing)
    {
        var layout = new Layout("mine", null, (YamlMap)YamlDocument.Parse(Layout, "mine.yaml", new Problems())!);
        var rehearsal = UpgradeBatch.Of(layout, "4.3.1", UpgradePlatform.Kafka);
        var first = rehearsal.Items[0];
        var topology = first.Read.Required.Topology with { Rehearsal = new() { Missing = missing } };
        var read = first.Read with { Scenario = first.Read.Required with { Topology = topology } };
        return rehearsal with { Items = [first with { Read = read }, .. rehearsal.Items.Skip(1)] };
    }
}
