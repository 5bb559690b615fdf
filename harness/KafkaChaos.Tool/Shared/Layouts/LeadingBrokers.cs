using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Tool;

/// <summary>Adds partitions until every broker leads one of the load: a fault that hits no leader proves little.</summary>
internal static class LeadingBrokers
{
    /// <summary>Returns the scenario with more partitions if it needs them. Its question then says so.</summary>
    public static ReadResult In(ReadResult read)
    {
        var (topology, producers) = (read.Required.Topology, read.Required.Load?.Producers ?? []);
        var written = topology.Topics.Where(topic => producers.Any(producer => producer.Writes(topic.Name))).ToList();
        var larger = Enlarged(topology, written);
        return larger.Count == 0
            ? read
            : ScenarioVariant.Read(
                read,
                "with more partitions, so that every broker leads one",
                root => Set(Map(root), "topology", given => Write(Map(given), larger)));
    }

    /// <summary>The same for a layout whose scenarios write to all topics.</summary>
    public static Layout In(Layout layout)
    {
        var topology = layout.Read();
        var written = topology.Topics.Where(topic => !topic.IsIdle).ToList();
        return layout with { Topology = Write(layout.Topology, Enlarged(topology, written)) };
    }

    private static List<TopicLayout> Enlarged(Topology topology, IReadOnlyList<TopicLayout> written)
    {
        var brokers = topology.Brokers.Select(broker => broker.Name).ToList();
        var idle = brokers.Except(written.SelectMany(topic => topic.Placement ?? []).Select(row => row[0])).ToList();

        // Kafka deals out the leaders of each topic in turn, but begins each topic at a random broker.
        var unplaced = written.Where(topic => topic.Placement is null).MaxBy(topic => topic.Partitions);
        if (idle.Count == 0 || unplaced?.Partitions >= brokers.Count)
        {
            return [];
        }

        if (unplaced is not null)
        {
            return [unplaced with { Partitions = brokers.Count }];
        }

        // A new partition has the brokers of an old one, so that the same losses stop the topic.
        var rows =
            from broker in idle
            from topic in written.Where(topic => topic.Placement!.Any(row => row.Contains(broker))).Take(1)
            let replicas = topic.Placement!.First(row => row.Contains(broker))
            group (IReadOnlyList<string>)[broker, .. replicas.Where(other => other != broker)] by topic;
        return
        [
            .. rows.Select(added => added.Key with
            {
                Partitions = added.Key.Partitions + added.Count(),
                Placement = [.. added.Key.Placement!, .. added],
            }),
        ];
    }

    private static YamlMap Write(YamlMap topology, List<TopicLayout> topics) => topics.Aggregate(topology, (changed, topic) =>
        Set(changed, "topics", all => Set(Map(all), topic.Name, given => Write(Map(given), topic))));

    private static YamlMap Write(YamlMap given, TopicLayout topic)
    {
        // Observer replicas would need a row for each partition, and a run has none.
        var counted = Set(Without(given, "observers"), "partitions", _ => YamlScalar.Of($"{topic.Partitions}"));
        return topic.Placement is { } rows
            ? Set(counted, "placement", _ => List(rows.Select(row => List(row.Select(Name)))))
            : counted;
    }
}
