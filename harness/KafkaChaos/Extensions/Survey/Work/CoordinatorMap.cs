using System.Globalization;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Which broker coordinates which ids, by the partitions of one of Kafka's internal topics.</summary>
/// <param name="Partitions">How many the topic has.</param>
/// <param name="Leaders">Of those that can be written now.</param>
/// <param name="Chosen">The coordinators that a round works with.</param>
internal sealed record CoordinatorMap(int Partitions, IReadOnlyDictionary<int, INode> Leaders, IReadOnlyList<INode> Chosen)
{
    // A controller on ZooKeeper may answer an election long after it is done.
    private static readonly TimeSpan ElectionRequest = TimeSpan.FromMilliseconds(500);

    public static CoordinatorMap None { get; } = new(0, new Dictionary<int, INode>(), []);

    /// <summary>First gives a partition back to each of the round's leaders that has lost them all in its restart.</summary>
    /// <exception cref="TimeoutException">The topic doesn't exist, or a broker was not elected.</exception>
    public static CoordinatorMap Find(KafkaRound round, WorkPart part, string topic)
    {
        part.Until("there", () => round.Describe(topic).Exists(partition => partition.Leader >= 0) ? "there" : $"no {topic}");
        var before = round.Describe(topic);
        var owed = (
            from id in round.Leaders.Select(broker => broker.Node.Id)
            where !before.Exists(partition => partition.Leader == id)
            select before.Find(partition => partition.Replicas[0] == id && partition.InSyncReplicas.Contains(id)))
            .OfType<PartitionMetadata>()
            .ToDictionary(partition => partition.PartitionId, partition => partition.Replicas[0]);
        if (owed.Count > 0)
        {
            Elect(round, [.. owed.Keys.Select(partition => new TopicPartition(topic, partition))]);
        }

        var now = before;
        part.Until("elected", () =>
        {
            now = round.Describe(topic);
            return now.TrueForAll(partition => owed.GetValueOrDefault(partition.PartitionId, partition.Leader) == partition.Leader)
                ? "elected"
                : $"the old leaders of {topic}";
        });
        var settings = EffectiveSettings.DescribeAsync(round.Admin, round.Brokers[0].Node, topic).GetAwaiter().GetResult();
        var stated = settings.Single(setting => setting.Name == "min.insync.replicas");
        var minimum = int.Parse(stated.Value, CultureInfo.InvariantCulture);
        var leaders =
            from partition in now
            join broker in round.Running on partition.Leader equals broker.Node.Id
            where partition.InSyncReplicas.Length >= minimum
            select (partition.PartitionId, broker);
        var serving = leaders.ToDictionary();

        // With few partitions, the round's leaders may have none.
        var chosen = round.Leaders.Concat(serving.Values).Intersect(serving.Values).Take(round.Leaders.Count);
        return new(now.Count, serving, [.. chosen]);
    }

    public bool Serves(string id) => Partitions > 0 && Leaders.ContainsKey(InternalTopics.PartitionOf(id, Partitions));

    /// <summary>An id for each coordinator. The same ids come back in later rounds, unless their partitions have moved.</summary>
    public List<(string Id, INode Coordinator)> Choose(string prefix) =>
    [
        .. Enumerable.Range(0, int.MaxValue)
            .Select(number => FormattableString.Invariant($"{prefix}-{number}"))
            .Where(Serves)
            .Select(id => (Id: id, Coordinator: Leaders[InternalTopics.PartitionOf(id, Partitions)]))
            .Where(choice => Chosen.Contains(choice.Coordinator))
            .DistinctBy(choice => choice.Coordinator)
            .Take(Chosen.Count),
    ];

    private static void Elect(KafkaRound round, List<TopicPartition> partitions)
    {
        try
        {
            var options = new ElectLeadersOptions { RequestTimeout = round.Timeout, OperationTimeout = ElectionRequest };
            round.Admin.ElectLeadersAsync(ElectionType.Preferred, partitions, options).GetAwaiter().GetResult();
        }
        catch (ElectLeadersException)
        {
            // The caller sees whether the leaders have moved.
        }
    }
}
