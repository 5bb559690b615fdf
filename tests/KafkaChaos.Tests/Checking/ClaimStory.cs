using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>
/// Builds whole runs with several faults, each with all that the polls and the clients see of it. Zone b begins with the
/// quorum's leader and the controller. Add the faults in the order of their times.
/// </summary>
internal static class ClaimStory
{
    internal const string VoterA = "zookeeper-a-1";
    internal const string VoterB = "zookeeper-b-1";
    internal const string VoterC = "zookeeper-c-1";
    internal const string EmptyBroker = "kafka-c-2";

    /// <summary>A run of the current format without faults, in which every write succeeds at once.</summary>
    internal static Story Healthy()
    {
        var story = FaultStory.Quiet();
        var impatient = new Dictionary<string, string> { ["socket.timeout.ms"] = "2000" };
        var producer = story.Scenario.Load!.Producers[0] with { Settings = impatient };
        story.Scenario = story.Scenario with { Expect = new(), Load = new(producer) };
        story.Change<SendOperation>(_ => true, send => send with { At = send.Scheduled + S(0.005) });
        story.Remove<LogLine>(line => line.Sign == LogSign.ElectionWon);
        story.Remove<SessionRead>();
        story.Change<QuorumRead>(_ => true, read => read with { Version = 370 });
        story.Change<QuorumWrite>(
            _ => true, write => write with { Outcome = Outcome.Ok, Version = (int)write.Sequence + 1, Error = null });
        story.Add(new SessionRead(S(10.05), Outcome.Ok, 0, 1, null) { At = S(10.06) });
        story.Add(new SessionRead(S(46.95), Outcome.Ok, 369, 370, null) { At = S(46.96) });
        return story;
    }

    /// <summary>Kills voters and starts them again. They return as followers.</summary>
    internal static Story KillVoters(this Story story, double from, double until, params string[] voters)
    {
        foreach (var voter in voters)
        {
            story.Add(new MemberRole(voter, S(from), MemberMode.Silent, null) { At = S(from + 0.1) });
            story.Add(new MemberRole(voter, S(until + 0.1), MemberMode.Follower, null) { At = S(until + 0.2) });
        }

        return story.KillAndStart(from, until, voters);
    }

    internal static Story ElectVoter(this Story story, double at, string voter, long? epoch)
    {
        story.Add(new MemberRole(voter, S(at - 0.1), MemberMode.Leader, epoch) { At = S(at) });
        return story;
    }

    /// <summary>Kills a broker, and lets the next one take its roles over when its session has ended, 7 s later.</summary>
    internal static Story KillBroker(this Story story, double from, double until, int broker)
    {
        var next = (broker % 3) + 1;
        story.Add(new BrokerRegistration(broker, S(from + 6.4), false, null) { At = S(from + 6.5) });
        story.Add(new BrokerRegistration(broker, S(until + 0.9), true, 200 + (int)until) { At = S(until + 1) });
        if (story.Of<ControllerSeen>().Last() is var controller && controller.Broker == broker)
        {
            story.Add(new ControllerSeen(S(from + 6.6), next, controller.Epoch + 1) { At = S(from + 6.7) });
        }

        foreach (var state in story.Of<PartitionState>().GroupBy(state => state.Partition, (_, all) => all.Last()).ToList())
        {
            var leader = state.Leader == broker ? next : state.Leader;
            story.Lead(from + 6.9, leader, [.. state.InSync.Except([broker])], state.Partition);
            story.Lead(until + 2, leader, [1, 2, 3], state.Partition);
        }

        return story.KillAndStart(from, until, $"kafka-{"abc"[broker - 1]}-1").HoldRecords(from, from + 7);
    }

    /// <summary>Freezes nodes for less than their sessions, so that nobody takes their roles.</summary>
    internal static Story Freeze(this Story story, double from, double until, params string[] nodes)
    {
        story.Break(from, Fault.Pause, nodes).Do(until, Fault.Resume, nodes);
        story.Change<FaultApplied>(applied => applied.At == S(from), applied => applied with { Freezing = S(from) });
        return story;
    }

