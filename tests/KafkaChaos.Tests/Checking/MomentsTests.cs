using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>A fault that missed its moment proves nothing, and a scenario that tests a release needs one round that hit.</summary>
internal sealed class MomentsTests
{
    [TestCase(false, true, true, ExpectedResult = Verdict.Passed)]
    [TestCase(false, true, false, ExpectedResult = Verdict.Inconclusive)]
    [TestCase(true, true, false, ExpectedResult = Verdict.Passed)]
    [TestCase(true, false, false, ExpectedResult = Verdict.Inconclusive)]
    public Verdict Moments_OfTwoRounds_NeedOneHitOnlyInATestOfARelease(bool testsRelease, bool first, bool second) =>
        Find(Rounds(testsRelease, first, second), Moments.Property).Single().Verdict;

    [Test]
    public void Round_WhoseSecondMomentWasMissed_HasNotHit()
    {
        var story = Rounds(testsRelease: true, true, false).Edit(scenario =>
            scenario with { Steps = [.. scenario.Steps.Select(step => step with { RoundEnd = 4 })] });

        Assert.That(Find(story, Moments.Property).Single().Verdict, Is.EqualTo(Verdict.Inconclusive));
    }

    [Test]
    public void Step_ThatMissedOutsideOfTheRounds_IsADoubtAlthoughARoundHit()
    {
        var story = WithSecondMoment(step => step with { RoundEnd = null });

        var finding = Find(story, Moments.Property).Single();

        Assert.That(finding.Verdict, Is.EqualTo(Verdict.Inconclusive));
        Assert.That(finding.Brief, Is.EqualTo("1 of 1 round hit its moment; 0 of 1 step hit its moment."));
    }

    [Test]
    public void Moment_ThatNoRoundHit_IsNamedBesideThePass() => Assert.That(
        Remarks.Notes(WithSecondMoment(step => step with { When = new(new Condition.LoggedLine("Typo", null), S(5)) }).Story.Judge()),
        Does.Contain("1 of 2 rounds hit their moments, but none the moment after \"Typo\"."));

    [Test]
    public void Result_OfRounds_SaysHowManyHit() => Assert.That(
        Remarks.Notes(Rounds(testsRelease: true, true, false).Story.Judge()), Does.Contain("1 of 2 rounds hit their moments."));

    [Test]
    public void Miss_IsToldWithItsTimes() => Assert.That(
        Find(Rounds(testsRelease: false, false), Moments.Property).Single().Cause,
        Is.EqualTo("Step 1 hit 25 ms after the moment election on zookeeper-a-1, which lasted 100 ms."));

    [Test]
    public void Until_InNoLog_IsNamedAsTheCause()
    {
        var typo = new Await(new Condition.LoggedLine("Reading", "bindng"), S(5));
        var story = Rounds(testsRelease: false, false)
            .Edit(scenario => scenario with { Steps = [scenario.Steps[0] with { When = typo }, scenario.Steps[1]] })
            .Change<MomentAwaited>(awaited => awaited with { Ended = null, UnseenEnd = "bindng" });

        Assert.That(
            Find(story, Moments.Property).Single().Cause,
            Is.EqualTo("Step 1 may have come after the moment after \"Reading\": no log shows its end, \"bindng\"."));
    }

    [TestCase(true, ExpectedResult = 0)]
    [TestCase(false, ExpectedResult = 2)]
    public int Steps_ThatWereNotTaken_AreInDoubtUnlessTheirRoundWasUndone(bool isUndone)
    {
        var story = Rounds(testsRelease: true, true).Plan(Fault.Pause, VoterB).Plan(Fault.Resume, VoterB);
        _ = isUndone ? story.Add(new RoundUndone(2, 4) { At = S(30) }) : story;

        return Find(story, Bite.Property).Count(finding => finding.Fact is UnreachedStepFact);
    }

    [TestCase(Verdict.Failed, ExpectedResult = true)]
    [TestCase(Verdict.Passed, ExpectedResult = false)]
    public bool Seed_OfRounds_IsPrintedWithAFailure(Verdict verdict)
    {
        var story = Rounds(testsRelease: true, true).Edit(scenario => scenario with { Seed = 7, HasSeededRounds = true });

        return Remarks.Essential(story.Story.Judge() with { Verdict = verdict }).Contains("The rounds had seed 7.");
    }

    private static StepStory WithSecondMoment(Func<Step, Step> edit) => Rounds(testsRelease: true, true, false)
        .Edit(scenario => scenario with { Steps = [.. scenario.Steps.Select((step, index) => index == 2 ? edit(step) : step)] });

    private static IEnumerable<Finding> Find(StepStory story, string check) =>
        story.Story.Judge().Findings.Where(finding => finding.Property == check);

    private static StepStory Rounds(bool testsRelease, params bool[] hits)
    {
        var story = new StepStory().Edit(scenario => scenario with { TestsRelease = testsRelease });
        foreach (var (round, isInside) in hits.Index())
        {
            var at = 20 + (5 * round);
            story.Take(at, Fault.Pause, VoterA).Add(new MomentAwaited(story.LastStep, isInside)
            {
                At = S(at + 1),
                Node = VoterA,
                Began = S(at),
                Ended = isInside ? null : S(at + 0.1),
                Effect = S(at + Lag),
            });
            story.Take(at + 2, Fault.Resume, VoterA);
        }

        var election = new Await(new Condition.NamedMoment("election"), S(5));
        return story.Edit(scenario => scenario with
        {
            Steps = [.. scenario.Steps.Select((step, index) =>
                step.Fault == Fault.Pause ? step with { When = election, RoundEnd = testsRelease ? index + 2 : null } : step)],
        });
    }
}
