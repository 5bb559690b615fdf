using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Runs the services of a Compose file beside the cluster. No step touches them, and no check judges them.</summary>
internal sealed class StackContainers(DockerEngine engine, ServiceLaunch launch, Action<string> say)
{
    private readonly ServiceLogs _logs = new(engine, launch);
    private string? _folder;

    public string AddressOf(ComposeEntry service) => launch.Network.AddressOf(service);

    /// <summary>Starts all of them, and waits for their health checks and for the jobs that set Kafka up.</summary>
    public Task StartAsync(string logs, CancellationToken cancellationToken) => EngineFailure.ReportAsync(async () =>
    {
        _folder = Path.Combine(logs, "services");
        say($"Docker Compose starts {string.Join(", ", launch.Project.Started.Select(service => service.Name))}");
        await launch.StartAsync(cancellationToken);
        await new StackReadiness(engine, launch, say).AwaitAsync(launch.Project.Started, cancellationToken);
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
}