    /// <summary>One step that shuts nodes down, starts them again, and is done when they are ready.</summary>
    internal static Story Cycle(this Story story, Fault fault, double stop, double start, double ready, params string[] nodes)
    {
        var step = story.Scenario.Steps.Count;
        story.Scenario = story.Scenario with { Steps = [.. story.Scenario.Steps, new(null, S(1), fault, Target.Node(nodes))] };
        Add(fault, stop - 0.02, ready);
        Add(Fault.Stop, stop - 0.01, stop);
        Add(Fault.Start, start - 0.01, start);
        return story.Exit(stop, start, nodes);

        void Add(Fault part, double sent, double done)
        {
            story.Add(new FaultRequested(step, part, nodes, "", "") { At = S(sent) });
            story.Events.AddRange(
                nodes.Select(node => new FaultApplied(step, part, node, S(sent), S(done), S(done), "") { At = S(done) }));
        }
    }

    /// <summary>No write of the quorum probe that begins in this time is answered.</summary>
    internal static Story HoldProbe(this Story story, double from, double until)
    {
        story.Change<QuorumWrite>(
            write => write.Invoked > S(from - 0.05) && write.Invoked < S(until - 0.05),
            write => write with { Outcome = Outcome.Unknown, Version = null, Error = "CONNECTIONLOSS" });
        return story;
    }

    /// <summary>What is due in this time is acknowledged at its end.</summary>
    internal static Story HoldRecords(this Story story, double from, double until)
    {
        story.Change<SendOperation>(send => send.At > S(from) && send.At < S(until), send => send with { At = S(until) });
        return story;
    }

    /// <summary>Adds a fourth broker, which has no replica.</summary>
    internal static Story WithEmptyBroker(this Story story)
    {
        var topology = story.Scenario.Topology;
        var grown = topology with { Nodes = [.. topology.Nodes, new(EmptyBroker, NodeKind.Kafka, 4, "c")] };
        story.Scenario = story.Scenario with { Topology = grown };
        story.Add(new BrokerRegistration(4, S(7.9), true, 104) { At = S(8) });
        story.Change<ClusterDescribed>(_ => true, cluster => cluster with
        {
            Software = new Dictionary<string, string>(cluster.Software) { [EmptyBroker] = "Kafka 3.9.2" },
        });
        return story;
    }

    /// <summary>KafkaChaos itself was late for so long that the run is inconclusive.</summary>
    internal static Story WithLateHarness(this Story story)
    {
        story.Add(new HarnessLag(S(4)) { At = S(48.5) });
        return story;
    }

    internal static Story Expecting(this Story story, Expectations stated)
    {
        story.Scenario = story.Scenario with { Expect = stated };
        return story;
    }

    /// <summary>With the last line that a finished recording has, without which no failure counts.</summary>
    internal static Trial Finished(this Story story) => Trials.Prepare(story.Scenario, story.History.EndedBy()).Trial;

    internal static Judgement Result(this Story story) => Judge.Of(story.Finished());

    private static Story KillAndStart(this Story story, double from, double until, params string[] nodes) =>
        story.Break(from, Fault.Kill, nodes).Do(until, Fault.Start, nodes).Exit(from, until, nodes);

    // A fault proves nothing unless its nodes were still up when it was requested.
    private static Story Break(this Story story, double at, Fault fault, string[] nodes)
    {
        story.Do(at, fault, nodes);
        story.Change<FaultRequested>(request => request.At == S(at), request => request with { At = S(at - 0.01) });
        return story;
    }

    private static Story Exit(this Story story, double from, double until, string[] nodes)
    {
        foreach (var node in nodes)
        {
            story.Add(new NodeProcess(node, ProcessChange.Exited, "process gone") { At = S(from + 0.01) });
            story.Add(new NodeProcess(node, ProcessChange.Started, "running") { At = S(until + 0.01) });
        }

        return story;
    }
}
