using System.Globalization;
using k8s.Models;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Tells which broker runs in a pod, by the log directories that its process has locked.</summary>
internal static class BrokerProof
{
    // The lock leads to the directories wherever a chart puts them, and leaves out those of others on a shared volume.
    // The script only reads, and needs no more than BusyBox has.
    internal const string Script = $$"""
        ls -l /proc/[0-9]*/fd 2>/dev/null | grep '/\.lock$' | while read -r link; do
          folder=${link#* -> }
          folder=${folder%/.lock}
          grep -sE '^(cluster|node|broker)\.id=' "$folder/meta.properties"
          for partition in "$folder"/{{RunningPlatform.TopicPrefix}}*; do echo "partition=${partition##*/}"; done
        done
        """;

    /// <returns>What shows that the pod is not this broker; null if it is.</returns>
    public static async Task<string?> FindMismatchAsync(
        PodStreams streams, V1Pod pod, int broker, ClusterIdentity cluster, CancellationToken token)
    {
        // A fault hits all containers, and charts don't agree on the name of Kafka's.
        var outputs = await Task.WhenAll(pod.Spec.Containers.Select(container => streams.RunAsync(pod, container.Name, Script, token)));
        var values = outputs.SelectMany(output => output.Split('\n', StringSplitOptions.TrimEntries))
            .Select(line => line.Split('=', 2))
            .ToLookup(pair => pair[0], pair => pair[^1]);
        var clusters = values["cluster.id"].Distinct().ToList();
        var ids = values["node.id"].Union(values["broker.id"]).ToList();
        if (clusters.Count == 0 || ids.Count == 0)
        {
            return "sh, ls and grep find no process in it that has a log directory of Kafka open";
        }

        if (!clusters.SequenceEqual([cluster.Id]) || !ids.SequenceEqual([broker.ToString(CultureInfo.InvariantCulture)]))
        {
            return $"it runs node {Names.And(ids)} of cluster {Names.And(clusters)}";
        }

        return cluster.Topic is null || values["partition"].Any(name => name.StartsWith($"{cluster.Topic}-", StringComparison.Ordinal))
            ? null
            : $"it lacks the run's topic {cluster.Topic}, so it belongs to another cluster with the same id";
    }
}
