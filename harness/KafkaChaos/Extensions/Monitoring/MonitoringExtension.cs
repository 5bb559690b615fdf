using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Gives the nodes a JMX exporter, and watches the run with Prometheus.</summary>
internal sealed class MonitoringExtension : IRunExtension
{
    private readonly MonitoringContainers _containers = new();
    private readonly MonitorOptions _options;
    private readonly Load? _load;
    private readonly Action<string> _say;
    private RunMonitor? _monitor;

    /// <exception cref="ScenarioException">The scenario expects an alert that no rule raises.</exception>
    public MonitoringExtension(Scenario scenario, MonitorOptions options, Action<string> say)
    {
        (_options, _load, _say) = (options, scenario.Load, say);
        if (options.Rules.Missing(scenario) is { Count: > 0 } missing)
        {
            throw new ScenarioException(missing);
        }
    }

    public bool IsWorthKeeping => _monitor is not null;

    public IEnumerable<NextStep> NextSteps { get; private set; } = [];

    public ResourceNeed AddNeed(ResourceNeed need, Topology nodes) => need.WithExporters(nodes);

    public Task GetImagesAsync(DockerRun docker, CancellationToken cancellationToken) =>
        _containers.GetImagesAsync(docker, cancellationToken);

    // A run whose alerts can't be evaluated would answer another question.
    public async Task ValidateAsync(DockerRun docker, CancellationToken cancellationToken)
    {
        var rules = _options.Rules;
        if (rules != AlertRules.Own && await _containers.FindErrorAsync(rules.Text, cancellationToken) is { } error)
        {
            var message = $"Prometheus can't read these rules: {error}. "
                + "A run has Prometheus 2, so leave out rules with functions or names that only Prometheus 3 has";
            throw new ScenarioException([new Problem(rules.File, 0, 0, "", message, null, [])]);
        }
    }

    public async Task<LaunchPlan> BeforeLaunchAsync(DockerRun docker, LaunchPlan plan, CancellationToken cancellationToken) =>
        await _containers.CreateAsync() is { } volume ? plan with { Exporter = new(volume, _options.JmxRules) } : plan;

    public async Task StartAsync(ICluster cluster, RunSetup setup, CancellationToken cancellationToken)
    {
        _monitor = new(_options, _containers, cluster, setup.Recorder, _say);
        await _monitor.StartAsync(setup.Platform.Run, _load, cancellationToken);
    }

    // Alerts come later than the outcome, and an undo would keep them silent.
    public async Task AroundStepAsync(int index, Step step, Func<TimeSpan, Task> takeAsync, CancellationToken cancellationToken)
    {
        var hold = step.UndoesOnOutcome ? _options.Rules.TimeToFire : TimeSpan.Zero;
        await Task.Delay(hold, cancellationToken);
        await takeAsync(hold);
    }

    public Task CollectAsync(RunFolder folder, CancellationToken cancellationToken) =>
        _monitor?.EndAsync(folder.Path, cancellationToken) ?? Task.CompletedTask;

    public Task CloseAsync(bool isKept, CancellationToken cancellationToken)
    {
        if (isKept)
        {
            _monitor?.Keep();
            NextSteps = [.. _containers.Addresses()];
        }

        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        using (_containers)
        {
            await (_monitor?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }
}
