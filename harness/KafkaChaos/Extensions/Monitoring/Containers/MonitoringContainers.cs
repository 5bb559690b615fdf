using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>A run's Prometheus and Grafana. If they can't be had, the run goes on, and learns why at their start.</summary>
internal sealed class MonitoringContainers : IDisposable
{
    private DockerRun? _docker;
    private PrometheusContainer? _prometheus;
    private string? _grafanaImage;
    private Uri? _grafana;
    private EnvironmentException? _failure;

    private DockerRun Run => _docker ?? throw new InvalidOperationException("The images come first.");

    public Task GetImagesAsync(DockerRun docker, CancellationToken token) => TryAsync(async () =>
    {
        _docker = docker;
        if (docker.Hosts.Elsewhere.Count > 0)
        {
            throw new EnvironmentException(
                "Prometheus can't watch nodes on several hosts.",
                "hosts in the topology",
                $"{docker.Hosts.All.Count} hosts",
                "one host",
                "leave out hosts to see the metrics");
        }

        await new MonitoringImage(docker.Engine, docker.Options.Home, docker.Say).GetAsync(token);
        _grafanaImage = await GrafanaContainer.FindImageAsync(docker.Engine, docker.Say, token);
    });

    /// <returns>What is wrong with a file of alert rules; null if nothing is, or if there is no Prometheus.</returns>
    public async Task<string?> FindErrorAsync(string rules, CancellationToken token) =>
        _failure is null ? await PrometheusContainer.ObjectionAsync(Run.Engine, Run.Identity, Run.Lock, rules, token) : null;

    /// <returns>The volume with the JMX exporter; null if there is no Prometheus.</returns>
    public async Task<string?> CreateAsync()
    {
        await TryAsync(async () => _prometheus = await PrometheusContainer.CreateAsync(Run.Engine, Run.Identity, Run.Lock));
        return _prometheus?.Volume;
    }

    /// <exception cref="EnvironmentException">There is none.</exception>
    public async Task<PrometheusContainer> StartPrometheusAsync(IReadOnlyDictionary<string, string> files, CancellationToken token)
    {
        var prometheus = _prometheus ?? throw _failure ?? throw new NotSupportedException("The cluster runs already.");
        await EngineFailure.ReportAsync(() => prometheus.StartAsync(files, token));
        return prometheus;
    }

    /// <returns>Its address; null if it has no image.</returns>
    public async Task<Uri?> StartGrafanaAsync(IReadOnlyDictionary<string, string> files, CancellationToken token)
    {
        if (_grafanaImage is { } image)
        {
            _grafana = await EngineFailure.ReportAsync(
                () => GrafanaContainer.StartAsync(Run.Engine, image, Run.Identity, Run.Lock, files, token));
        }

        return _grafana;
    }

    public IEnumerable<NextStep> Addresses() =>
        from server in new[] { (Name: "Grafana", Address: _grafana), (Name: "Prometheus", _prometheus?.Address) }
        where server.Address is not null
        select new NextStep(server.Name, $"{server.Address}");

    public void Dispose() => _prometheus?.Dispose();

    private async Task TryAsync(Func<Task> part)
    {
        try
        {
            await (_failure is null ? EngineFailure.ReportAsync(part) : Task.CompletedTask);
        }
        catch (EnvironmentException failure)
        {
            _failure = failure;
        }
    }
}
