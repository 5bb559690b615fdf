using KafkaChaos.Checking;
using KafkaChaos.Histories;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>An alert of which the scenario expects something. The load begins at 10 s, the fault at 20 s.</summary>
internal sealed class ExpectedAlertGuardTests
{
    private const string Alert = "NodeDown";

    [Test]
    public void Expectation_ThatNobodyEvaluated_IsInconclusive([Values(null, 15)] int? within)
    {
        var fact = AlertReactions.Check(Expecting(new Story(), within)).Single();

        Assert.That((fact.Verdict, fact.NotTested), Is.EqualTo((Verdict.Inconclusive, true)));
    }

    [TestCase(6, 8, ExpectedResult = Verdict.Passed)]
    [TestCase(6, 12, ExpectedResult = Verdict.Failed)]
    [TestCase(22, 44, ExpectedResult = Verdict.Failed)]
    public Verdict MustStaySilent_AndFires_FailsUnlessThatEndedBeforeTheLoad(int fired, int until) =>
        Decide(Firing(Evaluated(new Story()), fired, until), within: null).Verdict;

    [TestCase(true, Verdict.Passed, null)]
    [TestCase(false, Verdict.Inconclusive, SilenceDoubt.NothingAtRisk)]
    public void MustStaySilent_AndDoes_PassesOnlyWithAFault(bool hasFault, Verdict verdict, SilenceDoubt? doubt)
    {
        var story = hasFault ? new Story() : FaultStory.Quiet();

        var fact = Decide(Evaluated(story), within: null);

        Assert.That((fact.Verdict, fact.Doubt), Is.EqualTo((verdict, doubt)));
    }

    [TestCase(10, null, ExpectedResult = Verdict.Passed)]
    [TestCase(11, null, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(10, 15, ExpectedResult = Verdict.Failed)]
    [TestCase(11, 15, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Silence_WithAGapInTheEvaluations_CountsOnlyUpTo10Seconds(int gap, int? within) =>
        Decide(Evaluated(new Story(), gap: gap), within).Verdict;

    [Test]
    public void MustFire_WithoutAFault_IsNotTested()
    {
        var fact = Decide(Firing(Evaluated(FaultStory.Quiet()), 22, 44), within: 15);

        Assert.That((fact.Verdict, fact.Conduct), Is.EqualTo((Verdict.Inconclusive, AlertConduct.HadNoFault)));
    }

    [TestCase(22, 44, Verdict.Passed, AlertConduct.FiredAfterFault)]
    [TestCase(6, 12, Verdict.Failed, AlertConduct.DidNotFire)]
    public void MustFire_AndFiresOnce_PassesOnlyAfterTheFault(int fired, int until, Verdict verdict, AlertConduct conduct)
    {
        var fact = Decide(Firing(Evaluated(new Story()), fired, until), within: 15);

        Assert.That((fact.Verdict, fact.Conduct), Is.EqualTo((verdict, conduct)));
    }

    [TestCase(36, ExpectedResult = Verdict.Failed)]
    [TestCase(34, ExpectedResult = Verdict.Inconclusive)]
    public Verdict MustFire_AndDoesNot_FailsOnlyIfEvaluatedUntilItsLimit(int until) =>
        Decide(Evaluated(new Story(), until), within: 15).Verdict;

    [TestCase(40, ExpectedResult = Verdict.Failed)]
    [TestCase(25, ExpectedResult = Verdict.Inconclusive)]
    public Verdict MustFire_AndDoesNot_FailsOnlyIfTheClusterWasPolledUntilItsLimit(int until)
    {
        var story = Evaluated(new Story());
        story.Remove<ObserverLooked>(poll => poll.At > S(until));
        story.Change<ObserverEnded>(_ => true, end => new(end.Observer, S(until), "it crashed") { At = S(until) });
        return Decide(story, within: 15).Verdict;
    }

    [Test]
    public void MustFire_AndDoesNot_IsMissedFromTheFaultToItsLimit() =>
        Assert.That(Decide(Evaluated(new Story()), within: 15).When, Is.EqualTo(new Span(S(20.03), S(35.03))));

    [TestCase(3, Verdict.Passed)]
    [TestCase(1, Verdict.Failed)]
    public void MustFire_AndFiresTwice_IsJudgedByItsQuickestReaction(int within, Verdict verdict)
    {
        var fact = Decide(Firing(Firing(Evaluated(new Story()), 22, 24), 40, 44), within);

        Assert.That(fact.Verdict, Is.EqualTo(verdict));
        Assert.That(fact.Objections.Select(late => late.When), Has.All.EqualTo(new Span(S(20.03), S(22))));
    }

    [TestCase(false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(true, ExpectedResult = Verdict.Passed)]
    public Verdict MustFire_AndWasPendingLongBefore_NeedsAFiringThatBeganWithTheFault(bool firesForAnotherNode)
    {
        var story = Evaluated(new Story());
        story.Add(new AlertRaised(Alert, new Dictionary<string, string> { ["node"] = "a" }, S(25), null) { At = S(6) });
        return Decide(firesForAnotherNode ? Firing(story, 22, 44) : story, within: 15).Verdict;
    }

    // It is evaluated for 31 s after the fault. Histories before format 11 keep their verdicts.
    [TestCase(30, true, ExpectedResult = Verdict.Passed)]
    [TestCase(32, true, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(32, false, ExpectedResult = Verdict.Passed)]
    public Verdict MustStaySilent_WithARuleThatWaits_NeedsThatTime(int waits, bool isCurrent)
    {
        var story = isCurrent ? new Story() : new Story().InFormat(10);
        story.Add(new AlertsEvaluated([new(Alert, "up == 0", S(waits))], S(5), S(51), S(2)) { At = S(52) });
        return Decide(story, within: null).Verdict;
    }

    private static Story Evaluated(Story story, int until = 51, int gap = 2)
    {
        story.Add(new AlertsEvaluated([new(Alert, "up == 0", S(0))], S(5), S(until), S(gap)) { At = S(52) });
        return story;
    }

    private static Story Firing(Story story, int from, int until)
    {
        story.Add(new AlertRaised(Alert, new Dictionary<string, string>(), S(from), S(until)) { At = S(from) });
        return story;
    }

    private static Trial Expecting(Story story, int? within)
    {
        var alerts = new Dictionary<string, TimeSpan?> { [Alert] = within * S(1) };
        story.Scenario = story.Scenario with { Expect = story.Scenario.Expect with { Alerts = alerts } };
        return story.Trial;
    }

    private static ExpectedAlertFact Decide(Story story, int? within) =>
        AlertReactions.Check(Expecting(story, within)).OfType<ExpectedAlertFact>().Single();
}
