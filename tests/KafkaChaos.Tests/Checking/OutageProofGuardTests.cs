using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A second source must have seen a node up before its fault, and down until the undo.</summary>
internal sealed class OutageProofGuardTests
{
    [TestCase(30, null)]
    [TestCase(42, 199, Description = "The polls missed the time between two registrations.")]
    [TestCase(42, 101, NodeGap.StayedRegistered)]
    public void Kill_OfABroker_NeedsTheEndOfItsRegistration(double at, int? epoch, params NodeGap[] gaps)
    {
        var story = new StepStory().Take(20, Fault.Kill, A).Take(40, Fault.Start, A).Register(at, 1, epoch);

        Assert.That(story.GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(null)]
    [TestCase(18, NodeGap.NotUpBefore, NodeGap.StayedRegistered)]
    public void Kill_OfABrokerWhoseStartWasDeferred_NeedsNoSecondSourceUntilItIsReady(int? ready, params NodeGap[] gaps)
    {
        var story = new StepStory().Take(11, Fault.Stop, A).Register(12, 1, null).Take(14, Fault.Start, A);
        story.Add(new StartDeferred(A, "") { At = S(14) });
        if (ready is { } at)
        {
            story.Add(new StartCompleted(A) { At = S(at) });
        }

        Assert.That(story.Take(20, Fault.Kill, A).GapsOf(2), Is.EqualTo(gaps));
    }

    [TestCase(Fault.FillDisk, VoterA, null)]
    [TestCase(Fault.StallDisk, VoterA, null)]
    [TestCase(Fault.StallDisk, VoterA, 17, NodeGap.NotUpBefore, NodeGap.StillAnswered)]
    [TestCase(Fault.StallDisk, VoterC, null, NodeGap.NotUpBefore, NodeGap.StillAnswered)]
    [TestCase(Fault.HideName, VoterA, null, NodeGap.NotUpBefore, NodeGap.StillAnswered)]
    public void Kill_OfAnUnresponsiveVoter_CountsOnlyWhileItsDiskExplainsThat(
        Fault earlier, string node, int? undone, params NodeGap[] gaps)
    {
        var story = new StepStory().Take(15, earlier, node).Poll(16, VoterA, MemberMode.Silent);
        if (undone is { } at)
        {
            story.Take(at, Fault.ReleaseDisk, node);
        }

        Assert.That(story.Take(20, Fault.Kill, VoterA).GapsOf(story.LastStep), Is.EqualTo(gaps));
    }

    [TestCase(Fault.FillDisk, 21, MemberMode.NotServing)]
    [TestCase(Fault.FillDisk, 19, MemberMode.NotServing, NodeGap.StillAnswered)]
    [TestCase(Fault.FillDisk, 21, MemberMode.Follower, NodeGap.StillAnswered)]
    [TestCase(Fault.Pause, 21, MemberMode.NotServing, NodeGap.StillAnswered)]
    public void Voter_AnswersUntilTheUndo_IsDownOnlyIfItsFullDiskPutItOutOfService(
        Fault fault, double at, MemberMode mode, params NodeGap[] gaps)
    {
        var story = new StepStory().Take(20, fault, VoterB).Proof(applied => applied with { RoomBefore = 9, RoomAfter = 0 });

        story.Poll(at, VoterB, mode).Take(40, FaultKind.Of(fault).Undo!.Value, VoterB);

        Assert.That(story.GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(9, ExpectedResult = false)]
    [TestCase(0, ExpectedResult = true)]
    public bool Doubt_OfAVoterOutsideAnIsolatedMajority_IsThatOfAnyIsolatedNode(long dropped)
    {
        var trial = new StepStory().Isolate(20, Peers.Nodes, VoterA, VoterB)
            .Proof(applied => applied.Node == VoterB ? applied with { Packets = dropped } : applied).Trial;
        var timeline = Timeline.Of(trial);

        return new BiteEvidence(trial, timeline).Doubt(timeline.Strikes[0], VoterC) is not null;
    }

    [TestCase(12, ExpectedResult = 30)]
    [TestCase(25, ExpectedResult = null)]
    public double? EarlyReturn_AStartLeftTheNodeDown_EndsOnlyTheOutageBeforeIt(double vainStart)
    {
        var story = new StepStory().Take(11, Fault.Kill, A);
        story.Ask(vainStart, Fault.Start, A).Add(new NodeProcess(A, ProcessChange.Started, "") { At = S(vainStart + 0.5) });
        story.Add(new NodeProcess(A, ProcessChange.Exited, "") { At = S(vainStart + 1) });
        story.Add(new NodeLeftDown(A) { At = S(vainStart + 1) }).Finish(vainStart + 2);
        if (vainStart < 20)
        {
            story.Take(16, Fault.Start, A).Take(20, Fault.Kill, A);
            story.Add(new NodeProcess(A, ProcessChange.Started, "") { At = S(30) });
        }

        var trial = story.Trial;
        var loss = Timeline.Of(trial).Strikes[^1];
        return EarlyReturn.Of(trial, loss, loss.Applied[0])?.TotalSeconds;
    }
}
