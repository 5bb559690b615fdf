using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Outages;

/// <summary>Places are lost in turn on a layout that can't survive the first of them.</summary>
internal sealed class PlacesInTurnTests
{
    private const string BothSites = "others/each-site-of-two-buildings";
    private const string OnlyOneSite = "others/second-site-left-out";

    private static readonly string[] InTurn =
    [
        "lose-each-site-in-turn", "lose-each-zone-in-turn", "lose-each-zone-of-five-voters",
        "lose-power-of-each-site-in-turn", "lose-power-of-each-zone-in-turn",
    ];

    [TestCaseSource(nameof(InTurn))]
    public void BuiltInScenario_ThatTakesPlacesInTurn_WaitsForNoImpossibleWriteAndLoadsBeforeAPowerFailure(string name)
    {
        var scenario = BuiltInScenarios.Read(name)!.Required;

        var undos = scenario.Steps.Where(step => step.Fault.IsUndo()).Select(step => step.When!).ToList();
        var powerFailures = scenario.Steps.Where(step => step.Fault == Fault.PowerOff);

        Assert.That(undos.Select(wait => wait.Condition), Is.Not.Empty.And.All.InstanceOf<Condition.WritesAsPredicted>());
        Assert.That(undos.Select(wait => wait.Within), Is.All.GreaterThan(OutcomeWatch.LeastOutage(scenario)));
        Assert.That(powerFailures.Select(step => step.When!.Delay), Is.All.AtLeast(S(5)));
    }

    [TestCase("zookeeper: { version: 3.8.6 }\nkafka: { version: 3.6.0, metadata: zookeeper }", "zookeeper")]
    [TestCase("zookeeper: { version: 3.8.6, settings: { syncLimit: 30 } }\nkafka: { version: 3.6.0, metadata: zookeeper }", "zookeeper")]
    [TestCase("kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 90000 } }", "controllers")]
    public void WaitForAnOutage_OnLongTimeouts_EndsBeforeItsLimit(string software, string voter)
    {
        var text = $$"""
            zones: { x: { {{voter}}: 1, kafka: 1 }, y: { {{voter}}: 1, kafka: 1 }, z: { {{voter}}: 1, kafka: 1 } }
            {{software}}
            topics: { parcels: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
            """;
        var items = BatchInput.Read([BuiltIns.Named("lose-power-of-each-site-in-turn")!]).Items;

        var scenario = BatchVariants.On(items, [Layout.Read(new SourceFile("slow", text), out _)!]).Single().Read.Required;

        Assert.That(scenario.Steps[1].When!.Within, Is.GreaterThan(OutcomeWatch.LeastOutage(scenario) + S(10)));
    }

    [Test]
    public void Step_WithATimeAndACondition_IsWrittenAsItWasRead()
    {
        const string Text = "{ after: 2000ms, when: writes-as-predicted, within: 9000ms, kill: { zone: [a] } }";

        var step = Scenarios.Sample.Read(Scenarios.Sample.Steps(Text)).Required.Steps[0];

        Assert.That((StepText.Of(step), step.After, step.LongestWait), Is.EqualTo((Text, TimeSpan.Zero, S(11))));
    }

    // The quorum is lost.
    [TestCase(OnlyOneSite, 5, false), TestCase(OnlyOneSite, 40, true)]
    // Two partitions can't be written, and the others carry on.
    [TestCase("cut-clients-off-from-a-leader", 5, false), TestCase("cut-clients-off-from-a-leader", 50, true)]
    // No write of the quorum can be seen, because the probe is cut off.
    [TestCase("voters-cut-off-from-clients", 17.92, true)]
    // Transactions have lost their coordinator, although their own partitions could be written.
    [TestCase("replays/payouts-on-two-brokers", 27, true)]
    // Nothing is ruled out: one cluster survives, and the other stops although its nodes are up.
    [TestCase("coordinator-loses-power", 13, false), TestCase("broker-with-a-stalled-disk", 29, false)]
    public async Task Outage_SecondsAfterTheFault_IsMeasuredOnlyIfPredictedAndLongerThanAFailover(
        string name, double seconds, bool isMeasured)
    {
        var run = await StoredOutages.ReadAsync(name);

        Assert.That(OutcomeWatch.IsMeasured(SoFar(run, seconds, _ => true)), Is.EqualTo(isMeasured));
    }

    [Test]
    public async Task Outage_BesideOneThatNobodyPredicted_IsNotMeasured()
    {
        var run = await StoredOutages.ReadAsync("cut-clients-off-from-a-leader");
        var fault = run.History.Of<FaultRequested>().First().At;

        var soFar = SoFar(run, 50, recorded => recorded is not SendOperation { Partition: 1 } || recorded.At < fault);

        Assert.That(OutcomeWatch.IsMeasured(soFar), Is.False);
    }

