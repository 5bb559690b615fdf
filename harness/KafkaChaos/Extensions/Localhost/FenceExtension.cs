using KafkaChaos.Clusters;
using KafkaChaos.Runs;

namespace KafkaChaos.Extensions.Localhost;

/// <summary>Prepares a run's <see cref="SubnetFence"/>. The process that may outlive the run raises it.</summary>
internal sealed class FenceExtension : IRunExtension
{
    private FencePlan? _plan;

    public FencePlan GetPlan() => _plan ?? throw new InvalidOperationException("The cluster has not been launched.");

    public Task GetImagesAsync(DockerRun docker, CancellationToken cancellationToken) => docker.GetAgentImageAsync(cancellationToken);

    public Task AfterLaunchAsync(DockerRun docker, LaunchedCluster launched, CancellationToken cancellationToken)
    {
        _plan = new(docker.Identity.Id, launched.Network.Subnet, AgentImage.Name);
        return Task.CompletedTask;
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
