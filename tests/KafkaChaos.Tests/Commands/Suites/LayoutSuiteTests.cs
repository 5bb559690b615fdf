using System.Collections.Concurrent;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Commands;

/// <summary>What the built-in suite becomes on layouts that it wasn't written for.</summary>
public sealed class LayoutSuiteTests
{
    private const string Ensemble = "zookeeper: { version: 3.9.4 }\n";
    private const string OnZooKeeper = Ensemble + "kafka: { version: 3.9.2, metadata: zookeeper }\n";
    private const string OnKRaft = "kafka: { version: 3.9.2, metadata: kraft }\n";
    private const string Orders = "topics: { orders: { partitions: 6, replication: 3, min.insync.replicas: 2 } }\n";
    private const string ThreeZones = "zones: { a: &each { zookeeper: 1, kafka: 1 }, b: *each, c: *each }\n";

    // These apply to every layout with brokers in several sites.
    private const string Common = """
        crash-leaders-that-restart-at-once cut-clients-off-from-a-leader fill-the-disk-of-a-leader
        freeze-the-controllers-zone isolate-the-controllers-zone lose-a-second-zone-too-early
        lose-a-zone-under-every-kind-of-client lose-a-zone-under-transactions lose-power-of-each-site-in-turn
        lose-the-controller lose-the-quorum-leader-three-times replace-the-disks-of-a-zone restart-one-node-at-a-time
        restart-without-waiting shut-a-zone-down slow-down-the-link-between-sites lose-power-under-stock-clients
        lose-the-coordinator-of-a-group lose-the-coordinator-of-transactions raise-the-load move-leaders-back
        """;

    private const string Stock = "cut-a-leader-off-from-zookeeper lose-each-site-in-turn lose-one-zone-of-three";

    private static readonly Dictionary<string, string> Layouts = new()
    {
        ["stock"] = "domains: { one: [a], two: [b], three: [c] }\n" + ThreeZones + OnZooKeeper + Orders,
        ["other-names"] = """
            sites: { Frankfurt 1: [eu_1a], "null": [eu_1b], "3": [far] }
            zones: { eu_1a: &each { zookeeper: 1, kafka: 1 }, eu_1b: *each, far: *each }
            topics: { Payments.v2: &topic { partitions: 3, replication: 3, min.insync.replicas: 2 }, ledger: *topic }

            """ + OnZooKeeper,
        ["one-partition"] = ThreeZones + OnZooKeeper + Orders.Replace("6", "1", StringComparison.Ordinal),
        ["logins"] = ThreeZones + OnZooKeeper + Orders + "security: { protocol: SASL_SSL, mechanism: SCRAM-SHA-256 }",
        ["combined"] = "zones: { a: &each { combined: 1 }, b: *each, c: *each }\n" + OnKRaft + Orders,
        ["kraft-4"] = "zones: { x: &each { controllers: 1, kafka: 1 }, y: *each, z: *each }\n"
            + "kafka: { version: 4.3.1, metadata: kraft }\n" + Orders,
        ["five-voters"] = "zones: { a: &two { zookeeper: 2, kafka: 1 }, b: *two, c: { zookeeper: 1, kafka: 1 } }\n"
            + OnZooKeeper + Orders,
        ["witness"] = """
            sites: { east: [a, b], west: [c, d], cloud: [w] }
            zones: { a: &both { zookeeper: 1, kafka: 1 }, b: { kafka: 1 }, c: *both, d: { kafka: 1 }, w: { zookeeper: 1 } }
            topics: { orders: { partitions: 4, replication: 4, min.insync.replicas: 2 } }

            """ + OnZooKeeper,
        ["two-zones"] = "zones: { a: { zookeeper: 2, kafka: 2 }, b: { zookeeper: 1, kafka: 1 } }\n" + OnZooKeeper + Orders,
        ["ensemble"] = "zones: { x: &one { zookeeper: 1 }, y: *one, far: *one, dr: { observers: 1 } }\n" + Ensemble,
    };

