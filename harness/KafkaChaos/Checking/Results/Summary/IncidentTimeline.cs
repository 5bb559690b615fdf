namespace KafkaChaos.Checking;

/// <summary>How much an event helps to understand the damage.</summary>
internal enum Relevance
{
    /// <summary>A part of the rebuild of a quorum. It can't be undone, so it shares the first rank.</summary>
    Rebuild,

    /// <summary>A fault that the why rests on, or what a node on the way did or logged.</summary>
    Cause,

    /// <summary>Another fault that was in effect then, or a restart that no step asked for.</summary>
    Context,

    /// <summary>How the damage ended, or that it didn't.</summary>
    Ending,

    /// <summary>How the damage spread.</summary>
    Effect,

    Detail,

    Background,
}

/// <summary>An event that a timeline may show.</summary>
internal sealed record Happening(TimeSpan At, string Text, Relevance Relevance)
{
    /// <summary>When it was set off. The effect of a step ranks with the step's beginning.</summary>
    public TimeSpan Began { get; } = At;
}

/// <summary>Chooses the few events of a history that tell how its damage came about.</summary>
internal static class IncidentTimeline
{
    public const int MaxEntries = 8;

    private const int MaxEntriesOfPass = 5;

    // The faults of a long series must leave room for what they led to.
    private const int MaxOfOneRelevance = 4;

    public static IReadOnlyList<TimelineEntry> Of(Trial trial, RunImpact impact, Focus focus)
    {
        IEnumerable<Happening> all =
        [
            .. new StepHappenings(trial, focus).All(impact),
            .. new NodeHappenings(trial, focus).All(),
            .. new ClusterHappenings(trial, focus).All(),
        ];

        // What happens where the damage begins says most about it.
        var ranked =
            from alike in all.GroupBy(happening => happening.Relevance)
            from placed in alike.OrderBy(happening => (happening.Began - focus.Span.From).Duration()).Index()
            let isSurplus = placed.Index >= MaxOfOneRelevance && alike.Key < Relevance.Ending
            orderby isSurplus ? Relevance.Detail : alike.Key, placed.Index
            select placed.Item;
        var ofRebuild = Math.Min(all.Count(happening => happening.Relevance == Relevance.Rebuild), MaxOfOneRelevance);
        return
        [
            .. ranked.Where((happening, rank) => happening.Relevance < Relevance.Background || rank < MaxOfOneRelevance)
                .Take(focus.IsPass ? MaxEntriesOfPass : MaxEntries)
                .Select((told, rank) => new TimelineEntry(told.At, told.Text, rank > ofRebuild ? rank : 0))
                .OrderBy(entry => entry.At),
        ];
    }
}
