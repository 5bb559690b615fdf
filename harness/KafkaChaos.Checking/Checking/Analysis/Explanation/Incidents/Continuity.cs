using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Decides whether a subject's writes carried on: at the end of a period, or for a test, now.</summary>
/// <remarks>
/// A subject carried on if its writes succeeded while the faults still held, and at least 1 s after the cluster had
/// reacted. The cluster has reacted when the lost brokers have left that partition's ISR, or when its timeouts have
/// passed.
/// </remarks>
internal sealed class Continuity(RunAnalysis run, TimeSpan at)
{
    // An earlier answer may be to an older request, or come from a broker that has not heard of the change.
    private static readonly TimeSpan AnswerDelay = TimeSpan.FromSeconds(1);

    private readonly Timeline _timeline = run.Timeline;

    public bool HasMajority { get; } = new QuorumPath(run, at).MajorityDown() is null;

    public bool CanElectController =>
        HasMajority && (Topology.IsKRaft || Topology.Brokers.Any(broker => _timeline.IsUp(broker.Name, at)));

    private Topology Topology => field ??= _timeline.Modes.TopologyAt(at);

    // The cluster has nothing to react to in a tiny delay.
    private List<NodeFault> Faults => field ??=
    [
        .. Topology.Nodes.SelectMany(node => run.NodeFaults.On(node.Name, at))
            .Where(fault => run.Disruptions.Exists(action => action.Step == fault.Step)),
    ];

    /// <summary>At the last moment before any of the lost nodes was asked to come back.</summary>
    public static Continuity During(RunAnalysis run, NodeLoss loss) =>
        new(run, Span.Later(loss.Last, Span.Earlier(loss.Undone ?? loss.Until, loss.Until) - Timeline.ClockTolerance));

    public bool CanLead(PartitionName partition) => PartitionPath.At(run, partition, at)?.LacksNodes(Acks.Leader) != true;

    public WriteOutcome Of(WriteSeries subject) => Of(subject, at);

    /// <param name="subject">Who writes.</param>
    /// <param name="until">A little after that moment, if a success until then still owes nothing to the next step.</param>
    public WriteOutcome Of(WriteSeries subject, TimeSpan until)
    {
        var wait = subject.StallOf(subject.WaitWithoutStrayAt(until));
        var isRuledOut = RulesOut(wait);
        var needsUndo = isRuledOut || wait.Span.Length > (wait.Timeouts?.OrdinaryFailover(run, at) ?? Election());

        // One success alone can end a failover that is in time, but no outage, and no stall that goes on after it.
        var gap = needsUndo || subject.IsAfterStrayAt(until) ? wait.Gap!.Value : subject.GapAt(until);
        var isStalled = gap.Length > (subject.StallOf(gap).Timeouts?.Interval ?? TimeSpan.Zero) + LongWaits.Stalled;
        var fate = (isStalled, needsUndo) switch
        {
            (false, _) when gap.After > Reacted(new RequestPath(run, wait).Needs) + AnswerDelay => WriteFate.CarriedOn,
            (_, false) => WriteFate.FailingOver,
            (false, true) => WriteFate.Stopping,
            (true, true) => WriteFate.Stopped,
        };
        return new(fate, isRuledOut, isStalled, gap.After);
    }

    /// <summary>Whether a reader still waits for a record, and has not waited for long enough to be judged.</summary>
    public bool IsUndecided(Delays reader)
    {
        if (reader.Open is not { } open)
        {
            return false;
        }

        var wait = Stall.Of(run, reader, open);
        var isPrompt = open.Length <= wait.Timeouts!.Interval + LongWaits.Notable;
        if (isPrompt && reader.PartitionIntake.LastRead > Reacted(new RequestPath(run, wait).Needs))
        {
            return false;
        }

        var ordinary = Span.Later(wait.Timeouts.OrdinaryFailover(run, at), NeededUndos.LongestRebalance(run));
        return open.Length <= LongWaits.Stalled + (RulesOut(wait) ? TimeSpan.Zero : ordinary);
    }

    /// <summary>Whether the plan says that only an undo can end this wait.</summary>
    public bool RulesOut(Stall wait) =>
        wait.Kind == StallKind.Quorum ? LacksVoters() : new RequestPath(run, wait).Needs.Any(RulesOut);

    private bool RulesOut(RequestPath.Need need) =>
        PartitionPath.At(run, need.Partition, at) is { } path && (path.LacksNodes(need.Acks) || path.HasUnreachableLeader);

    private bool LacksVoters()
    {
        var down = Topology.Members.Select(voter => voter.Name).Where(voter => !_timeline.IsUp(voter, at));
        var blocked = Faults.Where(fault => fault.Kind.Blocks).Select(fault => fault.Node).ToList();
        return !HasMajority || (blocked.Count > 0 && !Planning.Quorum.Survives(Topology, [.. down, .. blocked]));
    }

    // Voters notice at once that a process has ended, because its connections close.
    private TimeSpan Election()
    {
        var hasEnded = Faults.MaxBy(fault => fault.Request.At)?.Kind is { LosesNodes: true, IsSilent: false };
        return Bounds.Election(Topology, run.Settings, silent: !hasEnded);
    }

    /// <summary>From when a success shows how the cluster fares under the faults.</summary>
    /// <param name="needs">Empty for the quorum, in whose later writes a lost voter has no part.</param>
    private TimeSpan Reacted(IReadOnlyList<RequestPath.Need> needs)
    {
        var timeouts = needs.Count == 0
            ? Bounds.Election(Topology, run.Settings, silent: true)
            : Bounds.Failover(Topology, run.Settings);

        // A fault that leaves its node in the cluster can still cost a session until the timeouts have passed, unless it
        // only keeps clients away.
        var reactions = Faults.Select(fault => fault switch
        {
            { Request.From: [Peers.Clients] } => fault.Span.From,
            _ when _timeline.IsUp(fault.Node, at) => fault.Span.From + timeouts,
            _ => Span.Earlier(DroppedByAll(fault), fault.Span.From + timeouts),
        });
        return reactions.DefaultIfEmpty().Max();

        TimeSpan DroppedByAll(NodeFault fault) =>
            needs.Select(need => Dropped(need.Partition, fault)).Append(fault.Span.From).Max();
    }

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
