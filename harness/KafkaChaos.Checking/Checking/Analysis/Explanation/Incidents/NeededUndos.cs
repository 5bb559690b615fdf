using KafkaChaos.Histories;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>The part of <see cref="IncidentFinder"/> that finds what the cluster did not get over by itself.</summary>
/// <remarks>
/// <para>Writing stopped until the undo if a partition did not carry on, and its stall ended only when an undo could
/// have helped. Unless the plan rules writing out, the producer must have waited for 2 s more than its longest pause
/// before the first fault. A failover that was still in time is no outage.</para>
/// <para>If an undo comes before the timeouts have passed, the plan for the actual replicas decides. If writing would
/// have stopped, any stall is an outage, however short. A producer has stalled if it had no acknowledgement for 0.2 s
/// more than the load's interval. Without a stall, the result only says that a later undo would have shown an
/// outage.</para>
/// <para>Reading stopped until the undo if the history shows a cause, or if the reader had waited for twice the
/// failover time. A group could not commit until the undo if its coordinator needed that undo, or if it never committed
/// again. A commit is due one auto.commit.interval.ms after the group has read a record.</para>
/// <para>A service stopped until the undo if an input or a commit waited, and the history shows a cause. A wait in
/// which a step was aimed at the service itself counts only by its length.</para>
/// </remarks>
internal sealed class NeededUndos(RunAnalysis run)
{
    private readonly Timeline _timeline = run.Timeline;
    private readonly IReadOnlyList<Undoing> _undos = run.IsChangedByOthers ? [] : run.Undos;

    /// <summary>A reader that has waited for longer has stopped, even if no cause was seen.</summary>
    public static TimeSpan LongestRebalance(RunAnalysis run) => 2 * Bounds.Expiry(run.Scenario.Topology, run.Settings, elected: true);

    /// <summary>The waits that lasted until an undo, also those that are no outage.</summary>
    public IEnumerable<Incident> OfGroupsAndReaders() =>
        Stalls(StallKind.Read).Select(OfReader).Concat(run.CommitSeries.SelectMany(OfGroup)).OfType<Incident>();

    // A service that can't commit may work on until its session ends, so its inputs don't show every outage.
    public IEnumerable<Incident> OfService()
    {
        var ofInputs = Stalls(StallKind.Service).Select(OfService).OfType<Incident>().ToList();
        var commits = run.InputFates is null || run.ServiceStates.IsGroupAssumed ? [] : CommitProgress.All(run).Take(1);
        var gaps =
            from undo in _undos
            where !ofInputs.Exists(outage => outage.Span.Contains(undo.Requested))
            from ofGroup in commits
            select ofGroup.GapAt(undo.Requested);
        return ofInputs.Concat(gaps.OfType<Stall>().Select(OfService).OfType<Incident>());
    }

    public IEnumerable<Incident> OfHinderedQuorum() => Stalls(StallKind.Quorum).Select(OfHinderedQuorum).OfType<Incident>();

    /// <summary>The stall in which the quorum did not survive a fault, with the undo that ended it.</summary>
    public Incident OfLostQuorum(QuorumOutcome fault)
    {
        var since = fault.AcceptedBeforeUndo && fault.LeftMajority ? fault.Writes.LastWrite : fault.From;
        var until = fault.Undone ?? (fault.LeftMajority ? fault.Loss.Until : _timeline.Ended);
        var undo = _undos.FirstOrDefault(later => later.Requested >= fault.Undone);
        var stall = run.ClientImpact.QuorumStallIn(new(since, Span.Later(until, since + Timeline.ClockTolerance)))
            ?? Stall.OfQuorum(new(since, undo?.Done ?? until));
        var incident = new Incident(run.StallExplainer.Explain(stall));
        return undo is null
            ? incident
            : incident with { Undo = undo, NeededUndo = true, IsLasting = !fault.LeftMajority || IsBlocked(undo) };
    }

