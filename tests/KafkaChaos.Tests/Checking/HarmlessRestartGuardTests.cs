using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>Which pauses in writing the check <c>restarts</c> holds against a restart.</summary>
internal sealed class HarmlessRestartGuardTests
{
    [TestCase(VoterA, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(A, ExpectedResult = Verdict.Passed)]
    public Verdict Restarts_OneNodeIsRestarted_AreTestedOnlyByABroker(string node) =>
        Decide(new StepStory().Cycle(Fault.Restart, 20, 25, node)).Verdict;

    [TestCase(12, 15, ExpectedResult = Verdict.Failed)]
    [TestCase(35, 40, ExpectedResult = Verdict.Failed)]
    [TestCase(12, 40, ExpectedResult = Verdict.Passed)]
    [TestCase(29.5, 40, ExpectedResult = Verdict.Passed)]
    public Verdict Restarts_TwoBrokersAtOnce_AreSparedOnlyByAnotherFaultDuringThePause(double from, double to)
    {
        var story = new StepStory();
        (double At, Action Take)[] steps =
        [
            (20, () => Hasty(story)),
            (from, () => story.Take(from, Fault.Pause, VoterA)),
            (to, () => story.Take(to, Fault.Resume, VoterA)),
        ];
        foreach (var step in steps.OrderBy(step => step.At))
        {
            step.Take();
        }

        return Decide(story).Verdict;
    }

    [TestCase(VoterA, ExpectedResult = Verdict.Failed)]
    [TestCase(VoterA, VoterC, ExpectedResult = Verdict.Passed)]
    public Verdict Restarts_NodesWereKilledBefore_AreSparedOnlyIfTheClusterStillMissesOne(params string[] killed)
    {
        var story = new StepStory().Take(12, Fault.Kill, killed);

        story.Add(new MembersChanged([VoterB, VoterC, A, B, C], [VoterB, VoterC]) { At = S(15) });

        return Decide(Hasty(story)).Verdict;
    }

    [TestCase(25, ExpectedResult = Verdict.Failed)]
    [TestCase(27, ExpectedResult = Verdict.Passed)]
    public Verdict Restarts_ReplicasFallOutOfSyncAfterOne_IsBlamedForTenSeconds(double at)
    {
        var story = new StepStory().Cycle(Fault.Restart, 12, 15, B).Lead(at, 0, 1, 1).Lead(at + 5, 0, 1, 1, 2, 3);

        return Decide(story.Stall(at, at + 5, partition: 0)).Verdict;
    }

    // The partition has enough replicas, but no quorum that could elect its leader.
    [TestCase(30, ExpectedResult = Verdict.Failed)]
    [TestCase(20.5, ExpectedResult = Verdict.Passed)]
    public Verdict Restarts_TakeALeaderAndTheQuorum_FailIfWritingStopsForASecond(double until)
    {
        var story = new StepStory().Cycle(Fault.Restart, 19.5, until - 0.25, B, VoterA, VoterB);

        return Decide(story.StopQuorum(19.5, until).Stall(20, until + 0.001, partition: 1)).Verdict;
    }

    [Test]
    public void Restarts_ProducerWaitsForAnUndoOfAnotherStep_AreNotBlamed()
    {
        var story = new StepStory().Cycle(Fault.Restart, 12, 15, B).Isolate(20, Peers.Clients, A).Take(40, Fault.Heal, A);

        Assert.That(Decide(story.Stall(20, 41, partition: 0)).Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void Restarts_AKillAndAHardRestart_CountOnlyTheRestartUntilItsBrokerIsReady()
    {
        var story = new StepStory().Take(12, Fault.Kill, A).Take(15, Fault.Start, A).Ask(20, Fault.HardRestart, B);
        story.Part(20, Fault.Kill, B).Part(25, Fault.Start, B).Finish(28);
        story.Proof(applied => applied.Fault == Fault.Start ? applied with { Seen = S(28), At = S(28) } : applied);

        var absence = ((RestartsFact)Decide(story)).Absences.Single();

        Assert.That((absence.Node, absence.Until, absence.On.Count), Is.EqualTo((B, S(28), 2)));
    }

    [TestCase(12, 15, ExpectedResult = 5)]
    [TestCase(22, 25, ExpectedResult = 0)]
    [TestCase(33, 35, ExpectedResult = 3)]
    public double Absence_FromTwentyToThirtySeconds_HasItsDistanceToAPause(double from, double to) =>
        new Absence(A, S(20), S(30), []).DistanceTo(new(S(from), S(to))).TotalSeconds;

    [Test]
    public void Restarts_WithoutALoad_HaveNoFinding()
    {
        var story = new StepStory().Cycle(Fault.Restart, 20, 25, A).Edit(scenario => scenario with { Load = null });

        Assert.That(Restarts.Check(story.Expect(new() { RestartsAreHarmless = true }).Trial), Is.Empty);
    }

    [Test]
    public void Restarts_OnlyAnotherStepChangedTheCluster_AreNotTested()
    {
        var story = new StepStory().Ask(20, Fault.Reassign, A).Add(new ReplicaAssignment(Story.Topic, 0, [2, 3]) { At = S(22) });

        Assert.That(Decide(story.Finish(25)).NotTested, Is.True);
    }

    private static StepStory Hasty(StepStory story) => story.Cycle(Fault.Restart, 20, 28, B, C).Stall(20.5, 30);

    private static Fact Decide(StepStory story) =>
        Restarts.Check(story.Expect(new() { RestartsAreHarmless = true }).Trial).Single();
}
