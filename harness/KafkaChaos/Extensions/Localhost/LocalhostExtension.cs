using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Services;
using KafkaChaos.Model;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Launches a cluster for the user's <c>localhost</c>, with the other services of their Compose file.</summary>
internal sealed class LocalhostExtension(LocalhostCluster localhost) : IRunExtension
{
    private readonly ComposeProject? _stack = localhost.Stack is { Started.Count: > 0 } stack ? stack : null;
    private ServiceLaunch? _launch;
    private StackContainers? _containers;

    public KnownSecrets? Secrets => localhost.Stack?.Secrets;

    // The agent's image has the program that answers where the services expect Kafka.
    public Task GetImagesAsync(DockerRun docker, CancellationToken cancellationToken) =>
        _stack is null ? Task.CompletedTask : docker.GetAgentImageAsync(cancellationToken);

    public async Task<LaunchPlan> BeforeLaunchAsync(DockerRun docker, LaunchPlan plan, CancellationToken cancellationToken)
    {
        _launch = _stack is null ? null : await ServiceLaunch.PrepareAsync(docker, _stack, cancellationToken);
        var topology = localhost.Adapt(plan.Topology);
        var logins = topology.ClientLogins ?? localhost.Stack?.Logins?.On(topology);
        return plan with { Topology = topology with { ClientLogins = logins } };
    }

    public async Task AfterLaunchAsync(DockerRun docker, LaunchedCluster launched, CancellationToken cancellationToken)
    {
        if (_launch is not null)
        {
            await _launch.Network.LinkAsync(launched.Cluster, launched.Network, cancellationToken);
            _containers = new(docker.Engine, _launch, docker.Say);
        }

        localhost.Attach(launched.Cluster, _containers);
    }

    public Task CloseAsync(bool isKept, CancellationToken cancellationToken) =>
        _containers?.KeepLogsAsync(cancellationToken) ?? Task.CompletedTask;

    // The ports belong to the caller, who took them before the run began.
    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
