using System.Diagnostics.Metrics;
using KafkaChaos.Extensions.Monitoring;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;

namespace KafkaChaos.Tool;

/// <summary>Sends a run's metrics by OTLP, as the standard variables of OpenTelemetry say.</summary>
internal sealed class OtlpPush : IDisposable
{
    private const string Source = "kafkachaos";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Meter _meter = new(Source);
    private readonly MeterProvider _provider;

    /// <param name="run">Tells its series from those of other runs.</param>
    /// <param name="read">Called from other threads.</param>
    public OtlpPush(string run, Func<IReadOnlyList<MetricFamily>> read)
    {
        foreach (var family in read())
        {
            _ = family.IsCounter ? _meter.CreateObservableCounter(family.Name, () => Values(family.Name), null, family.Help) : (Instrument)_meter.CreateObservableGauge(family.Name, () => Values(family.Name), null, family.Help);
        }

        _provider = Sdk.CreateMeterProviderBuilder()
            .ConfigureResource(resource => resource.AddService(Source, serviceInstanceId: run))
            .AddMeter(Source)
            .AddOtlpExporter((OtlpExporterOptions _, MetricReaderOptions reader) => reader.PeriodicExportingMetricReaderOptions.ExportIntervalMilliseconds = (int)Interval.TotalMilliseconds)
            .Build();

        IEnumerable<Measurement<double>> Values(string name) =>
            read().First(family => family.Name == name).Samples.Select(sample => new Measurement<double>(sample.Value, sample.Labels.Select(label => KeyValuePair.Create(label.Name, (object?)label.Value))));
    }

    /// <summary>Sends the last values, too.</summary>
    public void Dispose()
    {
        _provider.Dispose();
        _meter.Dispose();
    }
}
