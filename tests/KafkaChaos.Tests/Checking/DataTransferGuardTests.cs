using KafkaChaos.Checking;
using KafkaChaos.Histories;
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

        var story = Restarted(log.Sent("a0@20 a1@21 a2@22 b0@23"));

        Assert.That(CatchUps(story).Single().Bytes, Is.EqualTo((20 << 20) + (3 * 100) + 500));
    }

    /// <summary>The partition was prefilled with 20 MiB, of which the broker has nothing left.</summary>
    private static Story Restarted(ShortLog log) => log.Add(
        new TopicPrefilled(Story.Topic, S(9.5), 20, 1 << 20) { At = S(9.9) },
        new LogsLoaded(FaultStory.B, S(41), Recovered: false, []) { At = S(43) }).Story;

    private static IReadOnlyList<DataTransfer> CatchUps(Story story) => DataRecovery.Check(story.Trial).Single().CatchUps;
}
