using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>To whom a run's metrics are sent, beside the Prometheus that fetches them.</summary>
/// <param name="IsOtlp">Whether the standard variables of OpenTelemetry name a receiver; its library reads them itself.</param>
/// <param name="Pushgateway">Gets the run's own metrics.</param>
/// <param name="RemoteWrite">Gets all that the run's Prometheus has.</param>
internal sealed record PushTargets(bool IsOtlp, Uri? Pushgateway, Uri? RemoteWrite)
{
    private const string Otlp = "OTEL_EXPORTER_OTLP_ENDPOINT";

    public static PushTargets None { get; } = new(false, null, null);

    /// <param name="variable">The value of an environment variable.</param>
    /// <exception cref="EnvironmentException">One is no address.</exception>
    public static PushTargets Of(Func<string, string?> variable) =>
        new(Address(Otlp, variable) is not null, Address("KAFKACHAOS_PUSHGATEWAY", variable), Address("KAFKACHAOS_REMOTE_WRITE", variable));

    private static Uri? Address(string name, Func<string, string?> variable) =>
        variable(name) is not { Length: > 0 } given ? null
        : Uri.TryCreate(given, UriKind.Absolute, out var address) && address.Scheme is "http" or "https" ? address
        : throw new EnvironmentException("Metrics can't be sent.", name, "no such address", "an address such as http://monitoring.example.com:9091", "correct the variable, or unset it");
}
