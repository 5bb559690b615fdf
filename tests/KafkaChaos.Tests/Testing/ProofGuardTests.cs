using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Testing.ProofAnswers;

namespace KafkaChaos.Tests.Testing;

/// <summary>Each claim on a run that proves it, and on the nearest runs that refute it or leave it open.</summary>
internal sealed class ProofGuardTests
{
    [TestCase(42, 30.5, Yes)]
    [TestCase(42, 43, No)]
    [TestCase(31, 31.5, NotProved)]
    public void QuorumLeaderElected_SecondLeaderIsKilledToo_NeedsBothElections(double undo, double elected, string answer)
    {
        var story = LeaderReplaced().KillVoters(30, undo, VoterC).HoldProbe(30, elected).ElectVoter(elected, VoterA, 3);

        AssertAnswer(Proves.QuorumLeaderElected, story, answer);
    }

    // A lost record fails the run, so that its values can be read.
    [Test]
    public void QuorumLeaderElected_FailedRunUndoesTheFaultTooSoon_IsNotProved()
    {
        var story = Healthy().KillVoters(12, 13, VoterB).HoldProbe(12, 13.5).ElectVoter(13.5, VoterC, 2).Lose(1);

        AssertAnswer(Proves.QuorumLeaderElected, story, NotProved);
    }

    [Test]
    public void QuorumLeaderElected_FaultOnAFollower_NeitherProvesNorRefutesIt([Values] bool hitsLeaderFirst)
    {
        var story = (hitsLeaderFirst ? LeaderReplaced() : Healthy()).KillVoters(30, 42, VoterA);

        AssertAnswer(Proves.QuorumLeaderElected, story, hitsLeaderFirst ? Yes : NotProved);
    }

    [Test]
    public void QuorumLeaderElected_MajorityIsLostAfterAnUndecidedElection_IsRefuted()
    {
        var story = Healthy().KillVoters(12, 13, VoterB).HoldProbe(12, 13.5).ElectVoter(13.5, VoterC, 2);
        story.KillVoters(30, 31, VoterA, VoterC).HoldProbe(30, 32).ElectVoter(32, VoterB, 3);

        AssertAnswer(Proves.QuorumLeaderElected, story, No);
    }

    [Test]
    public void QuorumLeaderElected_BrokerIsKilledDuringTheElection_IsProvedByTheLaterWrite()
    {
        var story = LeaderReplaced().KillBroker(12.2, 30, 1);

        AssertAnswer(Proves.QuorumLeaderElected, story, Yes);
    }

    // The later outage makes the quorum's values readable, but good news still needs a conclusive run.
    [Test]
    public void QuorumLeaderElected_FollowersAreLostLater_NeedsAConclusiveRun([Values] bool isInconclusive)
    {
        var story = LeaderReplaced().KillVoters(30, 31, VoterA, VoterB).HoldProbe(30, 32).ElectVoter(32, VoterC, 3);

        AssertAnswer(Proves.QuorumLeaderElected, Doubted(story, isInconclusive), isInconclusive ? NotProved : Yes);
    }

    [TestCase(VoterB, No)]
    [TestCase(VoterC, Yes)]
    public void QuorumLeaderElected_LeaderIsRestarted_NeedsAnotherVoterToWin(string winner, string answer)
    {
        var story = Healthy().Cycle(Fault.Restart, 12, 12.5, 13.2, VoterB).HoldProbe(12, 13);
        story.Add(new MemberRole(VoterB, S(12), MemberMode.Silent, null) { At = S(12.1) });
        story.Add(new MemberRole(winner == VoterB ? VoterC : VoterB, S(12.9), MemberMode.Follower, 2) { At = S(13) });

        AssertAnswer(Proves.QuorumLeaderElected, story.ElectVoter(13, winner, 2), answer);
    }

    [Test]
    public void QuorumLeaderElected_NoPollSawASuccessor_IsNotGreen()
    {
        var story = Healthy().KillVoters(12, 24, VoterB).HoldProbe(12, 12.5).Lose(1);

        Assert.That(Of(Proves.QuorumLeaderElected, story.Result()), Is.Not.EqualTo(Yes));
    }

