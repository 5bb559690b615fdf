namespace KafkaChaos.Extensions.Services;

/// <summary>What the first warm-up of a service tells those of its other failures. All else differs on a fresh cluster.</summary>
internal sealed class SharedWarmUp
{
    /// <summary>Inputs a second that it passed on; null until a warm-up has measured that.</summary>
    public double? Throughput { get; set; }
}