    private static readonly IReadOnlyList<BatchItem> BuiltIn =
        BatchInput.Choose(BatchInput.Read([Path.Combine(Repository.Root, "scenarios")]).Items, [], skip: ["release"]);

    private static readonly ConcurrentDictionary<string, IReadOnlyList<BatchItem>> Suites = new();

    [TestCase("stock", Stock)]
    [TestCase("other-names", Stock)]
    [TestCase("one-partition", Stock)]
    [TestCase("logins", Stock + " lose-one-zone-of-three-with-logins")]
    [TestCase("combined", "lose-each-site-in-turn lose-one-zone-of-three-kraft upgrade-kraft-one-node-at-a-time")]
    [TestCase("kraft-4", "lose-a-coordinator-of-the-consumer-protocol-kraft lose-each-site-in-turn lose-one-zone-of-three-kraft")]
    [TestCase("five-voters", "cut-a-leader-off-from-zookeeper lose-each-zone-of-five-voters lose-one-zone-of-three")]
    [TestCase("two-zones", "cut-a-leader-off-from-zookeeper lose-each-site-in-turn")]
    [TestCase("witness", "cut-a-leader-off-from-zookeeper lose-each-site-in-turn lose-each-zone-in-turn lose-power-of-each-zone-in-turn")]
    [Slow]
    public void Suite_OnALayoutWithBrokers_RunsEachQuestionThatAppliesOnce(string layout, string more)
    {
        var expected = $"{Common} {more}".Split([' ', '\n']);

        Assert.That(Due(layout).Select(item => item.Name), Is.EquivalentTo(expected.Select(name => $"{name} on {layout}")));
        Assert.That(Due(layout).Select(item => item.Read.Required.Name), Is.EquivalentTo(expected));
        Assert.That(SuiteOn(layout).Select(item => item.Name), Is.Unique);
    }

    [Test]
    public void Suite_OnZooKeeperAlone_AsksAboutTheEnsemble()
    {
        var due = Due("ensemble").Select(item => item.Read.Required).ToDictionary(scenario => scenario.Name);

        Assert.That(due.Keys, Is.EquivalentTo("""
            freeze-the-leader-zookeeper-only isolate-the-leader-zookeeper-only lose-a-second-zone-too-early
            lose-each-site-in-turn lose-one-zone-zookeeper-only lose-power-of-each-site-in-turn
            lose-power-of-every-voter-zookeeper-only lose-the-observers lose-the-quorum-leader-three-times
            replace-the-disks-of-a-zone restart-one-node-at-a-time slow-down-the-link-between-sites
            keep-a-lock-through-elections-zookeeper-only
            """.Split([' ', '\n'])));
        Assert.That(due.Values.Select(scenario => scenario.Question), Has.None.Match("record|broker|cluster"));
        Assert.That(ZonesOf(due["lose-the-observers"]), Is.EqualTo((string[])["dr"]));
        Assert.That(ZonesOf(due["lose-power-of-every-voter-zookeeper-only"]), Has.Count.EqualTo(4));
        Assert.That(
            due.Values.Where(scenario => !MayStop.NamedBy(scenario).IsEmpty).Select(scenario => scenario.Name),
            Is.EqualTo((string[])["lose-power-of-every-voter-zookeeper-only"]));

        static IReadOnlyList<string> ZonesOf(Scenario scenario) => ((Target.Zones)scenario.Steps[0].Target).Names;
    }

    [TestCaseSource(nameof(LayoutNames))]
    [Slow]
    public void Suite_OnAnyLayout_IsStoredWholeAndOutlastsItsFailovers(string layout)
    {
        foreach (var item in Due(layout))
        {
            var stored = ScenarioReader.ReadText(item.Read.Text, "stored.yaml").Required;
            Assert.That(Foresight.Of(stored).Select(warning => warning.Message), Has.None.Contains("outage lasts"), item.Name);
        }
    }

