using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What a pass needs of the cluster, beside the nearest run in which it was not at risk.</summary>
internal sealed class PassNeedGuardTests
{
    [TestCase(20.4, false, false)]
    [TestCase(21.4, false, true)]
    [TestCase(21.4, true, false)]
    [TestCase(22.1, true, true)]
    public void LastingFault_UnderTwoSeconds_NeedsAWriteToEveryPartition(double until, bool holdsPartition, bool isMet)
    {
        var story = Healthy().Freeze(20.1, until, VoterA);
        story.Change<SendOperation>(
            send => holdsPartition && send.Partition == 2 && send.At > S(20.1) && send.At < S(until),
            send => send with { At = S(until + 0.01) });

        Assert.That(PassNeed.LastingFault.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    // KafkaChaos only watches the team's restart, so no undo of its own can have come too soon.
    [Test]
    public void LastingFault_ShortRestart_CountsOnlyIfOthersMadeIt([Values] bool isByOthers)
    {
        var story = WatchedStory.Of();
        story.Remove<FaultRequested>();
        story.Remove<FaultApplied>();
        WatchedStory.Restart(story, B, 20, 21);
        Step[] steps = [new(null, S(10), Fault.Stop, Target.Node(B)), new(null, S(1), Fault.Start, Target.Node(B))];
        story.Scenario = story.Scenario with { Steps = isByOthers ? [] : steps };

        Assert.That(PassNeed.LastingFault.IsMet(story.Trial), Is.EqualTo(isByOthers));
    }

    [TestCase(11, true)]
    [TestCase(26, false)]
    public void WriteBeforeVoterFault_EarlierWritesHaveNoAnswer_NeedsOneThatWasAcknowledged(double firstAnswer, bool isMet)
    {
        var story = Healthy().KillVoters(12, 24, VoterA).HoldProbe(10, firstAnswer);

        Assert.That(PassNeed.WriteBeforeVoterFault.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    [TestCase(VoterC, true)]
    [TestCase(VoterB, false)]
    public void Election_AfterASlowLink_DeposesTheLeaderOnlyIfAnotherWins(string winner, bool isDeposed)
    {
        var trial = LeaderStepsDown().ElectVoter(25, winner, 2).Trial;

        Assert.That(PassNeed.QuorumElection.IsMet(trial));
        Assert.That(PassNeed.DeposedLeader.IsMet(trial), Is.EqualTo(isDeposed));
    }

    // Only a higher epoch can show that an old leader's claim is stale, so the check could not have failed.
    [Test]
    public void DeposedLeader_NoPollShowsTheSuccessorsEpoch_IsNotMet() =>
        Assert.That(PassNeed.DeposedLeader.IsMet(LeaderStepsDown().ElectVoter(25, VoterC, null).Trial), Is.False);

    [Test]
    public void Election_MetadataMovesToKRaft_CountsOnlyWithinOneQuorum([Values] bool electsAgain)
    {
        const string Controller = "controller-a-1";
        var story = Healthy().ElectVoter(9, Controller, 4);
        var topology = story.Scenario.Topology;
        var controller = new Node(Controller, NodeKind.Kafka, 101, "a") { Role = NodeRole.Controller };
        story.Scenario = story.Scenario with { Topology = topology with { Nodes = [.. topology.Nodes, controller] } };
        story.Add(new MetadataMoved(MetadataMode.KRaft) { At = S(30) });

        var trial = (electsAgain ? story.ElectVoter(35, Controller, 5) : story).Trial;

        Assert.That(PassNeed.QuorumElection.IsMet(trial), Is.EqualTo(electsAgain));
        Assert.That(PassNeed.DeposedLeader.IsMet(trial), Is.False);
    }

    [Test]
    public void Failover_ControllerIsFrozenWithinItsSession_IsNeitherReplacedNorRestarted([Values] bool isKilled)
    {
        var trial = (isKilled ? Healthy().KillBroker(12, 24, 2) : Healthy().Freeze(12, 15, B)).Trial;

        Assert.That(PassNeed.ControllerFailover.IsMet(trial), Is.EqualTo(isKilled));
        Assert.That(PassNeed.BrokerRestart.IsMet(trial), Is.EqualTo(isKilled));
    }

    [Test]
    public void VoterRestart_NodeIsKilled_IsMetOnlyByAVoter([Values] bool isVoter)
    {
        var story = isVoter ? Healthy().KillVoters(12, 24, VoterA) : Healthy().KillBroker(12, 24, 1);

        Assert.That(PassNeed.VoterRestart.IsMet(story.Trial), Is.EqualTo(isVoter));
    }

    [TestCase(Fault.AddBroker, true)]
    [TestCase(Fault.Slow, false)]
    public void Lapse_NobodyFallsBehind_IsMetOnlyByAChangeOfTheMembers(Fault fault, bool isMet) =>
        Assert.That(PassNeed.Lapse.IsMet(Healthy().WithEmptyBroker().Do(20, fault, EmptyBroker).Trial), Is.EqualTo(isMet));

    [TestCase(MemberMode.Follower, false)]
    [TestCase(MemberMode.NotServing, true)]
    [TestCase(MemberMode.Silent, true)]
    public void Lapse_SlowVoterIsSeenAgain_IsMetOnlyIfItDroppedOut(MemberMode mode, bool isMet)
    {
        var story = Healthy().Slow(VoterA, delay: 0.5);
        story.Add(new MemberRole(VoterA, S(24.9), mode, mode == MemberMode.Follower ? 2 : null) { At = S(25) });

        Assert.That(PassNeed.Lapse.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    [TestCase(false, 1, 2, 3)]
    [TestCase(true, 2, 3)]
    public void Lapse_SlowLeaderIsReplaced_IsMetOnlyIfTheIsrShrank(bool isMet, params int[] inSync) =>
        Assert.That(PassNeed.Lapse.IsMet(Healthy().Slow(A, delay: 0.5).Lead(25, 2, inSync).Trial), Is.EqualTo(isMet));

    private static Story LeaderStepsDown()
    {
        var story = Healthy().Slow(VoterB, delay: 2);
        story.Add(new MemberRole(VoterB, S(23.9), MemberMode.NotServing, null) { At = S(24) });
        return story;
    }
}
