using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>How a run is watched.</summary>
/// <param name="Rules">Of the alerts.</param>
/// <param name="Exporter">Program and arguments that serve Kafka's own metrics (see <see cref="KafkaExporter"/>); null for none.</param>
internal sealed record MonitorOptions(AlertRules Rules, IReadOnlyList<string>? Exporter)
{
    public PushTargets Push { get; init; } = PushTargets.None;

    /// <summary>Begins to send a run's metrics by OTLP. The tool has it, so that tests need no OpenTelemetry.</summary>
    public Func<string, Func<IReadOnlyList<MetricFamily>>, IDisposable>? StartOtlp { get; init; }

    /// <summary>Those that the team's own Prometheus gives to its Kafka, such as <c>job</c>.</summary>
    public IReadOnlyDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>As of <see cref="NodeExporter"/>.</summary>
    public string? JmxRules { get; init; }
}

/// <summary>Watches a run as a team's monitoring would, and keeps what that saw. Whatever fails here is told, and costs no verdict.</summary>
internal sealed class RunMonitor(
    MonitorOptions options, MonitoringContainers containers, ICluster cluster, Recorder recorder, Action<string> say)
    : IAsyncDisposable
{
    // A busy machine needs seconds for what else takes one.
    private static readonly TimeSpan StartPatience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ScrapeTimeout = 10 * PrometheusFiles.Interval;

    private readonly Recorder _recorder = recorder;
    private readonly Topology _topology = cluster.Topology;
    private readonly AlertRules _rules = options.Rules;
    private readonly Action<string> _say = say;
    private MetricsServer? _server;
    private IDisposable? _otlp;
    private PushgatewayPush? _pushgateway;
    private Process? _exporter;
    private PrometheusContainer? _prometheus;
    private Task _serving = Task.CompletedTask;

    // The built-in alerts are for both metadata modes, so some of them are meant to lose their metrics.
    private bool ComparesMetrics => _topology.Rehearsal is not null && _rules != AlertRules.Own;

    /// <summary>Starts all of it. The nodes need longer to serve than Prometheus, so nobody waits for that.</summary>
    public Task StartAsync(string run, Load? load, CancellationToken token) =>
        TryAsync("there is no monitoring", () => StartAllAsync(run, load, token), Miss, token);

    /// <summary>Records which alerts were raised, and keeps what Prometheus knows.</summary>
    /// <param name="folder">The run's; it gets <c>prometheus</c> and <c>metrics.txt</c>.</param>
    /// <param name="token">Ends it.</param>
    public async Task EndAsync(string folder, CancellationToken token)
    {
        await _serving;
        if (_prometheus is { } prometheus)
        {
            using var api = new PrometheusApi(prometheus.Address);
            await TryAsync("the alerts are not known", () => RecordAsync(api, token), Miss, token);
            await TryAsync("the alerts' metrics are not compared", () => CompareAsync(api, token), MissComparison, token);
            await TryAsync("Prometheus' data is not kept", () => prometheus.CopyDataAsync(folder, token), _ => { }, token);
        }

        await TryAsync("the run's metrics are not kept", () => File.WriteAllTextAsync(Path.Combine(folder, "metrics.txt"), MetricsFile.Of(_recorder.Snapshot(), _topology), token), _ => { }, token);
    }

    /// <summary>Leaves the exporter to whoever keeps the cluster: it ends with that.</summary>
    public void Keep()
    {
        _exporter?.Dispose();
        _exporter = null;
    }

    public async ValueTask DisposeAsync()
    {
        _otlp?.Dispose();
        if (_pushgateway is { } pushgateway)
        {
            await pushgateway.DisposeAsync();
        }

        _server?.Dispose();
        if (_exporter is { } exporter)
        {
            exporter.Kill();
            await exporter.WaitForExitAsync();
            exporter.Dispose();
        }
    }

    private async Task StartAllAsync(string run, Load? load, CancellationToken token)
    {
        var jobs = new Dictionary<string, int>();
        var read = Reader();
        _server = MetricsServer.Start(read);
        _otlp = options.Push.IsOtlp ? options.StartOtlp!(run, read) : null;
        _pushgateway = options.Push.Pushgateway is { } gateway ? new(gateway, run, read, _say) : null;
        jobs["kafkachaos"] = _server.Port;
        if (options.Exporter is { } command && cluster.Brokers.Any())
        {
            jobs["kafka-exporter"] = MetricsServer.FreePort();
            var port = jobs["kafka-exporter"].ToString(CultureInfo.InvariantCulture);
            var groups = (load?.Consumers ?? []).Select(consumer => consumer.Group).OfType<string>().Distinct();
            _exporter = Start([.. command, run, port, cluster.Bootstrap, .. groups], KafkaExporter.Login(cluster.Access));
        }

        var hasProvider = await Task.WhenAll(cluster.Ensemble.Select(server => NodeMetrics.HasProviderAsync(server, token)));
        var providers = cluster.Ensemble.Where((_, index) => hasProvider[index]);
        var prometheus = await containers.StartPrometheusAsync(PrometheusFiles.Of(cluster, providers, jobs, options), token);
        _prometheus = prometheus;
        _serving = TryAsync("there is no monitoring", () => ServeAsync(prometheus, token), why =>
        {
            _prometheus = null;
            Miss(why);
        }, token);
        _say($"Prometheus: {prometheus.Address}");
        if (await containers.StartGrafanaAsync(DashboardFolder.OfGrafana(prometheus.Address), token) is { } grafana)
        {
            _say($"Grafana: {grafana}");
        }

        _say(string.Create(null, $"metrics of the run: http://127.0.0.1:{_server.Port}/metrics"));
    }

    // Several ask for it, each in its own time.
    private Func<IReadOnlyList<MetricFamily>> Reader()
    {
        var (meter, events, one) = (new RunMeter(_topology), _recorder.Follow(), new Lock());
        return () =>
        {
            lock (one)
            {
                foreach (var added in events.New())
                {
                    meter.Add(added);
                }

                return meter.Read(_recorder.Now);
            }
        };
    }

    private static async Task ServeAsync(PrometheusContainer prometheus, CancellationToken token)
    {
        using var api = new PrometheusApi(prometheus.Address);
        await Wait.UntilAsync("Prometheus to serve", StartPatience, async cancelled => await prometheus.EndedAsync(cancelled) is { } said
            ? throw new EnvironmentException("Prometheus ended.", prometheus.Address.ToString(), said, "a Prometheus that runs as long as the run", "see what it said")
            : new Look(await api.IsReadyAsync(cancelled), "it starts"), token);
    }

    private async Task RecordAsync(PrometheusApi api, CancellationToken token)
    {
        var back = _recorder.Now + TimeSpan.FromSeconds(1);
        if (await api.SamplesAsync(PrometheusFiles.Evaluated, back, token) is not [{ Times: { Count: > 1 } times }])
        {
            throw new EnvironmentException("Prometheus evaluated no alerts.", "its own series", $"no {PrometheusFiles.Evaluated}", "an evaluation every 2 s", "run the scenario again on a less busy machine");
        }

        var alerts = await api.SamplesAsync("ALERTS", back, token);
        foreach (var alert in AlertTimes.Of(alerts, await api.IntervalsAsync(token), times, _recorder.OnClock).OrderBy(alert => alert.At))
        {
            _recorder.Record(alert);
        }

        var rules = await RuleOutlooks.OfAsync(_rules, api, _recorder.Utc, token);
        _recorder.Record(new AlertsEvaluated(rules, _recorder.OnClock(times[0]), _recorder.OnClock(times[^1]), times.Zip(times.Skip(1), (one, next) => next - one).Max()) { At = _recorder.Now });
    }

    private async Task CompareAsync(PrometheusApi api, CancellationToken token)
    {
        var history = _recorder.Snapshot();
        var isComplete = history.Of<RunEnded>().Any(end => end is { How: RunEnd.Completed, Reason: null });
        if (!ComparesMetrics || !isComplete)
        {
            return;
        }

        var ready = history.Of<ClusterDescribed>().First().At;
        var restart = history.Of<NodeProcess>().First(process => process.At > ready && process.Change != ProcessChange.Exited);
        var comparison = new MetricComparison(
            _topology,
            selector => api.SamplesAsync(selector, _recorder.Now, token),
            (_recorder.Utc + ready, _recorder.Utc + restart.At),
            _recorder.Utc + history.Began(Phase.Recovering)!.Value);
        var lost = await comparison.CompareAsync(_rules.Groups, ScrapeTimeout, token);
        _recorder.Record(new MetricsCompared(lost, null) { At = _recorder.Now });
    }

    private void MissComparison(string why) => _recorder.Record(new MetricsCompared([], why) { At = _recorder.Now });

    private void Miss(string why)
    {
        _recorder.Record(new AlertsMissing(why) { At = _recorder.Now });
        if (ComparesMetrics)
        {
            MissComparison(why);
        }
    }

    private async Task TryAsync(string failure, Func<Task> part, Action<string> miss, CancellationToken token)
    {
        try
        {
            await part();
        }
        // Whatever it is, the run goes on.
        catch (Exception problem)
        {
            miss(problem.Message);
            if (!token.IsCancellationRequested || problem is not OperationCanceledException)
            {
                _say($"warning: {failure}: {problem.Message}");
            }
        }
    }

    // None of this program's own streams: whoever reads them waits for the last that has them.
    private static Process Start(IReadOnlyList<string> command, KeyValuePair<string, string?> variable) => Process.Start(new ProcessStartInfo(command[0], command.Skip(1))
    {
        StartDetached = true,
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
        WorkingDirectory = "/",
        Environment = { variable },
    })!;
}
