using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>Results tell what happened and when, and not what a step asked for.</summary>
internal sealed class ToldEffectTests
{
    [Test]
    public async Task Wipe_AfterALongShutdown_HasTheTimeOfTheErasure()
    {
        var judgement = await StoredOutages.JudgeAsync("others/two-of-three-are-wiped");

        Assert.That(TimeOf(judgement, "step 1 (wipe) began").TotalSeconds, Is.EqualTo(31.2).Within(0.1));
        Assert.That(TimeOf(judgement, "step 1 wiped").TotalSeconds, Is.InRange(45.7, 46.1));
        Assert.That(judgement.Impact!.LossCause, Does.Contain("lost all data at 46 s"));
    }

    [Test]
    public async Task RollingRestart_BrokeOff_NamesOnlyTheNodeThatItReached()
    {
        var trial = (await StoredOutages.JudgeAsync("others/restart-breaks-off")).Trial!;

        var lines = new StepHappenings(trial, Focus.OfPass(trial)).Steps().Select(step => step.Text);

        Assert.That(lines, Does.Contain("step 2 restarted zookeeper-use1b-1").And.None.Contain("use1c"));
        Assert.That(RunData.Of(trial).Faults[1].Nodes, Is.EqualTo(["zookeeper-use1b-1"]));
    }

    [Test]
    public async Task Rebuild_WithAKillAndAnErasure_IsInEveryReport()
    {
        var judgement = await StoredOutages.JudgeAsync("others/rebuild-from-one-of-two");
        var trial = judgement.Trial!;
        var (console, verbose) = Reports.Sample.Plain(120);
        Shown.Checks(console, judgement, "run", 0);

        string[] reports =
        [
            string.Join('\n', new ResultDocument(judgement).Brief("report.html").Quote()),
            string.Join('\n', StoryLines.Of(RunData.Of(trial), trial).Select(line => line.Text)),
            verbose.ToString(),
            VerdictFile.Of([judgement]),
        ];

        Assert.That(reports, Has.All.Contain("step 2 killed broker02"));
        Assert.That(reports, Has.All.Contain("erased the old metadata of broker01"));
        Assert.That(reports[0], Does.Contain("step 2 rebuilt"));
        Assert.That(TimeOf(judgement, "step 2 rebuilt"), Is.EqualTo(trial.History.Of<QuorumRebuilt>().Single().At));
        Assert.That(judgement.Summary!.Why, Does.Contain("kill broker02"));
    }

    [Test]
    public async Task Why_RebuiltQuorumRestarts_NamesTheLostVoters()
    {
        var trial = (await StoredOutages.JudgeAsync("others/old-voter-rejoins")).Trial!;

        var whys = trial.Incidents.Stalls.Select(stall => stall.Reason.Gist).ToList();

        Assert.That(whys, Has.Count.EqualTo(2).And.All.StartWith("2 of 3 ZooKeeper voters were down"));
    }

    [TestCase("clicks/1")]
    [TestCase("clicks/2")]
    public async Task Stall_LeaderHoldsARequestForAnotherTopic_IsPutDownToThat(string partition)
    {
        var stalls = (await StoredOutages.JudgeAsync("others/two-of-three-are-wiped")).Impact!.Stalls;

        var longest = stalls.First(stall => stall.Partition == partition);

        Assert.That(longest.Causes[0].Text, Does.Contain("behind ledger/"));
        Assert.That(longest.Unexplained.TotalSeconds, Is.LessThan(2));
    }

    [Test]
    public async Task Derivations_AllVotersStall_PredictNoSurvival() => Assert.That(
        (await StoredOutages.JudgeAsync("stalled-disks-fail")).Derivations,
        Is.Not.Empty.And.None.Contain("the quorum survives"));

    [Test]
    public async Task Page_OfAnEnsembleWithSpareVoters_CountsNeitherThemNorRecords()
    {
        var run = await StoredOutages.ReadAsync("others/majority-gone-beside-spares");

        var page = System.Net.WebUtility.HtmlDecode(RunPage.Of(run, run.Judge()));

        Assert.That(page, Does.Contain("You can't lose site fra").And.Not.Contain("Kafka record was"));
    }

    [Test]
    public async Task Advice_AfterTheLossOfAMachine_NamesItAndAsksForNoSite()
    {
        var summary = (await StoredOutages.JudgeAsync("killed-voters-pass")).Summary!;

        Assert.That(summary.Why, Does.Contain("worker-7"));
        Assert.That(summary.Remedy, Is.EqualTo("Spread the 3 voters on worker-7 over 3 machines."));
    }

    [Test]
    public async Task Advice_NoVoterWasHit_LeavesTheVotersAlone()
    {
        var run = await StoredOutages.ReadAsync("others/two-of-three-are-wiped");
        var strict = run.Scenario with { Expect = run.Scenario.Expect with { RecoversByItself = true } };

        var judgement = new RecordedRun(strict, run.History, run.Environment).Judge();

        var advice = judgement.Findings.Select(finding => finding.Remedy).Append(judgement.Summary!.Remedy);
        Assert.That(advice.OfType<string>(), Is.Not.Empty.And.None.Contain("voters"));
        Assert.That(judgement.Summary.Why, Does.Contain("lost all data"));
    }

    [Test]
    public async Task Advice_ForAClientWithoutRetries_NamesBothSettings() => Assert.That(
        (await StoredOutages.JudgeAsync("failover-called-until-undo")).Summary!.Remedy,
        Does.Contain("retries").And.Contain("request.timeout.ms"));

    [TestCase("Rehearsals/small-segments", "Value must be at least 1048576\"")]
    [TestCase("Members/old-controllers-follow", "already a Leader with state Leader\"")]
    public async Task Timeline_QuotesAnError_WithItsReason(string run, string end)
    {
        var judgement = await StoredOutages.JudgeHistoryAsync($"{run}/history.jsonl.gz");

        Assert.That(judgement.Summary!.Timeline.Select(entry => entry.Text), Has.Some.Contain(end));
    }

    [TestCase("very ")]
    [TestCase("/path")]
    public void Quote_OfALongError_KeepsBothEnds(string filler)
    {
        var quote = ErrorQuote.Of($"IOException: Log(id=1) in {string.Concat(Enumerable.Repeat(filler, 50))} is full");

        Assert.That(quote, Does.StartWith("\"IOException:").And.EndWith("is full\"").And.Length.LessThan(170));
    }

    private static TimeSpan TimeOf(Judgement judgement, string deed) =>
        judgement.Summary!.Timeline.Single(entry => entry.Text.StartsWith(deed, StringComparison.Ordinal)).At;
}
