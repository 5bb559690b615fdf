namespace KafkaChaos.Workloads;

/// <summary>How fast a service is fed.</summary>
/// <param name="Rate">Inputs a second.</param>
/// <param name="MaxBacklog">
/// How far the inputs may be ahead of the outputs before only a trickle is sent; null to keep the rate whatever happens.
/// </param>
internal sealed record FeedPace(double Rate, int? MaxBacklog = null);
