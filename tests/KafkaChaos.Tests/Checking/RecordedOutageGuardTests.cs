using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>Time limits follow from the recorded outages, so one that is too long or too bad would excuse a stall.</summary>
internal sealed class RecordedOutageGuardTests
{
    [TestCase(null, null, ExpectedResult = false)]
    [TestCase("a", null, ExpectedResult = true)]
    [TestCase(null, "a", ExpectedResult = true)]
    public bool Cut_LeavesEveryPartitionWritable_MutesLeadersOnlyForAClientInAZone(string? producerZone, string? consumerZone)
    {
        var (producer, consumer) = (new ProducerLoad(6, Acks.All, true, 100), new ConsumerLoad("reader", [], null, 1, false));
        var load = new Load(
            [producer, producer with { Name = "placed", Program = new(null) { Zone = producerZone } }],
            [consumer, consumer with { Name = "near", Program = new(null) { Zone = consumerZone } }]);

        return new StepStory().Edit(scenario => scenario with { Load = load }).Cut(20, [A], VoterA).Outages().Single().Muted;
    }

    [Test]
    public void Cut_WithoutALoad_MutesNoLeader()
    {
        var story = new StepStory().Edit(scenario => scenario with { Load = null }).Cut(20, [A], VoterA);

        Assert.That(story.Outages().Single().Muted, Is.False);
    }

    [Test]
    public void Slowness_LosesEveryPacketOfALink_IsASilentOutage()
    {
        var story = new StepStory().Take(20, Fault.Slow, VoterA);

        story.Change<FaultRequested>(request => request with { Others = [VoterB] });

        Assert.That(story.Outages().Single().Silent, Is.True);
    }

    [TestCase(true, new[] { 1, 2, 3 }, ExpectedResult = 0)]
    [TestCase(true, new[] { 2, 1, 3 }, ExpectedResult = 1)]
    [TestCase(false, new[] { 2, 1, 3 }, ExpectedResult = 0)]
    public int Assignment_IsRecordedAgain_IsAnOutageOnlyIfSomebodyElseChangedIt(bool isWatched, int[] replicas)
    {
        var story = isWatched ? new StepStory().Watched() : new();

        return story.Add(new ReplicaAssignment(Story.Topic, 0, replicas) { At = S(20) }).Outages().Count;
    }

    [TestCase(true, ExpectedResult = 25)]
    [TestCase(false, ExpectedResult = 15)]
    public double Kill_BrokerIsStartedBeforeItsQuorum_LastsUntilAnUndoAfterWhichNodesGetReady(bool isUnready)
    {
        var story = new StepStory().Take(12, Fault.Slow, C).With(new FaultOptions.Slowness(null, S(0.001), null, null, null));
        story.Take(15, Fault.Kill, A).Take(16, Fault.Kill, B, VoterA, VoterB, VoterC);
        story.Add(new StartDeferred(A, "") { At = S(20) });
        story.Take(20, Fault.Start, A).Proof(applied => applied with { Unready = true }).Take(25, Fault.Heal, C);
        string[] early = isUnready ? [B, VoterA] : [B, VoterA, VoterB];
        story.Take(30, Fault.Start, early);
        story.Proof(applied => applied with { Unready = isUnready || applied.Node == B ? true : null });

        return story.Take(40, Fault.Start, VoterC).Outages()[0].Lasts.TotalSeconds;
    }

    [TestCase(true, ExpectedResult = 1)]
    [TestCase(false, ExpectedResult = 20)]
    public double Reassignment_NoStepWaitsForIt_LastsUntilTheNextOneIsDone(bool waits)
    {
        var story = new StepStory().Ask(20, Fault.Reassign, A).With(new FaultOptions.Reassignment([], 1000, waits)).Finish(21);

        story.Ask(25, Fault.RemoveVoter, VoterA).Finish(30).Ask(35, Fault.Reassign, A).Finish(40);

        return story.Outages()[0].Lasts.TotalSeconds;
    }

    [TestCase(3, ExpectedResult = 1)]
    [TestCase(1, ExpectedResult = 0)]
    public int Stall_OfAVoter_HasTheLimitsOfAFailoverOnlyIfOthersCanTakeOver(int voters)
    {
        var story = new StepStory().Layout(topology =>
            topology with { Nodes = [.. topology.Brokers, .. topology.Ensemble.Take(voters)] });

        return story.Take(20, Fault.StallDisk, VoterA).Outages().Count;
    }

    [TestCase(VoterB, ExpectedResult = false)]
    [TestCase(B, ExpectedResult = true)]
    public bool Cut_OfAVoter_CanDropFollowersOnlyWithABrokerAtTheOtherEnd(string other) =>
        new StepStory().Cut(20, [VoterA], other).Outages().Single().CutsFollowers;

    [Test]
    public void Kill_OtherFaultsOnItsNodesEndSooner_LastsUntilItsOwnUndo()
    {
        var story = new StepStory().Take(11, Fault.Pause, A).Take(12, Fault.Resume, A).Take(15, Fault.SlowDisk, A);

        story.Take(20, Fault.Kill, A).Isolate(22, Peers.Clients, A).Take(24, Fault.Heal, A).Take(25, Fault.ReleaseDisk, A);

        var kill = story.Take(40, Fault.Start, A).Outages().Single(outage => outage.Began == S(20));
        Assert.That(kill.Lasts, Is.EqualTo(S(20)));
    }

    [TestCase(false, false, ExpectedResult = false)]
    [TestCase(true, false, ExpectedResult = true)]
    [TestCase(false, true, ExpectedResult = true)]
    public bool Kill_ClusterMayChange_KeepsTheLayoutThatItFound(bool hasSpare, bool isReassigned)
    {
        var story = new StepStory().Take(20, Fault.Kill, A);
        if (hasSpare)
        {
            var spare = new Node("kafka-a-2", NodeKind.Kafka, 4, "a") { IsSpare = true };
            story.Layout(topology => topology with { Nodes = [.. topology.Nodes, spare] });
        }

        story.Add(new ReplicaAssignment(Story.Topic, 0, isReassigned ? [2, 3] : [1, 2, 3]) { At = S(30) });

        return story.Outages()[0].Layout is not null;
    }

    [Test]
    public void Kill_AfterAVoterWasRemoved_HasTheLayoutWithoutIt()
    {
        var story = new StepStory().Ask(12, Fault.RemoveVoter, VoterA).Finish(15);

        story.Add(new MembersChanged([VoterB, VoterC, A, B, C], [VoterB, VoterC]) { At = S(14) }).Take(20, Fault.Kill, VoterB);

        Assert.That(story.Outages()[^1].Layout?.Topology.Members.Count(), Is.EqualTo(2));
    }
}
