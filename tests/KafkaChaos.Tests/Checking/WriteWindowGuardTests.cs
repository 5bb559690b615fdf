using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What the check `quorum-windows` makes of a gap. It allows 10 s, and twice the usual 0.5 s.</summary>
internal sealed class WriteWindowGuardTests
{
    private static TestCaseData[] Gaps =>
    [
        Case("at the limit", new MetadataStory().NoWrites(20, 30.5), Passed, null),
        Case("too long", Gap(), Failed, HarmKind.Delay),
        Case("until the end", new MetadataStory().NoWrites(40), Failed, HarmKind.Outage),
        Case("around the only write", new MetadataStory().NoWrites(0, 35).NoWrites(35.5), Failed, HarmKind.Outage),
        Case("beside a slow controller", Gap(isKRaft: true).Do(20, Fault.Slow, V2), Inconclusive, HarmKind.Outage),
        Case("beside a dead controller", Gap(isKRaft: true).Do(20, Fault.Kill, V2), Failed, HarmKind.Delay),
        Case("beside a slow ZooKeeper", Gap().Do(20, Fault.Slow, V2), Failed, HarmKind.Delay),
        Case("beside one ZooKeeper that clients can't reach",
            Gap().Do(20, Fault.Isolate, V2).Change<FaultRequested>(_ => true, cut => cut with { From = [Peers.Clients] }),
            Failed, HarmKind.Delay),
    ];

    [TestCaseSource(nameof(Gaps))]
    public void Gap_OverTheLimit_FailsUnlessTheProbeWasHindered(MetadataStory story, Verdict verdict, HarmKind? harm)
    {
        var fact = (QuorumWindowsFact)QuorumWindows.Check(story.Trial).Single();

        var worst = fact.Objections.Select(objection => (HarmKind?)objection.Harm).FirstOrDefault();
        Assert.That((fact.Verdict, worst, fact.SessionStall), Is.EqualTo((verdict, harm, (WriteGap?)null)));
    }

    [Test]
    public void Probe_WithoutAnAcceptedWrite_IsSilent() =>
        Assert.That(
            QuorumWindows.Check(new MetadataStory().NoWrites(0).Trial).Single(),
            Is.InstanceOf<SilentProbeFact>());

    [Test]
    public void Gaps_OfOnlyTheRoamingSession_AreInconclusiveAtTheLongest()
    {
        var story = new MetadataStory().ProbeThrough(V1).Change<QuorumWrite>(
            write => write.Session is null && write.Sequence is (>= 10 and < 34) or (>= 50 and < 80),
            write => write with { Outcome = Outcome.Unknown, Version = null });

        var fact = QuorumWindows.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.When), Is.EqualTo((Inconclusive, new Span(S(34.75), S(50.25)))));
    }

    [Test]
    public void UsualGap_IfHardlyAWriteSucceeded_IsThePaceOfOneSession()
    {
        var story = new MetadataStory().ProbeThrough(V1).ProbeThrough(V2).Change<QuorumWrite>(
            write => write.Session is not null || write.Sequence != 50,
            write => write with { Outcome = Outcome.Unknown, Version = null });

        var fact = (QuorumWindowsFact)QuorumWindows.Check(story.Trial).Single();

        Assert.That(fact.Limit, Is.EqualTo(S(11)));
    }

    private static MetadataStory Gap(bool isKRaft = false) => new MetadataStory(isKRaft).NoWrites(20, 31);
}
