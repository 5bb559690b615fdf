using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Reads values for the charts of Bitnami and Confluent, also those of a chart that holds one of them.</summary>
internal static class HelmReader
{
    // What only a chart of Kafka has: replicaCount and controller stand in many.
    private static readonly string[] Signs =
    [
        "zookeeper", "kraft", "externalZookeeper", "broker", "provisioning", "defaultReplicationFactor", "offsetsTopicReplicationFactor", "numPartitions", "logRetentionHours",
        "configurationOverrides", "heapOpts", "extraConfig", "extraConfigYaml", "overrideConfiguration", "brokerRackAssignment",
        "brokerRackAwareness", "deleteTopicEnable", "autoCreateTopicsEnable", "interBrokerProtocol", "maxMessageBytes",
    ];

    public static bool IsMeant(YamlNode root) => ConfluentOf(root) is not null || BitnamiOf(root) is not null;

    /// <summary>Each file is one cluster, because nothing tells which ones a team lays over each other.</summary>
    public static IEnumerable<FoundCluster> Read(IReadOnlyList<Source> files)
    {
        foreach (var file in files)
        {
            foreach (var root in file.Documents.Where(IsMeant))
            {
                var cluster = ConfluentOf(root) is { } confluent
                    ? ConfluentChart.Read(confluent)
                    : BitnamiChart.Read(BitnamiOf(root)!, root);
                cluster.Name = files.Count > 1 ? Path.GetFileNameWithoutExtension(file.Path) : cluster.Name;
                yield return cluster;
            }
        }
    }

    /// <summary>Reads a number of nodes, for which a chart has a default.</summary>
    public static int CountOf(FoundCluster cluster, string name, NodeRole role, YamlNode? written, int usual)
    {
        if (written is not null)
        {
            return KubernetesReader.CountOf(cluster, name, role, written);
        }

        var text = $"The values don't say how many nodes {name} has. The chart's own number is {usual}.";
        cluster.Add(new Remark(Part.Zones, text) { Names = [$"{role}"], Supplier = "the chart" });
        return usual;
    }

    private static YamlNode? ConfluentOf(YamlNode root) =>
        root.At("cp-kafka") is not null || root.At("cp-zookeeper") is not null
        || (root.CountAt("brokers") is not null && new ImageName(root.TextAt("image") ?? "").IsConfluent) ? root
        : root.Entries().Select(entry => entry.Value).FirstOrDefault(part => part.At("cp-kafka") is not null);

    private static YamlNode? BitnamiOf(YamlNode root) =>
        root.Entries().FirstOrDefault(entry => entry.Key.Value == "kafka" && entry.Value is YamlMap map && (IsBitnami(map) || map.At("replicaCount") is not null || map.At("controller", "replicaCount") is not null))?.Value
        ?? (!IsBitnami(root) ? null : root.At("kafka", "replicas") is null ? root : root.At("kafka"));

    private static bool IsBitnami(YamlNode root) =>
        Signs.Any(sign => root.At(sign) is not null)
        || root.TextAt("image", "repository")?.Contains("kafka", StringComparison.Ordinal) == true
        || root.At("controller", "controllerOnly") is not null || root.At("controller", "heapOpts") is not null || root.At("controller", "extraConfig") is not null;
}
