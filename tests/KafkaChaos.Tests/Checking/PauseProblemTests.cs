using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>What <c>availability</c> holds against the pauses of orders/0. The fault is at 20 s, its undo at 40 s.</summary>
internal sealed class PauseProblemTests
{
    private Story _story = null!;

    private AvailabilityFact Fact => Availability.Check(_story.Trial).Single();

    [SetUp]
    public void TellTheStory()
    {
        _story = new Story();
        Expect(new(UnavailableAtMost: S(9)));
    }

    [Test]
    public void Run_ThatEndsBeforeItsLoad_IsInconclusive()
    {
        _story.Remove<HistoryEvent>(late => late.At >= S(10));

        Assert.That((Fact.Verdict, Fact.WasMeasured), Is.EqualTo((Verdict.Inconclusive, false)));
    }

    [Test]
    public void Partition_WithoutAnAcknowledgementBeforeTheFault_IsInconclusive()
    {
        Expect(new(UnavailableAtMost: S(60)));
        Delay(10, 27.1);

        AssertOnly(PauseProblem.NoneBeforeFault, Verdict.Inconclusive);
    }

    [Test]
    public void Partition_ThatNeverAcknowledges_IsNotHeldToTheLimit()
    {
        GiveUp(from: 10);

        Assert.That(Fact.Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [TestCase(42, null)]
    [TestCase(41, PauseProblem.LoadStoppedEarly)]
    public void Load_ThatStopsBeforeTheRecovery_MayDoSoBy5Seconds(int last, PauseProblem? problem)
    {
        Skip(last + 0.1, 50);

        AssertOnly(problem, problem is null ? Verdict.Passed : Verdict.Inconclusive);
        Assert.That(Fact.Problems.Select(found => found.WasClientIdle), Has.All.True);
    }

    [Test]
    public void Load_ThatStopsBeforeTheFault_ShowsNothingOfIt()
    {
        Skip(19.9, 50);

        var objection = Fact.Problems.Single(found => found.Problem != PauseProblem.LoadStoppedEarly);

        Assert.That(objection.Problem, Is.EqualTo(PauseProblem.NothingDueAfterFault));
        Assert.That(Fact.Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    // However long the limit is, a complete run must see writing resume. The other partitions wait for 7.6 s.
    [TestCase(20, Verdict.Failed, null)]
    [TestCase(45, Verdict.Inconclusive, 7.1)]
    public void Partition_SilentFromTheFaultOn_FailsOnlyIfNeverIdle(int firstSent, Verdict verdict, double? inFlight)
    {
        Expect(new(UnavailableAtMost: S(60)));
        Skip(20, firstSent);
        GiveUp(from: 20);

        var objection = Fact.Problems.Single(found => found.Problem == PauseProblem.NoneAfterFault);

        Assert.That((Fact.Verdict, objection.WasClientIdle), Is.EqualTo((verdict, inFlight is not null)));
        Assert.That(objection.OnlyInFlight?.TotalSeconds, inFlight is null ? Is.Null : Is.EqualTo(inFlight).Within(0.1));
    }

    [TestCase(36, null)]
    [TestCase(39, PauseProblem.OverLimit)]
    public void Pause_InWhichNothingWasSent_IsInDoubtOnlyBeyondTheLimit(int until, PauseProblem? problem)
    {
        Skip(28.1, until);

        AssertOnly(problem, problem is null ? Verdict.Passed : Verdict.Inconclusive);
        Assert.That(Fact.Problems.Select(found => found.Weight), Has.All.EqualTo(TimeSpan.Zero));
    }

    [TestCase(38, false)]
    [TestCase(45, true)]
    public void Pause_OverTheLimit_IsADelayThatMayHaveNeededTheUndo(int until, bool neededUndo)
    {
        Delay(20, until);

        var objection = Fact.Problems.Single();

        Assert.That((objection.Verdict, objection.Harm), Is.EqualTo((Verdict.Failed, HarmKind.Delay)));
        Assert.That((objection.NeededUndo, objection.HasHealthyLimit), Is.EqualTo((neededUndo, false)));
    }

    [TestCase(RunEnd.Completed, HarmKind.Outage)]
    [TestCase(RunEnd.Cancelled, HarmKind.Delay)]
    public void Pause_OverTheLimitAndWithoutAnEnd_IsAnOutageInACompleteRun(RunEnd how, HarmKind harm)
    {
        GiveUp(from: 30);
        _story.Change<RunEnded>(_ => true, end => end with { How = how });

        Assert.That((Fact.Verdict, Fact.Problems[0].Harm), Is.EqualTo((Verdict.Failed, harm)));
    }

    [Test]
    public void Pause_WithTwoPartsOverTheLimit_IsToldByTheLonger()
    {
        Skip(30, 35);
        GiveUp(from: 20);
        _story.Change<SendOperation>(
            send => send.Outcome != Outcome.Ok && send.Scheduled < S(30), send => send with { At = S(30) });

        var objection = Fact.Problems.Single(found => found.Problem == PauseProblem.OverLimit);

        Assert.That(objection.When!.Value.To, Is.EqualTo(S(49)));
    }

    // The pause is within its limit, and still open at 49 s. In a complete run, only damage leaves it in doubt.
    [TestCase(46.5, 47.5, RunEnd.Cancelled, null)]
    [TestCase(45, 49, RunEnd.Cancelled, PauseProblem.NeverResumed)]
    [TestCase(45, 49, RunEnd.Completed, null)]
    [TestCase(28, 49, RunEnd.Completed, PauseProblem.NeverResumed)]
    public void Pause_ThatIsOpenAtTheEnd_ProvesNoLimit(double from, double until, RunEnd how, PauseProblem? problem)
    {
        Expect(new(UnavailableAtMost: S(60)));
        GiveUp(from, until);
        _story.Change<RunEnded>(_ => true, end => end with { How = how });

        AssertOnly(problem, problem is null ? Verdict.Passed : Verdict.Inconclusive);
    }

    // The fault pauses all partitions for 7.6 s. Later, orders/2 is idle for 13 s.
    [TestCase(true, null)]
    [TestCase(false, PauseProblem.OutageWasIdle)]
    public void ExpectedOutage_OfOnePartition_NeedsRecordsInFlight(bool wereSent, PauseProblem? problem)
    {
        Expect(new(UnavailableAtMost: S(60), UnavailableAtLeast: S(12)));
        _story.Remove<SendOperation>(send => send.Partition == 2 && send.Scheduled > S(33) && send.Scheduled < S(46));
        Delay(28, wereSent ? 41 : 28);

        AssertOnly(problem, problem is null ? Verdict.Passed : Verdict.Inconclusive);
        Assert.That(Fact.Problems.Select(found => found.WasClientIdle), Has.All.True);
    }

    [TestCase(false, ExpectedResult = PauseProblem.NoOutage)]
    [TestCase(true, ExpectedResult = PauseProblem.OutageWasIdle)]
    public PauseProblem ExpectedOutage_ThatIsTheOnlyStatedLimit_IsNamedAsStated(bool isIdle)
    {
        Expect(new(UnavailableAtLeast: S(12)));
        Skip(28.1, isIdle ? 41 : 28);

        var objection = Fact.Problems.Single(found => found.Writer is null);

        Assert.That(objection.IsLimitStated, Is.True);
        return objection.Problem;
    }

    [Test]
    public void Limit_OfAPass_IsStatedOnlyIfItsProducerHasOne([Values] bool isStated)
    {
        var own = new Dictionary<string, ClientLimits> { ["producer"] = new(isStated ? S(8) : null, null, null) };
        Expect(new() { Clients = own });

        Assert.That((Fact.Verdict, Fact.IsLimitStated), Is.EqualTo((Verdict.Passed, isStated)));
        Assert.That(Fact.Limit, isStated ? Is.EqualTo(S(8)) : Is.GreaterThan(S(8)));
    }

    private static bool IsDue(SendOperation send, double from, double until) =>
        send.Partition == 0 && send.Scheduled >= S(from) && send.Scheduled < S(until);

    private void Expect(Expectations expect) => _story.Scenario = _story.Scenario with { Expect = expect };

    private void Skip(double from, double until) => _story.Remove<SendOperation>(send => IsDue(send, from, until));

    private void Delay(double from, double until) =>
        _story.Change<SendOperation>(send => IsDue(send, from, until), send => send with { At = S(until) });

    private void GiveUp(double from, double at = 49) => _story.Change<SendOperation>(
        send => IsDue(send, from, at),
        send => send with { Outcome = Outcome.Unknown, Offset = null, Error = "Local_MsgTimedOut", At = S(at) });

    private void AssertOnly(PauseProblem? problem, Verdict verdict) =>
        Assert.That((Fact.Problems.SingleOrDefault()?.Problem, Fact.Verdict), Is.EqualTo((problem, verdict)));
}
