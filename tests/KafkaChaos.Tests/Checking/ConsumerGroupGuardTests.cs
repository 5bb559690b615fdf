using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>Whether every consumer took part, and whether the offsets of idle groups survived.</summary>
internal sealed class ConsumerGroupGuardTests
{
    [TestCase("a0", Verdict.Passed)]
    [TestCase("", Verdict.Inconclusive)]
    public void Consumer_HadItsPartition_PassesOnlyIfItReceivedSomething(string received, Verdict verdict) =>
        Assert.That(Activity(new ShortLog().Sent("a0").ReadBy(Group).Received(received)), Is.EqualTo(verdict));

    [TestCase("group", "orders", 2, Verdict.Passed)]
    [TestCase("group", "orders audit", 2, Verdict.Inconclusive)]
    [TestCase("group", "orders audit", 1, Verdict.Passed, Description = "A group may share out each topic by itself.")]
    [TestCase(null, "orders audit", 1, Verdict.Inconclusive)]
    public void Consumer_SecondMemberNeverGotAPartition_IsInconclusiveIfItsTopicsHaveEnough(
        string? group, string topics, int auditPartitions, Verdict verdict)
    {
        var log = new ShortLog().WithTopic("audit", auditPartitions).Sent("a0");
        log.ReadBy(Group with { Group = group, Members = 2, Topics = topics.Split(' ') }).Received("a0");

        Assert.That(Activity(log), Is.EqualTo(verdict));
    }

    [TestCase(1, Verdict.Passed)]
    [TestCase(0, Verdict.Inconclusive)]
    public void Consumer_SecondMemberWasAssignedButGotNoRecord_PassesOnlyWithAPartition(int partitions, Verdict verdict)
    {
        var log = new ShortLog().WithTopic("audit", 2).Sent("a0").ReadBy(Group with { Members = 2 }).Received("a0");
        log.ReadBy(Group with { Name = "others", Group = "other group" }).Received("a0", member: "others.1");
        PartitionReference[] assigned = [new("audit", 0)];
        log.Add(new AssignmentChanged("readers.2", AssignmentChange.Assigned, assigned[..partitions]) { At = S(9.9) });

        Assert.That(Activity(log), Is.EqualTo(verdict));
    }

    [TestCase(true, 5L, Verdict.Passed)]
    [TestCase(true, 4L, Verdict.Failed)]
    [TestCase(true, null, Verdict.Failed)]
    [TestCase(false, null, Verdict.Inconclusive)]
    public void CommittedOffsets_OneOfTwoGroups_DecidesTheVerdict(bool isAnswered, long? offset, Verdict verdict)
    {
        var log = WithCommits(at: 15).Add(new IdleOffsetRead("b", 5) { At = S(51) });
        log.Add(isAnswered ? [new IdleOffsetRead("c", offset) { At = S(51) }] : []);

        Assert.That(CommittedOffsets.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(InternalTopics.Offsets, 15, 3, true)]
    [TestCase(InternalTopics.Offsets, 15, 2, false, Description = "Only the ISR changed.")]
    [TestCase(InternalTopics.Offsets, 47, 3, false, Description = "The coordinator changed before the commit.")]
    [TestCase(InternalTopics.Transactions, 15, 3, false)]
    public void CommittedOffsets_LeaderOfOneInternalPartitionWasAwayForAWhile_AreTestedIfItHeldACommit(
        string topic, double committed, int standIn, bool wereLoaded)
    {
        // Group b is in partition 0 of 2, and group c in partition 1.
        var log = WithCommits(committed).Add(
            new PartitionState(topic, 0, S(9.4), 2, 0, [1, 2, 3], 1) { At = S(9.5) },
            new PartitionState(topic, 1, S(9.4), 1, 0, [1, 2, 3], 1) { At = S(9.5) },
            new PartitionState(topic, 0, S(26.8), standIn, 1, [standIn], 2) { At = S(26.9) },
            new PartitionState(topic, 0, S(45.9), 2, 2, [1, 2, 3], 2) { At = S(46) });

        Assert.That(CommittedOffsets.WereLoaded(log.Trial), Is.EqualTo(wereLoaded));
    }

    private static ShortLog WithCommits(double at) => new ShortLog().Add(
        new IdleOffsetCommitted("b", 5) { At = S(at) },
        new IdleOffsetCommitted("c", 5) { At = S(at) });

    private static Verdict Activity(ShortLog log) => ConsumerActivity.Check(log.Trial).Single().Verdict;
}
