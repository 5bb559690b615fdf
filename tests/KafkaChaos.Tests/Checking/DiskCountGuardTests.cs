using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The second count of a partition in which a0 and a1 were acknowledged, by the disks that were read.</summary>
internal sealed class DiskCountGuardTests
{
    private const bool Has = true;
    private const bool Lacks = false;

    // Broker a leads, and null is a disk that was not read.
    [TestCase(Lacks, Lacks, Lacks, 1, 0, 0)]
    [TestCase(Lacks, Has, null, 0, 1, 0)]
    [TestCase(Lacks, Lacks, null, 0, 0, 1)]
    [TestCase(null, Has, Lacks, 0, 1, 0)]
    [TestCase(null, Has, Has, 0, 0, 1, Description = "The leader may have it too, and then the final read is wrong.")]
    public void LostRecord_SomeDisksWereRead_IsConfirmedOnlyIfTheyTell(
        bool? a, bool? b, bool? c, long onNone, long onSome, long unknown)
    {
        var fact = Check(WithDisks("a0", a, b, c));

        Assert.That((fact.Tally!.OnNone, fact.Tally.OnSome, fact.Tally.Unknown), Is.EqualTo((onNone, onSome, unknown)));
        Assert.That(fact.Verdict, Is.EqualTo(unknown == 0 ? Verdict.Passed : Verdict.Inconclusive));
    }

    [TestCase(Lacks, 1)]
    [TestCase(Has, 0)]
    [TestCase(null, 0)]
    public void FoundRecord_NotOnTheLeadersDisk_IsOnNoneOnlyIfAllWereReadAndLackIt(bool? c, long onNone)
    {
        var fact = Check(WithDisks("a0 a1", Lacks, Lacks, c));

        Assert.That((fact.Verdict, fact.Tally!.Claimed, fact.Tally.ClaimedOnNone), Is.EqualTo((Verdict.Inconclusive, 1L, onNone)));
    }

    [TestCase("a0 a1", Has, Verdict.Passed, 0, 0)]
    [TestCase("a0 a1", Lacks, Verdict.Inconclusive, 1, 0)]
    [TestCase("a0", Has, Verdict.Inconclusive, 0, 1)]
    [TestCase("a0", Lacks, Verdict.Passed, 0, 0)]
    public void Record_NobodyLeadsButAllDisksAgree_IsHeldAgainstThem(
        string found, bool all, Verdict verdict, long claimed, long unread)
    {
        var log = WithDisks(found, all, all, all);
        log.Story.Lead(51.2, leader: -1, [1]);

        var fact = Check(log);

        Assert.That((fact.Verdict, fact.Tally!.Claimed, fact.Tally.Unread), Is.EqualTo((verdict, claimed, unread)));
    }

    [Test]
    public void Record_InAPartitionThatTheScenarioDoesNotName_IsComparedWithTheDiskThatWasRead()
    {
        var log = new ShortLog().Sent("a0", partition: 7).Add(
            new ReadRecord(Story.Topic, 7, 0, "a.1", 0) { At = S(50.2) },
            new ReadEnded(Story.Topic, 7, S(50.15), 0, 1, 1) { At = S(51), EndAfter = 1 },
            Disk(FaultStory.A, new SequenceSpan("a.1", 0, 0)) with { Partition = 7 });

        Assert.That(Check(log).Tally!.Agreed, Is.EqualTo(1));
    }

    [TestCase(9, true)]
    [TestCase(10, false)]
    public void Spans_OneWithinAnother_HoldAllOfTheLongerOne(long sequence, bool holds)
    {
        var spans = new ReplicaSpans(Disk(FaultStory.A, new("a.1", 0, 9), new("a.1", 3, 4)));

        Assert.That(spans.Holds("a.1", sequence), Is.EqualTo(holds));
    }

    [Test]
    public void Contradictions_MoreThanAFindingShows_AreAllCountedButNotAllKept()
    {
        var story = new Story(partitions: 1);
        story.Add(Disk(FaultStory.A));

        var tally = LostOnDisk.Check(story.Trial).Single().Tally!;

        Assert.That((tally.Claimed, tally.Contradicted.Count), Is.EqualTo((74L, Finding.MostEvidence)));
    }

    /// <summary>Every disk that was read has a0, and some have a1.</summary>
    private static ShortLog WithDisks(string found, params bool?[] haveSecond) => new ShortLog().Sent("a0 a1").Found(found).Add(
    [
        .. from disk in haveSecond.Zip([FaultStory.A, FaultStory.B, FaultStory.C])
           where disk.First is not null
           select Disk(disk.Second, new SequenceSpan("a.1", 0, disk.First == Has ? 1 : 0)),
    ]);

    private static ReplicaLog Disk(string node, params SequenceSpan[] spans) =>
        new(node, Story.Topic, 0, spans.Sum(span => span.Last - span.First + 1), spans) { At = S(51.5), Start = 0 };

    private static LostOnDiskFact Check(ShortLog log) => LostOnDisk.Check(log.Trial).Single();
}
