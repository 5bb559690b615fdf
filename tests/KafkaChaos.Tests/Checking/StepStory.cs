using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>
/// Builds a run step by step. It begins as a <see cref="Checking.Story"/> in which nothing happens: the load runs from
/// 10 s to 47 s, every write succeeds at once, and kafka-a-1, kafka-b-1 and kafka-c-1 lead partitions 0, 1 and 2.
/// </summary>
internal sealed class StepStory
{
    internal const string VoterA = "zookeeper-a-1";
    internal const string VoterB = "zookeeper-b-1";
    internal const string VoterC = "zookeeper-c-1";

    /// <summary>Seconds from a request to its effect.</summary>
    internal const double Lag = 0.125;

    internal StepStory()
    {
        Story.Scenario = Story.Scenario with { Expect = new Expectations() };
        Story.Remove<LogLine>();
        Story.Remove<SessionRead>();
        Story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + S(0.005) });
        Story.Change<QuorumWrite>(_ => true, write => write with { Outcome = Outcome.Ok, Error = null });
        (Story.AddsVersions, Story.AddsFaultChecks) = (false, false);
    }

    internal Story Story { get; } = FaultStory.Quiet();

    internal Trial Trial => Story.Trial;

    internal int LastStep => Story.Scenario.Steps.Count - 1;

    internal StepEffect EffectOf(int step) => StepEffect.Measure(Trial, step)!;

    /// <summary>What is missing in the proof of a step on its nodes.</summary>
    internal NodeGap[] GapsOf(int step) =>
        [.. EffectOf(step).MissingProofs.OfType<ProofGap.OnNode>().Select(gap => gap.Kind)];

    internal List<Outage> Outages()
    {
        var (scenario, history) = (Story.Scenario, Story.History);
        return RecordedOutages.Of(scenario, new(scenario.Topology, history), history);
    }

    internal StepStory InFormat(int format) => Change<RunStarted>(start => start with { Format = format });

    internal StepStory Expect(Expectations expect) => Edit(scenario => scenario with { Expect = expect });

    internal StepStory Edit(Func<Scenario, Scenario> edit)
    {
        Story.Scenario = edit(Story.Scenario);
        return this;
    }

    internal StepStory Layout(Func<Topology, Topology> edit) =>
        Edit(scenario => scenario with { Topology = edit(scenario.Topology) });

    /// <summary>Somebody else runs the cluster, so its voters and processes are not seen.</summary>
    internal StepStory Watched()
    {
        var outside = WatchedStory.Of();
        Story.Scenario = Story.Scenario with { Topology = outside.Scenario.Topology };
        Story.Events.RemoveAll(seen =>
            seen is MemberRole or ControllerSeen or QuorumWrite or QuorumRead or ObserverLooked or ObserverEnded);
        Story.Events.AddRange(outside.Events.Where(seen => seen is ObserverLooked or ObserverEnded));
        Change<BrokerRegistration>(registration => registration with { Epoch = null });
        return Change<RunStarted>(start => start with { Watched = true });
    }

    internal StepStory Add(HistoryEvent happened)
    {
        Story.Add(happened);
        return this;
    }

    internal StepStory Change<T>(Func<T, T> change)
        where T : HistoryEvent
    {
        Story.Change(_ => true, change);
        return this;
    }

    /// <summary>Adds a step to the scenario, and nothing to the history.</summary>
    internal StepStory Plan(Fault fault, params string[] nodes)
    {
        var step = new Step(null, S(1), fault, Target.Node(nodes));
        return Edit(scenario => scenario with { Steps = [.. scenario.Steps, step] });
    }

    /// <summary>Gives the last step its options.</summary>
    internal StepStory With(FaultOptions options) => Edit(scenario =>
        scenario with { Steps = [.. scenario.Steps.SkipLast(1), scenario.Steps[^1] with { Options = options }] });

    /// <summary>A step is requested, and has no effect yet.</summary>
    internal StepStory Ask(double at, Fault fault, params string[] nodes) =>
        Plan(fault, nodes).Add(new FaultRequested(LastStep, fault, nodes, "", "") { At = S(at) });

    /// <summary>A step is requested, and takes effect.</summary>
    internal StepStory Take(double at, Fault fault, params string[] nodes) => Plan(fault, nodes).Part(at, fault, nodes);

    /// <summary>A part of the last step is requested, and takes effect.</summary>
    internal StepStory Part(double at, Fault fault, params string[] nodes)
    {
        Add(new FaultRequested(LastStep, fault, nodes, "", "") { At = S(at) });
        foreach (var node in nodes)
        {
            Add(new FaultApplied(LastStep, fault, node, S(at), S(at + Lag), S(at + Lag), "") { At = S(at + Lag) });
            if (fault is Fault.Kill or Fault.Stop or Fault.Start && Story.Scenario.Topology.ZooKeeper is not null)
            {
                var change = fault == Fault.Start ? ProcessChange.Started : ProcessChange.Exited;
                Add(new NodeProcess(node, change, "") { At = S(at + Lag) });
            }
        }

        return this;
    }

    /// <summary>The last step, which has parts or takes its time, is done on all its nodes.</summary>
    internal StepStory Finish(double at)
    {
        var request = Story.Of<FaultRequested>().First(asked => asked.Step == LastStep);
        foreach (var node in request.Nodes)
        {
            Add(new FaultApplied(LastStep, request.Fault, node, request.At, S(at), S(at), "") { At = S(at) });
        }

        return this;
    }

    /// <summary>A step stops its nodes together, starts them, and is done a second later.</summary>
    internal StepStory Cycle(Fault fault, double stop, double start, params string[] nodes) =>
        Ask(stop - Lag, fault, nodes).Part(stop, Fault.Stop, nodes).Part(start, Fault.Start, nodes).Finish(start + 1);

    internal StepStory Isolate(double at, Peers from, params string[] nodes)
    {
        var options = new FaultOptions.Isolation(from, Direction.Both);
        return Take(at, Fault.Isolate, nodes).With(options).Dropping(request => request with { From = options.Each });
    }

    /// <summary>Cuts only the links between two sets of nodes.</summary>
    internal StepStory Cut(double at, string[] nodes, params string[] others) =>
        Take(at, Fault.Isolate, nodes).Dropping(request => request with { Others = others });

    /// <summary>Changes what the injector saw of the last step.</summary>
    internal StepStory Proof(Func<FaultApplied, FaultApplied> change) =>
        Change<FaultApplied>(applied => applied.Step == LastStep ? change(applied) : applied);

    internal StepStory Poll(double at, string voter, MemberMode mode)
    {
        long? epoch = mode is MemberMode.Leader or MemberMode.Follower ? 1 : null;
        return Add(new MemberRole(voter, S(at - 0.1), mode, epoch) { At = S(at) });
    }

    /// <param name="at">When a poll saw it.</param>
    /// <param name="broker">Its first epoch was 100 more than this id.</param>
    /// <param name="epoch">Null if the registration is gone.</param>
    internal StepStory Register(double at, int broker, long? epoch) =>
        Add(new BrokerRegistration(broker, S(at - 0.1), epoch is not null, epoch) { At = S(at) });

    internal StepStory Lead(double at, int partition, int leader, params int[] inSync) =>
        Add(new PartitionState(Story.Topic, partition, S(at - 0.1), leader, (int)at, inSync, 1) { At = S(at) });

    /// <summary>The quorum accepts no write that is begun in this time.</summary>
    internal StepStory StopQuorum(double from, double to) => Change<QuorumWrite>(write =>
        write.Invoked >= S(from) && write.Invoked < S(to) ? write with { Outcome = Outcome.Unknown, Version = null } : write);

    /// <summary>What is due in this time is acknowledged at its end, in one partition or in all.</summary>
    internal StepStory Stall(double from, double to, int? partition = null) => Change<SendOperation>(send =>
        send.Scheduled >= S(from) && send.Scheduled < S(to) && send.Partition == (partition ?? send.Partition)
            ? send with { At = S(to) }
            : send);

    private StepStory Dropping(Func<FaultRequested, FaultRequested> rules) =>
        Change<FaultRequested>(request => request.Step == LastStep ? rules(request) : request)
            .Proof(applied => applied with { Packets = 9 });
}
