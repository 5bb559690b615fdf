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

    private static ShortLog Within5Seconds() => new ShortLog().Expect(new() { DeliveredWithin = S(5) });

    private static ConsumerLoad In(string zone) => Group with { Program = new(ClientLibrary.Java) { Zone = zone } };
}
