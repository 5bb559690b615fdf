namespace KafkaChaos.Checking;

/// <summary>What in the cluster is shown to have kept a producer's records waiting at one moment.</summary>
/// <param name="Since">When the first of those waits or their causes began. It explains no earlier backlog.</param>
/// <param name="Troubles">The nodes and links that were in the way.</param>
internal sealed record HoldUp(TimeSpan Since, IReadOnlyList<Trouble> Troubles)
{
    /// <returns>Null if no record waited then, or if the history doesn't show why.</returns>
    public static HoldUp? Of(Trial trial, string producer, TimeSpan at)
    {
        var waits = (
            from explained in StallExplainer.Of(trial).All
            where explained.Stall.Producer?.Name == producer && !explained.Stall.MayBeLinger
            from piece in explained.Pieces
            where piece.IsExplained && piece.Span.From < at && at <= piece.Span.To
            select (explained.Stall.Span, piece.Blocker)).ToList();
        if (waits.Count == 0)
        {
            return null;
        }

        // Only the longest waits of a backlog are kept, so its causes tell better when it began.
        var troubles = waits.SelectMany(wait => wait.Blocker.Troubles).ToList();
        var limits = NodeLimits.Of(trial).OfCpu.Where(limit => limit.IsAmong(troubles) && limit.Span.Contains(at));
        Span[] spans =
        [
            .. waits.Select(wait => wait.Span),
            .. troubles.SelectMany(trouble => trouble.Faults).Select(fault => fault.Span),
            .. limits.Select(limit => limit.Span),
        ];
        return new(spans.Min(span => span.From), troubles);
    }
}
