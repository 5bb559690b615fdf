using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Chooses the way in which the nodes of a running cluster are broken.</summary>
internal static class NodeControls
{
    /// <exception cref="EnvironmentException">Kubernetes or Docker doesn't answer.</exception>
    public static async Task<INodeControl> ConnectAsync(ClusterPlace cluster, CancellationToken token) => cluster switch
    {
        { Kubernetes: { } place } => await KubernetesControl.ConnectAsync(place, token),
        { Containers: { } labels } => await ContainerControl.ConnectAsync(labels, token),
        _ => new CommandControl(cluster.Commands!),
    };
}
