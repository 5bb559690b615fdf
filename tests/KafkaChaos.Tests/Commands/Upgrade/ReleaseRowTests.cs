using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>The scenarios with the tag <c>release</c>, in a team's suite and in the rehearsal of its upgrade.</summary>
internal sealed class ReleaseRowTests
{
    private const string Ensemble = """
        zones: { east: { zookeeper: 2 }, west: { zookeeper: 3 } }
        zookeeper: { version: 3.8.6, image: "team/zookeeper:{version}", settings: { tickTime: 3000 } }
        """;

    private const string OnZooKeeper = """
        zones: { east: &both { zookeeper: 1, kafka: 2 }, west: *both, north: *both }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.6.0, metadata: zookeeper, image: "team/kafka:7", settings: { num.io.threads: 3 } }
        topics: { trades: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
        """;

    private const string OnKRaft = """
        zones: { east: &node { combined: 1 }, west: *node, north: *node }
        kafka: { version: 4.3.1, metadata: kraft }
        topics: { trades: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
        """;

    [TestCase(Ensemble, "voters-zookeeper-only: ZooKeeper 3.8.6 team/zookeeper:{version}")]
    [TestCase(OnZooKeeper, "replicas: Kafka 3.6.0 team/kafka:7", "voters-zookeeper-only: ZooKeeper 3.9.4")]
    [TestCase(OnKRaft, "replicas: Kafka 4.3.1 KRaft", "voters-kraft: Kafka 4.3.1 KRaft")]
    [Slow]
    public void Suite_OnATeamsLayout_TakesOnlyItsSoftware(string topology, params string[] expected)
    {
        var items = BatchVariants.WithLeadingBrokers(SuiteOn(topology));

        var run = items.Where(item => item.Skipped is null).Select(item => item.Read.Required).ToList();
        Assert.That(run.Select(Describe), Is.EquivalentTo(Twice(expected)));
        foreach (var scenario in run)
        {
            var mode = scenario.Topology.IsKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper;
            var own = BuiltInScenarios.InMode(scenario.Name, mode).Required;
            Assert.That(ShapeOf(scenario), Is.EqualTo(ShapeOf(own)));
        }
    }

    [Test]
    public void Suite_OnAZooKeeperThatLacksAMoment_SkipsOnlyTheScenarioThatNeedsIt()
    {
        var items = SuiteOn(Ensemble.Replace("3.8.6", "3.4.14", StringComparison.Ordinal));

        Assert.That(items.Where(item => item.Skipped is null).Select(item => item.Name), Has.One.Items.And.All.Contains("unequal"));
        Assert.That(items.Select(item => item.Skipped ?? ""), Has.One.Contains("ZooKeeper 3.4.14 lacks the moment"));
    }

    [TestCase("3.5.2", 3)]
    [TestCase("3.6.0", 4)]
    public void Suite_OnKRaft_SkipsTheWaitForASnapshotThatItDoesNotLog(string version, int scenarios)
    {
        var items = SuiteOn(OnKRaft.Replace("4.3.1", version, StringComparison.Ordinal));

        Assert.That(items.Count(item => item.Skipped is null), Is.EqualTo(scenarios));
    }

    [TestCase(OnKRaft, "4.3.1", "3.4.1", "3.5.2", "Kafka 3.5.2 lacks the moment snapshot.")]
    [TestCase(Ensemble, "3.8.6", "3.4.10", "zookeeper:3.4.14", "ZooKeeper 3.4.14 lacks the moment truncation.")]
    public void Rehearsal_ToAReleaseThatLacksAMoment_SkipsOnlyThatScenario(
        string topology, string own, string from, string to, string reason)
    {
        var items = RehearsalOf(topology.Replace(own, from, StringComparison.Ordinal), to).Items;

        Assert.That(items.Select(item => item.Skipped).OfType<string>(), Is.EqualTo([reason]));
    }

    [TestCase(OnZooKeeper, "Kafka 3.7.0", "Kafka 3.9.2", "ZooKeeper 3.9.4")]
    [TestCase(Ensemble)]
    public void Suite_WithOtherReleasesOfKafka_TestsTheirZooKeeperOnce(string topology, params string[] expected)
    {
        var items = BatchVariants.WithVersions(SuiteOn(topology), ["3.7.0", "3.9.2"]).Where(item => item.Skipped is null);

        Assert.That(items.Select(item => $"{item.Read.Required.TestedRelease}"), Is.EquivalentTo(Twice(expected)));
    }

