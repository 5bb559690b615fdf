using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>Builds the history of three voters and three brokers, in which only what a test tells happens.</summary>
/// <remarks>
/// The load begins at 10 s. The first voter leads the quorum, the first broker is the controller on ZooKeeper, and the
/// second one leads the only partition. The probe begins a write every 0.5 s. A write and a poll each take 0.25 s.
/// </remarks>
internal sealed class MetadataStory
{
    internal const string V1 = "voter-1";
    internal const string V2 = "voter-2";
    internal const string V3 = "voter-3";
    internal const string B1 = "broker-1";
    internal const string B2 = "broker-2";
    internal const string B3 = "broker-3";

    private List<HistoryEvent> _events = [];

    /// <param name="isKRaft">Whether the voters are controllers. Their ids are 11 to 13.</param>
    /// <param name="end">When the load ends. The run ends a second later.</param>
    internal MetadataStory(bool isKRaft = false, int end = 60)
    {
        var limits = new Expectations(QuorumElectedWithin: S(10), LeadersElectedWithin: S(10), RecoveredWithin: S(10));
        Scenario = new("metadata", "Does it live?", Layout(isKRaft), null, [], limits);
        var started = new RunStarted("run-1", Scenario.Name, DateTimeOffset.UnixEpoch, "test") { At = S(0) };
        Add(started with { Format = HistoryFormat.Version });
        Leads(5, V1, 1).Follows(5, V2).Follows(5, V3).Controller(8, isKRaft ? 11 : 1, 1);
        Registers(8, 1).Registers(8, 2).Registers(8, 3);
        Assigned(9, 2, 3, 1).Partition(9, leader: 2, epoch: 0, 1, 2, 3);
        Add(new PhaseBegan(Phase.Load) { At = S(10) });
        Add(new PhaseBegan(Phase.Recovering) { At = S(end - 1) });
        Add(new PhaseBegan(Phase.FinalRead) { At = S(end) });
        Probe(isKRaft, end);
        Poll([V1, V2, V3, isKRaft ? Observers.MetadataLog : Observers.Znodes], end);
        Add(new ObserverEnded(Observers.Engine, S(end + 1), "the run was over") { At = S(end + 1) });
        Add(new RunEnded(RunEnd.Completed, null) { At = S(end + 1) });
        Add(new PhaseBegan(Phase.CleaningUp) { At = S(end + 1) });
    }

    internal Scenario Scenario { get; private set; }

    internal Trial Trial => Trials.Prepare(Scenario, new([.. _events.OrderBy(recorded => recorded.At)])).Trial;

    private int NextStep => Scenario.Steps.Count;

    /// <summary>Makes a row of a table of stories.</summary>
    internal static TestCaseData Case(string name, MetadataStory story, params object?[] expected) =>
        new TestCaseData([story, .. expected]).SetArgDisplayNames(name);

    /// <summary>Adds to a story only in some cases of a table.</summary>
    internal MetadataStory If(bool condition, Func<MetadataStory, MetadataStory> tell) => condition ? tell(this) : this;

    internal MetadataStory With(Func<Scenario, Scenario> change)
    {
        Scenario = change(Scenario);
        return this;
    }

    internal MetadataStory Expecting(Func<Expectations, Expectations> change) =>
        With(scenario => scenario with { Expect = change(scenario.Expect) });

    internal MetadataStory WithTopology(Func<Topology, Topology> change) =>
        With(scenario => scenario with { Topology = change(scenario.Topology) });

    internal MetadataStory Add(HistoryEvent recorded)
    {
        _events.Add(recorded);
        return this;
    }

    internal MetadataStory Without<T>(Func<T, bool>? which = null)
    {
        _events.RemoveAll(recorded => recorded is T found && which?.Invoke(found) != false);
        return this;
    }

    internal MetadataStory Change<T>(Func<T, bool> which, Func<T, T> change)
        where T : HistoryEvent
    {
        _events = _events.ConvertAll(recorded => recorded is T found && which(found) ? change(found) : recorded);
        return this;
    }

