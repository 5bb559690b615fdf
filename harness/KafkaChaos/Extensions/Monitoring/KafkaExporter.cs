using System.Globalization;
using System.Text.Json;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Tells topics, partitions and the lag of consumer groups, by the names of the exporter that most teams run beside Kafka.</summary>
/// <remarks>
/// To be run as a process of its own. Groups are never asked for by the admin client, which has ended its process while brokers died:
/// what a group committed is asked by a consumer that never joins it.
/// </remarks>
internal sealed class KafkaExporter : IDisposable
{
    // Unlike arguments, nobody else on the machine sees it.
    private const string LoginVariable = "KAFKACHAOS_LOGIN";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // What is older is not told: a team's own exporter would be silent, too.
    private static readonly TimeSpan Fresh = TimeSpan.FromSeconds(10);

    private readonly IAdminClient _client;
    private readonly Dictionary<string, IConsumer<Ignore, Ignore>> _groups;
    private (DateTimeOffset At, IReadOnlyList<MetricFamily> Families) _last;

    /// <param name="access">To the brokers.</param>
    /// <param name="groups">Whose lag is told.</param>
    public KafkaExporter(ClusterAccess access, IEnumerable<string> groups)
    {
        _client = new AdminClientBuilder(new AdminClientConfig { TopicMetadataRefreshIntervalMs = 1000 }.To(access)).SetLogHandler((_, _) => { }).Build();
        _groups = groups.Distinct().ToDictionary(group => group, group =>
            new ConsumerBuilder<Ignore, Ignore>(new ConsumerConfig { GroupId = group, EnableAutoCommit = false }.To(access)).SetLogHandler((_, _) => { }).Build());
    }

    /// <summary>What was seen last; empty where that is long ago.</summary>
    public IReadOnlyList<MetricFamily> Latest => DateTimeOffset.UtcNow - _last.At < Fresh ? _last.Families : [];

    /// <summary>What its process needs beside its arguments.</summary>
    public static KeyValuePair<string, string?> Login(ClusterAccess access) => new(LoginVariable, JsonSerializer.Serialize(access.Security));

    /// <summary>In that process.</summary>
    public static ClusterAccess Access(string bootstrap) =>
        new(bootstrap) { Security = JsonSerializer.Deserialize<Dictionary<string, string>>(Environment.GetEnvironmentVariable(LoginVariable) ?? "{}")! };

    /// <summary>Looks as often as Prometheus does.</summary>
    /// <param name="goesOn">Whether there is still somebody who wants to know.</param>
    public async Task RunAsync(Func<bool> goesOn)
    {
        using var timer = new PeriodicTimer(PrometheusFiles.Interval);
        while (await timer.WaitForNextTickAsync() && goesOn())
        {
            try
            {
                _last = (DateTimeOffset.UtcNow, await LookAsync());
            }
            // No broker answers, or a partition has no leader.
            catch (KafkaException)
            {
            }
        }
    }

    public void Dispose()
    {
        _client.Dispose();
        foreach (var group in _groups.Values)
        {
            group.Dispose();
        }
    }

    private async Task<IReadOnlyList<MetricFamily>> LookAsync()
    {
        var metadata = _client.GetMetadata(Patience);
        var topics = metadata.Topics.Where(topic => !topic.Topic.StartsWith("__", StringComparison.Ordinal)).ToList();
        var partitions = topics.SelectMany(topic => topic.Partitions.Select(partition => (topic.Topic, Partition: partition))).ToList();
        var (begins, ends) = (await OffsetsAsync(partitions, OffsetSpec.Earliest()), await OffsetsAsync(partitions, OffsetSpec.Latest()));
        var committed = _groups.SelectMany(group => Committed(group.Key, group.Value, [.. ends.Keys])).ToList();
        return
        [
            new("kafka_brokers", "Brokers in the cluster.", [new([], metadata.Brokers.Count)]),
            new("kafka_topic_partitions", "Partitions of the topic.", [.. topics.Select(topic => new Sample([("topic", topic.Topic)], topic.Partitions.Count))]),
            OfPartitions("kafka_topic_partition_leader", "Id of the leader; -1 without one.", one => one.Leader),
            OfPartitions("kafka_topic_partition_leader_is_preferred", "1 if the preferred replica leads.", one => one.Replicas.Length > 0 && one.Leader == one.Replicas[0] ? 1 : 0),
            OfPartitions("kafka_topic_partition_replicas", "Replicas of the partition.", one => one.Replicas.Length),
            OfPartitions("kafka_topic_partition_in_sync_replica", "Replicas that are in sync.", one => one.InSyncReplicas.Length),
            OfPartitions("kafka_topic_partition_under_replicated_partition", "1 if a replica is not in sync.", one => one.InSyncReplicas.Length < one.Replicas.Length ? 1 : 0),
            new("kafka_topic_partition_oldest_offset", "Offset of the first record.", [.. begins.Select(one => new Sample(Labels(one.Key), one.Value))]),
            new("kafka_topic_partition_current_offset", "Offset behind the last record.", [.. ends.Select(one => new Sample(Labels(one.Key), one.Value))]),
            new("kafka_consumergroup_current_offset", "Offset that the group committed.", [.. committed.Select(one => new Sample([("consumergroup", one.Group), .. Labels(one.Partition)], one.Offset))]),
            new("kafka_consumergroup_lag", "Records that the group has not committed.", [.. committed.Select(one => new Sample([("consumergroup", one.Group), .. Labels(one.Partition)], Math.Max(0, ends[one.Partition] - one.Offset)))]),
        ];

        MetricFamily OfPartitions(string name, string help, Func<PartitionMetadata, double> value) =>
            new(name, help, [.. partitions.Select(one => new Sample(Labels(new(one.Topic, one.Partition.PartitionId)), value(one.Partition)))]);
    }

    private async Task<Dictionary<TopicPartition, long>> OffsetsAsync(IEnumerable<(string Topic, PartitionMetadata Partition)> partitions, OffsetSpec which)
    {
        // One without a leader would fail the question for all.
        var asked = partitions.Where(one => one.Partition.Leader >= 0).Select(one => new TopicPartitionOffsetSpec { TopicPartition = new(one.Topic, one.Partition.PartitionId), OffsetSpec = which }).ToList();
        if (asked.Count == 0)
        {
            return [];
        }

        List<ListOffsetsResultInfo> answers;
        try
        {
            answers = (await _client.ListOffsetsAsync(asked, new ListOffsetsOptions { RequestTimeout = Patience })).ResultInfos;
        }
        // Of some leaders that it still names, nobody answers.
        catch (ListOffsetsException some)
        {
            answers = some.Result.ResultInfos;
        }

        return answers.Select(info => info.TopicPartitionOffsetError).Where(one => ListedOffset.Of(one) is not null).ToDictionary(one => one.TopicPartition, one => one.Offset.Value);
    }

    private static IEnumerable<(string Group, TopicPartition Partition, long Offset)> Committed(string group, IConsumer<Ignore, Ignore> consumer, IReadOnlyCollection<TopicPartition> partitions)
    {
        try
        {
            return [.. consumer.Committed(partitions, Patience).Where(one => one.Offset.Value >= 0).Select(one => (group, one.TopicPartition, one.Offset.Value))];
        }
        // Its coordinator is away.
        catch (KafkaException)
        {
            return [];
        }
    }

    private static (string, string)[] Labels(TopicPartition of) => [("topic", of.Topic), ("partition", of.Partition.Value.ToString(CultureInfo.InvariantCulture))];
}
