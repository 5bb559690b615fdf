using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Observing;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

/// <summary>How a step waits for a moment, and what the history then says.</summary>
[NonParallelizable, FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class MomentWatchTests : IAsyncDisposable
{
    private const string First = "zookeeper-a-1";
    private const string Second = "zookeeper-c-1";
    private const string Broker = "kafka-a-1";
    private const string Begins = "New election. My id = 3";
    private const string Leads = "[Broker id=1] Leader orders-0 with topic id Some(x) starts at leader epoch 1 from offset 7";

    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(300);

    private readonly PaperCluster _cluster = new(able: true);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Test]
    public async Task Fault_InAMomentThatBeganDuringTheStepBefore_IsInsideAndTheRoundGoesOn()
    {
        await RunRoundAsync(Long, Begins);

        var moment = _cluster.Recorded<MomentAwaited>().Single();
        Assert.That((moment.Step, moment.Inside, moment.Node, moment.Line), Is.EqualTo((1, true, Second, Begins)));
        Assert.That(_cluster.Recorded<FaultRequested>().Select(request => request.Step), Is.EqualTo([0, 1, 2, 3]));
    }

    [Test]
    public async Task Fault_AfterTheMomentsEnd_IsAMissAndTheRoundIsUndone()
    {
        await RunRoundAsync(Long, Begins, "FOLLOWING - LEADER ELECTION TOOK - 1 MS");

        Assert.That(_cluster.Recorded<MomentAwaited>().Single(), Has.Property("Inside").False.And.Property("Ended").Not.Null);
        Assert.That(_cluster.Recorded<FaultRequested>().Select(request => request.Step), Is.EqualTo([0, 1, Nemesis.Undo, 3]));
    }

    [Test, Slow]
    public async Task Moment_ThatCameOnlyBeforeTheLastStep_NeverCameAndItsFaultIsLeftOut()
    {
        _cluster[Second].Say(Begins);

        await RunRoundAsync(Short);

        Assert.That(_cluster.Recorded<MomentAwaited>().Single().Began, Is.Null);
        Assert.That(_cluster.Recorded<FaultRequested>().Select(request => request.Step), Is.EqualTo([0, Nemesis.Undo, 3]));
        Assert.That(_cluster.Recorder.Snapshot().Faults.Skipped, Is.EquivalentTo([1, 2]));
    }

    [Test, Slow]
    public async Task Moment_ThatNeverComesOutsideOfARound_EndsTheSteps() => await Assert.ThrowsAsync<WaitException>(
        () => RunAsync(At(new Condition.NamedMoment("election"), Short)));

    [Test, Slow]
    public async Task Moment_OfAnotherNodeThanTheNamedOne_DoesNotCount()
    {
        SayAtFirstRequest(Begins);
        var step = At(new Condition.LoggedLine("My id = 3", Until: null) { Of = Target.Node(First) }, Short);

        await Assert.ThrowsAsync<WaitException>(() => RunAsync(Now(Fault.Pause, First), step));
    }

    [TestCase(First, "binding to port", ExpectedResult = Verdict.Passed)]
    [TestCase(First, "bindng to port", ExpectedResult = Verdict.Inconclusive)]
    [TestCase(Broker, "binding to port", ExpectedResult = Verdict.Inconclusive)]
    public async Task<Verdict> Until_NotLoggedBeforeTheFault_IsAHitOnlyIfThatSoftwareEverLogsIt(string logger, string until)
    {
        SayAtFirstRequest(Begins);
        Step[] steps = [Now(Fault.Pause, First), At(new Condition.LoggedLine("My id = 3", until), Long)];
        var scenario = new Scenario("until", "Does it hit?", PaperCluster.Topology, null, steps, new Expectations());
        await RunAsync(steps);
        var logs = Directory.CreateTempSubdirectory("kafkachaos-logs-");
        await File.WriteAllTextAsync(LogFiles.PathOf(logs.FullName, logger), "2027-01-04T22:30:00.020Z INFO binding to port 2181\n");

        await new NodeLogs(_ => throw new NotSupportedException(), scenario.Topology, _cluster.Recorder)
            .RecordSignsAsync(logs.FullName, CancellationToken.None);

        logs.Delete(recursive: true);
        return Moments.Check(new Trial(scenario, _cluster.Recorder.Snapshot(), scenario.Expect)).Single().Verdict;
    }

    [TestCase(2, ExpectedResult = true)]
    [TestCase(1, ExpectedResult = false, Description = "It led before, and only its epoch is new.")]
    [Slow]
    public async Task<bool> FirstWrite_OfAPartition_CountsOnlyUnderANewLeader(int oldLeader)
    {
        var recorder = _cluster.Recorder;
        recorder.Record(new PartitionState("orders", 0, TimeSpan.Zero, oldLeader, 0, [1, 2, 3], 1) { At = TimeSpan.Zero });
        using var watch = new MomentWatch(recorder);
        _cluster[Broker].Say(Leads);
        var written = recorder.Now + TimeSpan.FromMilliseconds(50);
        recorder.Record(new SendOperation("shop", "orders", 0, 1, TimeSpan.Zero, TimeSpan.Zero, Outcome.Ok, 7, null) { At = written });

        var waiting = watch.WaitAsync(0, ProtocolMoment.Named("first-write"), _cluster.Nodes, oldLeader == 1 ? Short : Long, default);
        await ((Task)waiting).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        return waiting.IsCompletedSuccessfully && (await waiting).At == written;
    }

    [Test, Slow]
    public async Task Start_WithWaitNothing_LetsTheNextStepKillTheStartingNode()
    {
        // No broker on paper ever gets ready, so a step that waited for it would time out.
        await RunAsync(Now(Fault.Kill, Broker), Unawaited(Fault.Start, Broker), Now(Fault.Kill, Broker));

        Assert.That(_cluster.Recorded<StartDeferred>().Single().Asked, Is.True);
        Assert.That(_cluster.Recorded<FaultApplied>().Select(applied => applied.Unready), Is.EqualTo((bool?[])[null, true, null]));
        Assert.That(_cluster[Broker].Running, Is.False);
    }

    [Test]
    public async Task Start_WithWaitNothingOfANodeThatAlwaysExits_IsGivenUpAllTheSame()
    {
        var nemesis = _cluster.MakeNemesis(() => new Look(true, ""));
        nemesis.OutlastsFailedStarts = true;
        for (var start = 0; start < 4; start++)
        {
            _cluster[First].Crashes.Enqueue((1, "[12:00] ERROR [main] The current epoch is older than the last zxid"));
        }

        await nemesis.RunAsync([Now(Fault.Kill, First), Unawaited(Fault.Start, First)], 0, CancellationToken.None);
        await nemesis.UndoAsync(CancellationToken.None);

        Assert.That(_cluster.Recorded<StartGivenUp>()[0], Has.Property("Step").EqualTo(1).And.Property("ExitCode").EqualTo(1));
    }

    [Test]
    public async Task Undo_AtTheEnd_WaitsForANodeThatNoStepWaitedFor()
    {
        var nemesis = _cluster.MakeNemesis(() => new Look(true, ""));

        await nemesis.RunAsync([Now(Fault.Pause, First), Unawaited(Fault.Resume, First)], 0, CancellationToken.None);
        await nemesis.UndoAsync(CancellationToken.None);

        Assert.That(_cluster.Recorded<StartCompleted>().Single().Node, Is.EqualTo(First));
    }

    [TestCase("2027-01-04T22:30:00.020Z [2027-01-05 03:59:59,990] INFO in another time zone", ExpectedResult = 30)]
    [TestCase("2027-01-04T22:30:00.020Z without a stamp of its own", ExpectedResult = 0)]
    public double Line_ThatTheEngineGotLate_HasItsOwnTime(string text)
    {
        var line = StampedLine.Read(text)!;
        return (line.At - line.Written).TotalMilliseconds;
    }

    [TestCase("Finished loading offsets and group metadata from __consumer_offsets-1 in 4 ms", ExpectedResult = true)]
    [TestCase("Finished loading offsets and group metadata from __consumer_offsets-12 in 4 ms", ExpectedResult = false)]
    public bool CoordinatorLoading_EndsOnlyWithItsOwnPartition(string line) => ProtocolMoment.Named("coordinator-loading")
        .Signs[0].IsEndOf("Scheduling loading of offsets and group metadata from __consumer_offsets-1 for epoch 2", line);

    private static Step Now(Fault fault, params string[] nodes) => new(null, TimeSpan.Zero, fault, Target.Node(nodes));

    private static Step Unawaited(Fault undo, string node) => Now(undo, node) with { Options = new FaultOptions.Unawaited() };

    private static Step At(Condition moment, TimeSpan within) => Now(Fault.Pause, Second) with { When = new(moment, within) };

    private Task RunRoundAsync(TimeSpan within, params string[] lines)
    {
        SayAtFirstRequest(lines);
        var aimed = At(new Condition.NamedMoment("election"), within) with { RoundEnd = 3 };
        return RunAsync(Now(Fault.Pause, First), aimed, Now(Fault.Resume, First, Second), Now(Fault.Pause, First));
    }

    private void SayAtFirstRequest(params string[] lines) => _cluster.Recorder.Recorded += recorded =>
    {
        if (recorded is FaultRequested { Step: 0 })
        {
            Array.ForEach(lines, _cluster[Second].Say);
        }
    };

    private Task RunAsync(params Step[] steps) =>
        _cluster.MakeNemesis(() => new Look(true, "")).RunAsync(steps, 0, CancellationToken.None);
}
