using System.Text.RegularExpressions;
using KafkaChaos.Benchmarks;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Defects;

/// <summary>What <c>bench defects</c> counts as a catch.</summary>
internal sealed class DefectCountTests
{
    private const string Acted = "12:00:01 The planted defect acted: ";

    // In the outcomes, x is a run that catches the defect. They go on beyond the last run that may be made.
    [TestCase("no-fsync", "xxx", 1, true)]
    [TestCase("no-fsync", "-xx", 1, false)]
    [TestCase("zookeeper-2355", "-xxx", 1, false)]
    [TestCase("zookeeper-2355", "xx--", 2, true)]
    [TestCase("zookeeper-2355", "x-x-", 3, true)]
    [TestCase("zookeeper-2355", "x--x", 3, false)]
    [TestCase("zookeeper-4712", "x--x", 3, false)]
    [TestCase("kafka-16310", "xxx", 1, true)]
    [TestCase("kafka-16310", "-xx", 1, false)]
    public async Task Count_OfRuns_NeedsTwoCatchesOnlyOfARealBugWithAFault(
        string name, string outcomes, int runs, bool isCaught)
    {
        var next = new Queue<char>(outcomes);

        var count = await CatchCount.MeasureAsync(Find(name), () => Task.FromResult(next.Dequeue() == 'x'));

        Assert.That((count.Runs, count.IsCaught), Is.EqualTo((runs, isCaught)));
        Assert.That(next, Has.Count.EqualTo(outcomes.Length - runs));
    }

    [TestCase("kafka-13141", Acted + "kafka-13141", "lost", "Caught")]
    [TestCase("kafka-13141", Acted + "kafka-13141", "recovery", "Missed")]
    [TestCase("kafka-13141", Acted + "kafka-15375", "lost", "NeverActed")]
    [TestCase("kafka-16352", "has changed from 1 to 2; cancel sending transaction markers", "producer", "Caught")]
    [TestCase("kafka-16352", "Completed loading transaction metadata", "producer", "NeverActed")]
    [TestCase("zookeeper-4712", "", "znodes-agree", "Caught")]
    [TestCase("zookeeper-4712", "", "quorum", "Missed")]
    [TestCase("kafka-16222", Acted + "kafka-16222", "everyday-work", "Caught")]
    [TestCase("kafka-16222", Acted + "kafka-16411", "everyday-work", "NeverActed")]
    [TestCase("kafka-19851", Acted + "kafka-19851", "upgrade", "Missed")]
    public void Judge_OfARun_NeedsTheSignAndTheHarm(string name, string logLine, string failed, string outcome) =>
        Assert.That(Find(name).Judge([logLine], [failed]).ToString(), Is.EqualTo(outcome));

    [Test]
    public void Summarize_SeveralKindsAndNeeds_CountsThemApart()
    {
        CatchCount[] counts =
        [
            new(Find("no-fsync"), Runs: 1, Catches: 1),
            new(Find("kafka-13141"), Runs: 3, Catches: 2),
            new(Find("kafka-16352"), Runs: 3, Catches: 1),
            new(Find("kafka-16310"), Runs: 1, Catches: 1),
            new(Find("kafka-16222"), Runs: 1, Catches: 0),
        ];
        string[] lines =
        [
            "Planted defects caught: 1 of 1.",
            "Real bugs caught: 2 of 4.",
            "  of those that need a request: 1 of 2.",
            "  of those that need a plain fault: 1 of 1.",
            "  of those that need a fault at one moment: 0 of 1.",
        ];

        Assert.That(CatchCount.Summarize(counts), Is.EqualTo(lines));
        Assert.That(CatchCount.Summarize(counts[..1]), Is.EqualTo((string[])["Planted defects caught: 1 of 1."]));
    }