    /// <summary>Adds a step that the history doesn't have yet.</summary>
    internal MetadataStory Plan(Fault fault, params string[] nodes) =>
        With(scenario => scenario with { Steps = [.. scenario.Steps, new(null, S(1), fault, Target.Node(nodes))] });

    /// <summary>Adds a step that is requested, and not seen to take effect.</summary>
    internal MetadataStory Request(double at, Fault fault, params string[] nodes) =>
        Add(new FaultRequested(NextStep, fault, nodes, "", "") { At = S(at) }).Plan(fault, nodes);

    /// <summary>Adds a step that takes effect at once.</summary>
    internal MetadataStory Do(double at, Fault fault, params string[] nodes) => Plan(fault, nodes).Part(at, fault, nodes);

    /// <summary>Adds a part to the last step, such as the start within a restart.</summary>
    internal MetadataStory Part(double at, Fault fault, params string[] nodes)
    {
        Add(new FaultRequested(NextStep - 1, fault, nodes, "", "") { At = S(at) });
        foreach (var node in nodes)
        {
            Add(new FaultApplied(NextStep - 1, fault, node, S(at), S(at), S(at), "") { At = S(at) });
            if (fault is Fault.Kill or Fault.Stop or Fault.Start)
            {
                var change = fault == Fault.Start ? ProcessChange.Started : ProcessChange.Exited;
                Add(new NodeProcess(node, change, "") { At = S(at) });
            }
        }

        return this;
    }

    internal MetadataStory Down(double from, double until, params string[] nodes) =>
        Do(from, Fault.Kill, nodes).Do(until, Fault.Start, nodes);

    internal MetadataStory Paused(double from, double until, params string[] nodes) =>
        Do(from, Fault.Pause, nodes).Do(until, Fault.Resume, nodes);

    /// <summary>Restarts nodes on empty disks, in a step of two seconds.</summary>
    internal MetadataStory Wipe(double at, params string[] nodes)
    {
        Request(at, Fault.Wipe, nodes).Part(at, Fault.Stop, nodes).Part(at + 1, Fault.Start, nodes);
        _events.AddRange(nodes.Select(node =>
            new FaultApplied(NextStep - 1, Fault.Wipe, node, S(at), S(at + 2), S(at + 1), "") { At = S(at + 2) }));
        return this;
    }

    /// <summary>Makes the third voter a quorum of its own, in a step of two seconds.</summary>
    internal MetadataStory Rebuild(double at)
    {
        var step = NextStep;
        Request(at, Fault.RebuildQuorum, V3);
        Add(new MembersChanged([V3, B1, B2, B3], [V3]) { At = S(at + 0.25) });
        Part(at + 0.5, Fault.Stop, V3).Part(at + 1, Fault.Start, V3);
        Add(new QuorumRebuilt(step, null) { At = S(at + 2) });
        return Add(new FaultApplied(step, Fault.RebuildQuorum, V3, S(at), S(at + 2), S(at + 2), "") { At = S(at + 2) });
    }

    internal MetadataStory Role(double at, string voter, MemberMode mode, long? epoch = null) =>
        Add(new MemberRole(voter, S(at - 0.25), mode, epoch) { At = S(at) });

    internal MetadataStory Leads(double at, string voter, long? epoch) => Role(at, voter, MemberMode.Leader, epoch);

    internal MetadataStory Follows(double at, string voter) => Role(at, voter, MemberMode.Follower, 1);

    internal MetadataStory Silent(double at, string voter) => Role(at, voter, MemberMode.Silent);

    internal MetadataStory Controller(double at, int? id, int epoch) =>
        Add(new ControllerSeen(S(at - 0.25), id, epoch) { At = S(at) });

    internal MetadataStory Partition(double at, int leader, int epoch, params int[] inSync) =>
        Add(new PartitionState(Story.Topic, 0, S(at - 0.25), leader, epoch, inSync, 1) { At = S(at) });