    /// <inheritdoc cref="Incidents.Spared"/>
    public IEnumerable<PartitionName> Spared(IEnumerable<Incident> found)
    {
        var stopped = found.Where(incident => incident is { Kind: StallKind.Write, NeededUndo: true })
            .Select(incident => (incident.Stall.Client, incident.Stall.Partition))
            .ToHashSet();
        return
            from pauses in Writers
            where !stopped.Contains((pauses.Writer.Load.Name, pauses.Writer.Partition))
            where _undos.Any(undo => run.WriteOutcomes.Before(undo.Requested, pauses).Fate == WriteFate.Stopping)
            select pauses.Writer.Partition;
    }

    public IReadOnlyList<ProducerPauses> Writers => _undos.Count > 0 ? run.Writers : [];

    private IEnumerable<Stall> Stalls(StallKind kind) => run.ClientImpact.Stalls.Where(stall => stall.Kind == kind);

    public IEnumerable<Incident?> OfWriter(ProducerPauses pauses)
    {
        // A slow load, or one with long transactions, pauses without any fault.
        var interval = ClientTimeouts.Of(pauses.Writer.Load, run.Scenario.Topology).Interval;
        var sinceFirst = pauses.Gaps.Skip(1);
        var healthy = sinceFirst.TakeWhile(pause => pause.To < _timeline.FirstFault);
        var usual = healthy.Select(pause => pause.Length).DefaultIfEmpty(interval).Max();
        return sinceFirst.Where(pause => pause.To - pause.After > interval + Timeline.ClockTolerance)
            .Select(pause => Find(pauses.StallOf(pause), LongWaits.Stalled + usual, pauses))
            .GroupBy(found => found?.Undo, (_, alike) => alike.MaxBy(found => (found?.NeededUndo, found?.Length)));
    }

    // An undo may come while a group still looks for its new coordinator, which is no reason to wait longer.
    private IEnumerable<Incident?> OfGroup(CommitSeries commits) => run.ClientImpact.StallsOf(commits)
        .Select(stall => Find(stall, LongWaits.Stalled, commits))
        .Where(found => found is not null
            && (found.IsLasting || found.Stall.IsOpen
                || run.WriteOutcomes.Before(found.Undo!.Requested, commits).Fate == WriteFate.Stopped));

    // A group may still be rebalancing when an early undo comes. So it counts only with a cause, or after a long wait.
    private Incident? OfReader(Stall stall)
    {
        var found = Find(stall, LongWaits.Stalled, subject: null);
        return found is { IsLasting: true } || found?.Undo!.Requested - stall.Span.From > LongestRebalance(run) ? found : null;
    }

    // Nobody knows a service's timeouts, so it counts only with a cause. Its own steps are meant to stop it.
    private Incident? OfService(Stall stall)
    {
        var ownSteps = run.History.Of<ServiceFault>().Where(run.ServiceStates.IsByStep);
        var isAskedFor = ownSteps.Any(step => stall.Span.Contains(step.At));
        return !isAskedFor && Find(stall, LongWaits.Stalled, subject: null) is { IsLasting: true } found ? found : null;
    }

    // The probe's own way to the voters says nothing against the quorum.
    private Incident? OfHinderedQuorum(Stall stall) =>
        Find(stall, run.BareElectionAt(stall.Span.From), run.QuorumSeries) is { } found && IsBlocked(found.Undo!) ? found : null;

    private bool IsBlocked(Undoing undo) => new QuorumPath(run, undo.JustBefore).OfWrite() is { IsLasting: true };

    /// <param name="stall">The wait.</param>
    /// <param name="minWait">How long it must have lasted before an undo, unless the plan rules writing out.</param>
    /// <param name="subject">Null for a reader, which writes nothing.</param>
    private Incident? Find(Stall stall, TimeSpan minWait, WriteSeries? subject) => _undos
        .Where(undo => undo.MayHaveEnded(WithLead(stall)))
        .Union(_undos.Where(undo => stall.Span.Contains(undo.Requested) && OnlyUndoHelps(undo, subject)))
        .Select(undo => Decide(stall, undo, minWait, subject is null ? null : run.WriteOutcomes.Before(undo.Requested, subject).Fate))
        .OfType<Incident>()
        .MaxBy(found => (found.NeededUndo, found.IsLasting));

    // Such an outage needed its undo, however soon after the request the first write got through.
    private bool OnlyUndoHelps(Undoing undo, WriteSeries? subject) =>
        subject is not null && run.WriteOutcomes.Before(undo.Requested, subject) is { Fate: WriteFate.Stopped, IsRuledOut: true };

