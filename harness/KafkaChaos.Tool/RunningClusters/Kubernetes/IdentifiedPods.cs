using System.Collections.Concurrent;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The pods that were proved to be nodes of the run's cluster. A fault gets its pod from here.</summary>
/// <remarks>Names and ids prove nothing, because staging and production often share them.</remarks>
internal sealed class IdentifiedPods(KubernetesApi api)
{
    private readonly PodStreams _streams = new(api);

    // By node, the uid of its pod. A pod that takes its place has to be proved anew.
    private readonly ConcurrentDictionary<string, string> _proved = new();

    /// <summary>What the login must be allowed to do for the proof of a node.</summary>
    public static IEnumerable<(string Verb, string Group, string Resource)> RightsFor(ControlledNode node) =>
        PodStreams.RightsOn(node.Kind == NodeKind.ZooKeeper ? PodStreams.PortForward : PodStreams.Exec);

    /// <exception cref="EnvironmentException">Its pod is something else, or doesn't tell.</exception>
    public async Task IdentifyAsync(ControlledNode node, ClusterIdentity cluster, CancellationToken token)
    {
        var pod = await api.PodAsync(node.Host, token);
        if (IsProved(node, pod))
        {
            return;
        }

        var isZooKeeper = node.Kind == NodeKind.ZooKeeper;
        var mismatch = pod is null ? "there is no such pod"
            : isZooKeeper ? await ZooKeeperProof.FindMismatchAsync(_streams, pod, node.Endpoint!, token)
            : await BrokerProof.FindMismatchAsync(_streams, pod, node.Id, cluster, token);
        if (mismatch is not null)
        {
            throw Unproved(
                node,
                mismatch,
                $"{(isZooKeeper ? "the ZooKeeper server" : $"broker {node.Id} of cluster {cluster.Id}")} that answers at {node.Endpoint}",
                "check that cluster.kubernetes and cluster.bootstrap mean the same cluster, and the hosts and ids under cluster.nodes");
        }

        // Without the run's topic, a broker may still be that of a copy.
        if (isZooKeeper || cluster.Topic is not null)
        {
            _proved[node.Name] = pod.Uid();
        }
    }

    /// <summary>The pod that a fault may hit.</summary>
    /// <exception cref="EnvironmentException">The pod of that name is not the one that was identified.</exception>
    public async Task<V1Pod> TargetAsync(ControlledNode node)
    {
        var pod = await api.PodAsync(node.Host, CancellationToken.None);
        return IsProved(node, pod) ? pod! : throw Unproved(
            node, "it was deleted or replaced", "the pod that was identified", "find out who replaced it, and run this again");
    }

    private bool IsProved(ControlledNode node, V1Pod? pod) => _proved.TryGetValue(node.Name, out var uid) && uid == pod?.Uid();

    private EnvironmentException Unproved(ControlledNode node, string seen, string expected, string remedy) => new(
        $"Pod {node.Host} is not proved to be a node of this cluster, so KafkaChaos doesn't touch it.",
        $"{(api.Context is { } context ? $"context {context}, " : "")}namespace {api.Namespace}",
        seen,
        expected,
        remedy);
}
