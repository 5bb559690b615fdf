using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>What happened in a run is told alike, whatever was expected and whatever excuses it.</summary>
internal sealed class SameStoryTests
{
    private static readonly Expectations[] Expected =
    [
        new(),
        new() { RecoversByItself = true },
        new(UnavailableAtMost: TimeSpan.FromSeconds(1)),
        new() { MayStop = MayStop.Anything },
        new(QuorumElectedWithin: TimeSpan.FromMilliseconds(100), LeadersElectedWithin: TimeSpan.FromMilliseconds(100)),
    ];

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories))]
    [Slow]
    public async Task Summary_WithOtherExpectationsOrABusyMachine_TellsTheSameStallAndCause(string history)
    {
        var stored = await StoredOutages.ReadFileAsync(Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history));
        var own = stored.Judge();
        var told = RunStory.Of(own.Trial!).Find(part => part.Incident is not null);
        var busy = PlantedHarm.With(stored, ExcusedBy.BusyMachine);
        Judgement[] judgements =
            [own, .. Expected.Select(expect => Judge(stored, expect)), .. Expected.Select(expect => Judge(busy, expect))];

        Assert.That(judgements.Select(judgement => StallsOf(judgement.Trial!)), Has.All.EqualTo(StallsOf(own.Trial!)));
        foreach (var summary in judgements.Where(judgement => told is not null && !HasWorseNews(judgement)).Select(RunSummary.Of))
        {
            Assert.That(summary.Sentence, Does.Contain(told!.Sentence));
            Assert.That(summary.Why, Does.StartWith(FirstSentence(told.Reason!.Gist!)));
        }
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task Sentence_OfARunWithAnOutage_TellsTheLongestStallOfTheFigures(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);
        var impact = judgement.Impact!;
        var outages = impact.Stalls
            .Where(stall => stall is { IsDamage: true, Kind: not (StallKind.Service or StallKind.SlowWrite) })
            .ToList();
        var longest = outages.Select(stall => (TimeSpan?)stall.Length)
            .Concat([impact.LongestWriteStall, impact.LongestReadStall])
            .Max();

        // The cluster's and a client's parts of one stall add up to it.
        var times = Regex.Matches(judgement.Summary!.Sentence, @"([\d.]+) s\b")
            .Select(time => double.Parse(time.Groups[1].Value, CultureInfo.InvariantCulture))
            .ToList();
        var isTold = times.Append(times.Take(2).Sum())
            .Any(seconds => Math.Abs(seconds - longest.GetValueOrDefault().TotalSeconds) <= 1.1);

        Assert.That(isTold || outages.Count == 0 || HasWorseNews(judgement), $"{impact}\n{judgement.Summary.Sentence}");
    }

    [Test]
    public async Task Analysis_OfAScenarioWithExpectations_SeesNone()
    {
        var trial = (await StoredOutages.JudgeAsync("others/zone-goes-dark-under-a-stock-producer")).Trial!;

        Assert.That(trial.Scenario.Expect.UnavailableAtMost, Is.EqualTo(TimeSpan.FromSeconds(30)));
        Assert.That(((RunAnalysis)trial).Scenario.Expect, Is.EqualTo(new Expectations()).UsingPropertiesComparer());
    }

    [Test]
    public async Task Summary_OfAFinishedResult_IsWrittenOnce()
    {
        var judgement = await StoredOutages.JudgeAsync("only-broker-restarts");

        Assert.That(judgement.WithoutTrial().Summary, Is.SameAs(judgement.Summary));
    }

    [TestCase(false, Verdict.Passed)]
    [TestCase(true, Verdict.Failed)]
    public async Task Why_SendsExpiredInAnOrdinaryFailover_HasThatStallsCause(bool isForbidden, Verdict verdict)
    {
        var run = await StoredOutages.ReadAsync("others/broker-hangs-and-sends-expire");

        var judgement = Judge(run, new() { Failed = isForbidden ? null : Limit.AtMost(300L) });

        Assert.That(judgement.Verdict, Is.EqualTo(verdict));
        Assert.That(judgement.Summary!.Why, Does.Contain("message.timeout.ms=10000").And.Contain("Its session of 14 s had to expire."));
        Assert.That(judgement.Summary.Remedy, Is.EqualTo("Set message.timeout.ms to 120000 in the producer."));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task QuorumOutage_OfARunThatLostItsQuorum_HasAFigure(string history)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync(history);

        var wasLost = judgement.Trial!.Incidents.QuorumLostAt.Count > 0;

        Assert.That(judgement.Impact!.QuorumOutage, wasLost ? Is.GreaterThan(TimeSpan.Zero) : Is.Null.Or.GreaterThan(TimeSpan.FromSeconds(1)));
    }

    [Test]
    public async Task Summary_StockProducerOutwaitsTheFailover_TellsBothTimesAndItsTimeout([Range(0, 2)] int expectation)
    {
        var run = await StoredOutages.ReadAsync("others/zone-goes-dark-under-a-stock-producer");

        var summary = RunSummary.Of(Judge(run, Expected[expectation]));

        Assert.That(summary.Sentence, Does.Contain("The cluster failed over in 8 s, but the client shop waited another 48.4 s."));
        Assert.That(summary.Why, Does.Contain("socket.timeout.ms=60000"));
        Assert.That(summary.Remedy, Does.StartWith("Lower the client's socket.timeout.ms"));
    }

    [Test]
    public async Task Limit_BrokenByAClientsTimerOnABusyMachine_Fails()
    {
        var run = PlantedHarm.With(await StoredOutages.ReadAsync("others/zone-goes-dark-under-a-stock-producer"), ExcusedBy.BusyMachine);

        var findings = Judge(run, new(UnavailableAtMost: TimeSpan.FromSeconds(30))).Findings;

        Assert.That(findings.Single(finding => finding.Property == Availability.Property).Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public async Task Why_TwoLiveVotersCannotReachEachOther_NamesTheLink() => Assert.That(
        RunSummary.Of(await StoredOutages.JudgeAsync("others/survivors-cannot-reach-each-other")).Why,
        Does.Contain("zookeeper-c-1 was down").And.Contain("zookeeper-a-1 could not reach zookeeper-b-1"));

    [Test]
    public async Task Why_LimitIsInDoubtAndNoStallIsAnOutage_TellsTheCauseBeforeTheDoubt()
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeAsync("others/node-pool-drain-does-not-wait"));

        Assert.That(summary.Why, Does.StartWith("kafka-c-1 was the only in-sync replica of payments/2").And.Contain("short of CPU"));
        Assert.That(summary.Remedy, Does.StartWith(KafkaChaos.Planning.Remedies.WaitBefore("step 3", "replicas")));
    }

    [Test]
    public async Task Summary_KafkaJsWaitsUntilTheResume_SaysSoAndAdvisesNoSetting()
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeAsync("others/kafkajs-clings-to-a-hung-broker"));

        Assert.That(summary.Sentence, Does.EndWith("waited another 58.1 s, until the undo. You allow 30 s."));
        Assert.That(summary.Remedy, Does.StartWith("Create a new producer").And.Not.Contain("metadataMaxAge"));
    }

    [Test]
    public async Task Pass_GroupWaitsLongerThanAStockProducer_TellsWhyAndCallsOnlyTheConsumerTuned()
    {
        var judgement = await StoredOutages.JudgeAsync("others/zone-power-event-takes-the-zookeeper-leader");

        Assert.That(judgement.Summary!.Sentence, Does.Contain("alerting waited longer. The group had to rebalance"));
        Assert.That(judgement.RestsOn, Does.StartWith("KafkaChaos's tuned consumer"));
    }

    // A file says under expect which clients are the team's. That is who they are, so it stays.
    private static Judgement Judge(RecordedRun run, Expectations expect)
    {
        var scenario = run.Scenario with { Expect = expect with { Clients = run.Scenario.Expect.WithoutDemands().Clients } };
        return KafkaChaos.Checking.Judge.Of(Trials.Prepare(scenario, run.History).Trial);
    }

    // Such news has the why: lost or damaged data, a broken guarantee, a service's failure, or a node that must be started.
    private static bool HasWorseNews(Judgement judgement) =>
        RunStory.Of(judgement.Trial!) is [{ Incident: null, IsDamage: true }, ..]
        || DeletedTopics.Of(judgement.Trial!) is not null
        || judgement.Impact!.Service is not null
        || (LeadFinding.Of(judgement) is { } lead && LeadFinding.ComesBeforeStalls(lead, judgement, hasLoss: false));

    private static List<string> StallsOf(RunAnalysis run) =>
    [
        .. run.Incidents.All.Select(incident =>
            $"{incident.Kind} {incident.Stall.Partition} {incident.Span} "
            + $"{incident.IsOutage} {incident.NeededUndo} {incident.Undo?.Requested}"),
    ];

    private static string FirstSentence(string text) => text.Split(". ")[0];
}