    [TestCase("stock", true)]
    [TestCase("combined", true)]
    [TestCase("five-voters", true)]
    [TestCase("witness", true)]
    [TestCase("two-zones", false)]
    [Slow]
    public void Planner_ForTheSuitesLosses_PredictsSurvivalOnlyOfSoundLayouts(string layout, bool isSound)
    {
        var predictions =
            from item in Due(layout)
            let scenario = item.Read.Required
            let targets = new StepTargets(scenario.Topology)
            from step in scenario.Steps.Where(step => step.Fault is Fault.Kill or Fault.PowerOff or Fault.Pause)
            from nodes in targets.Take(step)
            select Planner.Predict(scenario.Topology, Acks.All, [.. nodes.Select(node => node.Name)], []);

        Assert.That(predictions.All(one => one.QuorumSurvives && one.Topics.All(topic => topic.Writable)), Is.EqualTo(isSound));
    }

    [TestCase("lose-one-zone-of-three", "combined", "lose-one-zone-of-three-kraft")]
    [TestCase("lose-one-zone-of-three", "ensemble", "lose-one-zone-zookeeper-only")]
    [TestCase("lose-one-zone-of-three", "two-zones", "lose-each-zone-in-turn")]
    [TestCase("lose-one-zone-of-three-kraft", "stock", "lose-one-zone-of-three")]
    [TestCase("lose-each-zone-of-five-voters", "stock", "lose-each-zone-in-turn")]
    [TestCase("lose-power-of-one-of-two-sites", "kraft-4", "lose-power-of-each-site-in-turn")]
    [TestCase("lose-the-controller-kraft", "stock", "lose-the-controller")]
    public void Scenario_WhoseNameWouldBeUntrue_GivesWayToOneThatFits(string name, string layout, string runs)
    {
        var item = On(Named(name), Layouts[layout]).Single();

        Assert.That((item.Name, item.Skipped), Is.EqualTo(($"{runs} on ours", (string?)null)));
        Assert.That(item.Read.Required.Question, Is.EqualTo($"{BuiltInScenarios.Read(runs)!.Required.Question} (on ours)"));
    }

    [Test]
    public void Substitute_ThatTheUserSkips_DoesNotRun() => Assert.That(
        BatchVariants.On(Named("lose-power-of-one-of-two-sites"), [LayoutOf(Layouts["stock"])], ["lose-power-of-each-site-in-turn"])
            .Single().Skipped,
        Does.StartWith("It needs its own topology"));

    [Test]
    public void Scenario_AboutLogins_IsSkippedWithoutThem() => Assert.That(
        On(Named("lose-one-zone-of-three-with-logins"), Layouts["stock"]).Single().Skipped,
        Is.EqualTo("It needs SCRAM over TLS."));

    [TestCase("lose-one-zone-of-three", 38)]
    [TestCase("isolate-the-controllers-zone", 45)]
    [TestCase("slow-down-the-link-between-sites", 20)]
    [TestCase("cut-clients-off-from-a-leader", 20)]
    public void Outage_Of20SecondsWithStockTimeouts_GrowsOnlyIfItCausesAFailover(string name, int seconds)
    {
        var text = Named(name)[0].Read.Text.Replace("when: writes-as-predicted, within: 60s", "after: 20s", StringComparison.Ordinal);
        var timed = new BatchItem(name, ScenarioReader.ReadText(text, $"{name}.yaml"));

        var undo = On([timed], Layouts["stock"]).Single().Read.Required.Steps[1];

        Assert.That(undo.After, Is.EqualTo(TimeSpan.FromSeconds(seconds)));
    }

    [Test]
    public void EditedCopy_OfABuiltInScenario_KeepsItsStepsAndExpectations()
    {
        var text = Named("lose-one-zone-of-three")[0].Read.Text
            .Replace("writes-as-predicted", "writes-succeed", StringComparison.Ordinal)
            + "deadline: 70s\nexpect: { producer: { unavailable-at-most: 9s, lost: 5 } }\n";
        var copy = new BatchItem("lose-one-zone-of-three", ScenarioReader.ReadText(text, "lose-one-zone-of-three.yaml"));

        var scenario = On([copy], Layouts["two-zones"]).Single().Read.Required;

        Assert.That((scenario.Steps[1].When!.Within.TotalSeconds, scenario.Deadline!.Value.TotalSeconds), Is.EqualTo((93, 103)));
        Assert.That(
            scenario.Expect with { MayStop = MayStop.Nothing },
            Is.EqualTo(new Expectations(UnavailableAtMost: TimeSpan.FromSeconds(9), Lost: Limit.AtMost(0L)) { RecoversByItself = true }));
    }

