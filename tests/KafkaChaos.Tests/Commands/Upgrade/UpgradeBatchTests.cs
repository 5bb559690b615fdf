using KafkaChaos.Checking;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What a rehearsal makes of a layout.</summary>
[SecondTier]
internal sealed class UpgradeBatchTests
{
    private const string ZooKeeper = """
        zones: { a: { zookeeper: 1, kafka: 1 }, b: { zookeeper: 1, kafka: 1 }, c: { zookeeper: 1, kafka: 1 } }
        zookeeper: { version: 3.8.6 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
        original-settings:
          brokers: [{ name: listeners, value: "PLAINTEXT://:9092" }]
          zookeeper: [{ name: tickTime, value: "2000" }]
        """;

    [Test]
    public void FromZooKeeperToKafka4ItGoesThroughKRaft()
    {
        var rehearsal = Of(ZooKeeper, "3.6.0", "4.3.1,zookeeper:3.9.4");
        string[] names =
        [
            "whole-way", "with-a-zone-lost-in-each-stage", "way-back-from-zookeeper-3.9.4", "way-back-from-kafka-3.9.2",
            "way-back-from-kraft", "way-back-from-kafka-4.3.1", "break-unequal-replicas", "break-recovering-replicas",
            "break-unequal-voters-kraft", "break-recovering-voters-kraft",
        ];
        Assert.That(rehearsal.Items.Select(item => item.Name), Is.EqualTo(names));
        Fault[] faults =
        [
            Fault.Upgrade, Fault.Upgrade, Fault.Restart, Fault.Migrate, Fault.Migrate, Fault.Migrate, Fault.Stop,
            Fault.Upgrade, Fault.Upgrade, Fault.Finalize, Fault.Restart, Fault.Restart,
        ];
        Assert.That(FaultsOf(rehearsal.Items[0]), Is.EqualTo(faults));
        var topology = rehearsal.Items[0].Read.Required.Topology;
        Assert.That((topology.Kafka!.Version, topology.Controllers.Count(), topology.Kafka.Settings.Count), Is.EqualTo(("3.6.0", 3, 0)));
    }

    [Test]
    public void Table_StageThatOnlyFinalizes_HasNoTimeWithAZoneLost()
    {
        var rehearsal = Of(ZooKeeper, "3.6.0", "4.3.1");

        Assert.That(rehearsal.LosesZone(rehearsal.WithLoss[^2]), Is.True);
        Assert.That(rehearsal.LosesZone(rehearsal.WithLoss[^1]), Is.False);
    }

    [Test]
    public void Controllers_BesideOlderBrokers_WaitWithTheReleaseOfTheMigration([Values(0, 1)] int item)
    {
        var scenario = Of(ZooKeeper, "2.8.2", "4.4.0").Items[item].Read.Required;

        var topology = scenario.Topology;
        var early = scenario.Steps.TakeWhile(step => step.Fault != Fault.Migrate)
            .Where(step => step.Fault is Fault.Upgrade or Fault.Restart)
            .SelectMany(step => ((Target.Nodes)step.Target).Names)
            .Where(name => topology.NodeNamed(name).Kind == NodeKind.Kafka);
        Assert.That(topology.Controllers.Select(node => topology.ReleaseOf(node).Version), Is.Not.Empty.And.All.EqualTo("3.9.2"));
        Assert.That(topology.Brokers.Select(node => topology.ReleaseOf(node).Version), Is.All.EqualTo("2.8.2"));
        Assert.That(early, Is.EqualTo(topology.Brokers.Concat(topology.Brokers).Select(node => node.Name)));
    }

    [TestCase(BatchOutcome.Passed, BatchOutcome.NotRun, "This doesn't tell", "each-stage and way-back-from-kraft did not run")]
    [TestCase(BatchOutcome.Inconclusive, BatchOutcome.NotRun, "This doesn't tell", "whole-way is inconclusive")]
    [TestCase(BatchOutcome.NotStarted, BatchOutcome.Passed, "This doesn't tell", "whole-way got no result")]
    [TestCase(BatchOutcome.Failed, BatchOutcome.NotRun, "Not every way", "whole-way failed")]
    [TestCase(BatchOutcome.Passed, BatchOutcome.Passed, "The cluster can go", "proven: way-back-from-kraft did not run")]
    public async Task Headline_InterruptedRehearsal_SaysUnsafeOnlyOfDamage(BatchOutcome whole, BatchOutcome lossy, string start, string part)
    {
        BatchEntry[] entries = [Entry("whole-way", whole), Entry("with-a-zone-lost-in-each-stage", lossy), new("way-back-from-kraft", [])];
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, entries, true);

