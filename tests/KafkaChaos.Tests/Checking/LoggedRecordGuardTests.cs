using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>What was sent, against what the final read found. <see cref="ShortLog"/> explains the notation.</summary>
internal sealed class LoggedRecordGuardTests
{
    [TestCase(0, Verdict.Failed)]
    [TestCase(1, Verdict.Inconclusive, Description = "Retention may have removed it.")]
    public void Lost_FirstRecordIsMissingFromAnUnfinishedRead_FailsIfTheReadBeganAtItsOffset(long start, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0 a1 a2");
        log.Found("a1", end => end with { StartOffset = start, EndOffset = 3, EndAfter = 3 });

        Assert.That(Lost.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Lost_UnreadPartitionThatTheScenarioDoesNotName_IsInconclusive()
    {
        var fact = Lost.Check(new ShortLog().Sent("a0").Sent("a0", partition: 7).Found("a0").Trial).Single();

        Assert.That((fact.Verdict, fact.Count, fact.Unread), Is.EqualTo((Verdict.Inconclusive, 0L, 1L)));
    }

    [TestCase(1, 1)]
    [TestCase(2, 0)]
    public void FinalRead_IsrWasNotFull_HasNoOtherDoubtOnlyIfItWentToTheEnd(long logEnd, int onlyOutOfSync)
    {
        var log = new ShortLog().Sent("a0").Found("a0", end => end with { EndOffset = logEnd, EndAfter = logEnd });
        log.Story.Remove<PartitionState>(state => state.At > S(40));

        var reads = FinalReads.Of(log.Trial);

        Assert.That((reads.Doubts.Count, reads.OnlyOutOfSync.Count), Is.EqualTo((1, onlyOutOfSync)));
    }

    [TestCase("a0 a1@0 a1@0", 0)]
    [TestCase("a0 a1@0 a1@1", 1)]
    public void Duplicated_ValueAtASharedOffsetIsReadAgain_CountsOnlyAtAnotherOffset(string found, long count) =>
        Assert.That(Scan(LogAnomalies.Duplicated, "a0 a1?", found).Count, Is.EqualTo(count));

    [TestCase("a0 @1 @1", 1)]
    [TestCase("a0 @1 @2", 2)]
    public void Phantom_ReadSeveralTimes_CountsOncePerOffset(string found, long count) =>
        Assert.That(Scan(LogAnomalies.Phantom, "a0", found).Count, Is.EqualTo(count));

    [TestCase("a0 @0", Verdict.Failed)]
    [TestCase("@0", Verdict.Passed, Description = "A lost record claims no offset.")]
    public void InconsistentOffsets_PhantomAtAnAcknowledgedOffset_FailsUnlessTheRecordIsLost(string found, Verdict verdict) =>
        Assert.That(Scan(LogAnomalies.Inconsistent, "a0", found).Verdict, Is.EqualTo(verdict));

    [TestCase("a0 a2", "a0 a1 a2", "", Description = "It is reported as the missing send of that record.")]
    [TestCase("a0 a2 b0@3", "a0 a2 b0@3 b1@4", "1")]
    [TestCase("a0 a2 a4", "a0 a1 a2 a4", "3")]
    [TestCase("a0 a2 a4", "a0 a2 a3 a4", "1")]
    public void Recording_SequenceIsSkipped_IsAHoleUnlessThatRecordWasRead(string sent, string found, string holes)
    {
        var ledger = Ledger.Of(new ShortLog(Producer("a"), Producer("b")).Sent(sent).Found(found).Story.History);

        var missing = RecordGaps.Of(ledger, compacts: false).OfType<MissingSequences>();

        Assert.That(string.Join(' ', missing.Select(hole => hole.First)), Is.EqualTo(holes));
    }

    [Test]
    public void FailedSends_BesideAProducerWithoutAcks_ObjectsOnlyToThoseThatAskedForOne()
    {
        var log = new ShortLog(Producer("a"), Producer("b", Acks.None)).Expect(new() { Failed = Limit.AtMost(0L) });

        var fact = FailedSends.Check(log.Sent("b0?", at: 11).Sent("a0?", at: 25).Trial).Single();

        Assert.That((fact.Verdict, fact.Failed), Is.EqualTo((Verdict.Failed, 1L)));
        Assert.That(fact.When, Is.EqualTo(new Span(S(25) - Timeline.ClockTolerance, S(25))));
    }

    [TestCase(12, 19, false)]
    [TestCase(12, 21, true)]
    [TestCase(39, 45, true)]
    [TestCase(41, 45, false)]
    public void Writer_LostWithItsZoneFrom20To40_WasAbsentOnlyInTimesThatOverlap(double from, double to, bool wasAbsent)
    {
        var trial = new ShortLog(Producer("a") with { Program = new(ClientLibrary.Java) { Zone = "b" } }).Sent("a0").Trial;
        var writer = PartitionWriter.Of(Timeline.Of(trial).Partitions[0], trial.Scenario.Load!, Ledger.Of(trial.History))[0];

        Assert.That(writer.WasAbsent(trial, S(from), S(to)), Is.EqualTo(wasAbsent));
    }

    private static AnomalyFact Scan(AnomalyScan scan, string sent, string found) =>
        scan.Check(new ShortLog().Sent(sent).Found(found).Trial).Single();
}
