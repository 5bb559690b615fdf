using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Runs the services of a Compose file beside the cluster. No step touches them, and no check judges them.</summary>
internal sealed class StackContainers(DockerEngine engine, ServiceLaunch launch, Action<string> say) : IStackContainers
{
    // Compose itself wouldn't wait at all, so a service that takes longer only gets a warning.
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromMinutes(2);

    private readonly ServiceLogs _logs = new(engine, launch);
    private readonly ServiceReadiness _readiness = new(engine, launch, TimeSpan.Zero) { HealthTimeout = TimeSpan.MaxValue };
    private string? _folder;

    public string AddressOf(ComposeEntry service) => launch.Network.Places[service.NetworkOwner ?? service.Name].Address;

    public Task StartAsync(string logs, CancellationToken cancellationToken) => EngineFailure.ReportAsync(async () =>
    {
        _folder = Path.Combine(logs, "services");
        say($"Docker Compose starts {string.Join(", ", launch.Project.Started.Select(service => service.Name))}");
        await launch.StartAsync(cancellationToken);
        await Task.WhenAll(launch.Project.Started.Select(service => AwaitReadyAsync(service, cancellationToken)));
    });

    public async Task KeepLogsAsync(CancellationToken cancellationToken)
    {
        try
        {
            await (_folder is null ? Task.CompletedTask : _logs.KeepAsync(_folder, cancellationToken));
        }
        catch (Exception problem) when (problem is IOException or OperationCanceledException || EngineFailure.Is(problem))
        {
            say($"the logs of the services could not be kept: {problem.Message}");
        }
    }

    private async Task AwaitReadyAsync(ComposeEntry service, CancellationToken cancellationToken)
    {
        var isJob = ComposeStack.IsSetUp(service);
        string? trouble = null;
        try
        {
            await Wait.UntilAsync($"{service.Name} to be ready", ReadyTimeout, PollAsync, cancellationToken);
        }
        catch (WaitException)
        {
            trouble = $"{(isJob ? "has not ended" : "has not passed its health check")} after {Durations.WholeSeconds(ReadyTimeout)}";
        }

        if (trouble is not null)
        {
            var lastLine = await _logs.LastLineAsync(service.Name, DateTimeOffset.UtcNow, cancellationToken);
            say($"warning: {service.Name} {trouble}{(lastLine is null ? "" : $": {lastLine}")}");
        }

        async Task<Look> PollAsync(CancellationToken cancelled)
        {
            var state = (await engine.InspectAsync(launch.Isolated.ContainerOf(service.Name), cancelled))?.State;
            trouble = state switch
            {
                { Running: false, ExitCode: not 0 and var code } => $"exited with code {code}",
                { Health.Status: "unhealthy" } => "is unhealthy",
                _ => null,
            };
            var isSettled = trouble is not null || state is not { Running: true };
            return new(isSettled || (!isJob && await _readiness.IsReadyAsync(service.Name, cancelled)), "");
        }
    }
}
