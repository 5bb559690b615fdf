using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Tests.Checking;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Services.ServiceStory;

namespace KafkaChaos.Tests.Services;

/// <summary>When a missing input, commit or answer is the service's failure. Inputs 18 to 42 are exposed.</summary>
internal sealed class ServiceOutcomeTests
{
    private const int Calm = 16;

    // Of 40 inputs, 25 are exposed. A filter drops 3 of them among 4 with a chance of 0.5, and 23 among 24 with 0.0002.
    [TestCase(3, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(23, ExpectedResult = Verdict.Failed)]
    public Verdict Loss_OfACalmInput_ExcusesOnlyWhatAFilterWouldDrop(int exposed) =>
        LossOf(Exposed().Drop([Calm, .. Enumerable.Range(20, exposed)]));

    [TestCase(0, ExpectedResult = 1)]
    [TestCase(1, ExpectedResult = 0)]
    public double Filter_WithoutExposedInputs_DropsNoneOfThem(int hits) => LossControl.BinomialTail(hits, 2, chance: 0);

    [TestCase(null, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(Story.Topic, ExpectedResult = Verdict.Failed)]
    [TestCase(Output, ExpectedResult = Verdict.Failed)]
    public Verdict Loss_OfACalmInputThatATopicHadBefore_IsNoFilter(string? goneFrom)
    {
        var story = goneFrom == Output ? Exposed() : Exposed().Drop(Calm);
        FoundInputs[] others = [new(10, Calm - 10, 1), new(Calm + 1, 49 - Calm, 1)];
        return LossOf(goneFrom is null ? story : story.Add(new ServiceRead(goneFrom, others, null) { At = S(51) }));
    }

    [TestCase(true, ExpectedResult = Verdict.Failed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Loss_OfAnExposedInput_IsCertainOnlyAfterTheOutage(bool isHealed) => LossOf(Exposed(isHealed).Drop(30));

    [TestCase(null, ExpectedResult = Verdict.Passed)]
    [TestCase("waited 30 s for the end of the log", ExpectedResult = Verdict.Inconclusive)]
    public Verdict Loss_WithEveryInputFound_PassesOnlyIfTheReadCameToItsEnd(string? error) =>
        LossOf(Exposed().Add(new ServiceRead(Output, [new(10, 40, 1)], error) { At = S(51) }));

    [Test]
    public void Loss_WithOutputsOfInputsThatHaveNoOutcomeYet_LeavesThoseOut()
    {
        var story = Exposed().Remove<ServiceInput>(input => input.Number > 47);

        Assert.That((LossOf(story), story.Fates.Accepted), Is.EqualTo((Verdict.Passed, 38)));
    }

    [TestCase(RunEnd.Completed, true, ExpectedResult = Verdict.Failed)]
    [TestCase(RunEnd.Completed, false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(RunEnd.Cancelled, true, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Progress_WithAStuckInput_FailsOnlyIfTheServiceHadItsChance(RunEnd how, bool isHealed) =>
        ProgressOf(StuckAt(49, Exposed(isHealed)).Change<RunEnded>(end => end with { How = how }));

    [TestCase(49, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(30, ExpectedResult = Verdict.Failed)]
    public Verdict Progress_OfAServiceWithAFilter_FailsOnlyIfAnExposedInputIsStuck(int stuck) =>
        ProgressOf(StuckAt(stuck, Exposed().Drop(Calm)));

    [TestCase(true, ExpectedResult = Verdict.Failed)]
    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Commits_ThatStop_FailOnlyAfterTheOutage(bool isHealed) =>
        CommitsOf(Exposed(isHealed).Remove<OffsetCommitted>(commit => commit.At > S(20)));

    // A batch that was sent again can be acknowledged without its offset.
    [Test]
    public void Commits_ThatStop_FailAlthoughTheLastInputOfTheOutageHasNoOffset()
    {
        var story = Exposed().Remove<OffsetCommitted>(commit => commit.At > S(20))
            .ChangeInputs(41, 41, input => input with { Offset = null });

        Assert.That(CommitsOf(story), Is.EqualTo(Verdict.Failed));
    }

    [TestCase(21, ExpectedResult = Verdict.Passed)]
    [TestCase(31, ExpectedResult = Verdict.Failed)]
    public Verdict Answer_AfterAPauseOfTheService_CountsUnlessThatTookMostOfTheWait(int pausedAt) =>
        AnswersOf(WithSlowAnswer().Do(pausedAt, Fault.Pause).Do(32, Fault.Resume)).Verdict;

    // A busy machine can excuse a delay, but no outage.
    [TestCase(false, ExpectedResult = HarmKind.Delay)]
    [TestCase(true, ExpectedResult = HarmKind.Outage)]
    public HarmKind Answer_TooLate_IsAnOutageOnlyIfTheClusterWasInTheWay(bool isCutOff) =>
        AnswersOf(isCutOff ? WithSlowAnswer().CutOff(B) : WithSlowAnswer()).Objections.Single().Harm;

    [Test]
    public void Answer_OfAnInstanceThatWasPausedWhenAsked_DoesNotCount() => Assert.That(
        AnswersOf(WithSlowAnswer().Do(19, Fault.Pause).Do(22, Fault.Resume)).Verdict, Is.EqualTo(Verdict.Passed));

    [Test]
    public void Loss_OfNothing_PassesAlthoughTheOutageLasts() =>
        Assert.That(LossOf(Exposed(isHealed: false)), Is.EqualTo(Verdict.Passed));

    [Test]
    public void Loss_OfAnInputThatHadARecord_IsNotExplainedByAFilterOfWholeInputs()
    {
        var read = new ServiceRead(Output, [new(10, 6, 1), new(17, 13, 1), new(31, 19, 1)], null) { At = S(51) };

        Assert.That(LossOf(Exposed().Drop(Calm).Add(read)), Is.EqualTo(Verdict.Failed));
    }

    // A late exit may be the fault's doing, so the inputs up to it are exposed, too.
    [TestCase(null, 24, 15)]
    [TestCase(45.5, 27, 12)]
    public void LossControl_OfAcceptedInputs_CountsTheExposedAndTheCalm(double? exit, int exposed, int calm)
    {
        var story = Exposed().Drop(Calm, 20, 25).ChangeInputs(25, 25, input => input with { Outcome = Outcome.Unknown });
        if (exit is { } at)
        {
            story.Add(new ServiceProcess(Name, ServiceChange.Exited) { At = S(at), ExitCode = 1 });
        }

        var control = story.Trial.LossControl;

        Assert.That((control.Exposed, control.Calm, control.Missing), Is.EqualTo((exposed, calm, 1)));
        Assert.That(control.ChanceOfFilter, Is.EqualTo(1 - Math.Pow(calm / 39.0, 2)).Within(1e-9));
    }

    // The input waits for 28 s, of which 20 s are the cluster's.
    [Test]
    public void Progress_AfterAnOutage_AddsTheClustersPartToTheLimit()
    {
        var story = Exposed().Arrive(20, 20, 48).Describe(service => service with { PauseLimit = S(5) });

        var objection = ServiceProgress.Check(story.Trial).Single().Objections.Single();

        Assert.That(objection.Limit, Is.EqualTo(S(25)).Within(S(0.1)));
    }

    // Input 41 is the last before the recovery. A service whose commits are one short has not stopped them.
    [TestCase(41, ExpectedResult = Verdict.Passed)]
    [TestCase(40, ExpectedResult = Verdict.Failed)]
    public Verdict Commits_AtTheEnd_MustReachTheLastInputOfTheOutage(int offset) =>
        CommitsOf(Exposed().Remove<OffsetCommitted>(commit => commit.At > S(20)).Commit(49.5, offset));

    [TestCase(50, 50, ExpectedResult = Verdict.Passed)]
    [TestCase(50, 30, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(30, 50, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(30, 30, ExpectedResult = Verdict.Failed)]
    public Verdict Commits_OfTwoGroupsWithoutMembers_CountOnlyIfTheyAgree(int first, int second) => CommitsOf(
        Exposed().Remove<GroupChanged>().Remove<OffsetCommitted>(commit => commit.At > S(20))
            .Commit(12.6, 13, "audit").Commit(49.5, first).Commit(49.5, second, "audit"));

    // It commits at 12.5 s and 49.5 s, and usually every 10 s. So 25 s are allowed.
    [Test]
    public void Commits_ThatPauseWhileTheServiceWorks_Fail() =>
        Assert.That(CommitsOf(Impatient(new())), Is.EqualTo(Verdict.Failed));

    [Test]
    public void Commits_ThatPauseWhileTheCoordinatorIsCutOff_Pass() =>
        Assert.That(CommitsOf(Impatient(new()).CutOff(C)), Is.EqualTo(Verdict.Passed));

    [Test]
    public void Commits_ThatPauseWhileTheServiceStalls_AreLeftToItsProgress() =>
        Assert.That(CommitsOf(Impatient(new()).Arrive(20, 34, 34.5)), Is.EqualTo(Verdict.Passed));

    [Test]
    public void Commits_WhoseIntervalIsUnknown_GetTheTimeOfAWarmUp()
    {
        var story = Impatient(new()).Change<ServiceLearned>(learned => learned with { CommitInterval = null });

        Assert.That(CommitProgress.All(story.Trial).Single().Limit, Is.EqualTo(S(15 + 90)));
    }

    [Test]
    public void Commits_ThatNeededAnUndoWhileInputsArrived_AreAnOutage()
    {
        var outage = new ServiceStory().CutOff(C).Trial.Incidents.Outages.Single();

        Assert.That((outage.Kind, outage.Stall.Client, outage.NeededUndo), Is.EqualTo((StallKind.Commit, Name, true)));
    }

    // The stall is shorter than an ordinary failover.
    [TestCase(false, ExpectedResult = Verdict.Failed)]
    [TestCase(true, ExpectedResult = null)]
    public Verdict? Stall_UntilTheUndoOfAFaultWithoutFailover_FailsUnlessItIsNamed(bool isNamed)
    {
        var story = Exposed().Arrive(35, 39, 40.5);
        var scenario = story.Run.Scenario;
        story.Run.Scenario = scenario with { Expect = scenario.Expect with { MayStop = new() { Service = isNamed } } };

        return Survival.Check(story.Trial).SingleOrDefault()?.Verdict;
    }

    [Test]
    public void Stall_InWhichAStepKilledTheService_CountsOnlyByItsLength()
    {
        var story = Exposed().Arrive(35, 39, 40.9).Do(39.5, Fault.Kill).Do(40.2, Fault.Start);

        Assert.That(story.Trial.Incidents.Outages, Is.Empty);
    }

    [Test]
    public void Commits_OfAGroupThatNeverCommits_Fail()
    {
        var fact = ServiceCommits.Check(Exposed().Remove<OffsetCommitted>().Trial).Single();

        Assert.That((fact.Verdict, fact.HasNeverCommitted), Is.EqualTo((Verdict.Failed, true)));
    }

    private static ServiceStory Exposed(bool isHealed = true)
    {
        var story = new ServiceStory();
        _ = isHealed ? story.CutOff(B).Run : story.Run.Isolate(20, Peers.Clients, B);
        return story;
    }

    private static ServiceStory Impatient(ServiceStory story) => story.Describe(service => service with { PauseLimit = S(15) });

    private static ServiceStory StuckAt(int number, ServiceStory story) =>
        story.Drop(number).Change<OffsetCommitted>(commit => commit with { Offset = Math.Min(commit.Offset, number) });

    private static ServiceStory WithSlowAnswer() => new ServiceStory(overHttp: true)
        .Describe(service => service with { StatedAnswerLimit = S(5) })
        .ChangeInputs(20, 20, request => request with { At = S(32) })
        .Arrive(20, 20, 32);

    private static Verdict LossOf(ServiceStory story) => ServiceLoss.Check(story.Trial).Single().Verdict;

    private static Verdict ProgressOf(ServiceStory story) => ServiceProgress.Check(story.Trial).Single().Verdict;

    private static Verdict CommitsOf(ServiceStory story) => ServiceCommits.Check(story.Trial).Single().Verdict;

    private static ServiceAnswersFact AnswersOf(ServiceStory story) => ServiceAnswers.Check(story.Trial).Single();
}
