using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the check <c>restarts</c> needs to see of a cluster that its team changes.</summary>
/// <remarks>The team restarts kafka-b-1 from 20 s to 44 s.</remarks>
internal sealed class WatchedRestartGuardTests
{
    [TestCase(44, ExpectedResult = Verdict.Passed)]
    [TestCase(30, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Restarts_PollsEndEarly_MustHaveSeenTheLastBrokerReturn(double lastPoll)
    {
        var story = WatchedStory.Of();
        WatchedStory.Restart(story, C, 12, 15);
        story.Remove<ObserverLooked>(poll => poll.At > S(lastPoll));
        story.Change<ObserverEnded>(ended => ended.Observer == Observers.Clients, ended => ended with { Last = S(lastPoll) });

        return Decide(story).Verdict;
    }

    [Test]
    public void Restarts_ReplicasOfAPartitionAreUnknown_IsInconclusive()
    {
        var story = WatchedStory.Of();
        story.Remove<ReplicaAssignment>(assignment => assignment.Partition == 2);

        Assert.That(Decide(story).Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    // Writing pauses from 19.5 s to 27 s.
    [TestCase(12, 15, ExpectedResult = Verdict.Passed)]
    [TestCase(30, 35, ExpectedResult = Verdict.Passed)]
    [TestCase(22, 22.5, ExpectedResult = Verdict.Passed)]
    [TestCase(22, 23, ExpectedResult = Verdict.Failed)]
    public Verdict Restarts_ASecondBrokerIsAway_FailOnlyForASecondOfThePause(double from, double to)
    {
        var story = WatchedStory.Of();
        WatchedStory.Restart(story, C, from, to);

        var fact = Decide(story);

        Assert.That((fact.LongestPause?.From, fact.AtLongestPause?.Node), Is.EqualTo((S(20.001), B)));
        return fact.Verdict;
    }

    [TestCase(true, null, ExpectedResult = 1)]
    [TestCase(true, 48, ExpectedResult = 2)]
    [TestCase(false, null, ExpectedResult = 2)]
    public int Restarts_ABrokerLeaves_CountItUnlessItWasDrainedAndStaysAway(bool isDrained, int? back)
    {
        var story = WatchedStory.Of();
        WatchedStory.Restart(story, C, 47, back);
        if (isDrained)
        {
            story.Add(new BrokerDrained(C) { At = S(49) });
        }

        var fact = Decide(story);

        Assert.That(fact.Changes?.Retired, Is.EqualTo(isDrained ? new[] { C } : null));
        return fact.Restarted.Count;
    }

    [TestCase(true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Restarts_NoneButANewBrokerIsSeen_PassIfItRegistered(bool registers) =>
        Restarts.Check(new StepStory().Watched().Register(20, 4, registers ? 1 : null).Trial).Single().Verdict;

    [Test]
    public void Changes_OwnAndTeamTopicsAreReassigned_AddsThemUpByTheLastPoll()
    {
        var story = WatchedStory.Of();
        story.Add(story.Of<TopicsWatched>().Single() with { At = S(51.95), Reassigned = 5 });
        story.Add(new ReplicaAssignment(Story.Topic, 0, [1, 2, 3, 4]) { At = S(48) });

        var changes = WatchedChanges.Of(story.Trial)!;

        Assert.That((changes.Reassigned, changes.StillCopying), Is.EqualTo((6, 1)));
    }

    [Test]
    public void Changes_OnlyOnePartitionIsStillCopied_AreSeen()
    {
        var story = new StepStory().Watched().Add(new ReplicaAssignment(Story.Topic, 0, [1, 2, 3, 4]) { At = S(48) });

        Assert.That(Restarts.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Passed));
    }

    private static RestartsFact Decide(Story story) => (RestartsFact)Restarts.Check(story.Trial).Single();
}
