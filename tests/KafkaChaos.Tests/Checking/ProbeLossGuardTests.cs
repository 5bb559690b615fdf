using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.ProbeLossCase;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The probe's last write has the sequence 99 and the version 100, and lasts from 59.5 s to 59.75 s.</summary>
internal sealed class ProbeLossGuardTests
{
    private static TestCaseData[] OnZooKeeper =>
    [
        Case("the last write", Shows(99, 100), Kept),
        Case("a lower sequence", Shows(98, 100), ProbeLossCase.Lost),
        Case("a lower version", Shows(99, 99), ProbeLossCase.Lost),
        Case("an unknown write, done last", Ends(Shows(98, 101), 98, Outcome.Unknown), Kept),
        Case("an unknown write, in the last version", Ends(Shows(98, 100), 98, Outcome.Unknown), ProbeLossCase.Lost),
        Case("a failed write in a higher version", Ends(Shows(98, 101), 98, Outcome.Failed), ProbeLossCase.Lost),
        Case("an acknowledged write in a higher version", Ends(Shows(98, 101), 97, Outcome.Unknown), ProbeLossCase.Lost),
        Case("a write that only another session doubts",
            Ends(Shows(98, 101).ProbeThrough(V1), 98, Outcome.Unknown, V1), ProbeLossCase.Lost),
        Case("an older write, read during the last one", ReadFrom(Shows(98, 99), 59.5, 60.5), ReadBeganEarly),
        Case("an older write, read right after it", ReadFrom(Shows(98, 99), 59.75, 60.5), ProbeLossCase.Lost),
        Case("the last write, before its answer", ReadFrom(Shows(99, 100), 59.5, 59.625), ReadBeforeLastWrite),
        Case("the last write, before a fault", Shows(99, 100).Do(60.75, Fault.Kill, V1), ReadBeforeLastFault),
        Case("an older write, in a second read",
            Shows(99, 100).Add(new QuorumRead(98, 99) { At = S(60.875), Invoked = S(60.75) }), ProbeLossCase.Lost),
        Case("nothing acknowledged", Shows(0, 1).NoWrites(0), NoneAcknowledged),
        Case("a version twice, with an overtaken answer between them",
            Shows(99, 100)
                .Change<QuorumWrite>(write => write.Sequence == 28, write => write with { At = S(24.875) })
                .Change<QuorumWrite>(write => write.Sequence == 30, write => write with { Version = 30 }),
            WentBack),
    ];

    private static TestCaseData[] OnKRaft =>
    [
        Case("the last value", Shows(99), Kept),
        Case("an older value", Shows(98), ProbeLossCase.Lost),
        Case("no value", Shows(null), ProbeLossCase.Lost),
        Case("a later unknown write", Ends(Shows(99), 99, Outcome.Unknown), Kept),
        Case("a later failed write", Ends(Shows(99), 99, Outcome.Failed), ProbeLossCase.Lost),
        Case("an earlier unknown write", Ends(Shows(98), 98, Outcome.Unknown), PerhapsOverwritten),
        Case("a write that overlapped the last one",
            Shows(98).Change<QuorumWrite>(write => write.Sequence == 98, write => write with { At = S(59.625) }), Kept),
        Case("a hole in the log", Hole(Shows(99)), ProbeLossCase.Lost),
        Case("a hole from before a rebuild", Hole(Shows(99)).Do(20, Fault.Kill, V1, V2).Rebuild(30), Kept),
        Case("no value acknowledged", Shows(0).NoWrites(0), NoneAcknowledged),
    ];

    private static TestCaseData[] Gaps =>
    [
        Case("one session", Shows(99, 100), (Type?)null),
        Case("a session on each server", Shows(99, 100).ProbeThrough(V1).ProbeThrough(V2).ProbeThrough(V3), (Type?)null),
        Case("a server without one", Shows(99, 100).ProbeThrough(V1).ProbeThrough(V2), typeof(ProbeSessionsMissing)),
        Case("only a read", Shows(99, 100).NoTries(0), typeof(ProbeWithoutWrites)),
        Case("a write under way at the end", Shows(100, 101), (Type?)null),
        Case("two more writes at the end", Shows(101, 102), typeof(ProbeReadAhead)),
        Case("one more write during the load",
            Shows(99, 100).Add(new SessionRead(S(59.8), Outcome.Ok, 100, 101, null) { At = S(59.9) }),
            typeof(ProbeReadAhead)),
    ];

