using KafkaChaos.Checking;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.ShortLog;

namespace KafkaChaos.Tests.Checking;

/// <summary>The reader's zone is away from 20 s to 40 s, and a record may take 5 s.</summary>
internal sealed class WaitBeforeAbsenceTests
{
    [TestCase(11, 19.9, Verdict.Failed)]
    [TestCase(11, 41, Verdict.Failed)]
    [TestCase(17, 43, Verdict.Passed)]
    public void ConsumerDelay_AroundAnAbsence_JudgesTheWaitOnEachSide(double sent, double received, Verdict expected)
    {
        var log = new ShortLog().Expect(new() { DeliveredWithin = S(5) }).Sent("a0", at: sent).Found("a0");
        log.ReadBy(Group with { Program = new(ClientLibrary.Java) { Zone = "b" } }).Received("a0", received);

        Assert.That(ConsumerDelay.Check(log.Trial).Single().Verdict, Is.EqualTo(expected));
    }
}