    [TestCase(1, NotProved)]
    [TestCase(2, Yes)]
    public void ControllerElected_BrokerIsKilled_IsProvedOnlyIfItWasTheController(int broker, string answer) =>
        AssertAnswer(Proves.ControllerElected, Healthy().KillBroker(12, 24, broker), answer);

    [TestCase(A, Yes)]
    [TestCase(C, No)]
    public void ControllerElected_BrokerIsFrozenLater_IsRefutedIfItStaysTheController(string frozen, string answer) =>
        AssertAnswer(Proves.ControllerElected, Healthy().KillBroker(12, 24, 2).Freeze(30, 33, frozen), answer);

    [TestCase(18.7, Yes)]
    [TestCase(32, No)]
    public void ControllerElected_SuccessorComes_CountsOnlyBeforeTheUndo(double elected, string answer)
    {
        var story = Healthy().KillBroker(12, 30, 2);
        story.Change<ControllerSeen>(seen => seen.Epoch == 2, seen => seen with { Since = S(elected - 0.1), At = S(elected) });

        AssertAnswer(Proves.ControllerElected, story, answer);
    }

    [Test]
    public void ControllerElected_NobodyTakesOver_IsRefuted()
    {
        var story = Healthy().KillBroker(12, 24, 2);
        story.Change<ControllerSeen>(seen => seen.Epoch == 2, seen => seen with { Broker = null, Epoch = 1 });

        AssertAnswer(Proves.ControllerElected, story, No);
    }

    [Test]
    public void PartitionLeadersElected_NoPartitionLostItsLeader_IsNotProved() =>
        AssertAnswer(Proves.PartitionLeadersElected, LeaderReplaced(), NotProved);

    // The broker is back before the controller has missed it, so no undo was needed, and yet nobody replaced it.
    [TestCase(1, No)]
    [TestCase(2, Yes)]
    public void PartitionLeadersElected_KilledLeaderReturnsAtOnce_NeedsAnotherBroker(int leader, string answer)
    {
        var story = Healthy().KillBroker(12, 13, 1);
        story.Remove<BrokerRegistration>(seen => !seen.Registered);
        story.Remove<PartitionState>(state => state.At > S(12));
        story.Lead(14.5, leader, [1, 2, 3]);

        AssertAnswer(Proves.PartitionLeadersElected, story, answer);
    }

    [Test]
    public void PartitionLeadersElected_SuccessorComesOnlyAfterTheUndo_IsRefuted()
    {
        var story = Healthy().KillBroker(12, 30, 1);
        story.Remove<PartitionState>(state => state.Partition == 0 && state.At == S(18.9));

        AssertAnswer(Proves.PartitionLeadersElected, story, No);
    }

    [TestCase(7.004, Yes)]
    [TestCase(7.003, No)]
    public void ProducersContinuedWithin_PauseIsAsLongAsTheLimit_Holds(double limit, string answer)
    {
        var story = Healthy().KillBroker(12, 24, 1).HoldRecords(12, 19.005);

        AssertAnswer(Proves.ProducersContinuedWithin(S(limit)), story, answer);
    }

    [Test]
    public void ProducersContinuedWithin_PauseEndsOnlyAfterTheUndo_IsRefutedWhateverTheLimit() =>
        AssertAnswer(Proves.ProducersContinuedWithin(S(60)), Healthy().KillBroker(12, 36, 1).HoldRecords(12, 38), No);

    [Test]
    public void ProducersContinuedWithin_PauseNeverEnds_IsRefutedWhateverTheLimit()
    {
        var story = Healthy().KillBroker(12, 22, 1);
        story.Remove<ReadRecord>(read => read.Sequence >= 28);
        story.Change<SendOperation>(
            send => send.Sequence >= 28,
            send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "Local_MsgTimedOut" });

