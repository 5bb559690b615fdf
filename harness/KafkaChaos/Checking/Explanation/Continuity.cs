using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>What the history shows of the writes to a partition or the quorum, under the faults of one moment.</summary>
internal enum WriteFate
{
    /// <summary>The timeouts still run, and the plan says that writing resumes.</summary>
    FailingOver,

    /// <summary>Writes succeed, although the lost nodes were dropped or their timeouts have passed.</summary>
    CarriedOn,

    /// <summary>The plan says that writing needs an undo, but the last write is still recent.</summary>
    Stopping,

    /// <summary>Writes have stalled, and the plan or the time that has passed rules a failover out.</summary>
    Stopped,
}

/// <summary>Decides whether writing carried on. Results ask about the moment of an undo, and a test about now.</summary>
internal sealed class Continuity(Trial trial, TimeSpan at)
{
    // An earlier answer may be to an older request, or come from a broker that has not heard of the change.
    private static readonly TimeSpan AnswerDelay = TimeSpan.FromSeconds(1);

    private readonly Timeline _timeline = Timeline.Of(trial);

    public bool HasMajority { get; } = new QuorumPath(trial, at).MajorityDown() is null;

    public bool CanElectController =>
        HasMajority && (Topology.IsKRaft || Topology.Brokers.Any(broker => _timeline.IsUp(broker.Name, at)));

    private Topology Topology => field ??= _timeline.Modes.TopologyAt(at);

    // The cluster has nothing to react to in a tiny delay.
    private IEnumerable<NodeFault> Faults => Topology.Nodes.SelectMany(node => NodeFaults.Of(trial).On(node.Name, at))
        .Where(fault => Disruptions.Of(trial).Exists(action => action.Step == fault.Step));

    /// <summary>At the last moment before any of the lost nodes was asked to come back.</summary>
    public static Continuity During(Trial trial, NodeLoss loss) =>
        new(trial, Span.Later(loss.Last, Span.Earlier(loss.Undone ?? loss.Until, loss.Until) - Timeline.ClockTolerance));

    public bool CanLead(PartitionName partition) => PartitionPath.At(trial, partition, at)?.LacksNodes(Acks.Leader) != true;

    /// <summary>Whether the plan says that only an undo lets this partition be written again.</summary>
    public bool RulesOut(PartitionName partition, Acks acks) =>
        PartitionPath.At(trial, partition, at) is { } path && (path.LacksNodes(acks) || path.HasUnreachableLeader);

    public WriteFate Of(ProducerPauses pauses)
    {
        var (partition, producer) = (pauses.Writer.Partition, pauses.Writer.Load);
        var client = ClientTimeouts.Of(producer, trial.Scenario.Topology);
        var last = pauses.Acknowledgements.LastOrDefault(acknowledged => acknowledged <= at, pauses.From);
        var needsUndo = RulesOut(partition, producer.Acks);
        var reacted = Reacted(Bounds.Failover(Topology, trial.Settings), fault => Dropped(partition, fault));
        return Decide(last, client.Interval, reacted, needsUndo || at - last > client.OrdinaryFailover(trial, at));
    }

    public WriteFate OfQuorum()
    {
        var election = Bounds.Election(Topology, trial.Settings, silent: true);
        var last = trial.History.Of<QuorumWrite>().LastOrDefault(write => write.Outcome == Outcome.Ok && write.At <= at);
        var written = last?.At ?? TimeSpan.Zero;

        // A lost voter has no part in any later write.
        var reacted = Reacted(election, fault => fault.Span.From);
        return Decide(written, interval: TimeSpan.Zero, reacted, !HasMajority || at - written > election);
    }

    private WriteFate Decide(TimeSpan lastWrite, TimeSpan interval, TimeSpan reacted, bool needsUndo)
    {
        var isStalled = at - lastWrite > interval + Standstills.MinWait;
        return (isStalled, needsUndo) switch
        {
            (false, _) when lastWrite > reacted + AnswerDelay => WriteFate.CarriedOn,
            (_, false) => WriteFate.FailingOver,
            (false, true) => WriteFate.Stopping,
            (true, true) => WriteFate.Stopped,
        };
    }

    // A fault that leaves its node in the cluster can still cost a session until the timeouts have passed, unless it
    // only keeps clients away.
    private TimeSpan Reacted(TimeSpan timeouts, Func<NodeFault, TimeSpan> dropped) => Faults
        .Select(fault => fault switch
        {
            { Request.From: [Peers.Clients] } => fault.Span.From,
            _ when _timeline.IsUp(fault.Node, at) => fault.Span.From + timeouts,
            _ => Span.Earlier(dropped(fault), fault.Span.From + timeouts),
        })
        .DefaultIfEmpty()
        .Max();

    // Without a quorum, nobody can change the ISR, so there is no reaction to wait for.
    private TimeSpan Dropped(PartitionName partition, NodeFault fault)
    {
        if (!HasMajority || _timeline.StateAt(partition, at) is not { } state)
        {
            return fault.Span.From;
        }

        var isInSync = state.InSync.Any(id => _timeline.NameOf(id) == fault.Node);
        return isInSync ? TimeSpan.MaxValue : Span.Later(state.At, fault.Span.From);
    }
}
