using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Checking.Verdict;
using static KafkaChaos.Tests.Checking.MetadataStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Two voters and a broker are lost at 20 s, and the quorum is rebuilt from 30 s to 32 s.</summary>
internal sealed class RebuildGuardTests
{
    private static TestCaseData[] Returns =>
    [
        Case("by themselves", Rebuilt(writes: 33), Passed, null),
        Case("before the broker", Rebuilt(writes: 100).Do(100.25, Fault.Start, B2), Passed, null),
        Case("with the broker, within 60 s", Rebuilt(writes: 95).Do(91.5, Fault.Start, B2), Passed, null),
        Case("with the broker, after 60 s", Rebuilt(writes: 95).Do(91.9, Fault.Start, B2), Failed, HarmKind.Delay),
        Case("with the broker that had to lead",
            Rebuilt(writes: 95).Partition(40, -1, 1, 2).Do(92, Fault.Start, B2), Failed, HarmKind.Outage),
        Case("after the undo of a later loss", Rebuilt(writes: 95).Down(80, 93, B1), Passed, null),
        Case("with the first of two brokers",
            Rebuilt(writes: 95).Do(25, Fault.Kill, B1).Do(92, Fault.Start, B1).Do(100, Fault.Start, B2),
            Failed, HarmKind.Delay),
        Case("with the broker, after one that was back before",
            Rebuilt(writes: 95).Down(12, 15, B1).Do(92, Fault.Start, B2), Failed, HarmKind.Delay),
        Case("with the broker, after the heal of a slow one",
            Rebuilt(writes: 95).Do(15, Fault.Slow, B1).Do(40, Fault.Heal, B1).Do(92, Fault.Start, B2),
            Failed, HarmKind.Delay),
        Case("never", Rebuilt(writes: 1000), Failed, HarmKind.Outage),
        Case("not in a run aborted after 60 s", Rebuilt(writes: 1000, end: 91).Aborted(), Failed, HarmKind.Outage),
        Case("not in a run aborted sooner", Rebuilt(writes: 1000, end: 90).Aborted(), Inconclusive, HarmKind.Outage),
    ];

    private static TestCaseData[] OldVoters =>
    [
        Case("one returns", Rebuilt().Do(40, Fault.Start, V1), false, Passed),
        Case("their majority returns", Rebuilt().Do(40, Fault.Start, V1, V2), false, Inconclusive),
        Case("their majority returns, and is added later",
            Rebuilt().Do(40, Fault.Start, V1, V2).Do(50, Fault.AddVoter, V1, V2), false, Inconclusive),
        Case("one leads", Split(Rebuilt()), false, Failed),
        Case("one leads, as expected", Split(Rebuilt()), true, Passed),
        Case("none leads, against the expectation", Rebuilt().Do(40, Fault.Start, V1), true, Failed),
        Case("none returns, against the expectation", Rebuilt(), true, Inconclusive),
    ];

