using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>What a consumer received, against the log. <see cref="ShortLog"/> explains the notation.</summary>
internal sealed class ReceivedRecordGuardTests
{
    [TestCase("a0 a1", Verdict.Passed)]
    [TestCase("a0 a1 a1", Verdict.Failed)]
    [TestCase("a0 a1 | a1", Verdict.Passed)]
    public void BackwardRead_SameOffsetAgain_FailsWithinATurn(string received, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0 a1").Found("a0 a1").ReadBy(Group).Received(received);

        Assert.That(ConsumedAnomalies.BackwardRead.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("a1@0 a0@1", 1)]
    [TestCase("a0 a2@1 a1@2", 1)]
    [TestCase("a1@0 a1@1", 0, Description = "A copy is a duplicate.")]
    [TestCase("a1@0 a0@0", 0, Description = "The same offset is a backward read.")]
    public void ConsumedReordered_WithoutAFinalRead_CountsOnlyAnEarlierRecordAtAHigherOffset(string received, long count)
    {
        var log = new ShortLog().Sent("a0? a1? a2?").ReadBy(Group).Received(received);

        Assert.That(ConsumedAnomalies.Reordered.Check(log.Trial).Single().Count, Is.EqualTo(count));
    }

    [TestCase(true, 0L, Verdict.Failed)]
    [TestCase(false, 0L, Verdict.Passed, Description = "The transaction may have been aborted afterwards.")]
    [TestCase(false, null, Verdict.Failed)]
    public void ConsumedLost_RecordOfATransaction_CountsOnlyForReadersOfCommittedRecords(
        bool readsCommitted, long? transaction, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0").Sent("a1", transaction: transaction).Found("a0");
        log.ReadBy(Group with { Committed = readsCommitted }).Received("a0 a1");

        Assert.That(ConsumedAnomalies.Lost.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(1, Verdict.Failed)]
    [TestCase(2, Verdict.Inconclusive)]
    public void ConsumedLost_RecordCameTwiceAndWasNotFound_FailsOnlyIfTheReadWentToTheEnd(long logEnd, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0 a1").Found("a0", end => end with { EndOffset = logEnd, EndAfter = logEnd });
        log.ReadBy(Group).Received("a0 a1 a1");

        Assert.That(ConsumedAnomalies.Lost.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("a0 a1 a2", Verdict.Passed, 0, 0)]
    [TestCase("a0 a1", Verdict.Inconclusive, 0, 1)]
    [TestCase("a0 | a2", Verdict.Failed, 1, 0)]
    [TestCase("a1 a2", Verdict.Failed, 1, 0)]
    [TestCase("a0 a2", Verdict.Passed, 0, 0, Description = "A skip within a turn belongs to poll-skip.")]
    [TestCase("a0 a1 a3@2", Verdict.Failed, 1, 0, Description = "It had the offset when another record stood there.")]
    public void Undelivered_RecordNeverCame_FailsIfTheReaderGotThatFar(
        string received, Verdict verdict, long missing, long unreached)
    {
        var log = new ShortLog().Sent("a0 a1 a2 a3?").Found("a0 a1 a2").ReadBy(Group).Received(received);

        var fact = Undelivered.Check(log.Trial).Single();

        Assert.That((fact.Verdict, fact.Missing, fact.Unreached), Is.EqualTo((verdict, missing, unreached)));
    }

    [TestCase("a0", 12, 0, 2)]
    [TestCase("a2", 12, 0, 0)]
    [TestCase("a0 | a2", 12, 1, 0)]
    [TestCase("", 12, 0, 0)]
    [TestCase("|", 10, 0, 3, Description = "It first had the partition before they were acknowledged.")]
    public void Undelivered_ReaderBeginsAnywhere_IsOwedEverythingAfterItsFirstRecord(
        string received, double assigned, long missing, long unreached)
    {
        var log = new ShortLog().Sent("a0 a1 a2").Found("a0 a1 a2").ReadBy(Group, fromStart: false, assigned);

        var fact = Undelivered.Check(log.Received(received).Trial).Single();

        Assert.That((fact.Missing, fact.Unreached), Is.EqualTo((missing, unreached)));
    }

    [TestCase("orders", Verdict.Inconclusive)]
    [TestCase("audit", Verdict.Passed)]
    public void Undelivered_SecondGroupNeverHadThePartition_IsInconclusiveIfItReadsThatTopic(
        string topic, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0").Found("a0").ReadBy(Group).Received("a0");
        log.ReadBy(new("others", [topic], "other group", 1, Committed: true), assigned: null);

        Assert.That(Undelivered.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Undelivered_ManyUnreachedAndOnePassed_ShowsThePassedOneFirst()
    {
        var records = string.Join(' ', Enumerable.Range(0, 40).Select(sequence => $"a{sequence}"));
        var log = new ShortLog().Sent(records).Found(records).ReadBy(Group).Received("a0 | a2");
        log.ReadBy(new("others", [], "other group", 1, Committed: true), assigned: null);

        var first = Undelivered.Check(log.Trial).Single().First;

        Assert.That((first.Count, first[0].Reader, first[0].Offset), Is.EqualTo((Finding.MostEvidence, "group", 1L)));
    }

    [Test]
    public void Undelivered_EmptyLogThatNobodyWasAssigned_IsInconclusive()
    {
        var log = new ShortLog().Found("").ReadBy(Group, assigned: null);

        Assert.That(Undelivered.Check(log.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase("b0@1", Comparison.AtMost, 5, Verdict.Passed)]
    [TestCase("a2@1", Comparison.AtMost, 5, Verdict.Failed, Description = "It was written with acks=all.")]
    [TestCase("a2@1", Comparison.AtLeast, 1, Verdict.Passed)]
    [TestCase("b0@1", Comparison.AtMost, 0, Verdict.Failed)]
    [TestCase("b0@1", Comparison.Exactly, 0, Verdict.Failed)]
    [TestCase("b0@1", Comparison.AtLeast, 0, Verdict.Passed)]
    [TestCase("b0@1", Comparison.Exactly, 1, Verdict.Passed)]
    public void SkippedRecord_ScenarioLimitsLosses_PassesOnlyIfItsProducerMayLose(
        string skipped, Comparison comparison, long bound, Verdict verdict)
    {
        Trial Receive(string received) => new ShortLog(Producer("a"), Producer("b", Acks.Leader))
            .Expect(new(Lost: new(comparison, bound)))
            .Sent($"a0 {skipped} a1@2").Found($"a0 {skipped} a1@2")
            .ReadBy(Group).Received(received).Trial;

        Assert.That(Undelivered.Check(Receive("a0 | a1@2")).Single().Verdict, Is.EqualTo(verdict));
        Assert.That(ConsumedAnomalies.PollSkip.Check(Receive("a0 a1@2")).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void PollSkip_ValueThatNobodySentWhileLossIsAllowed_IsOnlyCounted()
    {
        var log = new ShortLog(Producer("a"), Producer("b", Acks.Leader)).Expect(new(Lost: Limit.AtMost(5L)));
        log.Sent("a0 a1@2").Found("a0 @1 a1@2").ReadBy(Group).Received("a0 a1@2");

        var fact = ConsumedAnomalies.PollSkip.Check(log.Trial).Single();

        Assert.That((fact.Verdict, fact.Count, fact.Expected), Is.EqualTo((Verdict.Passed, 1L, 1L)));
    }

    [Test]
    public void Undelivered_SkippedRecordHasTheOffsetOfALostOne_Fails()
    {
        var log = new ShortLog().Sent("a0 a1 a2@1 a3@2").Found("a0 a2@1 a3@2").ReadBy(Group).Received("a0 | a3@2");

        Assert.That(Undelivered.Check(log.Trial).Single().Verdict, Is.EqualTo(Verdict.Failed));
    }

    [TestCase("a0")]
    [TestCase("a1@0")]
    public void Undelivered_ReaderGotOneOfTwoValuesAtAnOffset_MissesNothing(string received)
    {
        var log = new ShortLog().Sent("a0 a1?").Found("a0 a1@0").ReadBy(Group).Received(received);

        Assert.That(Undelivered.Check(log.Trial).Single().Missing, Is.Zero);
    }

    [TestCase("a0 @1", 1)]
    [TestCase("", 0)]
    public void ConsumedPhantom_ScenarioNamesNoConsumer_JudgesThoseOfTheHistory(string received, int failures)
    {
        var facts = ConsumedAnomalies.Phantom.Check(new ShortLog().Sent("a0").Found("a0").Received(received).Trial);

        Assert.That(facts.Select(fact => fact.Verdict), Is.EqualTo(Enumerable.Repeat(Verdict.Failed, failures)));
    }

    [TestCase("a1", 0, Description = "Only its send is missing from the history.")]
    [TestCase("b0@1", 0, Description = "So are all of this producer, which did start.")]
    [TestCase("z0@1", 1)]
    [TestCase("a5@1", 1)]
    [TestCase("a1 a5@2", 1)]
    public void Phantom_ValueWithoutASend_CountsUnlessItContinuesAKnownProducer(string values, long count)
    {
        var log = new ShortLog(Producer("a"), Producer("b")).Sent("a0").Found($"a0 {values}");
        log.Add(new ClientStarted("b.1", ClientKind.Producer, new Dictionary<string, string>()) { At = S(9.8) });
        log.ReadBy(Group).Received($"a0 {values} a0");

        Assert.That(LogAnomalies.Phantom.Check(log.Trial).Single().Count, Is.EqualTo(count));
        Assert.That(ConsumedAnomalies.Phantom.Check(log.Trial).Single().Count, Is.EqualTo(count));
    }

    [TestCase("a0 a2 a3", 1)]
    [TestCase("a0 a2 a1 a3", 0, Description = "It came late, which is a backward read.")]
    [TestCase("a0 a2 a4@1 a3", 1, Description = "Another record came at its offset.")]
    public void PollSkip_ConsumerWentPastAnOffset_CountsUnlessThatRecordCameLater(string received, long count)
    {
        var log = new ShortLog().Sent("a0 a1 a2 a3 a4?").Found("a0 a1 a2 a3").ReadBy(Group).Received(received);

        Assert.That(ConsumedAnomalies.PollSkip.Check(log.Trial).Single().Count, Is.EqualTo(count));
    }

    [Test]
    public void ConsumedMoved_UnfinishedReadFoundItElsewhere_FailsAndIsNoReordering()
    {
        var log = new ShortLog().Sent("a0 a1").Found("a0 a1", end => end with { EndOffset = 3, EndAfter = 3 });
        var trial = log.ReadBy(Group).Received("a1 a0@2").Trial;

        Assert.That(ConsumedAnomalies.Moved.Check(trial).Single().Verdict, Is.EqualTo(Verdict.Failed));
        Assert.That(ConsumedAnomalies.Reordered.Check(trial).Single().Verdict, Is.EqualTo(Verdict.Passed));
    }

    [Test]
    public void BackwardRead_NothingWasReceived_IsInconclusive()
    {
        var log = new ShortLog().Sent("a0").Found("a0").ReadBy(Group);

        Assert.That(ConsumedAnomalies.BackwardRead.Check(log.Trial).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase("a0 a1 | a1", 1)]
    [TestCase("a1 | a0", 0, Description = "It goes back, but for a record that it never had.")]
    [TestCase("a0 a0@1", 0, Description = "The producer wrote it twice.")]
    public void ReadAgain_ReaderGetsARecord_CountsOnlyAKnownOneAtAKnownOffset(string received, long count)
    {
        var log = new ShortLog().Expect(new() { ReadAgain = Limit.AtMost(0L) }).Sent("a0 a1").ReadBy(Group);

        Assert.That(IntakeLimits.CheckReadAgain(log.Received(received).Trial).Single().Count, Is.EqualTo(count));
    }
}
