namespace KafkaChaos.Checking;

/// <summary>The stalls that are damage: those longer than an ordinary failover, and those that needed an undo.</summary>
internal sealed class DamagingStalls
{
    private readonly ILookup<(string, PartitionName?), Standstill> _outages;

    private DamagingStalls(Trial trial)
    {
        var explainer = StallExplainer.Of(trial);
        var outages = Standstills.Of(trial).All.Where(wait => wait.IsOutage).ToList();
        _outages = outages.ToLookup(stopped => (stopped.Client, stopped.Stall.Partition));

        // An outage counts even if it is too short to be a notable stall.
        var notable = explainer.All.Select(explained => KeyOf(explained.Stall));
        var brief = outages.Select(stopped => stopped.Stall).ExceptBy(notable, KeyOf).Select(explainer.Explain);
        All = [.. explainer.All.Where(IsDamage).Concat(brief).OrderByDescending(explained => explained.Length)];
    }

    /// <summary>The longest first.</summary>
    public IReadOnlyList<ExplainedStall> All { get; }

    public static DamagingStalls Of(Trial trial) => RunAnalysis.PartOf(trial, run => new DamagingStalls(run));

    public bool IsDamage(ExplainedStall explained) => explained.IsLong || UndoOf(explained.Stall) is not null;

    /// <returns>The undo that a stall needed; null if it needed none.</returns>
    public Undoing? UndoOf(Stall stall) => _outages[(stall.Client, stall.Partition)]
        .FirstOrDefault(stopped => stopped.Pause.Overlap(stall.Span) > stall.Span.Length / 2)?.Undo;

    private static (string, PartitionName?, Span) KeyOf(Stall stall) => (stall.Client, stall.Partition, stall.Span);
}
