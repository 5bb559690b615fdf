using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>Faults stay on a node while other steps come to it, and the history proves that.</summary>
public sealed class OpenFaultTests : AgentFixture
{
    private const string Voter = "zookeeper-a-1";
    private const string Start = $"POST /containers/{Voter}/start";

    private readonly List<Step> _steps = [];

    [SetUp]
    public void Begin()
    {
        _steps.Clear();
        Paper.Recorder.Record(new RunStarted("run", "pairs", Paper.Recorder.Utc, "test") { At = TimeSpan.Zero });
    }

    [Test]
    public async Task Restart_OnAHeldDisk_HoldsItAgainRightAfterTheStart(
        [Values(Fault.StallDisk, Fault.SlowDisk)] Fault hold,
        [Values(Fault.HardRestart, Fault.Restart, Fault.Wipe)] Fault restart)
    {
        await TakeAsync(hold, restart);

        Assert.That(Kinds().SkipWhile(call => call != Start), Is.EqualTo((string[])[Start, "hold-disk"]));
        Assert.That(Paper.Recorded<FaultChecked>(), Has.Count.EqualTo(2), "after the start, and after the step");
        Assert.That(Paper.States[Voter], Is.EqualTo(FaultKind.Of(hold).Enters));
    }

    [Test]
    public async Task Start_ProcessExitsAndIsStartedAgain_HoldsTheDiskEachTime()
    {
        await TakeAsync(Fault.SlowDisk, Fault.Kill);
        Paper.Engine[Voter].Crashes.Enqueue(
            (1, "is not a member of the latest voter set; Expected to be Follower, but the current state is UnattachedState"));
        Calls();

        await TakeAsync(Fault.Start);

        Assert.That(Kinds(), Is.EqualTo((string[])[Start, "hold-disk", Start, "hold-disk"]));
    }

    [Test]
    public async Task Stop_OnAStalledDisk_HoldsItUntilTheProcessIsGoneAndAllowsThirtySeconds()
    {
        await TakeAsync(Fault.StallDisk);
        Calls();

        await TakeAsync(Fault.Stop);

        Assert.That(Kinds().Take(2), Is.EqualTo((string[])[$"POST /containers/{Voter}/stop?t=30", "release-disk"]));
    }

    [Test]
    public async Task Release_NodeWasStartedOnTheStalledDisk_WaitsUntilItServes()
    {
        await TakeAsync(Fault.StallDisk, Fault.HardRestart, Fault.ReleaseDisk);

        Assert.That(Applied(Fault.Start).Single(), Does.EndWith("whether it serves shows when that is released"));
        Assert.That(Applied(Fault.ReleaseDisk).Single(), Does.Contain("its role is"));
    }

    [Test]
    public async Task Restart_FullDiskHasEndedTheProcess_StartsItAndFillsTheDiskAgain()
    {
        await TakeAsync(Fault.FillDisk);
        Paper.Engine[Voter].End(1);
        Calls();

        await TakeAsync(Fault.HardRestart);

        Assert.That(Kinds().Take(2), Is.EqualTo((string[])[Start, "fill-disk"]));
    }

    [TestCase(Fault.SlowDisk, Fault.HardRestart)]
    [TestCase(Fault.FillDisk, Fault.Restart)]
    [TestCase(Fault.Isolate, Fault.PowerOff)]
    [TestCase(Fault.Pause, Fault.Isolate)]
    [SecondTier]
    public async Task Proof_KernelHasTheFaultThroughout_HasNoGap(Fault fault, Fault step)
    {
        await TakeAsync(fault, step);
        await UndoAsync();

        Assert.That(GapOf(fault), Is.Null);
        Assert.That(Paper.Recorded<FaultChecked>().Count(check => check is { Step: 0, Last: true }), Is.EqualTo(1));
    }

    [Test]
    public async Task Proof_FaultIsGoneAfterAStep_NamesThatStep()
    {
        await TakeAsync(Fault.SlowDisk, Fault.Restart);
        Paper.Agent.State = new(false, "io.max lacks 7:1 wiops=5");
        await TakeAsync(Fault.HardRestart, Fault.Restart);

        Assert.That(
            GapOf(Fault.SlowDisk),
            Does.Match(@"^the disk slowdown of zookeeper-a-1 was gone at .*, after step 3 \(hard-restart\) \(io.max lacks"));
    }

    [Test]
    public async Task Undo_CheckIsRefused_IsDoneAllTheSameAndLeavesAGap()
    {
        await TakeAsync(Fault.Isolate);
        Paper.Agent.Refuse("check-network", "not today");

        await UndoAsync();

        Assert.That(Paper.States[Voter], Is.EqualTo(NodeState.Well));
        Assert.That(GapOf(Fault.Isolate), Does.Contain("before the final network repair").And.Contain("not today"));
    }

    private string? GapOf(Fault fault) =>
        HoldProof.GapOf(Paper.Recorder.Snapshot(), Paper.Recorded<FaultApplied>().First(applied => applied.Fault == fault))
            ?.Clause(Paper.Recorder.Snapshot());

    private Task TakeAsync(params Fault[] faults)
    {
        var from = _steps.Count;
        _steps.AddRange(faults.Select(fault => new Step(null, TimeSpan.Zero, fault, Target.Node(Voter))
        {
            Options = fault == Fault.Isolate ? new FaultOptions.Isolation(Peers.All, Direction.Both) : null,
        }));
        return Paper.MakeNemesis(() => new Look(true, "")).RunAsync(_steps, from, CancellationToken.None);
    }

    private Task UndoAsync() => Paper.MakeNemesis(() => new Look(true, "")).UndoAsync(CancellationToken.None);
}
