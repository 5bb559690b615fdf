using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Which rate a service can follow. It needs spare capacity, because it must catch up after an outage.</summary>
/// <remarks>
/// Without a stated rate, the service gets a third of its throughput in the warm-up, and at most 10 inputs a second.
/// </remarks>
internal static class ServiceRates
{
    // A restarted service also repeats all that it had not committed.
    private const double Headroom = 3;

    // A user who states a rate may mean a load that is close to the service's limit.
    private const double HeadroomOfStated = 1.05;

    // The last inputs of a measurement are still on their way, so more are offered than must arrive.
    private const double Surplus = 1.3;

    /// <summary>The throughput at which the feed keeps its rate.</summary>
    public static double Needed(ServiceFeed feed) => feed.Rate * (feed.StatedRate is null ? Headroom : HeadroomOfStated);

    /// <summary>The rate with which the throughput is measured.</summary>
    public static double Offered(ServiceFeed feed) => Needed(feed) * Surplus;

    /// <summary>A rate with room to catch up, rounded down to one digit.</summary>
    public static double For(double throughput)
    {
        var rate = Math.Max(throughput / Headroom, ServiceFeed.MinRate);
        var unit = Math.Pow(10, Math.Floor(Math.Log10(rate)));
        return Math.Round(Math.Floor(rate / unit) * unit, 1);
    }
}
