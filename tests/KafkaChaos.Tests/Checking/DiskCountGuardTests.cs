using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The second count of a partition in which a0 and a1 were acknowledged, by the disks that were read.</summary>
internal sealed class DiskCountGuardTests
{
    private const bool Holds = true;
    private const bool Lacks = false;

    // Broker a leads, and null is a disk that was not read.
    [TestCase(Lacks, Lacks, Lacks, 1, 0, 0)]
    [TestCase(Lacks, Holds, null, 0, 1, 0)]
    [TestCase(Lacks, Lacks, null, 0, 0, 1)]
    [TestCase(null, Holds, Lacks, 0, 1, 0)]
    [TestCase(null, Holds, Holds, 0, 0, 1, Description = "The leader may have it too, and then the final read is wrong.")]
    public void LostRecord_SomeDisksWereRead_IsConfirmedOnlyIfTheyTell(
        bool? a, bool? b, bool? c, long onNone, long onSome, long unknown)
    {
        var fact = Check(WithDisks("a0", a, b, c));

        Assert.That((fact.Tally!.OnNone, fact.Tally.OnSome, fact.Tally.Unknown), Is.EqualTo((onNone, onSome, unknown)));
        Assert.That(fact.Verdict, Is.EqualTo(unknown == 0 ? Verdict.Passed : Verdict.Inconclusive));
    }

    [TestCase(Lacks, 1)]
    [TestCase(Holds, 0)]
    [TestCase(null, 0)]
    public void FoundRecord_NotOnTheLeadersDisk_IsOnNoneOnlyIfAllWereReadAndLackIt(bool? c, long onNone)
    {
        var fact = Check(WithDisks("a0 a1", Lacks, Lacks, c));

        Assert.That((fact.Tally!.Claimed, fact.Tally.ClaimedOnNone), Is.EqualTo((1L, onNone)));
        Assert.That(fact.Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase("a0 a1", Holds, Verdict.Passed, 0, 0)]
    [TestCase("a0 a1", Lacks, Verdict.Inconclusive, 1, 0)]
    [TestCase("a0", Holds, Verdict.Inconclusive, 0, 1)]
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

    [TestCase(null, null, 0, 0, 2, Verdict.Passed, Description = "Only another partition's disks were read.")]
    [TestCase(Lacks, Lacks, 1, 1, 0, Verdict.Inconclusive)]
    [TestCase(Holds, Lacks, 2, 0, 0, Verdict.Passed)]
    public void FoundRecord_LeadersDiskWasNotRead_AgreesIfAFollowerHasIt(
        bool? b, bool? c, long agreed, long unknown, long skipped, Verdict verdict)
    {
        var fact = Check(WithDisks("a0 a1", null, b, c).Add(Disk(FaultStory.A) with { Partition = 7 }));

        var tally = fact.Tally!;
        Assert.That((tally.Agreed, tally.Unknown, tally.Skipped), Is.EqualTo((agreed, unknown, skipped)));
        Assert.That(fact.Verdict, Is.EqualTo(verdict));
        Assert.That(tally.Incomplete, Has.Count.EqualTo(unknown));
    }

    [TestCase(1, Verdict.Passed)]
    [TestCase(0, Verdict.Inconclusive)]
    public void FoundRecord_NotOnTheLeadersDisk_IsLeftOutOnlyBelowTheStartOfItsLog(long start, Verdict verdict)
    {
        var log = WithDisks("a0 a1", null, Holds, Holds);
        log.Add(Disk(FaultStory.A, new SequenceSpan("a.1", 1, 1)) with { Start = start });

        Assert.That(Check(log).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void LostRecord_NobodyLeadsAndOneDiskHasIt_NamesThatDisk()
    {
        var log = WithDisks("a0", Lacks, Holds, Lacks);
        log.Story.Lead(51.2, leader: -1, [1]);

        Assert.That(Check(log).Tally!.Stray.Single().Holders, Is.EqualTo([FaultStory.B]));
    }

    [Test]
    public void LostRecord_PartitionShrankToTheTwoDisksThatWereRead_IsConfirmed()
    {
        var log = WithDisks("a0", Lacks, Lacks, null).Add(new ReplicaAssignment(Story.Topic, 0, [1, 2]) { At = S(47) });
        log.Story.Lead(47.1, leader: 1, [1, 2]);

        Assert.That(Check(log).Tally!.OnNone, Is.EqualTo(1));
    }

    [TestCase(FaultStory.A, Verdict.Passed)]
    [TestCase(FaultStory.C, Verdict.Inconclusive)]
    public void FoundRecords_OneDiskOfTheSecondPartitionIsEmpty_AreDoubtedIfItIsItsLeaders(string empty, Verdict verdict)
    {
        var story = new Story().CompareReplicas();
        story.Change<ReplicaLog>(log => log.Node == empty && log.Partition == 1, _ => Disk(empty) with { Partition = 1 });

        Assert.That(LostOnDisk.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(true, Verdict.Inconclusive)]
    [TestCase(false, null)]
    public void WantedLoss_NoDiskWasRead_IsInconclusiveIfAnyPartitionLostARecord(bool isLost, Verdict? verdict)
    {
        var story = new Story();
        story.Scenario = story.Scenario with { Expect = new(Lost: new(Comparison.AtLeast, 1)) };

        var fact = LostOnDisk.Check((isLost ? story.Lose(30) : story).Trial).SingleOrDefault();

        Assert.That(fact?.Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Disks_NoFinalReadProvesAnything_ConfirmNothing() =>
        Assert.That(LostOnDisk.Check(new ShortLog().Sent("a0").Add(Disk(FaultStory.A)).Trial), Is.Empty);

    /// <summary>Every disk that was read has a0, and some have a1.</summary>
    private static ShortLog WithDisks(string found, params bool?[] hold) => new ShortLog().Sent("a0 a1").Found(found).Add(
    [
        .. from disk in hold.Zip([FaultStory.A, FaultStory.B, FaultStory.C])
           where disk.First is not null
           select Disk(disk.Second, new SequenceSpan("a.1", 0, disk.First == Holds ? 1 : 0)),
    ]);

    private static ReplicaLog Disk(string node, params SequenceSpan[] spans) =>
        new(node, Story.Topic, 0, spans.Sum(span => span.Last - span.First + 1), spans) { At = S(51.5), Start = 0 };

    private static LostOnDiskFact Check(ShortLog log) => LostOnDisk.Check(log.Trial).Single();
}
