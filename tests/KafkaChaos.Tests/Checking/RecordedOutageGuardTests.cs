using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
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

        return OutagesOf(new StepStory().Edit(scenario => scenario with { Load = load }).Cut(20, [A], VoterA)).Single().Muted;
    }

    [Test]
    public void Cut_WithoutALoad_MutesNoLeader()
    {
        var story = new StepStory().Edit(scenario => scenario with { Load = null }).Cut(20, [A], VoterA);

        Assert.That(OutagesOf(story).Single().Muted, Is.False);
    }

    [Test]
    public void Slowness_LosesEveryPacketOfALink_IsASilentOutage()
    {
        var story = new StepStory().Take(20, Fault.Slow, VoterA);

        story.Change<FaultRequested>(request => request with { Others = [VoterB] });

        Assert.That(OutagesOf(story).Single().Silent, Is.True);
    }

    [TestCase(true, new[] { 1, 2, 3 }, ExpectedResult = 0)]
    [TestCase(true, new[] { 2, 1, 3 }, ExpectedResult = 1)]
    [TestCase(false, new[] { 2, 1, 3 }, ExpectedResult = 0)]
    public int Assignment_IsRecordedAgain_IsAnOutageOnlyIfSomebodyElseChangedIt(bool isWatched, int[] replicas)
    {
        var story = isWatched ? new StepStory().Watched() : new();

        return OutagesOf(story.Add(new ReplicaAssignment(Story.Topic, 0, replicas) { At = S(20) })).Count;
    }

    [TestCase(true, ExpectedResult = 25)]
    [TestCase(false, ExpectedResult = 15)]
    public double Kill_BrokerIsStartedBeforeItsQuorum_LastsUntilAnUndoAfterWhichNodesGetReady(bool isUnready)
    {
        var story = new StepStory().Take(12, Fault.Slow, C).With(new FaultOptions.Slowness(null, S(0.001), null, null, null));
        story.Take(15, Fault.Kill, A, VoterA, VoterB, VoterC);
        story.Add(new StartDeferred(A, "") { At = S(20) });
        story.Take(20, Fault.Start, A).Proof(applied => applied with { Unready = true });
        story.Take(25, Fault.Heal, C);
        string[] early = isUnready ? [VoterA] : [VoterA, VoterB];
        story.Take(30, Fault.Start, early).Proof(applied => applied with { Unready = isUnready ? true : null });
        if (isUnready)
        {
            story.Add(new StartDeferred(VoterA, "") { At = S(30) });
        }

        return OutagesOf(story.Take(40, Fault.Start, VoterC))[0].Lasts.TotalSeconds;
    }

    [TestCase(true, ExpectedResult = 1)]
    [TestCase(false, ExpectedResult = 20)]
    public double Reassignment_NoStepWaitsForIt_LastsUntilTheNextOneIsDone(bool waits)
    {
        var story = new StepStory().Ask(20, Fault.Reassign, A).With(new FaultOptions.Reassignment([], 1000, waits)).Finish(21);

        story.Ask(25, Fault.RemoveVoter, VoterA).Finish(30).Ask(35, Fault.Reassign, A).Finish(40);

        return OutagesOf(story)[0].Lasts.TotalSeconds;
    }

    [TestCase(3, ExpectedResult = 1)]
    [TestCase(1, ExpectedResult = 0)]
    public int Stall_OfAVoter_HasTheLimitsOfAFailoverOnlyIfOthersCanTakeOver(int voters)
    {
        var story = new StepStory().Layout(topology =>
            topology with { Nodes = [.. topology.Brokers, .. topology.Ensemble.Take(voters)] });

        return OutagesOf(story.Take(20, Fault.StallDisk, VoterA)).Count;
    }

    private static List<Outage> OutagesOf(StepStory story)
    {
        var (scenario, history) = (story.Story.Scenario, story.Story.History);
        return RecordedOutages.Of(scenario, new(scenario.Topology, history), history);
    }
}
