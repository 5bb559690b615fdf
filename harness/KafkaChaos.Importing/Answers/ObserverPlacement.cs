using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Where Confluent's placement constraints put the replicas of a topic, and its observers.</summary>
internal static class ObserverPlacement
{
    /// <summary>Of a broker, for topics that have no constraints of their own.</summary>
    public const string Setting = "confluent.log.placement.constraints";

    /// <summary>Of a topic.</summary>
    public const string TopicSetting = "confluent.placement.constraints";

    private const string OffsetsSetting = "confluent.offsets.topic.placement.constraints";

    /// <summary>Takes the constraints out of the brokers' settings, because a run can't have them.</summary>
    public static void TakeConstraints(FoundCluster cluster)
    {
        cluster.PlacementConstraints = cluster.KafkaSettings.Remove(Setting, out var constraints) ? constraints : null;
        if (cluster.KafkaSettings.Remove(OffsetsSetting, out var ofOffsets) && ofOffsets.Length > 0)
        {
            var text = $"{OffsetsSetting} places __consumer_offsets, but the plan takes {Mention.Offsets}.";
            cluster.Doubt(Part.Kafka, text, Deciding.Offsets);
        }
    }

    /// <returns>The topic with the brokers of each partition; as it is where nothing binds them.</returns>
    public static FoundTopic Of(Draft draft, FoundTopic topic)
    {
        // Whoever gives a number of replicas gives no constraints.
        var written = topic.Constraints ?? (topic.Replication is null && topic.Placement is null ? draft.Cluster.PlacementConstraints : null);
        if (written is null)
        {
            return topic;
        }

        if (YamlDocument.ParseForeign(written, TopicSetting, new Problems()) is not [YamlMap constraints])
        {
            draft.Cluster.Doubt(Part.Topics, $"The placement constraints of {topic.Name} can't be read, so Kafka places its replicas here.");
            return topic;
        }

        var partitions = topic.Partitions ?? (Numbers.Count(draft.Cluster.KafkaSettings.GetValueOrDefault("num.partitions")) is > 0 and var count ? count : 1);
        var (voting, observing) = (constraints.At("replicas").Items(), constraints.At("observers").Items());
        if (Rows(draft, voting, [], partitions) is not { } replicas
            || Rows(draft, observing, voting, partitions) is not { } observers
            || replicas[0].Count == 0)
        {
            draft.Cluster.Doubt(Part.Topics, $"The placement constraints of {topic.Name} name racks with too few brokers, so Kafka places its replicas here.");
            return topic;
        }

        // Version 2 of the constraints promotes observers unless it says otherwise.
        var policy = constraints.TextAt("observerPromotionPolicy") ?? (constraints.CountAt("version") > 1 ? "under-min-isr" : null);
        if (observers[0].Count > 0 && policy is not (null or "leader-is-observer"))
        {
            draft.Cluster.Doubt(Part.Topics, $"With observerPromotionPolicy {policy}, Confluent promotes observers of {topic.Name} "
                + "when replicas fail, and writes may resume. The plan doesn't count that.");
        }

        draft.Cluster.Explain(Part.Topics, $"Placement constraints put the replicas of {topic.Name} on {string.Join(", ", replicas[0])}{(observers[0].Count > 0 ? $", and its observers on {string.Join(", ", observers[0])}" : "")}.");
        return topic with { Placement = replicas, Observers = observers[0].Count > 0 ? observers : [] };
    }

    // Each partition begins with the next broker of a rack, and its observers follow its replicas there.
    private static List<IReadOnlyList<string>>? Rows(
        Draft draft, IReadOnlyList<YamlNode> parts, IReadOnlyList<YamlNode> before, int partitions)
    {
        var racks = parts.Select(part => (
            Taken: before.Where(other => RackOf(other) == RackOf(part)).Sum(other => other.CountAt("count") ?? 0),
            Count: part.CountAt("count") ?? 0,
            Brokers: draft.Brokers.Where(broker => ClusterValues.RackOf(broker) == RackOf(part)).Select(new ShownNames(draft).Of).ToList()))
            .ToList();
        return racks.Exists(rack => rack.Taken + rack.Count > rack.Brokers.Count)
            ? null
            : [.. Enumerable.Range(0, partitions).Select(RowOf)];

        IReadOnlyList<string> RowOf(int partition) =>
        [
            .. from rack in racks
               from place in Enumerable.Range(rack.Taken, rack.Count)
               select rack.Brokers[(partition + place) % rack.Brokers.Count],
        ];

        static string? RackOf(YamlNode part) => part.TextAt("constraints", "rack");
    }
}
