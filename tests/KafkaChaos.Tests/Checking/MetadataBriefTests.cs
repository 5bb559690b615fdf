using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What a summary gets from the checks on the quorum, the leaders and the recovery.</summary>
internal sealed class MetadataBriefTests
{
    [TestCase("quorum", "The quorum accepted no write for 0.6 s. You allow 0.2 s.", 20.03, 20.62)]
    [TestCase("quorum-windows", "The quorum accepted no write for 0.7 s. You allow 0.2 s.", 19.92, 20.62)]
    [TestCase("controller", "The cluster had no controller for 6.7 s. You allow 3 s.", 20.05, 26.7)]
    [TestCase("leaders", "orders/1 had no leader for 6.9 s. You allow 3 s.", 20.05, 26.9)]
    [TestCase("recovery", "The cluster took 6 s to recover. You allow 2 s.", 40, 46)]
    public void Brief_StatedLimitMissed_HasTheTimeAndTheLimit(string check, string brief, double from, double to)
    {
        var story = Expecting(new Story(), new(QuorumElectedWithin: S(0.2), LeadersElectedWithin: S(3), RecoveredWithin: S(2)));

        var finding = story.Find(check);

        Assert.That((finding.Verdict, finding.Brief, finding.Fact!.IsLimitStated), Is.EqualTo((Verdict.Failed, brief, true)));
        Assert.That(finding.Fact.When?.From, Is.EqualTo(S(from)).Within(S(0.001)));
        Assert.That(finding.Fact.When?.To, Is.EqualTo(S(to)).Within(S(0.001)));
    }

    [TestCase("leaders", "10 partitions never got a new leader.")]
    [TestCase("recovery", "30 partitions had not recovered 12.1 s after the last undo. You allow 12 s.")]
    public void Brief_ManyPartitions_CountsThem(string check, string brief)
    {
        var story = new Story(partitions: 30);
        story.Remove<PartitionState>(state => state.At > S(20));

        Assert.That(story.Find(check).Brief, Is.EqualTo(brief));
    }

    [Test]
    public void Brief_QuorumLostAgainstThePlan_NamesTheFaultWithoutItsTime()
    {
        var story = new Story();
        story.Change<QuorumWrite>(
            write => write.Invoked > S(20) && write.Invoked < S(41), write => write with { Outcome = Outcome.Unknown });

        var finding = story.Find("quorum");

        const string Brief = "The quorum did not survive the kill of kafka-b-1 and zookeeper-b-1: it accepted no write for 21.1 s.";
        Assert.That((finding.Brief, finding.Fact!.IsLimitStated), Is.EqualTo((Brief, false)));
    }

    [Test]
    public void Brief_LastReadLacksWrites_CountsThem()
    {
        var story = new Story();
        story.Change<QuorumRead>(_ => true, read => read with { Sequence = read.Sequence - 3, Version = read.Version - 3 });

        Assert.That(story.Find("znode-loss").Brief, Is.EqualTo("ZooKeeper lost 3 of 364 acknowledged writes."));
    }

    [Test]
    public void Statement_TwoPartitionsFailedOver_SaysBoth() =>
        Assert.That(new Story(partitions: 6).Find("leaders").Statement, Does.StartWith("Both partitions that lost the leader"));

    private static Story Expecting(Story story, Expectations expect)
    {
        story.Scenario = story.Scenario with { Expect = expect };
        return story;
    }
}
