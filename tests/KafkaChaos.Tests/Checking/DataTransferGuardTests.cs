using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;


/// <summary>The time and size of a catch-up. Broker b loads its logs at 43 s, and is in the ISR again at 46 s.</summary>
internal sealed class DataTransferGuardTests
{
    [Test]
    public void CatchUp_BrokerNeverJoinsTheIsr_IsNotReported()
    {
        var story = Restarted(new ShortLog());
        story.Remove<PartitionState>(state => state.At > S(40));

        Assert.That(CatchUps(story), Is.Empty);
    }

    [TestCase(45, 0)]
    [TestCase(47, 1)]
    public void CatchUp_BrokerExitsAgain_IsReportedOnlyIfItHadJoined(double exit, int reported)
    {
        var story = Restarted(new ShortLog());
        story.Add(new NodeProcess(FaultStory.B, ProcessChange.Exited, "exit code 1") { At = S(exit) });

        Assert.That(CatchUps(story), Has.Count.EqualTo(reported));
    }

    [Test]
    public void CatchUp_PartitionHasNoLeaderAtFirst_CountsFromTheElection()
    {
        var story = Restarted(new ShortLog()).Lead(42, leader: -1, [1]).Lead(44, leader: -1, [1]).Lead(45, leader: 1, [1]);

        Assert.That(CatchUps(story).Single().Span, Is.EqualTo(new Span(S(45), S(46))));
    }

    [TestCase(2)]
    [TestCase(-1)]
    public void CatchUp_BrokerIsTheLastOfALeaderlessIsr_HasNoRate(int nextLeader)
    {
        var story = Restarted(new ShortLog());
        story.Remove<PartitionState>(state => state.At > S(40));
        story.Lead(30, leader: -1, [2]).Lead(44, nextLeader, [2]);

        var catchUp = CatchUps(story).Single();

        Assert.That((catchUp.Span.Length, catchUp.Rate), Is.EqualTo((TimeSpan.Zero, (double?)null)));
    }

    [Test]
    public void CatchUp_ProducersWriteRecordsOfDifferentSizes_CountsEachWithItsOwn()
    {
        var log = new ShortLog(ShortLog.Producer("a"), ShortLog.Producer("b") with { RecordBytes = 500 });

        var story = Restarted(log.WithTopic("audit", 1).Sent("a0@20 a1@21 a2@22 b0@23"));
        story.Add(story.Sent(0, 0) with { Topic = "audit" });

        Assert.That(CatchUps(story).Single().Bytes, Is.EqualTo((20 << 20) + (3 * 100) + 500));
    }

    [Test]
    public void CatchUp_AnotherNodeExitsMeanwhile_IsReported()
    {
        var story = Restarted(new ShortLog());
        story.Add(new NodeProcess("zookeeper-a-1", ProcessChange.Exited, "exit code 1") { At = S(45) });

        Assert.That(CatchUps(story), Has.Count.EqualTo(1));
    }

    [Test]
    public void CatchUp_BrokerHasNoReplicaUntilLater_IsAReassignmentInstead()
    {
        var story = Restarted(new ShortLog());
        story.Change<ReplicaAssignment>(_ => true, assignment => assignment with { Replicas = [1, 3] });
        story.Add(new ReplicaAssignment(Story.Topic, 0, [1, 3, 2]) { At = S(45) });

        var fact = DataRecovery.Check(story.Trial).Single();

        Assert.That(fact.CatchUps, Is.Empty);
        Assert.That(fact.Reassignments, Is.EqualTo([new DataTransfer(FaultStory.B, new(S(45), S(46)), 20 << 20)]));
    }

    [Test]
    public void Reassignments_TwoStepsAddReplicasToOneBroker_AreReportedByStep()
    {
        var story = FaultStory.Quiet().Do(20, Fault.Reassign, FaultStory.B).Do(30, Fault.Reassign, FaultStory.B);
        story.Do(32, Fault.Kill, "zookeeper-a-1");
        story.Add(new TopicPrefilled(Story.Topic, S(9.5), 20, 1 << 20) { At = S(9.9) });
        story.Change<ReplicaAssignment>(_ => true, assignment => assignment with { Replicas = [1, 3] });
        foreach (var (partition, at) in new[] { (0, 21), (1, 31), (2, 33) })
        {
            story.Add(new ReplicaAssignment(Story.Topic, partition, [1, 3, 2]) { At = S(at) });
            story.Lead(at + 1, leader: 1, [1, 2, 3], partition);
        }

        var spans = DataRecovery.Check(story.Trial).Single().Reassignments.Select(copy => copy.Span);

        Assert.That(spans, Is.EqualTo([new Span(S(21), S(22)), new(S(31), S(34))]));
    }

    [Test]
    public void Exposure_OnlyAVoterIsDown_LastsUntilItStartsAgain()
    {
        var story = FaultStory.Quiet().Do(20, Fault.Kill, "zookeeper-a-1").Do(30, Fault.Start, "zookeeper-a-1");

        Assert.That(new SecondLoss(story.Trial).Exposure(new(S(10), S(50))), Is.EqualTo(S(10)));
    }

    [TestCase(20, false, Verdict.Passed, 0)]
    [TestCase(19, false, Verdict.Failed, 1)]
    [TestCase(20, true, Verdict.Inconclusive, 0)]
    public void Prefill_OneOfTwoPartitionsIsShortOrUnread_DecidesTheVerdict(
        long found, bool isUnread, Verdict verdict, int damaged)
    {
        var story = new Story(partitions: 2);
        story.Add(new TopicPrefilled(Story.Topic, S(9.5), 20, 1 << 20) { At = S(9.9) });
        story.Change<ReadEnded>(_ => true, end => end with { Prefilled = end.Partition == 0 ? 20 : found });
        story.Remove<ReadEnded>(end => isUnread && end.Partition == 1);

        var fact = PrefillCheck.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.Damaged.Count()), Is.EqualTo((verdict, damaged)));
    }

    /// <summary>The partition was prefilled with 20 MiB, of which the broker has nothing left.</summary>
    private static Story Restarted(ShortLog log) => log.Add(
        new TopicPrefilled(Story.Topic, S(9.5), 20, 1 << 20) { At = S(9.9) },
        new LogsLoaded(FaultStory.B, S(41), Recovered: false, []) { At = S(43) }).Story;

    private static IReadOnlyList<DataTransfer> CatchUps(Story story) => DataRecovery.Check(story.Trial).Single().CatchUps;
}
