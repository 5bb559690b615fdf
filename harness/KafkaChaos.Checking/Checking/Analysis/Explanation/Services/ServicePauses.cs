using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>Splits the waits of a service's inputs into the cluster's or the steps' part, and the service's own.</summary>
/// <remarks>
/// After a long outage of Kafka, TCP can take up to 120 s to retry. That time doesn't count as the service's own pause.
/// </remarks>
internal sealed class ServicePauses
{
    private readonly List<StallPiece> _outages;
    private readonly List<Span> _excused;
    private readonly List<Span> _waits;

    public ServicePauses(RunAnalysis run)
    {
        var (fates, service) = (run.InputFates!, run.Scenario.Service!);
        var whole = Stall.Of(service, new Span(fates.Inputs[0].Invoked, fates.End));
        _outages = [.. run.StallExplainer.Explain(whole).Pieces.Where(piece => piece.Blocker.Kind != BlockerKind.Client)];
        var backoffs = ServiceOutage.All(run)
            .Where(cut => cut is { BlocksWrites: true, ResetsConnections: false } && cut.Span.To < fates.End)
            .Select(cut => new Span(cut.Span.To, cut.Span.To + OutputCuts.Backoff(run.Scenario)));
        _excused = [.. _outages.Select(outage => outage.Span), .. backoffs];
        var waits = fates.Waits.Where(wait => service.Input.Topic is null || wait.Input.Outcome == Outcome.Ok)
            .Select(wait => (Wait: wait, Own: OwnPartOf(wait.WithService)));
        _waits = [.. fates.Waits.Select(wait => wait.WithService)];
        Longest = waits.DefaultIfEmpty().Max(entry => entry.Own);
        TooLong = [.. waits.Where(entry => entry.Own > service.PauseLimit).OrderByDescending(entry => entry.Own)];
        Late = TooLong.Count(entry => entry.Wait is { IsOpen: false, Input.Outcome: Outcome.Ok });
        AtEnd = _outages.Find(outage => outage.Span.To >= fates.End)?.Blocker;
    }

    /// <summary>The waits of which the service's own part is over its limit, the worst first.</summary>
    public IReadOnlyList<(InputWait Wait, TimeSpan Own)> TooLong { get; }

    /// <summary>The longest part of the service's own.</summary>
    public TimeSpan Longest { get; }

    /// <summary>How many inputs arrived after the limit.</summary>
    public int Late { get; }

    /// <summary>What was still in the service's way when the run ended; null if nothing was.</summary>
    public Blocker? AtEnd { get; }

    /// <summary>What in the cluster was longest in the way in that time; null if nothing was.</summary>
    public Blocker? ClusterOutage(Span span) => _outages
        .Where(outage => outage.Blocker.Troubles.Count > 0 && outage.Span.Overlap(span) > TimeSpan.Zero)
        .MaxBy(outage => outage.Span.Overlap(span))?.Blocker;

    /// <summary>The same as a sentence that follows another; empty if there was none.</summary>
    public string Meanwhile(Span span) => ClusterOutage(span) is { } outage ? $" At that time: {outage.Text}" : "";

    /// <summary>The service's own part of a time, without its longest stall in that.</summary>
    public TimeSpan WorkingTimeIn(Span span)
    {
        var stalls = _waits.Select(wait => new Span(Span.Later(wait.From, span.From), Span.Earlier(wait.To, span.To)));
        return OwnPartOf(span) - stalls.Select(OwnPartOf).DefaultIfEmpty().Max();
    }

    private TimeSpan OwnPartOf(Span wait) =>
        Span.Later(TimeSpan.Zero, wait.Length - Span.Total(_excused.Select(span => span.Overlap(wait))));
}
