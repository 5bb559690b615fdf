using KafkaChaos.Checking;
using KafkaChaos.Importing;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The keys that <c>init</c> writes into a suite: the import, the limits and the rotation.</summary>
internal sealed class NightlySuiteTests
{
    private const string OfController = "scenarios: lose-the-controller\ntopologies: three-zones-kraft\n";

    [TestCase("lose-the-controller", 24)]
    [TestCase("isolate-the-controllers-zone", 24)]
    [TestCase("lose-power-of-each-site-in-turn", 24)]
    [TestCase("restart-one-node-at-a-time", 10)]
    public void SuggestedLimit_OnStockTimeouts_IsTwiceTheUsualPause(string scenario, int seconds)
    {
        const string Stock = """
            zones: { x: { combined: 1 }, y: { combined: 1 }, z: { combined: 1 } }
            kafka: { version: 3.9.2, metadata: kraft }
            topics: { parcels: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """;
        var layout = Layout.Read(new SourceFile("stock", Stock), out _)!;

        var item = BatchVariants.On(BatchInput.Read([BuiltIns.Named(scenario)!]).Items, [layout]).Single();

        Assert.That(PauseLimits.Suggest(item.Read.Required), Is.EqualTo(seconds));
    }

    [TestCase("4s", Verdict.Failed)]
    [TestCase("15s", Verdict.Passed)]
    public async Task Limit_OfARunThatPausedFor7Seconds_DecidesItsVerdict(string limit, Verdict expected)
    {
        var folder = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", "format-14");
        var run = await StoredOutages.ReadFileAsync(Path.Combine(folder, "history.jsonl.gz"));

        var item = Variants($"scenarios: lose-one-zone-of-three\nunavailable-at-most: {{ lose-one-zone-of-three: {limit} }}")[0];

        Assert.That((run with { Scenario = item.Read.Required }).Judge().Verdict, Is.EqualTo(expected));
    }

    [TestCase("lose-the-controller", "lose-the-controler", "did you mean lose-the-controller?")]
    [TestCase("lose-one-zone-zookeeper-only", "lose-one-zone-zookeeper-only", "has no producer")]
    public void Limit_ThatNothingWouldBeHeldTo_IsAnError(string scenario, string limited, string error) => Assert.That(
        () => Variants($"scenarios: {scenario}\nunavailable-at-most: {{ {limited}: 20s }}"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains(error));

    [Test]
    public void Rotation_InConsecutiveNights_RunsEachFittingScenarioOnce()
    {
        var (input, file) = BatchFile.Read(new("nightly.yaml", $"{OfController}rotation: 2"), BuiltIns.Named);
        var candidates = BatchVariants.On([.. input.Items.Where(item => item.IsRotating)], file!.Layouts);

        var ran = Enumerable.Range(41, 6).SelectMany(night => Rotation.Choose(candidates, 2, night)).Select(item => item.Name);

        Assert.That(candidates, Has.Count.EqualTo(Rotation.Scenarios.Count));
        Assert.That(ran, Is.EquivalentTo(candidates.Where(item => item.Skipped is null).Select(item => item.Name)));
    }

    [TestCase("", 3)]
    [TestCase("--only quorum", 1)]
    [TestCase("--only move-leaders-back", 1)]
    [TestCase("--skip move-leaders-back", 3)]
    public void Rotation_WithOptions_AddsOnlyWhatWasAskedFor(string options, int count) =>
        Assert.That(Variants($"{OfController}rotation: 2", options), Has.Count.EqualTo(count).And.All.Property("Skipped").Null);

    [Test]
    public void RunNumber_InCi_IsThatOfThePipeline([Values("GITHUB_RUN_NUMBER", "CI_PIPELINE_IID")] string variable) =>
        Assert.That(Rotation.RunNumber(name => name == variable ? "17" : "", DateTimeOffset.UtcNow), Is.EqualTo(17));

    [Test]
    public void Import_WithEveryAnswer_IsReadAsItWasWritten()
    {
        var answers = new ImportAnswers
        {
            Cluster = "null",
            Excluded = ["old topics"],
            Brokers = 4,
            ZooKeepers = 3,
            Controllers = 5,
            Zones = ["a", "kafka-1=b"],
            Machines = ["kafka-1=m1"],
            SameSite = ["a,b", "c"],
            Version = "3.10",
            ZooKeeperVersion = "3.9.4",
            Topics = ["orders:12:3:2"],
        };
        var written = OwnFilesReader.Write(new(["../our: #files"], "shop", new ImportAnswers().Or(answers)));

        var read = BatchFile.ImportOf(new("nightly.yaml", $"scenarios: x\ntopologies: {written}"))!;

        Assert.That(read.Paths.Single(), Is.EqualTo("../our: #files"));
        Assert.That(read.Answers, Is.EqualTo(answers).UsingPropertiesComparer());
    }

    private static IReadOnlyList<BatchItem> Variants(string suite, string arguments = "")
    {
        var (input, file) = BatchFile.Read(new("nightly.yaml", suite), BuiltIns.Named);
        var (verb, options) = (new Verb("run", ""), new BatchOptions());
        options.AddTo(verb);
        return input.HasErrors
            ? throw new ScenarioException(input.Problems)
            : options.Variants(verb.Parse(arguments), input.Items, file).Items;
    }
}
