using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>What <see cref="DockerPlatform"/> asks of a run's extensions, in this order.</summary>
internal interface ILaunchHooks
{
    /// <summary>Reads its input and takes its ports, so that nothing is pulled for a run that can't be done.</summary>
    Task ReserveAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Adds its own memory and disk space to what these nodes need.</summary>
    ResourceNeed AddNeed(ResourceNeed need, Topology nodes) => need;

    /// <summary>Gets the images that outlive the run. The run has no lock yet, so no container may start.</summary>
    Task GetImagesAsync(DockerRun docker, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Refuses input that only a container can check. The run has no folder yet.</summary>
    Task ValidateAsync(DockerRun docker, CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Creates what must precede the nodes. The watcher removes all that has the run's labels.</summary>
    Task<LaunchPlan> BeforeLaunchAsync(DockerRun docker, LaunchPlan plan, CancellationToken cancellationToken) =>
        Task.FromResult(plan);

    /// <summary>Joins the network of the nodes, which have been started.</summary>
    Task AfterLaunchAsync(DockerRun docker, LaunchedCluster launched, CancellationToken cancellationToken) =>
        Task.CompletedTask;
}

/// <summary>What an extension may change about the nodes.</summary>
internal sealed record LaunchPlan(Topology Topology, NodeExporter? Exporter = null);

internal sealed record LaunchedCluster(Cluster Cluster, RunNetwork Network, HostAgents Agents, Recorder Recorder);