    // A node may be back a moment before the next record is due, although its absence has already cost that record.
    private static Span WithLead(Stall stall) =>
        stall.Span with { From = stall.Span.From - Span.Earlier(stall.Gap?.Idle ?? TimeSpan.Zero, LongWaits.Notable) };

    private Incident? Decide(Stall stall, Undoing undo, TimeSpan minWait, WriteFate? fate)
    {
        if (fate == WriteFate.CarriedOn || IsUnrelated(undo, stall))
        {
            return null;
        }

        var explained = run.StallExplainer.Explain(stall);
        var pieces = explained.Pieces.Where(piece => piece.Span.To > undo.JustBefore).ToList();
        var hadBegun = fate == WriteFate.Stopping && WithLead(stall).From < undo.Requested;
        var lacksNode = pieces.Exists(piece => LacksNodeOf(undo, piece.Blocker) && !ComesOfLaterFault(stall, undo, piece.Blocker));
        if (hadBegun || lacksNode)
        {
            return new(explained) { Undo = undo, NeededUndo = true, IsLasting = true };
        }

        if ((undo.Requested - stall.Span.From < minWait && fate != WriteFate.Stopped) || OnlyStarts(stall, undo))
        {
            return null;
        }

        var blocker = new RequestPath(run, stall).At(undo.JustBefore);
        var timeouts = run.FailoverAt(undo.Requested);
        var isInTime = undo.Requested - stall.Span.From <= timeouts;

        // The plan covers lost nodes. Of other faults, only a cause shows that the stall would have ended.
        var wouldEnd = blocker is { Kind: not BlockerKind.Unexplained } or { IsLasting: true }
            ? isInTime && !blocker.IsLasting
            : pieces is [{ IsExplained: true }, ..] || (isInTime && undo.Request!.Nodes.Any(WasLost));
        var isOutage = !wouldEnd || stall.IsOpen || fate == WriteFate.Stopped;
        return new(explained) { Undo = undo, NeededUndo = isOutage, IsLasting = blocker?.IsLasting == true };

        bool WasLost(string node) => !_timeline.IsUp(node, undo.JustBefore);
    }

    // A producer that comes back with the undo had not waited for it, although it wrote nothing for long.
    private bool OnlyStarts(Stall stall, Undoing undo) => stall is { IsOpen: false, Producer.Program: { } program }
        && ClientPresence.Absences(run.Scenario, program, run.History)
            .Exists(absence => absence.From < undo.JustBefore && absence.To == stall.Gap?.After)
        && !new Continuity(run, undo.JustBefore).RulesOut(stall);

    // Sessions can end, and the ISR can fall below its minimum, while the nodes are already on their way back.
    private static bool LacksNodeOf(Undoing undo, Blocker blocker) => blocker.IsLasting
        && blocker.Troubles.All(trouble => trouble.Kind is TroubleKind.Down or TroubleKind.Passing)
        && blocker.Troubles.Any(trouble => undo.Request!.Nodes.Contains(trouble.Node));

    // A stall counts from the last answer, so that of the next step can seem to begin before this undo was done.
    // But a broker that had not caught up by that step was still on its way back.
    private bool ComesOfLaterFault(Stall stall, Undoing undo, Blocker blocker)
    {
        var requests = blocker.Troubles.SelectMany(trouble => trouble.Faults).Select(fault => fault.Request.At);
        return requests.Any(at => at > undo.Done && blocker.Troubles.All(trouble => WasInSync(trouble.Node, at)));

        bool WasInSync(string node, TimeSpan at) => stall.Partition is { } partition
            && _timeline.StateAt(partition, at) is { } state
            && state.InSync.Any(id => _timeline.NameOf(id) == node);
    }

    // The undo of another fault leaves the same thing in the way, and the stall later ends for another reason.
    private bool IsUnrelated(Undoing undo, Stall stall)
    {
        var (path, later) = (new RequestPath(run, stall), undo.Done + run.Settings.Session);
        return !stall.IsOpen
            && later < stall.Span.To
            && path.At(undo.JustBefore) is { Kind: not BlockerKind.Unexplained } before
            && before.IsSameAs(path.At(later));
    }
}
