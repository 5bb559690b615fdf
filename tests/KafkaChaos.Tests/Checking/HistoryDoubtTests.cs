using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What a history lacks is noticed, and is neither taken as good nor as bad.</summary>
internal sealed class HistoryDoubtTests
{
    private static readonly RunStarted Started =
        new("run-1", "gaps", DateTimeOffset.UnixEpoch, "test") { At = S(0), Format = HistoryFormat.Version };

    private static readonly RunEnded Ended = new(RunEnd.Completed, null) { At = S(9) };

    [Test]
    public void LastLine_IsMissing_IsAGapOnlyInARunThatEnded([Values] bool hasEnded)
    {
        HistoryEvent[] events = [Started, Count(lags: 0, phases: 0, counts: 0), Ended];

        var gaps = DeclaredGaps.Of(new History(hasEnded ? events : events[..^1]));

        Assert.That(gaps, Is.EqualTo(hasEnded ? [new DeclaredGap.NoContents()] : Array.Empty<DeclaredGap>()));
    }

    [TestCase(0, 0)]
    [TestCase(1, 1)]
    public void Format_IsAheadOfThisVersion_IsAGap(int ahead, int gaps)
    {
        var history = new History([Started with { Format = HistoryFormat.Version + ahead }, Ended]).EndedBy();

        Assert.That(DeclaredGaps.Of(history), Has.Count.EqualTo(gaps).And.All.TypeOf<DeclaredGap.NewerFormat>());
    }

    [Test]
    public void Event_HasAnUnknownType_IsAGapWithItsLines()
    {
        var history = new History([Started, new UnknownEvent("new") { At = S(1) }, new UnknownEvent("new") { At = S(2) }]);

        var gap = (DeclaredGap.UnknownType)DeclaredGaps.Of(history).Single();

        Assert.That(gap.Lines, Is.EqualTo([2L, 3L]));
    }

    [Test]
    public void Lines_AreMissingInThreeStretches_AreJoinedWhereThoseTouch()
    {
        var history = new History([Started, Count(2, 0, 0), Count(3, 1, 1), Count(3, 1, 2), Count(4, 1, 3)]);

        var gaps = DeclaredGaps.Of(history).Cast<DeclaredGap.WrongLineCount>()
            .Select(gap => (gap.After, gap.Before, gap.MissingByType.Values.Sum()));

        Assert.That(gaps, Is.EqualTo([(1, 3, 4L), (4, 5, 1L)]));
    }

    [Test]
    public void Recording_HasThreeKindsOfFlaw_CountsEach()
    {
        var story = new Story();
        story.Remove<SendOperation>(send => send is { Partition: 0, Sequence: 5 });
        story.Remove<QuorumWrite>(write => write.Sequence == 200);
        story.Add(new MemberRole("zookeeper-d-1", S(47.9), MemberMode.Follower, 2) { At = S(48) });

        var fact = Recording.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.GapCount), Is.EqualTo((Verdict.Inconclusive, 3)));
    }

    // The id of a ZooKeeper server says nothing of the brokers' ids.
    [TestCase(NodeKind.Kafka, Verdict.Passed)]
    [TestCase(NodeKind.ZooKeeper, Verdict.Inconclusive)]
    public void Recording_ControllerHasTheIdOfAFourthNode_NeedsThatToBeABroker(NodeKind kind, Verdict verdict)
    {
        var story = new Story();
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. topology.Nodes, new("d", kind, 4, "a")] } };
        story.Add(new ControllerSeen(S(47.9), 4, 3) { At = S(48) });

        Assert.That(Recording.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Recording_LaunchedClusterMetFaultsOfNoStep_IsInconclusive()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Steps = [] };

        Assert.That(Recording.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase("leaders", Verdict.Inconclusive)]
    [TestCase("lost", Verdict.Passed)]
    public void MetadataRecord_CouldNotBeRead_CastsDoubtOnlyOnChecksThatReadTheLog(string check, Verdict verdict)
    {
        var story = KRaftStory.Of();
        story.Add(new MetadataRecordSkipped(99, 0) { At = S(25) });

        Assert.That(Judge.Of(story.Trial, [Checks.Of(check)]).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(RunEnd.Cancelled, Verdict.Failed)]
    [TestCase(RunEnd.Disturbed, Verdict.Inconclusive)]
    public void Failure_RunEndsEarly_IsWithdrawnOnlyIfSomebodyInterfered(RunEnd how, Verdict verdict)
    {
        var story = new Story().Lose(1);
        story.Change<RunEnded>(_ => true, end => end with { How = how });

        Assert.That(Judge.Of(story.Trial, [Checks.Of("lost")]).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void InconclusiveCheck_HasNoCause_GetsOneOnlyFromAnIncompleteHistory([Values] bool isComplete)
    {
        var story = Healthy();
        story.AddsContents = isComplete;

        var finding = HistoryDoubts.Explain(story.History, [new("own", Verdict.Inconclusive, "Who knows?", [], [])]).Single();

        Assert.That(finding.Cause is null, Is.EqualTo(isComplete));
    }

    [Test]
    public void Run_NoCheckIsChosen_IsInconclusive() =>
        Assert.That(Judge.Of(new Story().Trial, []).Verdict, Is.EqualTo(Verdict.Inconclusive));

    [Test]
    public void OtherToolsRecording_HasNoFault_KeepsItsPass([Values] bool isConverted)
    {
        var finding = Judge.Of(Recorded(Healthy(), isConverted), [Checks.Of("lost")]).Findings.Single();

        Assert.That((finding.Verdict, finding.NotTested), Is.EqualTo((Verdict.Passed, !isConverted)));
    }

    // The lines of a converted history are in no file.
    [Test]
    public void OtherToolsRecording_ShowsALoss_CitesNoLines([Values] bool isConverted)
    {
        var finding = Judge.Of(Recorded(Quiet().Lose(1), isConverted), [Checks.Of("lost")]).Findings.Single();

        Assert.That(finding.Evidence.All(evidence => evidence.Lines is null), Is.EqualTo(isConverted));
    }

    private static Trial Recorded(Story story, bool isConverted)
    {
        var log = new EventLog { Lacks = isConverted ? [] : null };
        foreach (var recorded in story.History.Events)
        {
            log.Add(recorded);
        }

        return Trials.Prepare(story.Scenario, new History(log)).Trial;
    }

    /// <summary>A line that says how many lines of each type came before it.</summary>
    private static Contents Count(long lags, long phases, long counts) => new(new Dictionary<string, long>
    {
        [HistoryFormat.TypeOf(Started)] = 1,
        [HistoryFormat.TypeOf(new HarnessLag(S(0)) { At = S(0) })] = lags,
        [HistoryFormat.TypeOf(new PhaseBegan(Phase.Load) { At = S(0) })] = phases,
        ["contents"] = counts,
    })
    { At = S(1) };
}