        AssertAnswer(Proves.ProducersContinuedWithin(S(60)), story, No);
    }

    // The pause of 5 s ends with the fault. A longer fault would have made it longer, but a failover would have ended it.
    [TestCase(null, Yes)]
    [TestCase(10, NotProved)]
    [TestCase(4, No)]
    public void ProducersContinued_UndoComesDuringTheFailover_ProvesNoLimit(int? limit, string answer)
    {
        var claim = limit is { } seconds ? Proves.ProducersContinuedWithin(S(seconds)) : Proves.ProducersContinued;

        AssertAnswer(claim, Healthy().Freeze(20, 24.5, A).HoldRecords(20, 25), answer);
    }

    [TestCase(0.6, NotProved)]
    [TestCase(0.004, No)]
    public void ProducersContinuedWithin_FaultEndsBetweenTwoRecords_CanOnlyBeRefuted(double limit, string answer) =>
        AssertAnswer(Proves.ProducersContinuedWithin(S(limit)), Healthy().Freeze(20.1, 20.4, A), answer);

    [Test]
    public void ProducersContinued_OnlyAConsumerWaits_Holds()
    {
        var story = Healthy().KillBroker(12, 24, 1).Consume();

        AssertAnswer(Proves.ProducersContinued, story, Yes);
        AssertAnswer(Proves.NoDamage, story, No);
    }

    [Test]
    public void ProducersContinuedWithin_OutageKeepsToTheLimit_NeedsAConclusiveRun([Values] bool isInconclusive)
    {
        var story = Doubted(LongPause(), isInconclusive);

        AssertAnswer(Proves.ProducersContinued, story, No);
        AssertAnswer(Proves.ProducersContinuedWithin(S(30)), story, isInconclusive ? NotProved : Yes);
    }

    [Test]
    public void ProducersContinuedWithin_ProducerGivesUpAfterAnOutage_IsNotProved()
    {
        var story = LongPause();
        story.Add(new ProducerFailed(Story.Producer, ProducerFailure.Fatal, "fenced") { At = S(47) });

        AssertAnswer(Proves.ProducersContinuedWithin(S(30)), story, NotProved);
    }

    [Test]
    public void Claims_FaultMissesEveryPartition_AreRefutedOnlyByHarm([Values] bool losesRecord)
    {
        var story = Healthy().WithEmptyBroker().Freeze(20, 23, EmptyBroker);
        story.Remove<ReadRecord>(read => losesRecord && read is { Partition: 0, Sequence: 1 });

        AssertAnswer(Proves.NoRecordLost, story, losesRecord ? No : NotProved);
        AssertAnswer(Proves.ProducersContinued, story, NotProved);
    }

    [Test]
    public void NoDamage_RecordIsLost_IsRefutedWhateverTheVerdict([Values] bool isAllowed, [Values] bool isInconclusive)
    {
        var story = LeaderReplaced().Lose(1).Expecting(new(Lost: Limit.AtMost(isAllowed ? 1L : 0L)));

        AssertAnswer(Proves.NoDamage, Doubted(story, isInconclusive), No);
    }

    [TestCase(3, false, Yes)]
    [TestCase(3, true, NotProved)]
    [TestCase(1, false, No)]
    public void NoDamage_ClientsSufferNothing_FollowsTheVerdict(int recoveredWithin, bool isInconclusive, string answer)
    {
        var story = Healthy().KillBroker(12, 24, 1).Expecting(new(RecoveredWithin: S(recoveredWithin)));

        AssertAnswer(Proves.NoDamage, Doubted(story, isInconclusive), answer);
    }

    [Test]
    public void NoDamage_OutageInAnInconclusiveRun_IsRefuted() =>
        AssertAnswer(Proves.NoDamage, LongPause().WithLateHarness(), No);

    // Without two of its three brokers, the topic would have stopped if the undo had come later.
    [TestCase(Yes, A)]
    [TestCase(NotProved, A, C)]
    public void NoDamage_UndoComesBeforeTheNextRecord_NeedsAPlanWithoutAnOutage(string answer, params string[] frozen) =>
        AssertAnswer(Proves.NoDamage, Healthy().Freeze(20.05, 20.45, frozen), answer);

    [Test]
    public void NoDamage_OnlyTheVerdictWasKept_Holds() =>
        Assert.That(Of(Proves.NoDamage, LeaderReplaced().Result().WithoutTrial()), Is.EqualTo(Yes));

    [Test]
    public void Records_FaultHitATopicWithUntrackedWrites_AreNotProvedUnlessIgnored()
    {
        var story = LeaderReplaced();
        story.Add(new UntrackedWrites("payments", [1, 2, 3]) { At = S(49) });
        var run = story.Result();
        Proves[] claims = [Proves.NoRecordLost, Proves.NoDamage];

        Assert.That(claims.Select(claim => Of(claim, run)), Is.All.EqualTo(NotProved));
        Assert.That(claims.Select(claim => Of(claim.IgnoringUntracked, run)), Is.All.EqualTo(Yes));
        Assert.That(() => Proves.NoRecordLost.OrInconclusive.ApplyTo(run), Throws.TypeOf<InconclusiveException>());
        Assert.That(
            () => Proves.NoRecordLost.ApplyTo(run),
            Throws.Exception.With.Message.Contains("\"payments\"").And.Message.Contains("Track").And.Message.Contains("IgnoringUntracked"));
    }

    [TestCase("kafka-b-1", ExpectedResult = true)]
    [TestCase("kafka-c-1", ExpectedResult = false)]
    [TestCase("zookeeper-c-1", ExpectedResult = true)]
    public bool UntrackedWrites_OnTwoBrokers_AreHitOnlyThroughThoseOrAVoter(string killed)
    {
        var story = new StepStory().Take(20, Fault.Kill, killed).Add(new UntrackedWrites("payments", [1, 2]) { At = S(49) });

        return Unwritten.HitWithUntrackedRecords(story.Trial).Contains("payments");
    }

    [Test]
    public void NoRecordLost_TopicWithoutATwinStopped_CanOnlyBeRefuted([Values] bool losesRecord)
    {
        var story = losesRecord ? LeaderReplaced().Lose(1) : LeaderReplaced();
        story.Add(new TwinsMissing(["scratch"]) { At = S(12) });

        AssertAnswer(Proves.NoRecordLost, story, losesRecord ? No : NotProved);
    }

    [Test]
    public void OrInconclusive_UnprovedClaim_IsSoftenedUnlessTheRunFailed([Values] Verdict verdict, [Values] bool isAsked)
    {
        var story = verdict == Verdict.Failed ? LeaderReplaced().Lose(1) : Doubted(LeaderReplaced(), verdict != Verdict.Passed);
        var claim = isAsked ? Proves.ControllerElected.OrInconclusive : Proves.ControllerElected;
        var thrown = isAsked && verdict != Verdict.Failed ? typeof(InconclusiveException) : typeof(InconclusiveRunException);

        Assert.That(() => claim.ApplyTo(story.Result()), Throws.TypeOf(thrown));
    }

    [Test]
    public void Constraint_ResultWasNotAwaited_IsRefused() =>
        Assert.That(() => Proves.NoDamage.ApplyTo(Task.FromResult(LeaderReplaced().Result())), Throws.ArgumentException);

    private static Story LeaderReplaced() =>
        Healthy().KillVoters(12, 24, VoterB).HoldProbe(12, 12.5).ElectVoter(12.5, VoterC, 2);

    private static Story LongPause() =>
        Healthy().KillVoters(12, 16, VoterA).HoldRecords(20, 45).Expecting(new(UnavailableAtMost: S(30)));

    private static Story Doubted(Story story, bool isInconclusive) => isInconclusive ? story.WithLateHarness() : story;

    private static void AssertAnswer(Proves claim, Story story, string answer)
    {
        var run = story.Result();
        Assert.That(Of(claim, run), Is.EqualTo(answer), () => $"{run}");
    }
}
