using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;
using static KafkaChaos.Tests.Checking.StepStory;

namespace KafkaChaos.Tests.Checking;

/// <summary>The kernel must confirm a fault after each other step on its node, and before its undo.</summary>
internal sealed class HoldProofGuardTests
{
    [TestCase(true, false, ExpectedResult = null)]
    [TestCase(null, false, ExpectedResult = typeof(HoldGap.UncheckedBeforeUndo))]
    [TestCase(false, false, ExpectedResult = typeof(HoldGap.Vanished))]
    [TestCase(null, true, ExpectedResult = null)]
    [TestCase(false, true, ExpectedResult = typeof(HoldGap.Vanished))]
    public Type? Hold_KernelGivesNoAnswerBeforeTheUndo_IsAGapExceptInARunningCluster(bool? holds, bool isWatched)
    {
        var story = (isWatched ? new StepStory().Watched() : new()).Take(15, Fault.SlowDisk, A);

        return GapOf(Released(story, holds))?.GetType();
    }

    [TestCase(true, 21, ExpectedResult = null)]
    [TestCase(null, 21, ExpectedResult = Fault.Pause)]
    [TestCase(true, 19, ExpectedResult = Fault.Pause)]
    [TestCase(true, 26, ExpectedResult = Fault.Pause)]
    public Fault? Hold_AnotherStepOnTheNode_NeedsAConfirmationBeforeTheNextOne(bool? holds, double at)
    {
        var story = Slowed().Take(20, Fault.Pause, A).Add(Check(at, holds)).Take(25, Fault.Resume, A).Add(Check(27, true));

        var gap = (HoldGap.UncheckedAfterStep?)GapOf(Released(story));

        Assert.That(gap?.Unanswered?.At, Is.EqualTo(holds is null ? S(at) : null));
        return gap?.Request.Fault;
    }

    [TestCase(false, null, ExpectedResult = false)]
    [TestCase(true, 1, ExpectedResult = false)]
    [TestCase(true, 2, ExpectedResult = true)]
    [TestCase(true, null, ExpectedResult = true)]
    public bool Hold_UncheckedStepWasBrokenOff_IsLeftToItsOwnFinding(bool tookEffect, int? failedStep)
    {
        var story = Slowed().Ask(20, Fault.HideName, A, B).Ask(25, Fault.Pause, B);
        if (tookEffect)
        {
            story.Add(new FaultApplied(1, Fault.HideName, A, S(20), S(21), S(21), "") { At = S(21) });
        }

        if (failedStep is { } step)
        {
            story.Add(new FaultFailed(step, story.Story.Scenario.Steps[step].Fault, B, "") { At = S(26) });
        }

        return GapOf(Released(story)) is HoldGap.UncheckedAfterStep;
    }

    [TestCase(Fault.SlowDisk, 25, 25.5, ExpectedResult = false)]
    [TestCase(Fault.SlowDisk, 25, 24.9, ExpectedResult = false, Description = "Docker's clock may be ahead.")]
    [TestCase(Fault.SlowDisk, 25, 26, ExpectedResult = false)]
    [TestCase(Fault.SlowDisk, 25, 24.5, ExpectedResult = true)]
    [TestCase(Fault.SlowDisk, 25, 26.5, ExpectedResult = true)]
    [TestCase(Fault.SlowDisk, 12, 30, ExpectedResult = false)]
    [TestCase(Fault.SlowDisk, 42, 30, ExpectedResult = false)]
    [TestCase(Fault.HideName, 25, 30, ExpectedResult = false)]
    public bool Hold_SupervisorStartsTheProcess_ADiskFaultNeedsAConfirmationWithinASecond(Fault fault, double start, double at)
    {
        var story = new StepStory().Take(15, fault, A).Add(new NodeProcess(A, ProcessChange.Started, "") { At = S(start) });
        story.Add(Check(at, true) with { Fault = fault }).Add(Check(40, true) with { Fault = fault, Last = true });

        return GapOf(story.Take(40, FaultKind.Of(fault).Undo!.Value, A)) is HoldGap.UncheckedAfterStart;
    }

    [TestCase(0, B)]
    [TestCase(1, A)]
    public void Hold_OnlyAnotherNodeOrFaultIsConfirmed_IsAGap(int step, string node)
    {
        var story = new StepStory().Take(15, Fault.SlowDisk, A, B).Take(20, Fault.HideName, A).Add(Check(21, true));
        story.Add(Check(40, true) with { Step = step, Node = node, Last = true }).Take(40, Fault.ReleaseDisk, A, B);

        Assert.That(GapOf(story), Is.TypeOf<HoldGap.UncheckedBeforeUndo>());
    }

    [Test]
    public void Hold_FaultIsGoneAndComesBack_NamesTheLastConfirmationAndStepBeforeThat()
    {
        var story = Slowed().Add(Check(17, true)).Take(20, Fault.Pause, A).Add(Check(20.5, null)).Add(Check(21, false));

        var gap = (HoldGap.Vanished)GapOf(Released(story.Take(25, Fault.Resume, A).Add(Check(26, true))))!;

        Assert.That((gap.LastHeld, gap.After?.Fault), Is.EqualTo((S(17), Fault.Pause)));
    }

    [Test]
    public void Hold_FaultIsGoneOnlyAtTheUndo_BlamesNoStepAfterWhichItStillHeld()
    {
        var story = Slowed().Take(20, Fault.Pause, A).Add(Check(21, true));

        Assert.That(((HoldGap.Vanished)GapOf(Released(story, holds: false))!).After, Is.Null);
    }

    private static StepStory Slowed() => new StepStory().Take(15, Fault.SlowDisk, A);

    private static FaultChecked Check(double at, bool? holds) => new(0, Fault.SlowDisk, A, "") { At = S(at), Holds = holds };

    private static StepStory Released(StepStory story, bool? holds = true) =>
        story.Add(Check(40, holds) with { Last = true }).Take(40, Fault.ReleaseDisk, A);

    private static HoldGap? GapOf(StepStory story) => story.EffectOf(0).HoldGaps.FirstOrDefault(gap => gap.Applied.Node == A);
}