    [Test]
    public async Task Run_FirstSiteCannotBeSurvived_TestsTheSecondAndFailsOnlyByThatOutage()
    {
        var judgement = await StoredOutages.JudgeAsync(BothSites);

        var predictions = judgement.Findings.Where(finding => finding.Property == Survival.Property);
        var objections = judgement.Findings.Where(finding => finding.Verdict != Verdict.Passed);

        Assert.That(predictions.Select(finding => finding.Verdict), Is.EqualTo((Verdict[])[Verdict.Failed, Verdict.Passed]));
        Assert.That(objections.Select(finding => finding.Property), Is.SubsetOf([Survival.Property, Availability.Property]));
        Assert.That(judgement.LeftOut, Is.Null);
    }

    [Test]
    public async Task StepsThatWereLeftOut_InEveryReport_AreNamed()
    {
        const string Sentence = "Steps 2 to 4 were left out: power-off site annex.";
        var run = await StoredOutages.ReadAsync(OnlyOneSite);
        var judgement = run.Judge();
        var (console, terminal) = Reports.Sample.Plain(120);

        var entry = new BatchEntry("night", [new(1, BatchOutcome.Failed, RunSummary.Of(judgement), default, judgement)]);

        Shown.Result(console, judgement, "report.html");

        string[] reports =
            [terminal.ToString(), RunPage.Of(run, judgement), VerdictFile.Of([judgement]), Shown.Page(Reports.Sample.Batch(entry))];
        Assert.That(reports, Is.All.Contain(Sentence));
    }

    [TestCase(OnlyOneSite), TestCase(BothSites)]
    public async Task Headline_OutageUntilTheUndo_SaysWhatEndedItAndNamesNoLimit(string name)
    {
        var run = await StoredOutages.ReadAsync(name);
        var limited = run.Scenario with { Expect = run.Scenario.Expect with { UnavailableAtMost = S(15) } };

        string[] headlines = [run.Judge().Summary!.Sentence, (run with { Scenario = limited }).Judge().Summary!.Sentence];

        Assert.That(headlines, Is.All.Match(@"^All writing stopped for \S+ s, and came back only after site main had power again\.").And.All.Not.Contain("allow"));
    }

    [TestCase(BothSites, true), TestCase("coordinator-loses-power", false)]
    public async Task Night_WithAnOutageUntilTheUndo_HasNoStallToChartOrCompare(string name, bool hadOutage)
    {
        var night = NightOf(await StoredOutages.JudgeAsync(name));

        var page = Shown.Page([night], _ => false);

        Assert.That(night.Runs[0].Metrics[0].Stall, hadOutage ? Is.Null : Is.Not.Null);
        Assert.That(page, hadOutage ? Does.Contain(">outage</td>").And.Not.Contain("<path d=\"M0.5") : Does.Contain("<path d=\"M0.5"));
    }

    [TestCase(OnlyOneSite, "acknowledged before the power failure)")]
    [TestCase(BothSites, "acknowledged before the first power failure, ")]
    public async Task Count_OfLostRecords_SaysWhatEachPowerFailurePutAtRisk(string name, string words)
    {
        var run = await StoredOutages.ReadAsync(name);
        var impact = run.Judge().Impact!;

        var failures = run.History.Of<FaultApplied>().Where(effect => effect.Fault == Fault.PowerOff).GroupBy(effect => effect.Step);
        var acknowledged = run.History.Events.OfType<SendOperation>().Where(send => send.Outcome == Outcome.Ok).ToList();
        var before = failures.Select(step => acknowledged.Count(send => send.At <= step.Max(effect => effect.Effect))).ToList();

        Assert.That(impact.Faults.Select(fault => fault.AcknowledgedBefore), Is.EqualTo(before).Within(15));
        Assert.That(impact.AcknowledgedBeforePowerFailure, Is.EqualTo(before[^1]).Within(15));
        Assert.That(impact.ToString(), Does.Contain($"({Plurals.Count(impact.Faults[0].AcknowledgedBefore!.Value)} {words}"));
    }

    [Test]
    public async Task Count_WithoutAPowerFailure_HasOnlyTheTotal() => Assert.That(
        (await StoredOutages.JudgeAsync("cut-clients-off-from-a-leader")).Impact!.ToString(),
        Does.StartWith("Records lost: 0 of 3,613. "));

    internal static Night NightOf(Judgement judgement)
    {
        var run = new BatchRun(1, BatchOutcomes.Of(judgement), judgement.Summary!, TimeSpan.Zero, judgement)
        {
            Metrics = RunMetrics.Of(judgement, new Dictionary<string, string>()),
        };
        return Night.Of(new("nightly", DateTimeOffset.UnixEpoch, TimeSpan.Zero, [new("sites", [run])], false), "runs");
    }

    private static Trial SoFar(RecordedRun run, double secondsAfterFault, Func<HistoryEvent, bool> isKept)
    {
        var now = run.History.Of<FaultRequested>().First().At + S(secondsAfterFault);
        return new(run.Scenario, new History(run.History.Events.Where(recorded => recorded.At <= now).Where(isKept)), run.Scenario.Expect);
    }
}