    [TestCase("no-fsync kafka-16310", "", "no-fsync kafka-16310")]
    [TestCase("no-fsync kafka-16310 kafka-13141 kafka-6361", "request fault", "kafka-13141 kafka-16310")]
    [TestCase("", "race", "zookeeper-4712 zookeeper-3125 kafka-14704")]
    [TestCase("no-fsync", "request", "")]
    public void Choose_NamesAndNeeds_TakesWhatFitsBoth(string names, string needs, string chosen)
    {
        var defects = Defect.Choose(WordsOf(names), WordsOf(needs));

        Assert.That(defects.Select(defect => defect.Name), Is.EqualTo(WordsOf(chosen)));

        static string[] WordsOf(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
    }

    [TestCase("kafka-16992", "2.8.2 3.6.0", "software")]
    [TestCase("kafka-16310", "3.6.0 3.9.2", "software")]
    [TestCase("kafka-20254", "3.9.2 4.3.1", "finalized")]
    [TestCase("kafka-16222", "3.9.2", "KRaft")]
    [Slow]
    public void Scenario_OfARegression_HasItsReleasesAndEndsAfterItsStage(string name, string releases, string end)
    {
        var scenario = Find(name).ReadScenario().Required;

        var ofKafka = scenario.NodeReleases.Where(release => release.Kind == NodeKind.Kafka);
        var reached = scenario.Steps.Select(step => step.Options switch
        {
            FaultOptions.Migration migration => $"{migration.To}",
            FaultOptions.Finalization => "finalized",
            _ => null,
        });
        Assert.That(ofKafka.Select(release => release.Version), Is.EquivalentTo(releases.Split(' ')));
        Assert.That(reached.OfType<string>().LastOrDefault("software"), Is.EqualTo(end));
        Assert.That(scenario.Topology.Rehearsal, Is.Not.Null);
    }

    [Test]
    public void Scenario_OfARegression_BeginsLikeTheRehearsalOfAUser()
    {
        var layout = UpgradeLayout.With(BuiltIns.DefaultLayout(), new Release(NodeKind.Kafka, "2.8.2"));
        var whole = UpgradeBatch.Of(layout, "3.6.0", UpgradePlatform.Kafka).Items[0].Read.Required.Steps;

        var steps = Find("kafka-16992").ReadScenario().Required.Steps;

        Assert.That(steps, Has.Count.InRange(1, whole.Count - 1));
        Assert.That(steps.Select(StepText.Of), Is.EqualTo(whole.Take(steps.Count).Select(StepText.Of)));
    }

    [Test]
    public void Scenario_OfAWayWithASetting_GivesItToTheCluster()
    {
        var topic = Find("kafka-19851").ReadScenario().Required.Topology.Topics.Single(topic => topic.Name == "orders");

        Assert.That(topic.Settings, Does.ContainKey("message.format.version"));
    }

    [Test]
    public void Scenario_OfAnEnsemblesWay_UpgradesZooKeeperAlone()
    {
        var way = RegressionWay.OfEnsemble("3.8.6", "3.9.4");

        var releases = way.ReadScenario(image: null, "with a real bug").Required.NodeReleases;

        Assert.That(way.Target, Is.EqualTo(new Release(NodeKind.ZooKeeper, "3.9.4")));
        string[] all = ["ZooKeeper 3.8.6", "ZooKeeper 3.9.4", "Kafka 3.9.2"];
        Assert.That(releases.Select(release => $"{release}"), Is.EquivalentTo(all));
    }

    // On any other image, the bug would never act.
    [TestCaseSource(nameof(Names))]
    [Slow]
    public void Scenario_OfEveryDefect_RunsItsReleaseWithTheBugOn(string name)
    {
        var defect = Find(name);

        var scenario = defect.ReadScenario().Required;

        var image = TeamImage.Of(scenario.Topology, defect.Release);
        var patched = $"{Defect.RepositoryOf(defect.Release)}:{defect.Release.Version}";
        Assert.That(scenario.NodeReleases, Does.Contain(defect.Release));
        Assert.That(image?.Name, Is.EqualTo(defect.Published is null ? patched : null));
        Assert.That(image?.Environment["KAFKACHAOS_DEFECT"].Reveal(), Is.EqualTo(defect.Published is null ? name : null));
    }

    [Test]
    public void Regressions_ThatNoReleaseHas_HaveAPatchForTheEndOfTheirWay()
    {
        var patches = Read("harness/KafkaChaos.Benchmarks/Defects/UpgradeBugs.java");

        var patched = Regex.Matches(patches, """new Bug\("(.+)", "(.+)",""")
            .Select(line => $"{line.Groups[1]} in {line.Groups[2]}");

        var wanted = Defect.All.Where(defect => defect is { Way: not null, Published: null })
            .Select(defect => $"{defect.Name} in {Defect.SoftwareOf(defect.Release)}-{defect.Release.Version}");
        Assert.That(patched, Is.EquivalentTo(wanted));
    }

    // Defects.java puts their patches into no other release.
    [Test]
    public void OtherPatches_OfAllScenarios_AreForTwoReleases()
    {
        var releases = Defect.All.Where(defect => defect is { Way: null, Published: null })
            .Select(defect => $"{defect.Release}");

        Assert.That(releases.Distinct(), Is.EquivalentTo((string[])["Kafka 3.9.2", "ZooKeeper 3.9.4"]));
    }

    // A bug without its patch would never act, and so count as a miss of the scenarios.
    [Test]
    public void RealBugs_ThatNoReleaseHas_AreThoseWithAPatch()
    {
        var patches = Read("harness/KafkaChaos.Benchmarks/Defects/RealBugs.java");

        var patched = Regex.Matches(patches, """\(patcher, "(.+)"\)""").Select(call => call.Groups[1].Value);

        var unpublished = Defect.All.Where(defect => defect is { IsReal: true, Way: null, Published: null });
        Assert.That(patched, Is.EquivalentTo(unpublished.Select(defect => defect.Name)));
    }

    [Test]
    public void Manual_OfEveryDefect_HasARowWithItsNeed()
    {
        var page = Read("docs/contributing/benchmarks.md");

        var lacking = Defect.All.Where(defect => !page.Contains(RowOf(defect), StringComparison.Ordinal));

        Assert.That(lacking.Select(defect => defect.Name), Is.Empty);

        static string RowOf(Defect defect) => $"\n| `{defect.Name}` | {defect.Need?.Description}";
    }

    private static IEnumerable<string> Names() => Defect.All.Select(defect => defect.Name);

    private static Defect Find(string name) => Defect.All.Single(defect => defect.Name == name);

    private static string Read(string path) => File.ReadAllText(Path.Combine(Repository.Root, path));
}
