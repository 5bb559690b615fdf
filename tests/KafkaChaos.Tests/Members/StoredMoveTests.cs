using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using KafkaChaos.Tool;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Members;

/// <summary>The real runs in this folder, as they were recorded and with their evidence spoiled.</summary>
internal sealed class StoredMoveTests
{
    private const string SecondEnsemble = "second-ensemble";
    private const string LostSite = "site-lost-for-good";
    private const string WholeWay = "whole-way-kraft";
    private const string Reassignment = "zone-lost-in-a-reassignment";

    [TestCase(WholeWay, BatchOutcome.Passed)]
    [TestCase(Reassignment, BatchOutcome.Passed)]
    [TestCase("rolled-back", BatchOutcome.Passed, Description = "A voter is added again right after its stop.")]
    [TestCase(SecondEnsemble, BatchOutcome.Damaged)]
    [TestCase(LostSite, BatchOutcome.Damaged)]
    [TestCase($"{LostSite}-kraft", BatchOutcome.Damaged)]
    [Slow]
    public async Task Run_AsItWasRecorded_GetsItsOutcome(string name, BatchOutcome outcome)
    {
        var judgement = (await ReadAsync(name)).Judge();

        Assert.That(BatchOutcomes.Of(judgement), Is.EqualTo(outcome), judgement.ToString());
    }

