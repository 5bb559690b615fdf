using KafkaChaos.Checking;
using KafkaChaos.Importing;
using KafkaChaos.Reports;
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

    [TestCase("lose-the-controller")]
    [TestCase("isolate-the-controllers-zone")]
    [TestCase("lose-power-of-each-site-in-turn")]
    [TestCase("lose-power-of-each-zone-in-turn")]
    [TestCase("restart-one-node-at-a-time")]
    public void Outage_OfANewSuite_HasAGroupThatReadsEveryTopic(string scenario)
    {
        var item = Variants($"scenarios: {scenario}\ntopologies: a-replica-in-each-site").Single();

        var groups = item.Read.Required.Load!.Consumers.Where(consumer => consumer is { Group: not null, Topics: [] });

        Assert.That((item.Skipped, groups.Count()), Is.EqualTo(((string?)null, 1)));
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
    public void RunNumber_OnGitHub_IsThatOfTheWorkflow() =>
        Assert.That(Rotation.RunNumber(name => name == "GITHUB_RUN_NUMBER" ? "17" : "", DateTimeOffset.UtcNow), Is.EqualTo(17));

    [Test]
    public void RunNumber_OnGitLab_CountsTheNights_WhateverElseRuns_AndWheneverAShardStarts()
    {
        var numbers = Enumerable.Range(1, 3).Select(day => Rotation.RunNumber(
            name => name switch
            {
                "CI_PIPELINE_IID" => $"{3 * day}",
                "CI_PIPELINE_CREATED_AT" => $"2031-05-0{day}T23:58:00Z",
                _ => null,
            },
            DateTimeOffset.UnixEpoch)).ToList();

        Assert.That(numbers.Select(number => number - numbers[0]), Is.EqualTo([0, 1, 2]));
    }

    [Test]
    public void Limit_OfAnEnsemble_HoldsForItsQuorum() => Assert.That(
        Variants("scenarios: lose-one-zone-zookeeper-only\nunavailable-at-most: { lose-one-zone-zookeeper-only: 2s }")[0]
            .Read.Required.Expect.QuorumElectedWithin,
        Is.EqualTo(TimeSpan.FromSeconds(2)));

    [TestCase("{ x: { zookeeper: 1 }, y: { zookeeper: 1 } }", true)]
    [TestCase("{ x: { zookeeper: 1 }, y: { zookeeper: 1 }, z: { zookeeper: 1 } }", null)]
    public void Restart_OnALayoutThatNeedsEveryVoter_DemandsTheQuorum(string zones, bool? survives)
    {
        var layout = Layout.Read(new SourceFile("mine", $"zones: {zones}\nzookeeper: {{ version: 3.9.4 }}"), out _)!;

        var item = BatchVariants.On(BatchInput.Read([BuiltIns.Named("restart-one-node-at-a-time")!]).Items, [layout]).Single();

        Assert.That(item.Read.Required.Expect.QuorumSurvives, Is.EqualTo(survives));
    }

    [Test]
    public async Task Night_ThatIsInconclusive_StillNamesTheSettingThatChanged()
    {
        var folder = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Promises", "format-14");
        var run = await StoredOutages.ReadFileAsync(Path.Combine(folder, "history.jsonl.gz"));
        var (topology, settings) = (run.Scenario.Topology, new Dictionary<string, string> { ["replica.lag.time.max.ms"] = "36000" });
        var changed =
            run with { Scenario = run.Scenario with { Topology = topology with { Kafka = topology.Kafka! with { Settings = settings } } } };

        var news = NightNews.Of([NightOf(run.Judge()), NightOf(changed.Judge() with { Verdict = Verdict.Inconclusive })]);

        Assert.That(news, Has.One.Contains("to 36000").And.None.Contains("Writing stalls"));

        static Night NightOf(Judgement judgement)
        {
            var metrics = RunMetrics.Of(judgement, new Dictionary<string, string>());
            NightRun ran = new("lose", BatchOutcomes.Of(judgement), TimeSpan.Zero, null, null)
                { Metrics = metrics is null ? [] : [metrics] };
            return new("nightly", DateTimeOffset.UnixEpoch, [ran]);
        }
    }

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