    [TestCaseSource(nameof(Returns))]
    public void Writes_MustReturnWithoutTheLostBrokers(MetadataStory story, Verdict verdict, HarmKind? harm)
    {
        var fact = Rebuild.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.Objections.SingleOrDefault()?.Harm), Is.EqualTo((verdict, harm)));
    }

    [TestCase(15, Failed)]
    [TestCase(40, Passed)]
    public void Partition_MustAcceptAWriteAgain_AndNotOnlyTheQuorum(int sent, Verdict verdict)
    {
        var send = new SendOperation(Story.Producer, Story.Topic, 0, 0, S(sent), S(sent), Outcome.Ok, 0, null)
        {
            At = S(sent + 1),
        };
        var story = Rebuilt().With(scenario => scenario with { Load = new(new ProducerLoad(1, Acks.All, true, 100)) });

        Assert.That(Rebuild.Check(story.Add(send).Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Loss_BehindARebuild_IsTheOneThatTookTheQuorum()
    {
        var story = new MetadataStory().Down(12, 15, V1).Do(20, Fault.Kill, V1, V2).Do(25, Fault.Kill, B1).Rebuild(30);
        story.NoWrites(20, 33).Do(40, Fault.Kill, B2);

        Assert.That(Rebuild.Check(story.Trial).Single().Loss!.Requested.At, Is.EqualTo(S(20)));
    }

    // The last write before the loss made version 20, in each of two sessions.
    [TestCase(21, 0)]
    [TestCase(20, 2)]
    [TestCase(18, 6)]
    public void Writes_ThatTheSurvivorLacked_AreCountedAndNoLossOfZnodes(int nextVersion, long lost)
    {
        var trial = Continuing(Rebuilt(), nextVersion).ProbeThrough(V3).Trial;

        Assert.That(Rebuild.Check(trial).Single().LostMetadata, Is.EqualTo(lost));
        Assert.That(ZnodeLoss.Check(trial).Select(fact => fact.Verdict), Is.EqualTo([Passed, Passed]));
    }

    [Test]
    public void Writes_LostAfterTheRebuild_StillFail()
    {
        var story = Continuing(Rebuilt(), nextVersion: 18).Change<QuorumWrite>(
            write => write.Invoked >= S(50), write => write with { Version = write.Version - 1 });

        Assert.That(ZnodeLoss.Check(story.Trial).OfType<ProbeLossFact>().Single().Verdict, Is.EqualTo(Failed));
    }

    [Test]
    public void Writes_ThatNeverReturned_AreCountedByTheLastReadOfTheirSession()
    {
        var story = Rebuilt(writes: 1000).ProbeThrough(V3)
            .Change<QuorumRead>(_ => true, read => read with { Version = read.Session is null ? 19 : 16 });

        Assert.That(Rebuild.Check(story.Trial).Single().LostMetadata, Is.EqualTo(1 + 4));
    }

    // An old voter returns at 40 s. Its session writes versions 61 to 80 to the old quorum, and 21 to the rebuilt one.
    [Test]
    public void Writes_ThroughAnOldVoter_AreTakenBackWhenItIsErased()
    {
        var story = Rebuilt(end: 80).ProbeThrough(V1).Do(40, Fault.Start, V1, V2)
            .Without<QuorumWrite>(write => write.Session == V1 && write.At > S(20) && write.At < S(40))
            .Change<QuorumWrite>(
                write => write.Session == V1 && write.At > S(50), write => write with { Version = write.Version - 60 })
            .Change<QuorumRead>(read => read.Session == V1, read => read with { Version = 80 })
            .Add(new VoterErased(3, V2) { At = S(45) })
            .Add(new VoterErased(3, V1) { At = S(50) })
            .Add(new MembersChanged([V1, V3, B1, B2, B3], [V1, V3]) { At = S(51) });

        Assert.That(RebuildLoss.Writes(story.Trial.History), Has.Count.EqualTo(20));
        Assert.That(Rebuild.Check(story.Trial).Single().LostMetadata, Is.Zero);
    }

    // The survivor lacks version 20, which a session had read. Only a read after the rebuild can contradict it.
    [TestCase(19, Passed)]
    [TestCase(18, Failed)]
    public void Read_AfterARebuild_MayLackOnlyWhatTheSurvivorLacked(int version, Verdict verdict)
    {
        var story = Continuing(Rebuilt(), nextVersion: 20)
            .Add(new SessionRead(S(19.75), Outcome.Ok, 19, 20, null) { At = S(19.875) })
            .Add(new SessionRead(S(32.5), Outcome.Ok, version - 1, version, null) { At = S(32.625) });

        Assert.That(SessionReads.Check(story.Trial).Single().Verdict, Is.EqualTo(verdict));
    }

    [TestCase(29, 1)]
    [TestCase(40, 0)]
    public void Znode_OfTheTrail_IsLostByTheRebuildOnlyIfItIsOlder(int created, long lost)
    {
        var compared = new ZnodesCompared(S(110), [], 0, [], 0, 9, ["/kafkachaos-trail/7"]) { At = S(111) };
        var story = Rebuilt().Add(compared with { LostCreated = [S(created)] });

        Assert.That(Rebuild.Check(story.Trial).Single().LostMetadata, Is.EqualTo(lost));
    }

    [TestCaseSource(nameof(OldVoters))]
    public void SplitBrain_AfterARebuild_DependsOnWhatTheOldVotersCanDo(
        MetadataStory story, bool isExpected, Verdict verdict)
    {
        story.Expecting(expect => expect with { SplitBrain = isExpected });

        var fact = SplitBrain.Check(story.Trial).Single();

        Assert.That((fact.Verdict, fact.IsLimitStated), Is.EqualTo((verdict, isExpected)));
    }

    [Test]
    public void SecondEnsemble_OfTheOldVoters_StandsAgainstTheLeaderOfItsBeginning()
    {
        var story = Split(Rebuilt()).Silent(50, V3).Leads(52, V3, 3);

        var split = SplitBrain.All(story.Trial).Single();

        Assert.That((split.Incumbent.At, split.Lasted), Is.EqualTo((S(32), S(7.75))));
        Assert.That(SplitBrain.Check(story.Trial).Single().When, Is.EqualTo(new Span(S(42), S(49.75))));
    }

    [TestCase(25, Failed)]
    [TestCase(35, null)]
    public void BrokenInvariant_CountsOnlyBeforeTheRebuild(int at, Verdict? verdict)
    {
        var story = Rebuilt().Add(new LogLine(V3, LogSign.UnmatchedCommit, "") { At = S(at) });

        Assert.That(Invariants.Check(story.Trial).SingleOrDefault()?.Verdict, Is.EqualTo(verdict));
    }

    private static MetadataStory Rebuilt(double writes = 33, int end = 110) => new MetadataStory(end: end)
        .Do(20, Fault.Kill, V1, V2, B2).Silent(21, V1).Silent(21, V2).Rebuild(30).Leads(32, V3, 2).NoWrites(20, writes);

    private static MetadataStory Split(MetadataStory story) => story.Do(40, Fault.Start, V1, V2).Leads(42, V1, 2);

    // The first write after the rebuild would have had version 47.
    private static MetadataStory Continuing(MetadataStory story, int nextVersion) => story
        .Change<QuorumWrite>(write => write.At > S(30), write => write with { Version = write.Version - 47 + nextVersion })
        .Change<QuorumRead>(_ => true, read => read with { Version = read.Version - 47 + nextVersion });
}
