using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What <c>false-health</c> and <c>stale-leader</c> must have seen, and whom they blame.</summary>
internal sealed class HealthProofTests
{
    [TestCase(true, false, ExpectedResult = Verdict.Passed)]
    [TestCase(false, true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict FalseHealth_WithoutAnOutage_PassesOnlyIfSomethingWasPolled(bool hasRoles, bool hasPartitions)
    {
        var story = Limited();
        story.Remove<MemberRole>(_ => !hasRoles);
        story.Remove<PartitionState>(_ => !hasPartitions);
        return FalseHealth.Check(story.Trial).Single().Verdict;
    }

    [Test]
    public void FalseHealth_RunEndsBeforeTheLoad_IsInconclusive()
    {
        var story = Limited();
        story.Keep([.. story.Events.Where(early => early.At < S(10)), new RunEnded(RunEnd.Cancelled, null) { At = S(10) }]);

        Assert.That(FalseHealth.Check(story.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase(true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict StaleLeader_WithoutAClaim_PassesOnlyIfEpochsWereSeen(bool hasEpochs)
    {
        var story = Limited();
        story.Change<MemberRole>(_ => !hasEpochs, role => role with { Epoch = null });
        return StaleLeader.Check(story.Trial).Single().Verdict;
    }

    [TestCase(30, ExpectedResult = 0)]
    [TestCase(30.5, ExpectedResult = 1)]
    public int StaleClaim_OfALeaderThatReturns_NeedsTwoPolls(double lastClaim)
    {
        var story = new Story();
        story.Add(new MemberRole("zookeeper-b-1", S(29.9), MemberMode.Leader, 1) { At = S(30.05) });
        story.Add(new MemberRole("zookeeper-b-1", S(lastClaim), MemberMode.NotServing, null) { At = S(lastClaim + 0.1) });
        return StaleClaim.All(story.Trial).Count;
    }

    private static Story Limited()
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Expect = new() { FalseHealthAtMost = S(5), StaleLeaderAtMost = S(5) } };
        return story;
    }
}
