namespace KafkaChaos.Checking;

/// <summary>The stalls that are damage: those longer than an ordinary failover, and those that needed an undo.</summary>
internal sealed class DamagingStalls
{
    private readonly Trial _trial;
    private readonly ILookup<(string, PartitionName?), Span> _untilUndo;

    private DamagingStalls(Trial trial)
    {
        _trial = trial;
        var standstills = Standstills.Of(trial);
        _untilUndo = standstills.Producers.Concat(standstills.Consumers)
            .ToLookup(stopped => (stopped.Client, (PartitionName?)stopped.Partition), stopped => stopped.Pause);
        All = [.. StallExplainer.Of(trial).All.Where(IsDamage)];
    }

    /// <summary>The longest first.</summary>
    public IReadOnlyList<ExplainedStall> All { get; }

    public static DamagingStalls Of(Trial trial) => RunAnalysis.PartOf(trial, run => new DamagingStalls(run));

    public bool IsDamage(ExplainedStall explained) => explained.IsLong || NeededUndo(explained.Stall);

    public bool NeededUndo(Stall stall) => stall.Kind == StallKind.Quorum
        ? Standstills.Of(_trial).QuorumLosses.Any(loss => stall.Span.Contains(loss.QuorumLost() + Timeline.ClockTolerance))
        : _untilUndo[(stall.Client, stall.Partition)].Any(pause => pause.Overlap(stall.Span) > stall.Span.Length / 2);
}