    internal MetadataStory Assigned(double at, params int[] replicas) =>
        Add(new ReplicaAssignment(Story.Topic, 0, replicas) { At = S(at) });

    internal MetadataStory Registers(double at, int broker) =>
        Add(new BrokerRegistration(broker, S(at - 0.25), true, (long)at) { At = S(at) });

    internal MetadataStory Expires(double at, int broker) =>
        Add(new BrokerRegistration(broker, S(at - 0.25), false, null) { At = S(at) });

    /// <summary>No write that the probe begins in this time is acknowledged.</summary>
    internal MetadataStory NoWrites(double from, double until = 1000) => Change<QuorumWrite>(
        write => write.Invoked >= S(from) && write.Invoked < S(until),
        write => write with { Outcome = Outcome.Unknown, Version = null, Error = "CONNECTIONLOSS" });

    /// <summary>The probe begins no write in this time.</summary>
    internal MetadataStory NoTries(double from, double until = 1000) =>
        Without<QuorumWrite>(write => write.Invoked >= S(from) && write.Invoked < S(until));

    /// <summary>The probe also has a session on one server, which fares as the one across all has so far.</summary>
    internal MetadataStory ProbeThrough(string server)
    {
        var writes = _events.OfType<QuorumWrite>().Where(write => write.Session is null).ToList();
        _events.AddRange(writes.Select(write => write with { Session = server }));
        return Add(_events.OfType<QuorumRead>().First() with { Session = server });
    }

    /// <summary>The last poll of a voter, or else of Kafka's metadata, is in this second.</summary>
    internal MetadataStory LastPoll(int at, string? voter = null)
    {
        var observer = voter ?? (Scenario.Topology.IsKRaft ? Observers.MetadataLog : Observers.Znodes);
        return Without<ObserverLooked>(poll => poll.Observer == observer && poll.At > S(at));
    }

    internal MetadataStory Aborted() => Change<RunEnded>(_ => true, ended => ended with { How = RunEnd.Aborted });

    private static Topology Layout(bool isKRaft)
    {
        int[] numbers = [1, 2, 3];
        var voters = numbers.Select(number => isKRaft
            ? new Node($"voter-{number}", NodeKind.Kafka, number + 10, $"z{number}") { Role = NodeRole.Controller }
            : new Node($"voter-{number}", NodeKind.ZooKeeper, number, $"z{number}"));
        var session = isKRaft ? "broker.session.timeout.ms" : "zookeeper.session.timeout.ms";
        var mode = isKRaft ? MetadataMode.KRaft : MetadataMode.ZooKeeper;
        return new(
            [.. numbers.Select(number => new Zone($"z{number}", $"site-{number}"))],
            [.. voters, .. numbers.Select(number => new Node($"broker-{number}", NodeKind.Kafka, number, $"z{number}"))],
            isKRaft ? null : new("3.9.4", new Dictionary<string, string> { ["tickTime"] = "500" }),
            new("3.9.2", mode, new Dictionary<string, string> { [session] = "6000" }),
            [new TopicLayout(Story.Topic, 1, 3, 2)]);
    }

    private void Probe(bool isKRaft, int end)
    {
        var count = 2 * (end - 10);
        for (var sequence = 0; sequence < count; sequence++)
        {
            var invoked = 10 + (0.5 * sequence);
            int? version = isKRaft ? null : sequence + 1;
            Add(new QuorumWrite(sequence, S(invoked), Outcome.Ok, version, null) { At = S(invoked + 0.25) });
        }

        Add(new QuorumRead(count - 1, isKRaft ? null : count) { Invoked = S(end + 0.25), At = S(end + 0.5) });
    }

    private void Poll(string[] observers, int end)
    {
        foreach (var observer in observers)
        {
            for (var second = 5; second <= end + 1; second++)
            {
                Add(new ObserverLooked(observer) { At = S(second) });
            }
        }
    }
}
