using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>That no process ended by itself is only known if Docker reported to the end, and missed no exit.</summary>
internal sealed class ExitReportGuardTests
{
    [TestCase(Observers.Engine, RunEnd.Completed, Verdict.Inconclusive)]
    [TestCase(Observers.Engine, RunEnd.Cancelled, Verdict.Passed)]
    [TestCase(ClaimStory.VoterA, RunEnd.Completed, Verdict.Passed)]
    public void Observer_EndsEarly_CountsOnlyIfItIsDockerInACompletedRun(string observer, RunEnd how, Verdict verdict)
    {
        var story = new Story();
        story.Remove<ObserverLooked>(poll => poll.Observer == observer && poll.At > S(30));
        story.Change<ObserverEnded>(ended => ended.Observer == observer, ended => ended with { Last = S(30) });
        story.Change<RunEnded>(_ => true, end => end with { How = how });

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(true, Verdict.Passed)]
    [TestCase(false, Verdict.Inconclusive)]
    public void Kill_IsTheSecondOfItsNode_NeedsAnExitOfItsOwn(bool isReported, Verdict verdict)
    {
        var story = Quiet().KillBroker(12, 22, 1).KillBroker(30, 40, 1);
        story.Remove<NodeProcess>(process => !isReported && process.At > S(30));

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    // The exit of another node in between says nothing of this one.
    [TestCase(false, false, Verdict.Passed)]
    [TestCase(false, true, Verdict.Inconclusive)]
    [TestCase(true, false, Verdict.Inconclusive)]
    public void PowerLoss_FollowsAKill_NeedsNoExitIfNoProcessRan(bool wasStarted, bool sawItDie, Verdict verdict)
    {
        var story = Exit(Quiet().Do(12, Fault.Kill, A), 12.01, A);
        if (wasStarted)
        {
            story.Do(14, Fault.Start, A).Add(new NodeProcess(A, ProcessChange.Started, "running") { At = S(14.01) });
        }

        Exit(story.Do(20, Fault.Kill, B), 20.01, B).Do(25, Fault.PowerOff, A);
        story.Change<FaultApplied>(applied => sawItDie && applied.At == S(25), applied => applied with { Died = S(25) });

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(Fault.FillDisk, 0)]
    [TestCase(Fault.SlowDisk, 1)]
    public void Kill_ComesAfterAnExit_NeedsNoneIfAFullDiskWasQuicker(Fault earlier, int unreported)
    {
        var story = Exit(Quiet().Slow(A, delay: 0.1).Do(20, earlier, A), 22, A).Do(25, Fault.Kill, A);

        Assert.That(FactOf(story).Unreported, Has.Count.EqualTo(unreported));
    }

    private static Story Exit(Story story, double at, string node)
    {
        story.Add(new NodeProcess(node, ProcessChange.Exited, "process gone") { At = S(at) });
        return story;
    }

    private static ExitsFact FactOf(Story story) => UnexpectedExits.Check(story.Trial).Single();
}
