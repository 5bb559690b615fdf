using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A fault counts only under load, and a new rate only if its producer kept to it.</summary>
internal sealed class LoadProofGuardTests
{
    [TestCase(9, ExpectedResult = LoadGap.NotBegun)]
    [TestCase(10, ExpectedResult = null)]
    [TestCase(50, ExpectedResult = LoadGap.AlreadyOver)]
    public LoadGap? Load_EffectAtItsEdge_CountsFromItsBeginningUntilItsEnd(double at) => GapAt(new(), at, needsSuccess: false);

    [TestCase(24, 31, true, ExpectedResult = LoadGap.NothingAcknowledgedBefore)]
    [TestCase(24, 31, false, ExpectedResult = LoadGap.NothingSentBefore)]
    [TestCase(26, 31, true, ExpectedResult = null)]
    [TestCase(26, 31, false, ExpectedResult = null)]
    [TestCase(24, 30, false, ExpectedResult = null)]
    [TestCase(30, 50, false, ExpectedResult = LoadGap.NothingDueAfter)]
    public LoadGap? Records_NoneAreDueForSomeTime_AreNeededJustBeforeAndAfter(double from, double to, bool needsSuccess)
    {
        var story = new StepStory();
        story.Story.Remove<SendOperation>(send => send.Scheduled >= S(from) && send.Scheduled < S(to));

        return GapAt(story, 30, needsSuccess);
    }

    [TestCase(50, ExpectedResult = null)]
    [TestCase(45, ExpectedResult = LoadGap.NothingDueAfter)]
    public LoadGap? Records_ClientTakesNoMore_CountIfItWaitedUntilTheEndOfTheLoad(double until)
    {
        var story = new StepStory().Stall(29, until);
        story.Story.Remove<SendOperation>(send => send.Scheduled > S(29));

        return GapAt(story, 30, needsSuccess: false);
    }

    [TestCase(24, true, ExpectedResult = LoadGap.NoQuorumWriteBefore)]
    [TestCase(24, false, ExpectedResult = null)]
    [TestCase(26, true, ExpectedResult = null)]
    public LoadGap? Probe_FailsBeforeTheFault_CountsOnlyAfterAnEarlierOne(double since, bool needsSuccess) =>
        GapAt(Probed().StopQuorum(since, 31), 30, needsSuccess);

    [TestCase(24, 31, ExpectedResult = LoadGap.NoQuorumWriteBefore)]
    [TestCase(29, 50, ExpectedResult = LoadGap.NoQuorumWriteAfter)]
    [TestCase(29, 40, ExpectedResult = null)]
    public LoadGap? Probe_IsIdleWhileAnotherSessionWrites_NeedsItsOwnWritesOnBothSides(double from, double to)
    {
        var story = Probed();
        story.Story.ProbeThrough(VoterA);
        story.Story.Remove<QuorumWrite>(write => write.Session is null && write.Invoked >= S(from) && write.Invoked < S(to));

        return GapAt(story, 30, needsSuccess: false);
    }

    // In the 10 s from 20 s on, the first producer sends 60 records. 10% and one for each partition may be missing.
    [TestCase(6, ExpectedResult = Verdict.Passed)]
    [TestCase(7, ExpectedResult = Verdict.Passed)]
    [TestCase(7.1, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(5, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(12, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Rate_AnotherProducerWritesAndChangesItsRateToo_CountsOnlyItsOwnRecordsAndSteps(double rate)
    {
        var story = new StepStory();
        var first = story.Story.Scenario.Load!.Producers[0] with { Name = Story.Producer };
        story.Edit(scenario => scenario with { Load = new([first, first with { Name = "other" }], []) });
        var later = story.Story.Of<SendOperation>().Where(send => send.Scheduled > S(15));
        story.Story.Events.AddRange([.. later.Select(send => send with { Producer = "other" })]);
        foreach (var (at, producer) in new[] { (20, first.Name), (22, "other"), (30, first.Name) })
        {
            story.Plan(Fault.SetRate).Add(new RateChanged(story.LastStep, producer, rate) { At = S(at) });
        }

        var fact = RateProof.Of(story.Trial, 0)!;

        Assert.That((fact.Held, fact.Sent), Is.EqualTo((new Span(S(20), S(30)), 60L)));
        return fact.Verdict;
    }

    [TestCase(Fault.Kill, false, ExpectedResult = LoadGap.NothingAcknowledgedBefore)]
    [TestCase(Fault.HideName, false, ExpectedResult = LoadGap.NothingAcknowledgedBefore)]
    [TestCase(Fault.Kill, true, ExpectedResult = null)]
    public LoadGap? Step_ComesDuringAStall_CountsOnlyAfterAnEarlierFault(Fault fault, bool isSecond) =>
        GapOfLast((isSecond ? new StepStory().Take(20, Fault.Kill, B) : new()).Stall(20, 35).Take(30, fault, A));

    [TestCase(50, ExpectedResult = null)]
    [TestCase(25, ExpectedResult = LoadGap.NothingSentBefore)]
    public LoadGap? Restart_StopsOneNodeAfterAnother_NeedsLoadAtEachButSuccessOnlyAtTheFirst(double loadEnds)
    {
        var story = new StepStory().Ask(15, Fault.Restart, A, B).Part(15, Fault.Stop, A).Part(20, Fault.Start, A);
        story.Story.Remove<SendOperation>(send => send.Scheduled > S(loadEnds - 5));

        return GapOfLast(story.Part(30, Fault.Stop, B).Part(35, Fault.Start, B).Finish(36).Stall(21, 37));
    }

    [TestCase(9, 20, ExpectedResult = LoadGap.NotBegun)]
    [TestCase(20, 25, ExpectedResult = null)]
    [TestCase(20, 48, ExpectedResult = LoadGap.NothingDueAfter)]
    public LoadGap? Step_TakesEffectOnTwoNodes_NeedsLoadFromTheFirstToTheLast(double first, double last) =>
        GapOfLast(new StepStory().Take(first, Fault.HideName, A, B)
            .Proof(applied => applied.Node == B ? applied with { Effect = S(last), Seen = S(last), At = S(last) } : applied));

    [TestCase(Fault.Wipe, ExpectedResult = LoadGap.NotBegun)]
    [TestCase(Fault.HideName, ExpectedResult = null)]
    public LoadGap? Step_IsRequestedBeforeTheLoad_CountsFromItsEffectUnlessThatIsItsEnd(Fault fault) =>
        GapOfLast(new StepStory().Take(8.5, Fault.Kill, A).Ask(9, fault, A).Finish(15));

    private static LoadGap? GapOfLast(StepStory story) =>
        story.EffectOf(story.LastStep).MissingProofs.OfType<ProofGap.OfLoad>().SingleOrDefault()?.Kind;

    private static StepStory Probed()
    {
        var story = new StepStory().Edit(scenario => scenario with { Load = null });
        story.Story.Events.RemoveAll(seen => seen is SendOperation or ReadRecord or ReadEnded);
        return story;
    }

    private static LoadGap? GapAt(StepStory story, double at, bool needsSuccess) =>
        new LoadProof(story.Trial).GapAround(new(S(at), S(at)), needsSuccess)?.Kind;
}
