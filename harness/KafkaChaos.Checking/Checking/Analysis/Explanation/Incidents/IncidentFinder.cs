namespace KafkaChaos.Checking;

/// <summary>Makes the one list of a run's stalls and outages.</summary>
/// <remarks>
/// The quorum was lost if a fault left no majority that could write, and the probe's writes stopped before its
/// undo. That also holds if the voters accepted no write until an undo, for longer than an election takes. An undo
/// counts only for the faults that it ends. Beside other faults, a delay of at most 2 ms excuses no outage.
/// </remarks>
internal static class IncidentFinder
{
    // A write may get through while a fault takes effect, or by an error about that moment.
    private const int MaxStrayWrites = 1;

    // With fewer, starting threads costs more than it saves.
    private const int ManyStalls = 500;

    public static Incidents Find(RunAnalysis run)
    {
        var undos = new NeededUndos(run);
        var notable = ForEach(run, run.ClientImpact.Stalls, run.StallExplainer.Explain);
        var ofWriters = ForEach(run, undos.Writers, writer => undos.OfWriter(writer).OfType<Incident>().ToList());
        List<Incident> stopped =
        [
            .. ofWriters.SelectMany(own => own),
            .. undos.OfGroupsAndReaders(),
            .. undos.OfService(),
            .. LostQuorums(run, undos),
            .. undos.OfHinderedQuorum(),
        ];

        // A slow write shares the undo of its producer's stall.
        var bySubject = stopped.ToLookup(incident => SubjectOf(incident.Stall));
        var known =
            from wait in notable
            let span = wait.Stall.Span
            let same = bySubject[SubjectOf(wait.Stall)].FirstOrDefault(other => wait.Stall.Kind == StallKind.SlowWrite
                ? other.NeededUndo && other.Span.Overlap(span) > span.Length / 2
                : other.Span == span)
            select (same ?? new Incident(wait)) with { Explained = wait, IsNotable = true };
        var all = known.Concat(stopped).DistinctBy(incident => (incident.Kind, SubjectOf(incident.Stall), incident.Span));
        return new(run, [.. all.OrderByDescending(incident => incident.Length)]) { Spared = [.. undos.Spared(stopped)] };
    }

    private static List<TResult> ForEach<T, TResult>(RunAnalysis run, IEnumerable<T> items, Func<T, TResult> find) =>
        [.. run.ClientImpact.Stalls.Count < ManyStalls ? items.Select(find) : items.AsParallel().AsOrdered().Select(find)];

    private static (StallKind, string, PartitionName?) SubjectOf(Stall stall) =>
        (stall.Kind == StallKind.SlowWrite ? StallKind.Write : stall.Kind, stall.Client, stall.Partition);

    // Several faults share a stall if no write succeeded between them.
    private static IEnumerable<Incident> LostQuorums(RunAnalysis run, NeededUndos undos) =>
        from fault in run.QuorumOutcomes
        where fault.Loss.Applied.Count > 0 && (StoppedWithoutMajority(run, fault.Loss) || StoppedAnyway(run, fault))
        let incident = undos.OfLostQuorum(fault)
        group (Incident: incident, fault.Loss) by incident.Span into alike
        let worst = alike.Select(found => found.Incident).MaxBy(found => (found.IsLasting, found.NeededUndo))
        select worst with { QuorumLosses = [.. alike.Select(found => found.Loss)] };

    private static bool StoppedWithoutMajority(RunAnalysis run, NodeLoss loss)
    {
        var without = new Span(loss.QuorumLost(), loss.QuorumUndone ?? run.Timeline.Ended);
        return loss.TookMajority
            && (run.QuorumSeries.CountAccepted(without) <= MaxStrayWrites
                || run.WriteOutcomes.Before(without.To, run.QuorumSeries).Fate == WriteFate.Stopped);
    }

    // For as long as an election may take, a lost quorum looks like one that still elects.
    private static bool StoppedAnyway(RunAnalysis run, QuorumOutcome fault) => fault switch
    {
        { Tried: [] } => false,
        { LeftMajority: false, Loss.FoundNoQuorum: true } when StoppedWithoutMajority(run, fault.Decisive) => true,
        { AcceptedBeforeUndo: true } => fault.Writes.Fate == WriteFate.Stopped && fault.WasStillTried,
        { LeftMajority: false } => true,
        { AcceptedWithoutAskedUndo: true } or { InterruptedBy: not null } => false,
        _ when fault.Tried.All(write => write.Invoked >= fault.Undone) => false,
        _ => fault.FaultLasted >= fault.ElectionTime || fault.NoneAcceptedFor(fault.ElectionTime) || fault.IsRuledOut,
    };
}
