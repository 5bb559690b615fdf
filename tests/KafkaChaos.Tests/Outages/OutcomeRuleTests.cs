using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tests.Testing;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Outages;

/// <summary>One rule decides each outcome, so it holds in every stored run, whatever its faults.</summary>
internal sealed class OutcomeRuleTests
{
    private static readonly TimeSpan Sustained = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan UsualPace = TimeSpan.FromSeconds(0.6);

    [Test]
    public async Task Quorum_OneWriteGetsThroughAfterAllDisksStalled_DidNotSurvive()
    {
        var stored = await StoredOutages.ReadAsync("stalled-disks-fail");
        var last = stored.History.Of<QuorumWrite>().Last(write => write.Outcome == Outcome.Ok && write.At < S(30));
        var events = stored.History.Events.Select(seen => ReferenceEquals(seen, last) ? last with { Invoked = S(21.35) } : seen);

        var run = Expecting(PlantedHarm.WithEvents(stored, events), new(QuorumSurvives: true)).Judge();

        Assert.That(run.Findings.Single(finding => finding.Property == "quorum").Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase("one-way-block", StallKind.Write, 51.9)]
    [TestCase("replays/controllers-on-slow-disks", StallKind.Quorum, 36.2)]
    public async Task Outage_OneWriteGetsThroughJustBeforeTheUndo_StillLastedUntilThen(string name, StallKind kind, double at)
    {
        var stored = await StoredOutages.ReadAsync(name);
        var before = stored.Judge();
        var outage = before.Impact!.Stalls.First(stall => stall.Kind == kind);

        var changed = PlantedHarm.WithOneMoreWrite(stored, outage, S(at))!.Judge();

        Assert.That((changed.Verdict, changed.Outage), Is.EqualTo((before.Verdict, before.Outage)));
    }

    [Seeded(1), BothTiers]
    [Slow]
    public async Task SustainedOutage_WithOneMoreSuccessfulWrite_IsNoPass(int seed)
    {
        var random = new Random(seed);
        var cases = new List<(string Case, bool IsBetter)>();
        foreach (var (name, stored) in await SampleAsync())
        {
            foreach (var run in new[] { stored, Expecting(stored, stored.Scenario.Expect with { RecoversByItself = true }) })
            {
                var outages = run.Judge().Impact!.Stalls.Where(stall => stall.IsDamage && stall.Length > Sustained);
                foreach (var outage in outages.DistinctBy(stall => stall.Kind))
                {
                    // A write that the next follows at the load's usual pace is not alone, but the end of the outage.
                    var at = outage.From + (random.NextDouble() * (outage.Length - UsualPace));
                    if (PlantedHarm.WithOneMoreWrite(run, outage, at) is { } changed)
                    {
                        cases.Add(($"{name}: {outage.Kind} at {at}", IsBetter(changed.Judge(), run.Judge())));
                    }
                }
            }
        }

        Assert.That(cases, Is.Not.Empty);
        Assert.That(cases.Where(tried => tried.IsBetter).Select(tried => tried.Case), Is.Empty);

        static bool IsBetter(Judgement changed, Judgement before) =>
            (changed.Verdict == Verdict.Passed && before.Verdict != Verdict.Passed)
            || (changed.Outage is null && before.Outage is not null);
    }

    [Seeded(2), BothTiers]
    [Slow]
    public async Task Failure_WhileTheHostEndsAnIdleFollowerForASecond_StaysAFailure(int seed)
    {
        var random = new Random(seed);
        var cases = new List<(string Case, string Before, string After)>();
        foreach (var (name, stored) in await SampleAsync())
        {
            var run = Expecting(stored, stored.Scenario.Expect with { RecoversByItself = true });
            foreach (var outage in run.Judge().Impact!.Stalls.Where(stall => stall.IsDamage).DistinctBy(stall => stall.Kind))
            {
                var at = outage.From + (random.NextDouble() * outage.Length);
                if (PlantedHarm.WithExitOfIdleFollower(run, at) is { } changed)
                {
                    cases.Add(($"{name} at {at}", Failed(run.Judge()), Failed(changed.Judge())));
                }
            }
        }

        Assert.That(cases.Where(tried => tried.Before.Length > 0), Is.Not.Empty);
        Assert.That(cases.Where(tried => tried.Before != tried.After), Is.Empty);
    }

    [TestCase("zookeeper-b-1", Verdict.Failed, Description = "a follower of the quorum")]
    [TestCase("kafka-c-1", Verdict.Failed, Description = "a broker that would not have helped")]
    public async Task Outage_OfAnUnreachableLeader_IsNotExcusedByAnExitThatItDidNotNeed(string node, Verdict verdict)
    {
        var stored = await StoredOutages.ReadAsync("one-way-block");

        var run = PlantedHarm.WithExit(stored, node, S(50)).Judge();

        Assert.That(run.Verdict, Is.EqualTo(verdict), $"{run}");
        Assert.That(RunSummary.Of(run).Why, Does.Not.Contain("memory"));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.Histories))]
    public async Task NoDamage_BesideAQuorumThatDidNotSurvive_DoesNotHold(string history)
    {
        var run = await StoredOutages.JudgeHistoryAsync(history);

        var answers = (ProofAnswers.Of(Proves.NoDamage, run), ProofAnswers.Of(Proves.QuorumSurvived, run));

        Assert.That(answers, Is.Not.EqualTo((ProofAnswers.Yes, ProofAnswers.No)));
    }

    [Test]
    public async Task Kill_WhileAllVotersWaitForTheirDisks_IsBlamedOnNeitherThePlanNorTheHost()
    {
        var run = await StoredOutages.JudgeAsync("shared-storage-stalls");

        var refuted = run.Findings.Select(finding => finding.Fact).OfType<PredictionsFact>().SelectMany(fact => fact.Refuted);
        Assert.That(refuted, Is.Empty);
        Assert.That(run.Findings.Where(finding => finding.Property == "quorum").Select(finding => finding.ReasonCode), Has.All.Null);
    }

    [Test]
    public async Task Stall_OfASlowLoad_IsTheLongestWaitOfARecord()
    {
        var run = await StoredOutages.ReadAsync("roll-strict-topic");

        var longestWait = run.History.Of<SendOperation>().Max(send => send.At - send.Invoked);

        Assert.That(run.Judge().Impact!.LongestWriteStall, Is.EqualTo(longestWait).Within(S(0.01)));
    }

    [TestCaseSource(typeof(EveryStoredRunTests), nameof(EveryStoredRunTests.SampledHistories)), BothTiers]
    [Slow]
    public async Task Why_OfAHeadlineAboutAnOutage_IsAboutTheSamePartition(string history)
    {
        var stored = await StoredOutages.ReadFileAsync(PathOf(history));
        var strict = Expecting(stored, stored.Scenario.Expect with { RecoversByItself = true });

        var summaries = new[] { stored, strict }.Select(run => RunSummary.Of(run.Judge()))
            .Where(summary => summary.Check is null or "survival" or "availability" or "restarts")
            .Select(summary => (Told: PartitionsIn(OfClients(summary)), Explained: PartitionsIn(summary.Why), summary))
            .Where(named => named is { Told.Count: > 0, Explained.Count: > 0 });

        Assert.That(summaries.Where(named => !named.Told.Contains(named.Explained[0])), Is.Empty);

        // What a watched cluster's metadata shows of its own topics comes second, with a cause of its own.
        static string OfClients(RunSummary summary) => summary.Sentence.Split(" In your topics, ")[0];
    }

    [Test]
    public async Task Quorum_LostInTwoRestarts_IsToldAsTwoOutages()
    {
        var stored = await StoredOutages.ReadAsync("quorum-lost-twice");

        Judgement[] runs = [stored.Judge(), Expecting(stored, new()).Judge()];

        Assert.That(runs.Select(run => RunSummary.Of(run).Sentence), Has.All.EndsWith("There were 2 outages in all."));
        Assert.That(runs.Select(run => run.Outage), Has.All.Contains("2 times"));
        Assert.That(runs.Select(run => RunSummary.Of(run).Remedy), Has.All.StartsWith("Before steps 2 and 3,"));
    }

    [TestCase("others/each-site-of-two-buildings", 1)]
    [TestCase("coordinator-gone", 1)]
    public async Task Timeline_OfExpectedDamage_AlwaysShowsTheUndoThatEndedIt(string name, int undo)
    {
        var run = Expecting(await StoredOutages.ReadAsync(name), new()).Judge();

        Assert.That(RunSummary.Of(run).Timeline.Where(entry => entry.Rank == 0).Select(entry => entry.Step), Has.Member(undo));
    }

    [Test]
    public async Task Advice_AgainstALeaderThatClientsCannotReach_IsNoSettingOfTheClient()
    {
        var summary = RunSummary.Of(await StoredOutages.JudgeAsync("slow-load-stops-three-times"));

        Assert.That(summary.Remedy, Does.Not.Contain(".ms"));
    }

    // Kafka's own topics are causes of an outage in others.
    private static List<string> PartitionsIn(string? text) =>
        [.. Regex.Matches(text ?? "", @"(?<![\w-])[a-z][\w-]*/\d+\b").Select(match => match.Value)];

    private static RecordedRun Expecting(RecordedRun run, Expectations expect) =>
        run with { Scenario = run.Scenario with { Expect = expect } };

    private static string Failed(Judgement run) => string.Join(
        ' ', run.Findings.Where(finding => finding.Verdict == Verdict.Failed).Select(finding => finding.Property).Distinct());

    private static string PathOf(string history) => Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history);

    private static async Task<List<(string Name, RecordedRun Run)>> SampleAsync()
    {
        // Whichever runs the sample draws, this one has an outage, a failure and followers that no step touches.
        var names = EveryStoredRunTests.SampledHistories.Union(["Outages/one-way-block/history.jsonl.gz"]).ToList();
        return [.. names.Zip(await Task.WhenAll(names.Select(PathOf).Select(StoredOutages.ReadFileAsync)))];
    }
}
