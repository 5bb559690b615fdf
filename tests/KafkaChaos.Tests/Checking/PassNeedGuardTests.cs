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
    public void VoterRestart_NodesAreKilled_IsMetOnlyByAVoter([Values] bool isVoter)
    {
        var story = (isVoter ? Healthy().KillVoters(11, 12, VoterA) : Healthy()).KillBroker(20, 32, 1);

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

    [Test]
    public void Lapse_BrokerIsAddedBesideASlowOne_IsMet()
    {
        var story = Healthy().WithEmptyBroker().Slow(A, delay: 0.1).Do(20, Fault.AddBroker, EmptyBroker);

        Assert.That(PassNeed.Lapse.IsMet(story.Trial));
    }

    [Test]
    public void Lapse_VoterDidNotServeDuringTheLaunch_IsNotMet()
    {
        var story = Healthy().Slow(VoterA, delay: 0.5);
        story.Add(new MemberRole(VoterA, S(2.9), MemberMode.NotServing, null) { At = S(3) });

        Assert.That(PassNeed.Lapse.IsMet(story.Trial), Is.False);
    }

    [Test]
    public void Lapse_SlowBrokerIsSeenAgain_IsMetOnlyIfItLostItsRegistration([Values] bool isRegistered)
    {
        var story = Healthy().WithEmptyBroker().Slow(EmptyBroker, delay: 0.5);
        story.Add(new BrokerRegistration(4, S(29.9), isRegistered, isRegistered ? 104 : null) { At = S(30) });

        Assert.That(PassNeed.Lapse.IsMet(story.Trial), Is.EqualTo(!isRegistered));
    }

    [Test]
    public void Lapse_NodeIsBackBeforeAnyPollMissesIt_IsMetByItsExitOrItsRestart()
    {
        var launched = Healthy().Do(20, Fault.PowerOff, A).Do(21, Fault.PowerOn, A);
        launched.Add(new NodeProcess(A, ProcessChange.Exited, "process gone") { At = S(20.01) });
        var watched = WatchedStory.Of();
        watched.Remove<PartitionState>(state => state.At > S(20));
        watched.Remove<BrokerRegistration>(seen => seen.At > S(20));

        Assert.That((PassNeed.Lapse.IsMet(launched.Trial), PassNeed.Lapse.IsMet(watched.Trial)), Is.EqualTo((true, true)));
    }

    // Without two of its three brokers, the topic would have stopped if the undo had come later.
    [TestCase(true, A)]
    [TestCase(false, A, C)]
    public void LastingFault_FollowsAShortOne_IsMetUnlessThatWasSparedAnOutage(bool isMet, params string[] frozen)
    {
        var story = Healthy().Freeze(20.05, 20.45, frozen).Freeze(30, 33, VoterA);

        Assert.That(PassNeed.LastingFault.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    [Test]
    public void LastingFault_EndsByItselfBetweenTwoRecords_IsMet() =>
        Assert.That(PassNeed.LastingFault.IsMet(Healthy().Cycle(Fault.Restart, 20.1, 20.2, 20.4, VoterA).Trial));

    [TestCase(VoterB, true)]
    [TestCase(VoterA, false)]
    public void Election_VoterIsFrozenAndNobodyIsElected_IsTestedOnlyIfItLed(string voter, bool isMet) =>
        Assert.That(PassNeed.QuorumElection.IsMet(Healthy().Freeze(20, 21, voter).Trial), Is.EqualTo(isMet));

    [Test]
    public void Election_BeforeTheLoad_TestsNothing()
    {
        var story = Healthy().ElectVoter(3, VoterA, 1);
        story.Change<MemberRole>(role => role.At == S(5), role => role with { Epoch = 2 });

        Assert.That(PassNeed.QuorumElection.IsMet(story.Trial), Is.False);
    }

    // The successor is seen at 25 s, and Docker may report an exit a little later than the polls see its effect.
    [TestCase(VoterB, 24.5, false)]
    [TestCase(VoterB, 25.05, false)]
    [TestCase(VoterB, 30, true)]
    [TestCase(VoterA, 20, true)]
    public void DeposedLeader_VoterIsKilled_IsMetIfTheOldLeaderLivedToSeeItsSuccessor(string killed, double at, bool isMet)
    {
        var story = LeaderStepsDown().ElectVoter(25, VoterC, 2).KillVoters(at, at + 2, killed);

        Assert.That(PassNeed.DeposedLeader.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    [Test]
    public void DeposedLeader_StillClaimsToLeadJustBeforeItsKill_IsMet()
    {
        var story = Healthy().Slow(VoterB, delay: 2).ElectVoter(25, VoterC, 2).KillVoters(25.15, 30, VoterB);

        Assert.That(PassNeed.DeposedLeader.IsMet(story.Trial));
    }

    [TestCase(Fault.AddVoter, true)]
    [TestCase(Fault.Slow, false)]
    public void NewVoter_StepOnAVoter_IsMetOnlyIfItAddsOne(Fault fault, bool isMet) =>
        Assert.That(PassNeed.NewVoter.IsMet(Healthy().Do(20, fault, VoterA).Trial), Is.EqualTo(isMet));

    [Test]
    public void Contention_LockLoadRuns_NeedsASessionThatLost([Values] bool hasLoser)
    {
        var story = Healthy().CompeteForLocks();
        story.Remove<LockOperation>(operation => !hasLoser && operation.Session == "0xb");

        Assert.That(PassNeed.Contention.IsMet(story.Trial), Is.EqualTo(hasLoser));
    }

    [Test]
    public void LeaderFailover_PreferredElectionComesFirst_TimesNoFailover([Values] bool isPreempted)
    {
        var story = Healthy().WithEmptyBroker().Lead(11, 4, [1, 2, 4]).Do(20, Fault.Kill, EmptyBroker);
        story.Change<ReplicaAssignment>(replicas => replicas.Partition == 0, _ => new(Story.Topic, 0, [1, 2, 4]) { At = S(9.4) });
        story.Add(new BrokerRegistration(4, S(26.4), false, null) { At = S(26.5) });
        if (isPreempted)
        {
            story.Do(22, Fault.ElectLeaders, A).Lead(22.1, 1, [1, 2, 4]);
            story.Add(new LeadersElected(1, S(22), 1, 0) { At = S(22.2) });
        }

        Assert.That(PassNeed.LeaderFailover.IsMet(story.Lead(27, 1, [1, 2]).Trial), Is.EqualTo(!isPreempted));
    }

    [TestCase(Fault.Pause, Fault.Resume, 10, true)]
    [TestCase(Fault.Pause, Fault.Resume, 3, false)]
    [TestCase(Fault.FillDisk, Fault.Empty, 10, true)]
    [TestCase(Fault.Kill, Fault.Start, 10, false)]
    public void FalseHealth_NobodyWaits_NeedsARunningNodeHeldUpBeyondTheLimit(Fault fault, Fault undo, double seconds, bool isMet)
    {
        var story = Healthy().Freeze(12, 13, VoterC).Do(20, fault, VoterA).Do(20 + seconds, undo, VoterA);
        story.Expecting(new() { FalseHealthAtMost = S(5) });

        Assert.That(PassNeed.ChanceOfFalseHealth.IsMet(story.Trial), Is.EqualTo(isMet));
    }

    [Test]
    public void FalseHealth_ClientsWaitWithoutAFault_IsTestedOnlyByAWriter([Values] bool isWriter)
    {
        var story = isWriter ? Healthy().HoldRecords(20, 25) : Healthy().Consume();

        Assert.That(PassNeed.ChanceOfFalseHealth.IsMet(story.Trial), Is.EqualTo(isWriter));
    }

    private static Story LeaderStepsDown()
    {
        var story = Healthy().Slow(VoterB, delay: 2);
        story.Add(new MemberRole(VoterB, S(23.9), MemberMode.NotServing, null) { At = S(24) });
        return story;
    }
}
