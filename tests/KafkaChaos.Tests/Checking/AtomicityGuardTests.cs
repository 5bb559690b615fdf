using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>When transactions prove atomicity, and when they break it. <see cref="ShortLog"/> explains the notation.</summary>
internal sealed class AtomicityGuardTests
{
    private static readonly ProducerLoad Transactional = Producer("a") with { TransactionRecords = 2 };

    [Test]
    public void Atomicity_TransactionalProducerSentNothing_IsNotTested()
    {
        var fact = Check(new ShortLog(Transactional, Producer("b")).Sent("b0").Found("b0"));

        Assert.That((fact.Verdict, fact.NotTested), Is.EqualTo((Verdict.Inconclusive, true)));
    }

    [TestCase(TransactionEnd.Commit, "a0 a1", Verdict.Passed)]
    [TestCase(TransactionEnd.Abort, "", Verdict.Inconclusive)]
    public void Atomicity_OnlyTheHistoryHasTransactions_PassesOnlyWithACommit(TransactionEnd end, string found, Verdict verdict)
    {
        var log = new ShortLog().Sent("a0 a1", transaction: 0).Ended(0, end).Found(found);

        Assert.That(Check(log).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(Acks.All, 5, Verdict.Passed)]
    [TestCase(Acks.All, 0, Verdict.Failed)]
    [TestCase(Acks.Leader, 5, Verdict.Failed, Description = "The limit is only for the producer with less.")]
    public void Atomicity_HalfOfATransactionIsLost_PassesOnlyIfItsProducerMayLose(Acks other, long mayLose, Verdict verdict)
    {
        var log = new ShortLog(Transactional, Producer("b", other)).Expect(new(Lost: Limit.AtMost(mayLose)));
        log.Sent("a0 a1", transaction: 0).Ended(0, TransactionEnd.Commit).Found("a0");

        Assert.That(Check(log).Verdict, Is.EqualTo(verdict));
    }

    [TestCase("a2!", Verdict.Failed, Verdict.Passed)]
    [TestCase("b0!", Verdict.Passed, Verdict.Failed)]
    public void FailedSend_ReachesAConsumer_BreaksAtomicityOnlyInATransaction(
        string failed, Verdict atomicity, Verdict consumedAborted)
    {
        var log = new ShortLog(Transactional, Producer("b")).Sent("a0 a1", transaction: 0).Ended(0, TransactionEnd.Commit);
        log.Sent(failed, at: 12.5, transaction: failed[0] == 'a' ? 1 : null).Found("a0 a1");
        log.ReadBy(Group).Received($"a0 a1 {failed[..2]}@3");

        Assert.That(Check(log).Verdict, Is.EqualTo(atomicity));
        Assert.That(ConsumedAnomalies.Aborted.Check(log.Trial).Single().Verdict, Is.EqualTo(consumedAborted));
    }

    [TestCase(11, 14)]
    [TestCase(16, 16)]
    public void Outcome_CommitTimedOutAt14_IsKnownWithTheLaterOfItAndTheDeliveryReport(double reported, double known)
    {
        var log = new ShortLog(Transactional).Sent("a0?", reported, transaction: 0);
        log.Ended(0, TransactionEnd.Commit, Outcome.Unknown, at: 14);

        Assert.That(Ledger.Of(log.Story.History).Logs.Single().Sessions[0].LastOutcome, Is.EqualTo(S(known)));
    }

    private static AtomicityFact Check(ShortLog log) => Atomicity.Check(log.Trial).Single();
}