    [Test]
    public void EveryKindOfClient_OnTwoTopics_UsesBothAndACopy()
    {
        var scenario = On(Named("lose-a-zone-under-every-kind-of-client"), Layouts["other-names"]).Single().Read.Required;

        string[] topics = ["Payments.v2", "clicks", "ledger"];
        Assert.That(scenario.Load!.Producers.Select(producer => producer.Topics.Single()), Is.EqualTo(topics));
        Assert.That(scenario.Load.Consumers[0].Topics, Is.EqualTo((string[])["Payments.v2", "ledger"]));
        Assert.That(scenario.Expect.Lost, Is.EqualTo(Limit.AtMost(500L)), "of the producer with acks=1");
    }

    [TestCase("partitions: 1, replication: 3", 3, null)]
    [TestCase("partitions: 6, replication: 3", 6, null)]
    [TestCase("placement: [kafka-a-1 kafka-b-1 kafka-c-1]", 3, "kafka-a-1 kafka-b-1 kafka-c-1")]
    public void Load_OnFewPartitions_GetsALeaderOnEveryBroker(string topic, int partitions, string? leaders)
    {
        var layout = $"{ThreeZones}{OnZooKeeper}topics: {{ events: {{ {topic}, min.insync.replicas: 2 }} }}";

        var item = BatchVariants.WithLeadingBrokers(On(Named("lose-one-zone-of-three"), layout)).Single();

        var events = ScenarioReader.ReadText(item.Read.Text, "stored.yaml").Required.Topology.Topics.Single();
        Assert.That(events.Partitions, Is.EqualTo(partitions));
        Assert.That(events.Placement?.Select(row => row[0]), Is.EqualTo(leaders?.Split(' ')));
    }

    [TestCase(BatchOutcome.Passed, 1)]
    [TestCase(BatchOutcome.Skipped, 3)]
    public void Summary_WithSkippedScenarios_ListsThemOnlyIfNothingRan(object first, int rows)
    {
        BatchOutcome[] outcomes = [(BatchOutcome)first, BatchOutcome.Skipped, BatchOutcome.Skipped];
        var entries = outcomes.Select(outcome => new BatchEntry("row", [new(1, outcome, new("Why.", null, null), default, null)]));

        var text = GitHubReport.Summary(new BatchResult("suite", default, default, [.. entries], false));

        Assert.That(text.Split(": row\n"), Has.Length.EqualTo(rows + 1));
        Assert.That(text.Contains("2 scenarios don't apply", StringComparison.Ordinal), Is.EqualTo(rows == 1));
    }

    [TestCaseSource(nameof(LayoutNames))]
    public void Suite_OnAnyLayout_StatesNothingThatItCannotTest(string layout)
    {
        var untestable =
            from item in Due(layout)
            from expectation in UntestableExpectations.Of(item.Read.Required, isRunning: false)
            select $"{item.Name}: {expectation}";
        Assert.That(untestable, Is.Empty);
    }

    private static List<string> LayoutNames() => [.. Layouts.Keys];

    private static List<BatchItem> Named(string name) => [.. BuiltIn.Where(item => item.Name == name)];

    private static List<BatchItem> Due(string layout) => [.. SuiteOn(layout).Where(item => item.Skipped is null)];

    private static IReadOnlyList<BatchItem> SuiteOn(string layout) =>
        Suites.GetOrAdd(layout, name => BatchVariants.On(BuiltIn, [LayoutOf(Layouts[name]) with { Name = name }]));

    private static IReadOnlyList<BatchItem> On(IReadOnlyList<BatchItem> items, string layout) =>
        BatchVariants.On(items, [LayoutOf(layout)]);

    private static Layout LayoutOf(string text) => new("ours", null, (YamlMap)YamlDocument.Parse(text, "ours.yaml", new Problems())!);
}
