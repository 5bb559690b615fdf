namespace KafkaChaos.Extensions.Services;

/// <summary>How fast a service is fed.</summary>
/// <param name="Rate">Inputs a second.</param>
/// <param name="MaxBacklog">
/// How far the inputs may be ahead of the outputs before only a trickle is sent; null to keep the rate whatever happens.
/// </param>
internal sealed record FeedPace(double Rate, int? MaxBacklog = null)
{
    /// <summary>How many inputs are sent at once when this pace begins.</summary>
    public int Burst { get; init; }

    /// <summary>From when only a tenth of the rate is sent; null for never.</summary>
    public TimeSpan? SlowsAt { get; init; }

    public double RateAt(TimeSpan now) => now >= SlowsAt ? Rate / 10 : Rate;
}