    [Test]
    public async Task SplitBrain_ThatNobodyExpects_FailsAndIsNamedFirst()
    {
        var run = await ReadAsync(SecondEnsemble);

        var judgement = (run with { Scenario = run.Scenario with { Expect = new() } }).Judge();

        Assert.That(judgement.Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(judgement.ToString(), Does.Contain("Split brain: zookeeper-e-1 led a second ensemble beside that of"));
    }

    [Test]
    public async Task SplitBrain_ExpectedOfVotersThatJoined_Fails()
    {
        var run = await ReadAsync(WholeWay);
        var expecting = run with { Scenario = run.Scenario with { Expect = run.Scenario.Expect with { SplitBrain = true } } };

        Assert.That(Find(expecting, SplitBrain.Property).Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase(WholeWay)]
    [TestCase(Reassignment)]
    public async Task Run_WithoutEvidenceOfItsNewMembers_DoesNotPass(string name)
    {
        var run = Without<MembersChanged>(await ReadAsync(name), _ => true);

        Assert.That(run.Judge().Verdict, Is.Not.EqualTo(Verdict.Passed));
    }

    [TestCase(WholeWay)]
    [TestCase(Reassignment)]
    public async Task Run_WhoseReplicasWereNotSeenToMove_DoesNotPass(string name)
    {
        var run = await ReadAsync(name);
        var load = run.History.Began(Phase.Load);

        var judgement = Without<ReplicaAssignment>(run, assignment => assignment.At > load).Judge();

        Assert.That(judgement.Verdict, Is.Not.EqualTo(Verdict.Passed));
    }

    [TestCase(WholeWay)]
    [TestCase(Reassignment)]
    [TestCase(LostSite)]
    [Slow]
    public async Task Run_ThatLostARecordOfBeforeTheMove_Fails(string name)
    {
        var run = Changed(await ReadAsync(name), change =>
            change is ReadRecord { Partition: 0, Sequence: 3 } record ? record with { Sequence = 2 } : change);

        Assert.That(Find(run, "lost").Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase(LostSite, "acknowledged writes to ZooKeeper")]
    [TestCase($"{LostSite}-kraft", "committed records")]
    public async Task Rebuild_OfALostQuorum_TellsTheOutageAndTheLostMetadata(string name, string metadata)
    {
        var finding = Find(await ReadAsync(name), Rebuild.Property);

        Assert.That(finding.Statement, Does.Match(@"^Writes returned [\d.]+ s after the rebuild began").And.Contain(metadata));
    }

    [Test]
    public async Task Quorum_WhoseRebuildRestartsTheLastVoter_IsLostOnlyOnce()
    {
        var findings = (await ReadAsync(LostSite)).Judge().Findings.Where(finding => finding.Property == "quorum");

        Assert.That(findings.Select(finding => finding.Statement), Has.One.Items.And.All.Contains("in the power loss"));
    }

    [Test]
    public async Task Rebuild_AfterWhichNoWriteIsAccepted_Fails()
    {
        var run = await ReadAsync(LostSite);
        var began = RebuildLoss.BeginOf(run.History, run.History.Of<QuorumRebuilt>().Single());

        var refusing = Changed(run, change =>
            change is QuorumWrite write && write.At > began ? write with { Outcome = Outcome.Unknown } : change);

        Assert.That(Find(refusing, Rebuild.Property).Verdict, Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public async Task Rebuild_FromAVoterThatLagged_CountsTheWritesThatItLacked()
    {
        var run = await ReadAsync(LostSite);
        var before = RebuildLoss.Writes(run.History).Count;
        var began = RebuildLoss.BeginOf(run.History, run.History.Of<QuorumRebuilt>().Single());

        var lagging = Changed(run, change =>
            change is QuorumWrite { Session: null } write && write.At > began
                ? write with { Version = write.Version - 3 }
                : change);

        Assert.That(RebuildLoss.Writes(lagging.History), Has.Count.EqualTo(before + 3));
    }

    [Test]
    public async Task Distance_ToASiteThatLeftForGood_IsDueOnlyWhileItRan()
    {
        var run = await ReadAsync(WholeWay);
        var unmeasured = Without<RoundTripMeasured>(run, trip => trip.At > S(100));

        Assert.That(Find(await ReadAsync(LostSite), "distance").Verdict, Is.EqualTo(Verdict.Passed));
        Assert.That(Find(unmeasured, "distance").Verdict, Is.EqualTo(Verdict.Inconclusive), "its sites stayed");
    }

    [Test]
    public async Task Stage_AfterWhoseLastStepTheRunIsAborted_ShowsNoTimes()
    {
        var whole = await ReadAsync(WholeWay);
        var end = whole.History.Of<FaultRequested>().First(request => request.Step == 11).At;
        var events = whole.History.Events.Where(seen => seen.At < end).Append(new RunEnded(RunEnd.Aborted, "waited") { At = end });
        var runs = new RehearsedRuns(new Dictionary<string, RecordedRun> { [WholeWay] = whole with { History = new(events) } });

        var row = new UpgradeRow("stage", null, runs.TimesOf(WholeWay, 9, 10), runs.TimesOf(WholeWay, 11, 12));

        Assert.That(row.TimeCells, Is.EqualTo((string[])["aborted", "-", "-"]));
        Assert.That((row with { Alone = row.WithLoss }).TimeCells.First(), Is.EqualTo("not run"));
    }

    // The step at index 8 removes the last old voter. Right after it, a site loses power, and later another.
    [TestCase(8, 8, 0.1)]
    [TestCase(9, 10, 8.3)]
    [TestCase(11, 12, 16.7)]
    [Slow]
    public async Task Pause_ThatBeginsWithTheNextStage_CountsOnlyThere(int first, int last, double seconds)
    {
        var runs = new RehearsedRuns(new Dictionary<string, RecordedRun> { [WholeWay] = await ReadAsync(WholeWay) });

        Assert.That(runs.TimesOf(WholeWay, first, last)!.Pause!.Value.TotalSeconds, Is.EqualTo(seconds).Within(0.1));
    }

    [TestCase(false, Verdict.Passed)]
    [TestCase(true, Verdict.Failed)]
    public async Task LostZnode_InARunWithARebuild_FailsIfItWasCreatedAfterIt(bool isLater, Verdict verdict)
    {
        var run = Changed(await ReadAsync(LostSite), change => change is ZnodesCompared compared
            ? compared with { Lost = ["/kafkachaos-trail/7"], LostCreated = [isLater ? compared.Began : TimeSpan.Zero] }
            : change);

        Assert.That(run.Judge().Verdict, Is.EqualTo(verdict));
    }

    private static Task<RecordedRun> ReadAsync(string name) => RecordedRun.ReadAsync(
        Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Members", name, "history.jsonl.gz"),
        CancellationToken.None);

    private static Finding Find(RecordedRun run, string property) =>
        run.Judge().Findings.First(finding => finding.Property == property);

    private static RecordedRun Without<T>(RecordedRun run, Func<T, bool> isDropped)
        where T : HistoryEvent => Changed(run, change => change is T typed && isDropped(typed) ? null : change);

    private static RecordedRun Changed(RecordedRun run, Func<HistoryEvent, HistoryEvent?> change) =>
        run with { History = new([.. run.History.Events.Select(change).OfType<HistoryEvent>()]) };
}