    [TestCase(Ensemble, "zookeeper:3.9.4",
        "voters-zookeeper-only: ZooKeeper 3.9.4 team/zookeeper:{version}, before ZooKeeper 3.8.6")]
    [TestCase(OnZooKeeper, "3.9.2", "replicas: Kafka 3.9.2, before Kafka 3.6.0")]
    [TestCase(OnZooKeeper, "4.3.1", "replicas: Kafka 4.3.1 KRaft, before Kafka 3.6.0", "voters-kraft: Kafka 4.3.1 KRaft, before ")]
    [TestCase(OnKRaft, "4.4.0",
        "replicas: Kafka 4.4.0 KRaft, before Kafka 4.3.1", "voters-kraft: Kafka 4.4.0 KRaft, before Kafka 4.3.1")]
    [Slow]
    public void Rehearsal_OfAnUpgrade_TestsTheNewReleaseInTheFinalMode(string topology, string to, params string[] expected)
    {
        var items = BatchInput.Choose(RehearsalOf(topology, to).Items, only: ["release"], skip: []);

        var described = items.Select(item => $"{Describe(item.Read.Required)}, before {item.BeforeUpgrade?.Required.TestedRelease}");
        Assert.That(described, Is.EqualTo(Twice(expected)));
    }

    [TestCase("", "", 0, 1, "The cluster can go")]
    [TestCase("lost", "", 1, 2, "Don't go")]
    [TestCase("lost", "lost", 0, 2, "The cluster can go")]
    [TestCase("lost", "lost moved", 0, 2, "The cluster can go")]
    [TestCase("lost replicas-agree", "lost", 1, 2, "Don't go")]
    [Slow]
    public async Task Rehearsal_ReleaseFails_CountsOnlyWhatTheOldOneDoesNot(string now, string before, int code, int runs, string start)
    {
        var rehearsal = RehearsalOf(OnZooKeeper, "3.9.2");
        var fakes = new FakeRuns()
            .With(ReleaseVariant.OfReplicas, () => Failing(now))
            .With(ReleaseVariant.OfReplicas, () => Failing(before));

        var result = await fakes.RunAsync(new("upgrade", rehearsal.Items));
        var table = await rehearsal.ReadAsync(result, CancellationToken.None);

        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(code));
        Assert.That(fakes.Ran.Count(name => name == ReleaseVariant.OfReplicas), Is.EqualTo(runs));
        Assert.That(table.Headline, Does.Contain(start).IgnoreCase);
        Assert.That(table.Headline.Contains(ReleaseVariant.OfReplicas, StringComparison.Ordinal), Is.EqualTo(runs == 2));
        Assert.That(table.Rows[^1].Stage, Does.StartWith("release").And.EndWith(BatchOutcomes.Word(result.Entries[^2].Outcome)));
    }

    [TestCase("invariants:ZOOKEEPER-4712", "", 0, 1)]
    [TestCase("invariants:ZOOKEEPER-4712 locks", "locks", 0, 2)]
    [TestCase("invariants:ZOOKEEPER-4712 locks", "invariants:ZOOKEEPER-4712", 1, 2)]
    [TestCase("invariants", "invariants:ZOOKEEPER-4712", 1, 2)]
    [TestCase("stale-leader:KAFKA-15489", "", 1, 2)]
    [Slow]
    public async Task Rehearsal_KnownBugOfTheOldRelease_LeavesTheExitCodeAlone(string now, string before, int code, int runs)
    {
        var rehearsal = RehearsalOf(Ensemble, "zookeeper:3.9.2");
        var fakes = new FakeRuns()
            .With(ReleaseVariant.OfZooKeeper, () => Failing(now))
            .With(ReleaseVariant.OfZooKeeper, () => Failing(before));

        var result = await fakes.RunAsync(new("upgrade", rehearsal.Items));
        var table = await rehearsal.ReadAsync(result, CancellationToken.None);

        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(code), table.Headline);
        Assert.That(fakes.Ran.Count(name => name == ReleaseVariant.OfZooKeeper), Is.EqualTo(runs));
    }

    [TestCase("invariants:ZOOKEEPER-4712", 0, "can go")]
    [TestCase("invariants", 1, "Not every way")]
    public async Task Rehearsal_StageMeetsAKnownBugOfTheOldRelease_IsSafe(string failed, int code, string answer)
    {
        var rehearsal = RehearsalOf(Ensemble, "zookeeper:3.9.4");
        var fakes = new FakeRuns().With("whole-way", () => Failing(failed));

        var result = await fakes.RunAsync(new("upgrade", rehearsal.Items));
        var table = await rehearsal.ReadAsync(result, CancellationToken.None);

        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(code));
        Assert.That(table.Headline, Does.Contain(answer));
        Assert.That(table.Headline.Contains("ZOOKEEPER-4712", StringComparison.Ordinal), Is.EqualTo(code == 0));
    }

    [TestCase(Ensemble, "zookeeper:3.9.4", NodeKind.ZooKeeper)]
    [TestCase(OnZooKeeper, "4.3.1", NodeKind.Kafka)]
    public void Rehearsal_OnlySoftwareThatAStageReplaces_WritesSnapshots(string topology, string to, NodeKind replaced)
    {
        var setup = RehearsalOf(topology, to).Items[0].Read.Required.Topology.Rehearsal!;

        Assert.That(setup.Replaced.Single(), Is.EqualTo(replaced));
    }

    [TestCase("4.3.1")]
    [TestCase("4.4.0")]
    public void KRaftNode_InARehearsal_WritesSnapshotsOnBothReleases(string version)
    {
        var topology = RehearsalOf(OnKRaft, "4.4.0").Items[0].Read.Required.Topology;

        var node = NodeConfiguration.Of(topology.Nodes[0], topology, NodeImage.Built(NodeKind.Kafka, version), "192.0.2.1");

        var file = node.Files[KafkaConfiguration.File];
        Assert.That(file, Does.Contain("between.snapshots=4096"));
    }

    private static RunResult Failing(string checks)
    {
        var failed =
            from check in checks.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            let parts = check.Split(':')
            select FakeRuns.Finding(parts[0], Verdict.Failed) with { KnownBugs = parts.Length > 1 ? parts[1..] : null };
        return FakeRuns.Result(FakeRuns.Judgement("release", [FakeRuns.Finding("completed", Verdict.Passed), .. failed]));
    }

    // One scenario breaks unequal copies, and one breaks their recovery.
    private static List<string> Twice(string[] expected) => [.. expected.SelectMany(scenario => new[] { scenario, scenario })];

    private static string Describe(Scenario scenario)
    {
        var topology = scenario.Topology;
        var image = topology.Kafka is { } kafka ? kafka.TeamImage : topology.ZooKeeper!.TeamImage;
        var mode = topology.IsKRaft ? " KRaft" : "";
        return $"{scenario.Name.Split('-', 3)[^1]}: {scenario.TestedRelease}{mode} {image?.Name}".TrimEnd();
    }

    private static string[] ShapeOf(Scenario scenario) =>
    [
        .. scenario.Topology.Nodes.Select(node => node.Name),
        .. scenario.Topology.Topics.Select(topic => $"{topic.Name} {topic.Partitions}"),
        .. (scenario.Topology.Kafka?.Settings ?? scenario.Topology.ZooKeeper!.Settings).Select(setting => $"{setting}").Order(),
        .. scenario.Steps.Select(step => $"{step.After} {step.Fault}"),
        $"{scenario.Expect.RecoversByItself}",
    ];

    private static IReadOnlyList<BatchItem> SuiteOn(string topology)
    {
        var files = ReleaseVariant.Names.Select(name => Path.Combine(Repository.Root, "scenarios", $"{name}.yaml"));
        return BatchVariants.On(BatchInput.Read([.. files]).Items, [LayoutOf(topology)]);
    }

    private static Layout LayoutOf(string topology) =>
        new("mine", null, (YamlMap)YamlDocument.Parse(topology, "mine.yaml", new Problems())!);

    private static UpgradeRehearsal RehearsalOf(string topology, string to) =>
        UpgradeBatch.Of(LayoutOf(topology), to, UpgradePlatform.Kafka);
}
