using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A change of the members counts only if the history shows that this step made it.</summary>
internal sealed class MemberProofGuardTests
{
    private const string NewVoter = "zookeeper-a-2";
    private const string NewBroker = "kafka-a-2";

    [TestCase(Fault.AddVoter, NewVoter, 22)]
    [TestCase(Fault.AddVoter, NewVoter, 15, NodeGap.GotNoVote)]
    [TestCase(Fault.AddVoter, NewVoter, 30, NodeGap.GotNoVote)]
    [TestCase(Fault.AddBroker, NewBroker, 22)]
    [TestCase(Fault.AddBroker, NewBroker, 15, NodeGap.DidNotJoin)]
    [TestCase(Fault.AddBroker, NewBroker, 30, NodeGap.DidNotJoin)]
    public void Add_NodeBecomesAMember_CountsOnlyWithinTheStep(Fault fault, string node, double at, params NodeGap[] gaps)
    {
        string[] voters = fault == Fault.AddVoter ? [VoterA, VoterB, VoterC, node] : [VoterA, VoterB, VoterC];

        var story = Changing(fault, node).Add(new MembersChanged([.. voters.Union([A, B, C, node])], voters) { At = S(at) });

        Assert.That(story.GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(22)]
    [TestCase(30, NodeGap.GotNoVote)]
    public void AddVoter_NewcomerLeadsASecondEnsemble_CountsOnlyIfTheStepSawThat(double at, params NodeGap[] gaps) =>
        Assert.That(Changing(Fault.AddVoter, NewVoter).Poll(at, NewVoter, MemberMode.Leader).GapsOf(0), Is.EqualTo(gaps));

    [Test]
    public void Rebuild_OnlyTheFirstOfTwoElectsALeader_TheSecondIsNotProved()
    {
        var story = Changing(Fault.RebuildQuorum, VoterA).Add(new QuorumRebuilt(0, null) { At = S(24) });

        story.Ask(30, Fault.RebuildQuorum, VoterA).Finish(35);

        Assert.That(story.GapsOf(0), Is.Empty);
        Assert.That(story.GapsOf(1), Is.EqualTo([NodeGap.RebuiltWithoutLeader]));
    }

    [TestCase(false, 27)]
    [TestCase(false, 35, NodeGap.CopiedTooSoon)]
    [TestCase(true, 35)]
    [TestCase(false, null)]
    public void Reassign_DoesNotWait_MustStillCopyAtTheNextStep(bool waits, int? next, params NodeGap[] gaps)
    {
        var story = Changing(Fault.Reassign, A).With(new FaultOptions.Reassignment([], 1000, waits));
        story.Add(new ReplicaAssignment(Story.Topic, 0, [1, 2, 3, 4]) { At = S(21) }).Lead(30, 0, 1, 1, 2, 3, 4);
        if (next is { } at)
        {
            story.Take(at, Fault.Kill, B);
        }

        Assert.That(story.GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(Fault.RemoveVoter, VoterA, 22)]
    [TestCase(Fault.RemoveVoter, VoterA, 30, NodeGap.KeptItsVote)]
    [TestCase(Fault.RemoveBroker, A, 22)]
    [TestCase(Fault.RemoveBroker, A, 30, NodeGap.DidNotLeave)]
    public void Remove_NodeLeaves_CountsOnlyWithinTheStep(Fault fault, string node, double at, params NodeGap[] gaps)
    {
        var voters = new[] { VoterA, VoterB, VoterC }.Except([node]).ToList();
        var members = new MembersChanged([.. voters.Concat([A, B, C]).Except([node])], voters) { At = S(at) };

        Assert.That(Changing(fault, node).Add(members).GapsOf(0), Is.EqualTo(gaps));
    }

    [TestCase(true, false, 16)]
    [TestCase(false, false, 15)]
    [TestCase(false, false, 16, NodeGap.NotErased)]
    [TestCase(false, true, 16, NodeGap.NotErased)]
    public void AddVoter_ThatARebuildLeftOut_MustHaveBeenErased(
        bool isErased, bool leadsOldQuorum, int format, params NodeGap[] gaps)
    {
        var story = Changing(Fault.RebuildQuorum, VoterB).InFormat(format).Ask(30, Fault.AddVoter, VoterA).Finish(35);
        story.Add(new MembersChanged([VoterB, A, B, C], [VoterB]) { At = S(24) });
        story.Add(new MembersChanged([VoterA, VoterB, A, B, C], [VoterA, VoterB]) { At = S(34) });
        if (isErased)
        {
            story.Add(new VoterErased(1, VoterA) { At = S(31) });
        }

        story.Poll(33, VoterA, leadsOldQuorum ? MemberMode.Leader : MemberMode.Follower);

        Assert.That(story.GapsOf(1), Is.EqualTo(gaps));
    }

    [Test]
    public void Rebuild_ElectsNoLeader_IsNotProved() =>
        Assert.That(Changing(Fault.RebuildQuorum, VoterA).GapsOf(0), Is.EqualTo([NodeGap.RebuiltWithoutLeader]));

    // The step lasts from 20 s to 25 s.
    private static StepStory Changing(Fault fault, string node)
    {
        Node[] spares =
        [
            new(NewVoter, NodeKind.ZooKeeper, 4, "a") { IsSpare = true },
            new(NewBroker, NodeKind.Kafka, 4, "a") { IsSpare = true },
        ];
        return new StepStory().Layout(topology => topology with { Nodes = [.. topology.Nodes, .. spares] })
            .Ask(20, fault, node).Finish(25);
    }
}
