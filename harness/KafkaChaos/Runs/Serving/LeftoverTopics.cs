using Confluent.Kafka;
using KafkaChaos.Model;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Knows the topics that earlier tests of a fixture left behind, and whether the current test wrote to them.</summary>
internal sealed class LeftoverTopics(ClusterAccess access)
{
    private HashSet<string>? _ofFixture;
    private Dictionary<TopicPartition, long> _endsBeforeTest = [];

    public bool Contains(string topic) => _endsBeforeTest.Keys.Any(partition => partition.Topic == topic);

    /// <param name="partitions">All that there are. Before the first test, they are the layout's and the fixture's.</param>
    /// <param name="token">Ends it.</param>
    public async Task BeginTestAsync(IReadOnlyList<BrokerPartition> partitions, CancellationToken token)
    {
        _ofFixture ??= [.. partitions.Select(partition => partition.Topic)];
        var left = partitions.Where(partition => !_ofFixture.Contains(partition.Topic))
            .Select(partition => new TopicPartition(partition.Topic, partition.Partition))
            .Distinct()
            .ToList();
        var ends = await EndsAsync(left, token);

        // A partition that was created a moment ago may not answer yet.
        _endsBeforeTest = left.ToDictionary(partition => partition, ends.GetValueOrDefault);
    }

    /// <returns>Those of these topics that got records during the test, or that don't show otherwise.</returns>
    public async Task<List<string>> WrittenAmongAsync(IReadOnlySet<string> topics, CancellationToken token)
    {
        var partitions = _endsBeforeTest.Keys.Where(partition => topics.Contains(partition.Topic)).ToList();
        var ends = await EndsAsync(partitions, token);
        return [.. partitions.Where(WasWritten).Select(partition => partition.Topic).Distinct()];

        bool WasWritten(TopicPartition partition) => !ends.TryGetValue(partition, out var end) || end > _endsBeforeTest[partition];
    }

    private async Task<Dictionary<TopicPartition, long>> EndsAsync(List<TopicPartition> partitions, CancellationToken token)
    {
        if (partitions.Count == 0)
        {
            return [];
        }

        using var ends = new LogEnds(access, partitions);
        return await ends.EndsAsync(LogEnds.RequestTimeout, token);
    }
}
