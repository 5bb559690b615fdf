using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Gives a cluster the topics of <c>kafka-topics --describe</c>, which names brokers by their ids.</summary>
internal static class DescribedTopics
{
    /// <summary>Makes a cluster of the brokers that hold replicas, for a user who gives no other file.</summary>
    public static FoundCluster ClusterOf(IReadOnlyList<FoundTopic> topics, ImportAnswers answers)
    {
        var cluster = new FoundCluster("kafka")
        {
            Nodes = [.. IdsOf(topics).Select(id => new FoundNode($"broker-{id}", NodeRole.Broker) { ConfiguredId = id, KnownAs = null })],
            IsKRaft = answers.Controllers is not null,
        };
        cluster.Doubt(Part.Kafka, "Only topics are described, so the brokers are assumed to have Kafka's defaults. "
            + "Give their files, too, or use --bootstrap.");
        return cluster;
    }

    public static void Add(FoundCluster cluster, IReadOnlyList<FoundTopic> topics, ImportAnswers answers)
    {
        var (brokers, used) = (cluster.Brokers.ToList(), IdsOf(topics));
        var count = answers.Brokers ?? brokers.Count;
        var known = brokers.Select(broker => broker.ConfiguredId).OfType<int>().ToHashSet();
        var fits = known.Count == brokers.Count && count == brokers.Count && known.IsSupersetOf(used);
        if (fits)
        {
            brokers.ForEach(broker =>
                cluster.Nodes[cluster.Nodes.IndexOf(broker)] = broker with { Id = broker.ConfiguredId });
        }
        else if (used.Count > count || topics.Any(topic => topic.Placement?[0].Count < count))
        {
            // If each broker has a replica of everything, it doesn't matter which is which.
            cluster.Doubt(Part.Topics,
                $"The described topics are on the brokers {Remark.List(used.Select(id => $"{id}"))}, but the files "
                + "don't give their brokers these ids. So the real placement is left out; --bootstrap tells it.",
                Deciding.Placement);
        }

        // What exists goes before what a file asks for, so it comes first.
        cluster.Topics.InsertRange(
            0, topics.Select(topic => fits ? topic : topic with { Placement = null, Observers = [] }));
    }

    private static List<int> IdsOf(IEnumerable<FoundTopic> topics) =>
    [
        .. topics.SelectMany(topic => (topic.Placement ?? []).Concat(topic.Observers))
            .SelectMany(row => row).Distinct().Select(Numbers.Count).OfType<int>().Order(),
    ];
}
