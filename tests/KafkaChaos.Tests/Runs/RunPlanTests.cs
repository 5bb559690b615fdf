using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Runs;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Runs;

/// <summary>A cluster never comes to be as a step waits for.</summary>
public sealed class RunPlanTests
{
    private static readonly Step Pause = new(null, TimeSpan.Zero, Fault.Pause, new Target.Nodes(["zookeeper-a-1"]));
    private static readonly Step Never = Pause with { When = new Await(new Condition.FullInSync(), TimeSpan.FromMilliseconds(100)) };

    private PaperCluster _paper = null!;

    [SetUp]
    public void LayOut() => _paper = new PaperCluster(able: true);

    [TearDown]
    public async Task Remove() => await _paper.DisposeAsync();

    [Test]
    public async Task TheRestOfTheStepsIsLeftOutAndTheRunGoesOn()
    {
        var plan = await TakeAsync(new Expectations(), Pause, Never with { Fault = Fault.Resume });
        Assert.That(plan.Steps.Reservation, Does.StartWith("waited 0.1 s for all replicas to be in sync, before step 2"));
        Assert.That(_paper.Recorded<FaultRequested>().Select(one => one.Fault), Is.EqualTo(new[] { Fault.Pause }));
    }

    [Test]
    public async Task Step_WithATimeAndACondition_PollsOnlyAfterThatTime()
    {
        var delay = TimeSpan.FromMilliseconds(300);
        var step = Pause with { When = new(new Condition.FullInSync(), TimeSpan.FromMinutes(1)) { Delay = delay } };
        var (began, polled) = (_paper.Recorder.Now, TimeSpan.Zero);
        var nemesis = _paper.MakeNemesis(() =>
        {
            polled = _paper.Recorder.Now;
            return new Look(true, "");
        });

        await nemesis.RunAsync([step], 0, CancellationToken.None);

        Assert.That(polled - began, Is.AtLeast(delay));
    }

    [TestCase(true, 2), TestCase(false, 3)]
    public async Task NextFault_WritesStayAwayAfterAnUndo_IsLeftOutOnlyIfThatUndoAllowedAnOutage(bool allowsOutage, int taken)
    {
        Condition writes = allowsOutage ? new Condition.WritesAsPredicted() : new Condition.WritesSucceed();
        var resume = Pause with { Fault = Fault.Resume, When = new(writes, TimeSpan.FromSeconds(1)) };
        var plan = RunPlan.Of(null!, new Scenario("turns", "", PaperCluster.Topology, null, [Pause, resume, Pause], new Expectations()));
        var nemesis = _paper.MakeNemesis(() => new Look(_paper.Recorded<FaultRequested>().Count == 1, ""));

        await plan.Steps.TakeAsync(new(null!, nemesis, null!, _ => Task.CompletedTask), CancellationToken.None);

        Assert.That(_paper.Recorded<FaultRequested>(), Has.Count.EqualTo(taken));
    }

    [Test]
    public async Task WhereHarmIsExpectedTheRunIsBrokenOff()
    {
        Expectations[] harm = [new(QuorumSurvives: false), new(UnavailableAtLeast: TimeSpan.FromSeconds(1)), new(Lost: new Limit<long>(Comparison.AtLeast, 1)), new() { Alerts = new Dictionary<string, TimeSpan?> { ["Fires"] = TimeSpan.FromSeconds(30) } }];
        foreach (var expect in harm)
        {
            await Assert.ThrowsAsync<WaitException>(() => TakeAsync(expect, Never));
        }

        Assert.That(new Expectations(QuorumSurvives: true, Lost: Limit.AtMost(0L)) { Alerts = new Dictionary<string, TimeSpan?> { ["Silent"] = null } }.AsksForHarm, Is.False);
    }

    [Test]
    public async Task LastStep_ControllersNeverConfirmTheStage_LeavesTheRunUnfinished()
    {
        var plan = RunPlan.Of(null!, new Scenario("stalls", "", PaperCluster.Topology, null, [Pause], new Expectations()));
        var nemesis = _paper.MakeNemesis(() => new Look(true, ""), ready: _ => Task.FromException(new StalledException("no end")));

        await plan.Steps.TakeAsync(new(null!, nemesis, null!, _ => Task.CompletedTask), CancellationToken.None);

        Assert.That((plan.Steps.Reservation, plan.Steps.HasGivenUp), Is.EqualTo(("no end", true)));
    }

    [TestCase(0, 60)]
    [TestCase(35, 25)]
    [TestCase(300, 10)]
    public void RestOfRecovery_AStepHasWaited_CountsFromTheLastUndo(int waited, int rest)
    {
        var back = TimeSpan.FromSeconds(100);
        History history = new([new FaultApplied(1, Fault.Start, "kafka-a-1", back, back, back, "serves") { At = back }]);

        var left = Deadlines.RestOfRecovery(TimeSpan.FromSeconds(60), history, back + TimeSpan.FromSeconds(waited));

        Assert.That(left, Is.EqualTo(TimeSpan.FromSeconds(rest)));
    }

    private async Task<RunPlan> TakeAsync(Expectations expect, params Step[] steps)
    {
        var plan = RunPlan.Of(null!, new Scenario("waits", "", PaperCluster.Topology, null, steps, expect));
        var nemesis = _paper.MakeNemesis(() => new Look(false, "orders/0 in sync 1"));
        await plan.Steps.TakeAsync(new(null!, nemesis, null!, _ => Task.CompletedTask), CancellationToken.None);
        return plan;
    }
}
