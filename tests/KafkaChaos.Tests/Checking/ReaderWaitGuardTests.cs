using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>Which waits count against a reader. Zone b is away from 20 s to 40 s, and the load ends at 50 s.</summary>
internal sealed class ReaderWaitGuardTests
{
    [TestCase("a0 a1", 2, Verdict.Failed)]
    [TestCase("a0", 2, Verdict.Failed, Description = "The final read stopped before it.")]
    [TestCase("a0", 1, Verdict.Passed, Description = "It is gone.")]
    public void ConsumerDelay_LastRecordNeverCame_FailsUnlessItIsGone(string found, long logEnd, Verdict verdict)
    {
        var log = Within5Seconds().Sent("a0 a1").Found(found, end => end with { EndOffset = logEnd, EndAfter = logEnd });

        Assert.That(ConsumerDelay.Check(log.ReadBy(Group).Received("a0").Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("b", 25, 43, Verdict.Passed)]
    [TestCase("a", 25, 43, Verdict.Failed)]
    [TestCase("b", 25, 48, Verdict.Failed)]
    [TestCase("b", 11, 19, Verdict.Failed, Description = "A later absence excuses nothing.")]
    public void ConsumerDelay_ReaderIsLostWithItsZone_LeavesOutOnlyThatTime(
        string zone, double acknowledged, double received, Verdict verdict)
    {
        var log = Within5Seconds().Sent("a0", acknowledged).Found("a0").ReadBy(In(zone)).Received("a0", received);

        Assert.That(ConsumerDelay.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase("b", 14, 18, 45, Verdict.Passed, 5)]
    [TestCase("a", 14, 18, 45, Verdict.Failed, 27)]
    [TestCase("b", 12, 19, 45, Verdict.Failed, 7)]
    [TestCase("b", 12, 13, 45, Verdict.Failed, 7)]
    [TestCase("b", 14, 18, 47, Verdict.Failed, 7)]
    [TestCase("b", 14, 18, 42, Verdict.Failed, 8)]
    public void ConsumerAvailability_ReaderIsLostWithItsZone_CountsTheGapsBeforeAndAfter(
        string zone, double first, double second, double third, Verdict verdict, double longest)
    {
        var log = new ShortLog().Expect(new() { ConsumerUnavailableAtMost = S(5) }).Sent("a0 a1 a2").Found("a0 a1 a2");
        log.ReadBy(In(zone)).Received("a0", first).Received("a1", second).Received("a2", third);

        var fact = IntakeLimits.CheckGap(log.Trial).Single();

        Assert.That(fact.Verdict, Is.EqualTo(verdict));
        Assert.That(fact.Longest.LongestGap.Length.TotalSeconds, Is.EqualTo(longest).Within(0.001));
    }

    [TestCase("other group", true, false, "orders", Verdict.Failed)]
    [TestCase("other group", false, true, "orders", Verdict.Passed, Description = "It may have begun behind the record.")]
    [TestCase("other group", true, false, "audit", Verdict.Passed)]
    [TestCase(null, true, true, "orders", Verdict.Failed)]
    [TestCase(null, true, false, "orders", Verdict.Passed, Description = "Without a group, the partition is not its own.")]
    public void ConsumerDelay_SecondReaderGotNothing_FailsIfTheRecordWasOwedToIt(
        string? group, bool fromStart, bool isAssigned, string topic, Verdict verdict)
    {
        var log = Within5Seconds().Sent("a0").Found("a0").ReadBy(Group).Received("a0");
        log.ReadBy(new("others", [topic], group, 1, Committed: true), fromStart, isAssigned ? 9.9 : null);

        Assert.That(ConsumerDelay.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void ConsumerDelay_NoRecordArrived_IsNotTested()
    {
        var fact = ConsumerDelay.Check(Within5Seconds().Sent("a0?").Found("").ReadBy(Group).Trial).Single();

        Assert.That((fact.Verdict, fact.NotTested), Is.EqualTo((Verdict.Inconclusive, true)));
    }

    [TestCase("others", Verdict.Passed)]
    [TestCase("readers", Verdict.Failed)]
    public void ConsumerDelay_OneOfTwoReadersHasALongerLimit_HoldsEachToItsOwn(string patient, Verdict verdict)
    {
        var limits = new Dictionary<string, ClientLimits> { [patient] = new(null, null, DeliveredWithin: S(10)) };
        var log = new ShortLog().Expect(new() { DeliveredWithin = S(5), Clients = limits }).Sent("a0").Found("a0");
        log.ReadBy(Group).Received("a0").ReadBy(Others).Received("a0", at: 19, "others.1");

        Assert.That(ConsumerDelay.Check(log.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(18, Verdict.Passed)]
    [TestCase(12, Verdict.Failed)]
    public void ConsumerDelay_RecordOfATransaction_WaitsFromItsCommit(double committed, Verdict verdict)
    {
        var log = Within5Seconds().Sent("a0", transaction: 0).Ended(0, TransactionEnd.Commit, at: committed).Found("a0");

        Assert.That(ConsumerDelay.Check(log.ReadBy(Group).Received("a0", 19).Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void ConsumerDelay_LateBeforeAndAfterTheKill_ObjectsOnceToEachTimeAndTheWorstFirst()
    {
        var log = Within5Seconds().Sent("a0", 11).Sent("a1", 25).Sent("a2", 26).Found("a0 a1 a2");

        var fact = ConsumerDelay.Check(log.ReadBy(Group).Received("a0", 17).Received("a1 a2", 35).Trial).Single();

        var delays = fact.All.Single();
        Assert.That(fact.Objections.Select(late => late.When), Is.EqualTo([new Span(S(25), S(35)), new(S(11), S(17))]));
        Assert.That((delays.Latest!.Beyond, delays.Shown.Count()), Is.EqualTo((S(5), 3)));
        Assert.That(delays.LongestBetweenSteps.Take(2).Select(wait => wait.Length), Is.EqualTo([S(6), S(10)]));
    }

    [Test]
    public void ConsumerDelay_MoreLateRecordsThanAFindingShows_AreAllCountedButNotAllKept()
    {
        var records = string.Join(' ', Enumerable.Range(0, 40).Select(sequence => $"a{sequence}"));
        var log = Within5Seconds().Sent(records).Found(records).ReadBy(Group).Received(records, 19);

        var delays = ConsumerDelay.Check(log.Trial).Single().All.Single();

        Assert.That((delays.Late, delays.Shown.Count()), Is.EqualTo((40L, Finding.MostEvidence)));
    }

    [TestCase("a1", 15, Verdict.Inconclusive)]
    [TestCase("a1", 48.5, Verdict.Passed)]
    [TestCase("a1?", 49, Verdict.Passed, Description = "It is the producer that waits.")]
    public void ConsumerDelay_WaitIsOpenButWithinTheLimit_IsInconclusiveOnlyIfAReaderWaitedLong(
        string last, double at, Verdict verdict)
    {
        var log = new ShortLog().Expect(new() { DeliveredWithin = S(60) }).Sent("a0").Sent(last, at).Found("a0 a1");

        Assert.That(ConsumerDelay.Check(log.ReadBy(Group).Received("a0").Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(RunEnd.Completed, Verdict.Passed)]
    [TestCase(RunEnd.Cancelled, Verdict.Inconclusive)]
    public void ConsumerAvailability_AllGapsWithinTheLimit_PassesOnlyInACompletedRun(RunEnd how, Verdict verdict)
    {
        var log = new ShortLog().Expect(new() { ConsumerUnavailableAtMost = S(60) }).Sent("a0").Found("a0");
        log.ReadBy(Group).Received("a0", 30).ReadBy(Others).Received("a0", 13, "others.1");
        log.Story.Change<RunEnded>(_ => true, ended => ended with { How = how });

        var fact = IntakeLimits.CheckGap(log.Trial).Single();

        Assert.That((fact.Verdict, fact.Longest.LongestGap.Length), Is.EqualTo((verdict, S(37))));
    }

    private static ConsumerLoad Others => Group with { Name = "others", Group = "other group" };

    private static ShortLog Within5Seconds() => new ShortLog().Expect(new() { DeliveredWithin = S(5) });

    private static ConsumerLoad In(string zone) => Group with { Program = new(ClientLibrary.Java) { Zone = zone } };
}
