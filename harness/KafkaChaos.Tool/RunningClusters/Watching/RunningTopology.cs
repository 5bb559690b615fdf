using System.Globalization;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>Writes down a cluster that somebody else runs as a topology. Nothing of it says how to log in.</summary>
internal static class RunningTopology
{
    // Rather too late than too early: what a release changed here makes a limit longer.
    private const string UnknownKafka = "3.9.2";
    private const string UnknownZooKeeper = "3.8.6";

    private const int LongestZone = 60;

    private static readonly string[] Bounding = [.. KafkaReader.Counted, .. KafkaReader.Flags];

    /// <param name="told">What the cluster says.</param>
    /// <param name="cluster">What the user says of it.</param>
    /// <param name="ids">Of each broker that he has a name for, its id.</param>
    /// <param name="wanted">What he says of the topic.</param>
    /// <param name="topic">The name of the topic that is written to.</param>
    /// <exception cref="ScenarioException">The cluster can't have that topic.</exception>
    public static YamlMap Of(ClusterAnswers told, ClusterPlace cluster, IReadOnlyDictionary<string, int> ids, WatchTopic wanted, string topic)
    {
        var settings = told.Brokers.Select(broker => broker.Settings).FirstOrDefault(one => one is not null) ?? new Dictionary<string, string>();
        var (replicas, minInSync) = TestTopic.Choose(told, wanted);
        if (replicas > told.Brokers.Count)
        {
            throw new ScenarioException([new Problem(cluster.Bootstrap[0], 0, 0, "topic.replication", $"the cluster has {told.Brokers.Count} brokers, and a topic with {replicas} replicas needs as many", null, [])]);
        }

        var isKRaft = cluster.ZooKeeper.Count == 0 && settings.GetValueOrDefault("zookeeper.connect") is not { Length: > 0 };
        var hasRacks = told.Brokers.All(broker => broker.Rack is not null);
        var hasZooKeepers = cluster.Nodes.Any(node => cluster.ZooKeeperOf(node) is not null);
        var unlisted = Unlisted(told, ids, hasRacks);
        var text = $"""
            unknown: [voters]
            zones: {YamlText.Map(Zones(unlisted, cluster, ids))}
            {(hasZooKeepers ? $"zookeeper: {YamlText.Map([("version", UnknownZooKeeper)])}" : "")}
            kafka:
              version: {ReleaseNames.Kafka(told.Release)?.Version ?? UnknownKafka}
              metadata: {(isKRaft ? "kraft" : "zookeeper")}
              racks: {(hasRacks ? "true" : "false")}
              settings: {YamlText.Map(settings.Where(one => Bounding.Contains(one.Key)).Select(one => (one.Key, YamlText.Word(one.Value))))}
            topics:
              {topic}:
                min.insync.replicas: {Text(minInSync)}
                placement: {YamlText.List(Placement([.. told.Brokers.Select(broker => (broker.Id, broker.Rack ?? ""))], replicas).Select(row => string.Join(' ', row)))}

            """;
        var topology = (YamlMap)YamlDocument.Parse(text, topic, new Problems())!;
        var listed = cluster.Nodes.SelectMany(node => new[] { node.Name, node.Zone });
        var names = new ShownNames(new(new("") { Nodes = unlisted }), listed);
        return names.AreGiven ? YamlEdit.Put(topology, names.Write(), TeamNames.Key) : topology;
    }

    /// <summary>Of a topic of which every broker leads one partition: the brokers of each, in other racks than its leader as far as there are any.</summary>
    internal static IEnumerable<IReadOnlyList<int>> Placement(IReadOnlyList<(int Id, string Rack)> brokers, int replicas)
    {
        // The first of every rack, then the second of each.
        var order = brokers.OrderBy(broker => broker.Id).GroupBy(broker => broker.Rack).OrderBy(rack => rack.Key, StringComparer.Ordinal)
            .SelectMany(rack => rack.Select((broker, place) => (broker, place))).OrderBy(one => one.place).Select(one => one.broker).ToList();
        for (var leader = 0; leader < order.Count; leader++)
        {
            var next = order.Skip(leader).Concat(order.Take(leader)).ToList();
            var apart = next.DistinctBy(broker => broker.Rack).ToList();
            yield return [.. apart.Concat(next.Except(apart)).Take(replicas).Select(broker => broker.Id)];
        }
    }

    // Of nodes that the user didn't list, their racks tell.
    private static List<FoundNode> Unlisted(ClusterAnswers told, IReadOnlyDictionary<string, int> ids, bool hasRacks) =>
    [
        .. told.Brokers.ExceptBy(ids.Values, broker => broker.Id).OrderBy(broker => broker.Id).Select(broker =>
            new FoundNode(broker.Host, NodeRole.Broker)
            {
                Id = broker.Id,
                KnownAs = Importing.RunningCluster.OwnHostOf(broker, told.Brokers),
                Zone = hasRacks ? broker.Rack![..Math.Min(broker.Rack!.Length, LongestZone)] : "all",
            }),
    ];

    private static IEnumerable<(string Zone, string Nodes)> Zones(List<FoundNode> unlisted, ClusterPlace cluster, IReadOnlyDictionary<string, int> ids)
    {
        var named = cluster.Nodes.ToLookup(node => node.Zone);
        var others = unlisted.ToLookup(broker => broker.Zone!);
        foreach (var zone in named.Select(zone => zone.Key).Union(others.Select(zone => zone.Key)).Order(StringComparer.Ordinal))
        {
            yield return (zone, YamlText.Map(
            [
                .. others.Contains(zone) ? new[] { ("kafka", YamlText.List(others[zone].Select(broker => Text(broker.Id!.Value)))) } : [],
                .. named.Contains(zone) ? new[] { RunningClusterReader.Named(named[zone].Select(node => (node.Name, ids.TryGetValue(node.Name, out var id) ? id : (int?)null))) } : [],
            ]));
        }
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);
}
