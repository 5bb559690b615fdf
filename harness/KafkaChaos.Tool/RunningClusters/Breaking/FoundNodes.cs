using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Lists the nodes of a scenario that leaves it to Kubernetes to find them.</summary>
internal static class FoundNodes
{
    /// <param name="read">The scenario.</param>
    /// <param name="path">Its file.</param>
    /// <param name="token">Ends the questions.</param>
    /// <returns>The scenario with the nodes that were found; as it was where it has its own.</returns>
    /// <exception cref="EnvironmentException">The cluster or Kubernetes doesn't tell, or no pod is a broker.</exception>
    public static async Task<ReadResult> FillInAsync(ReadResult read, string path, CancellationToken token)
    {
        if (read.Running is not { Nodes.Count: 0, Kubernetes: { } place } cluster)
        {
            return read;
        }

        var told = await Watch.AskAsync(cluster.Access(path, Environment.GetEnvironmentVariable), token);
        var pods = await PodSearch.FindAsync(place, token);
        return Of(read, path, told, pods);
    }

    /// <summary>The same once everybody has answered.</summary>
    internal static ReadResult Of(ReadResult read, string path, ClusterAnswers told, IReadOnlyList<(string Name, string Zone)> pods)
    {
        var cluster = read.Running!;
        var nodes = pods.Select(pod => new BreakableNode(pod.Name, pod.Zone, pod.Name, null, null) { Namespace = cluster.Kubernetes!.Namespace })
            .Where(node => cluster.ZooKeeperOf(node) is not null || told.Brokers.Any(broker => node.IsAt(broker.Host))).ToList();
        if (nodes.Count == 0)
        {
            throw new EnvironmentException(
                "None of the pods that the selector finds is known to be a broker.", $"namespace {cluster.Kubernetes!.Namespace}",
                $"{(pods.Count == 0 ? "no pods" : $"pods {Names.Some([.. pods.Select(pod => pod.Name)])}")}, and brokers at {Names.Some([.. told.Brokers.Select(broker => string.Create(CultureInfo.InvariantCulture, $"{broker.Host}:{broker.Port}"))])}",
                "brokers that clients reach by the names of their pods", "list the pods under cluster.nodes, each with its zone and the broker's id");
        }

        var root = (YamlMap)YamlDocument.Parse(read.Text, path, new Problems())!;
        var listed = (YamlMap)YamlDocument.Parse($"{ClusterPlaceReader.Nodes.Name}: {YamlText.Map(nodes.Select(node => (node.Name, YamlText.Map([("zone", YamlText.Word(node.Zone))]))))}", path, new Problems())!;
        return ScenarioReader.ReadAgain(root with { Entries = [.. root.Entries.Select(entry => entry.Key.Value == RootReader.ClusterKey ? entry with { Value = With(entry.Value, listed) } : entry)] }, path);
    }

    private static YamlMap With(YamlNode cluster, YamlMap more) => (YamlMap)cluster with { Entries = [.. ((YamlMap)cluster).Entries.Where(entry => entry.Key.Value != ClusterPlaceReader.Nodes.Name), .. more.Entries] };
}
