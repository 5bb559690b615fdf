using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

internal sealed class RemovedPrefillTests
{
    [TestCase(true)]
    [TestCase(false)]
    public void Prefill_KafkaRemovedThePartition_IsLostEvenIfItIsStillServed(bool isServed)
    {
        var log = new ShortLog().Sent("a0@20").Add(
            new TopicPrefilled(Story.Topic, S(9.5), 20, 100) { At = S(9.9) },
            new ReplicaAssignment(Story.Topic, 0, []) { At = S(47) });
        log = isServed ? log.Found("a0@20", end => end with { Prefilled = 20 }) : log;

        var fact = PrefillCheck.Check(log.Trial).Single();

        Assert.That((fact.Verdict, fact.Missing), Is.EqualTo((Verdict.Failed, 20L)));
        Assert.That(PrefillWords.Describe(fact, log.Trial).Evidence, Has.Count.EqualTo(1));
    }
}
