using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Finds the pods that can be broken, where the user only says which labels they have.</summary>
internal static class PodSearch
{
    /// <returns>Of each, its name and the zone of its machine.</returns>
    /// <exception cref="EnvironmentException">Kubernetes can't be asked, or doesn't know a zone.</exception>
    public static async Task<IReadOnlyList<(string Name, string Zone)>> FindAsync(KubernetesPlace place, CancellationToken token)
    {
        using var api = KubernetesApi.Connect(place);
        var found = new List<(string, string)>();
        foreach (var pod in (await api.PodsAsync(token)).Where(pod => KubernetesControl.Returns(pod) && pod.Spec.NodeName is not null))
        {
            found.Add((pod.Name(), await api.ZoneAsync(pod, token) ?? throw new EnvironmentException(
                $"Nothing says in which zone pod {pod.Name()} is.", $"node {pod.Spec.NodeName}", $"no label {KubernetesApi.ZoneLabel}", "machines with that label", "list the pods under cluster.nodes, each with its zone")));
        }

        return found;
    }
}