        var table = await Of(ZooKeeper, "3.9.2", "4.3.1").ReadAsync(result, CancellationToken.None);

        Assert.That(table.Headline, Does.StartWith(start).And.Contain(part));

        static BatchEntry Entry(string name, BatchOutcome outcome) =>
            new(name, [new BatchRun(1, outcome, new RunSummary("Ended.", null, null), TimeSpan.Zero, null)]);
    }

    [Test]
    public void NoClusterIsLaunchedBehindItsMigration()
    {
        var items = Of(ZooKeeper, "3.6.0", "4.3.1,zookeeper:3.9.4").Items;
        Assert.That(
            string.Join(' ', FaultsOf(items[5])), Is.EqualTo("Migrate Migrate Migrate Stop Upgrade Upgrade Downgrade Downgrade"));
        Assert.That(items[5].Read.Required.Topology.Kafka!.Version, Is.EqualTo("3.9.2"));
    }

    [Test]
    public void Rollback_OfTheMigration_IsFollowedByAnotherTry()
    {
        var steps = Of(ZooKeeper, "3.6.0", "4.3.1,zookeeper:3.9.4").Items[4].Read.Required.Steps;

        var stages = steps.Select(step => ((FaultOptions.Migration)step.Options!).To);
        Assert.That(string.Join(' ', stages), Is.EqualTo("Bridge KRaft Bridge ZooKeeper Bridge KRaft"));
    }

    [Test]
    public void Runs_WithTheOptionVersion_KeepTheNamesByWhichTheyAreCounted()
    {
        var (options, verb) = (new BatchOptions(), new Verb("run", "Runs."));
        options.AddTo(verb);
        var items = Of(ZooKeeper, "2.8.2", "3.9.2").Items;

        var (variants, _) = options.Variants(verb.Parse("--version 2.8.2"), items, file: null, isLaidOut: true);

        Assert.That(variants.Select(item => item.Name), Is.EqualTo(items.Select(item => item.Name)));
    }

    [Test]
    public async Task Table_WithAReleaseOfZooKeeper_HasARowForIt()
    {
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [], false);

        var table = await Of(ZooKeeper, "3.6.0", "3.9.2,zookeeper:3.9.4").ReadAsync(result, CancellationToken.None);

        Assert.That(table.Rows[0].Stage, Is.EqualTo("ZooKeeper 3.9.4 on every server"));
    }

    [Test]
    public void NoRequestOfItsProducerCanOvertakeAnother() =>
        Assert.That(StagesOf(Of(ZooKeeper, "3.6.0", "4.3.1")).Select(item => item.Read.Required.Load!.Producers.Single().Settings.GetValueOrDefault("max.in.flight")), Is.Not.Empty.And.All.EqualTo("1"));

    [Test]
    public void EveryStageLosesAnotherZone()
    {
        var lossy = Of(ZooKeeper, "3.6.0", "4.3.1,zookeeper:3.9.4").Items[1].Read.Required;
        var lost = lossy.Steps.Where(step => step.Fault == Fault.Kill).Select(step => ((Target.Zones)step.Target).Names.Single()).ToList();
        Assert.That(lost, Is.EqualTo((string[])["b", "c", "a", "b", "c", "a", "b"]));
        Assert.That(lossy.Steps.Where(step => step.Fault == Fault.Start).Select(step => step.When!.Condition), Is.All.TypeOf<Condition.WritesSucceed>(), "writes return without the zone");
    }

    [Test]
    public void TheWayBackEndsWhereItBegan() =>
        Assert.That(FaultsOf(Of(ZooKeeper, "3.6.0", "3.9.2").Items[2]), Is.EqualTo((Fault[])[Fault.Upgrade, Fault.Downgrade]));

    [Test]
    public void WithinKRaftTheMetadataIsRaisedLast()
    {
        const string Layout = """
            zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
            kafka: { version: 3.9.2, metadata: kraft }
            topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """;
        var rehearsal = Of(Layout, "3.9.2", "4.3.1");
        Assert.That(FaultsOf(rehearsal.Items[0]), Is.EqualTo((Fault[])[Fault.Upgrade, Fault.Finalize, Fault.Restart]));
        Assert.That(rehearsal.Alone.Select(stage => (stage.Stage.Work, stage.First, stage.Last)), Is.EqualTo(((UpgradeWork, int, int)[])[(UpgradeWork.Software, 0, 0), (UpgradeWork.Finalize, 1, 2)]));
    }

    [Test]
    public void StrimziGoesOnBeforeAllReplicasAreInSync() =>
        Assert.That(
            Of(ZooKeeper, "3.6.0", "3.9.2", UpgradePlatform.Strimzi).Items[0].Read.Required.Steps
                .SelectMany(step => step.Runbook!.Actions.OfType<Instruction.Restart>())
                .SelectMany(restart => restart.Waits.Select(wait => wait.Text)),
            Is.Not.Empty.And.None.Contains("in sync"));

    [Test]
    public void Rehearsal_FromZooKeeper34_TrustsAnEmptySnapshotOnlyForTheUpgrade()
    {
        var items = StagesOf(Of(ZooKeeper.Replace("3.8.6", "3.4.14", StringComparison.Ordinal), "2.8.2", "4.4.0,zookeeper:3.9.4"));

        var edits = items[0].Read.Required.Steps.Take(2).Select(step => step.Runbook!.Actions.OfType<Instruction.Edit>()).ToList();

        Assert.That(FaultsOf(items[0]).Take(2), Is.EqualTo([Fault.Upgrade, Fault.Restart]));
        Assert.That(edits[0].SelectMany(edit => edit.Lines), Does.Contain("snapshot.trust.empty=true"));
        Assert.That(edits[1].SelectMany(edit => edit.Removes), Does.Contain("snapshot.trust.empty"));
        Assert.That(items.Skip(3).Select(item => item.Read.Required.Topology.ZooKeeper!.Version), Is.All.EqualTo("3.9.4"));
    }

    [Test]
    public void Rehearsal_OnAnyPlatform_TriesEveryRollbackThatThePlanOffers(
        [Values("kafka", "strimzi", "msk")] string platform,
        [Values("2.8.2", "3.9.1")] string from,
        [Values("3.9.2", "4.4.0", "5.0.0")] string to)
    {
        var rehearsal = Of(ZooKeeper, from, to, UpgradePlatform.Named(platform));

        var offered = rehearsal.Alone.Select(steps => steps.Stage).Where(stage => stage.Back is not null);
        Assert.That(rehearsal.Rollbacks.Keys, Is.EquivalentTo(offered));
        Assert.That(rehearsal.Items.Select(item => item.Skipped), Is.All.Null);
    }

    [Test]
    public void Rollback_OfALaterStage_StartsWithTheRaisedProtocol()
    {
        const string Old = "metadata: zookeeper, settings: { inter.broker.protocol.version: \"2.8\" }";

        var items = StagesOf(Of(ZooKeeper.Replace("metadata: zookeeper", Old, StringComparison.Ordinal), "2.8.2", "4.4.0,zookeeper:3.9.4"));

        var protocols = items.Select(item => item.Read.Required.Topology.Kafka!.Settings["inter.broker.protocol.version"]);
        Assert.That(protocols, Is.EqualTo((string[])["2.8", "2.8", "2.8", "2.8", "3.9", "3.9"]));
    }

    [TestCase(BatchOutcome.Passed, "yes")]
    [TestCase(BatchOutcome.Skipped, "not tried")]
    [TestCase(BatchOutcome.Failed, "failed")]
    public async Task Rollback_InTheTable_IsYesOnlyIfItsRunPassed(BatchOutcome outcome, string word)
    {
        var run = new BatchRun(1, outcome, new RunSummary("Ended.", null, null), TimeSpan.Zero, null);
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [new("way-back-from-kafka-3.9.2", [run])], false);

        var table = await Of(ZooKeeper, "3.6.0", "3.9.2,zookeeper:3.9.4").ReadAsync(result, CancellationToken.None);

        Assert.That(table.Rows.Select(row => row.BackVerdict), Is.EqualTo((string[])["not tried", word, "none"]).IgnoreCase);
    }

    [Test]
    public void ThereIsNoUpgradeToAnEarlierRelease() =>
        Assert.That(Assert.Throws<ScenarioException>(() => Of(ZooKeeper, "3.9.2", "3.6.0"))!.Message, Does.Contain("give --to a later release"));

    [TestCase("The cluster can go from Kafka 3.6.0 to 4.3.1", "whole-way", "with-a-zone-lost-in-each-stage")]
    [TestCase("This doesn't tell whether the cluster can go from Kafka 3.6.0 to 4.3.1: with-a-zone-lost-in-each-stage did not run", "whole-way")]
    [TestCase("whole-way and with-a-zone-lost-in-each-stage did not run", "way-back-from-kraft")]
    public async Task OnlyWhoWentTheWholeWayCanGoIt(string headline, params string[] passed)
    {
        var entries = passed.Select(name => new BatchEntry(name, [new BatchRun(1, BatchOutcome.Passed, new RunSummary("Passed.", null, null), TimeSpan.Zero, null)])).ToList();
        var table = await Of(ZooKeeper, "3.6.0", "4.3.1").ReadAsync(new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, entries, false), CancellationToken.None);
        Assert.That(table.Headline, Does.Contain(headline));
    }

    [Test]
    public async Task Rehearsal_WithAnExpectedOutage_IsNotCalledSafe()
    {
        var run = new BatchRun(1, BatchOutcome.Damaged, new RunSummary("Stopped.", null, null), TimeSpan.Zero, null);
        BatchEntry[] entries = [new("whole-way", [run]), new("with-a-zone-lost-in-each-stage", [run])];
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, entries, false);

        var table = await Of(ZooKeeper, "3.6.0", "4.3.1").ReadAsync(result, CancellationToken.None);

        Assert.That(table.Headline, Does.StartWith("Not every way").And.Contain("whole-way passed with expected damage"));
        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(ExitCode.Failed));
    }

    [Test]
    public async Task Headline_BrokerWasRestartedForTheHang_IsNotSafe()
    {
        var restart = new Intervention(InterventionKind.RestartAfterHang, TimeSpan.Zero, ["kafka-b-1"], "kafka-b-1 hung.");
        var judgement = new Judgement(Verdict.Passed, "run", "whole-way", "", [])
        {
            Workaround = restart.Text,
            Impact = new RunImpact { Interventions = [restart] },
        };
        var run = new BatchRun(1, BatchOutcome.Passed, new RunSummary("Passed.", null, null), TimeSpan.Zero, judgement);
        BatchEntry[] entries = [new("whole-way", [run]), new("with-a-zone-lost-in-each-stage", [run with { Judgement = null }])];
        var result = new BatchResult("upgrade", DateTimeOffset.UnixEpoch, TimeSpan.Zero, entries, false);

        var table = await Of(ZooKeeper, "3.9.2", "4.3.1").ReadAsync(result, CancellationToken.None);

        Assert.That(table.Headline, Does.StartWith("Not every way from Kafka 3.9.2 to 4.3.1 is safe: a broker hung in whole-way."));
        Assert.That(table.Headline, Does.EndWith("In whole-way, kafka-b-1 hung."));
        Assert.That(ExitCode.Of(table.Conclude(result)), Is.EqualTo(ExitCode.Failed));
        Assert.That(entries[0].Reasons, Is.EqualTo((string[])["kafka-b-1 hung."]));
    }

    [TestCase("kafka", true)]
    [TestCase("strimzi", false)]
    [TestCase("msk", false)]
    public void Migration_OnEachPlatform_TakesEveryStageInTheOrderThatItCanChoose(string platform, bool avoidsTheHang)
    {
        var steps = Of(ZooKeeper, "3.9.2", "4.3.1", UpgradePlatform.Named(platform)).Items[0].Read.Required.Steps;

        var stages = steps.Select(step => step.Options).OfType<FaultOptions.Migration>().ToList();
        Assert.That(stages.Select(stage => stage.To), Is.EqualTo((MigrationStage[])[MigrationStage.Bridge, MigrationStage.KRaft, MigrationStage.Done]));
        var first = steps.First(step => step.Fault == Fault.Migrate).Runbook!.Actions;
        Assert.That((first.OfType<Instruction.Stop>().Any(), stages[0].RestartsHungBroker), Is.EqualTo((avoidsTheHang, true)));
    }

    [Test]
    public void ZooKeeper_AfterTheMigration_IsStoppedAndNeverStartedAgain()
    {
        var steps = Of(ZooKeeper, "3.9.2", "4.3.1").Items[1].Read.Required.Steps;

        var rest = steps.SkipWhile(step => step.Options is not FaultOptions.Migration { To: MigrationStage.Done }).Skip(1).ToList();
        Assert.That(rest[0].Fault, Is.EqualTo(Fault.Stop));
        Assert.That(((Target.Nodes)rest[0].Target).Names, Has.Exactly(3).Items.And.All.StartsWith("zookeeper"));
        Assert.That(rest[1].When!.Condition, Is.TypeOf<Condition.WritesSucceed>());
        Assert.That(rest.Where(step => step.Fault == Fault.Start).Select(step => step.Target.Only), Is.Not.Empty.And.All.EqualTo(NodeKind.Kafka));
    }

    [Test]
    public void Upgrade_VoterInAZoneWithoutBrokers_ReachesItsController()
    {
        var layout = ZooKeeper.Replace("c: { zookeeper: 1, kafka: 1 }", "c: { zookeeper: 1 }, d: { kafka: 1 }", StringComparison.Ordinal);

        var scenario = Of(layout, "3.9.2", "4.3.1").Items[0].Read.Required;

        var upgraded = scenario.Steps.Where(step => step.Options is FaultOptions.Replacement { To.Version: "4.3.1" })
            .SelectMany(step => ((Target.Nodes)step.Target).Names);
        Assert.That(upgraded.Select(name => scenario.Topology.NodeNamed(name).Zone), Is.EqualTo(["a", "b", "c", "a", "b", "d"]));
    }

    [TestCase("{}", 50, 70)]
    [TestCase("{ broker.session.timeout.ms: 240000 }", 300, 320)]
    public void Waits_OfEveryStep_FollowTheLayoutsTimeouts(string settings, int least, int most)
    {
        var layout = ZooKeeper.Replace("metadata: zookeeper", $"metadata: zookeeper, settings: {settings}", StringComparison.Ordinal);

        var steps = Of(layout, "3.9.2", "4.3.1").Items[1].Read.Required.Steps;

        Assert.That(steps.Skip(1).Select(step => step.When!.Within.TotalSeconds), Is.All.InRange(least, most));
    }

    [Test]
    public void TheNamesOnThePageStayText()
    {
        var table = new UpgradeTable("<script>", [new("<b>", null, new(TimeSpan.FromSeconds(12), TimeSpan.FromSeconds(2.44)), null)], [new("whole-way", BatchOutcome.Passed, 0, null)]);
        Assert.That(RehearsalDocument.Page(table, "runs"), Does.Contain("&lt;b&gt;").And.Contain("2.4 s").And.Contain("0 acknowledged records lost").And.Not.Contain("<b>"));
    }

    private static IEnumerable<Fault> FaultsOf(BatchItem item) => item.Read.Required.Steps.Select(step => step.Fault);

    private static IReadOnlyList<BatchItem> StagesOf(UpgradeRehearsal rehearsal) =>
        BatchInput.Choose(rehearsal.Items, only: [], skip: ["release"]);

    private static UpgradeRehearsal Of(string topology, string from, string to, UpgradePlatform? platform = null) =>
        UpgradeBatch.Of(
            UpgradeLayout.With(
                new Layout("mine", null, (YamlMap)YamlDocument.Parse(topology, "mine.yaml", new Problems())!),
                new Release(NodeKind.Kafka, from)),
            to,
            platform ?? UpgradePlatform.Kafka);
}