    [TestCaseSource(nameof(OnZooKeeper))]
    [TestCaseSource(nameof(OnKRaft))]
    public void LastRead_MustShowEveryWriteThatWasAcknowledgedBeforeIt(MetadataStory story, ProbeLossCase found)
    {
        var facts = story.Scenario.Topology.IsKRaft ? MetadataLoss.Check(story.Trial) : ZnodeLoss.Check(story.Trial);

        var fact = facts.OfType<ProbeLossFact>().First();

        Assert.That((fact.Case, fact.NotTested), Is.EqualTo((found, found == NoneAcknowledged)));
    }

    [TestCase(9, new Verdict[0])]
    [TestCase(30, new[] { Verdict.Inconclusive })]
    public void Session_WithoutAnAcknowledgement_IsInconclusiveUnlessItsServerWasAlwaysDown(
        int killed, Verdict[] verdicts)
    {
        var story = Shows(99, 100).ProbeThrough(V2).Do(killed, Fault.Kill, V2).Change<QuorumWrite>(
            write => write.Session == V2, write => write with { Outcome = Outcome.Unknown, Version = null });

        var facts = ZnodeLoss.Check(story.Trial).OfType<ProbeLossFact>().Where(fact => fact.Session == V2);

        Assert.That(facts.Select(fact => fact.Verdict), Is.EqualTo(verdicts));
    }

    [Test]
    public void Session_WhoseOnlyAcknowledgedWriteWaitedForItsServer_IsJudged()
    {
        var story = Shows(98, 99).NoWrites(0, 59.5).ProbeThrough(V2).Paused(9, 59.625, V2);

        var fact = ZnodeLoss.Check(story.Trial).OfType<ProbeLossFact>().Single(session => session.Session == V2);

        Assert.That(fact.Case, Is.EqualTo(ProbeLossCase.Lost));
    }

    [Test]
    public void Probe_AcknowledgedOnlyThroughOneServer_TestedNothing()
    {
        var story = Shows(99, 100).ProbeThrough(V2).Change<QuorumWrite>(
            write => write.Session is null, write => write with { Outcome = Outcome.Unknown, Version = null });

        Assert.That(ZnodeLoss.Check(story.Trial).OfType<ProbeLossFact>().Single().NotTested, Is.True);
    }

    [TestCaseSource(nameof(Gaps))]
    public void History_ThatLacksWrites_IsFoundOutByTheProbesReads(MetadataStory story, Type? gap) =>
        Assert.That(GapsOf(story).SingleOrDefault()?.GetType(), Is.EqualTo(gap));

    [Test]
    public void History_WithAHoleInTheSequence_TellsWhatIsMissing()
    {
        var hole = (ProbeSequenceHole)GapsOf(Shows(99, 100).NoTries(20, 21.5)).Single();

        Assert.That((hole.FirstMissing, hole.Missing, hole.Total), Is.EqualTo((20L, 3L, 100L)));
    }

    private static IEnumerable<ProbeGap> GapsOf(MetadataStory story) =>
        ProbeGaps.Of(story.Trial.History, story.Scenario.Topology);

    // Only ZooKeeper has versions.
    private static MetadataStory Shows(long? sequence, int? version = null) => new MetadataStory(isKRaft: version is null)
        .Change<QuorumRead>(_ => true, read => read with { Sequence = sequence, Version = version });

    private static MetadataStory Ends(MetadataStory story, long sequence, Outcome outcome, string? session = null) =>
        story.Change<QuorumWrite>(
            write => write.Sequence == sequence && write.Session == session,
            write => write with { Outcome = outcome, Version = null });

    private static MetadataStory ReadFrom(MetadataStory story, double from, double to) =>
        story.Change<QuorumRead>(_ => true, read => read with { Invoked = S(from), At = S(to) });

    private static MetadataStory Hole(MetadataStory story) =>
        story.Change<QuorumRead>(_ => true, read => read with { Missing = [19] });
}
