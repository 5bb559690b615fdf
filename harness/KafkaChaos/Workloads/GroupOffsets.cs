using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Reads the committed offsets of any group.</summary>
/// <remarks>
/// It asks through a consumer. If a coordinator has just moved, librdkafka up to 2.16 ends the whole process in a client
/// that has no group of its own.
/// </remarks>
internal sealed class GroupOffsets : IDisposable
{
    private const string Name = "kafkachaos-offsets";

    private readonly IConsumer<Ignore, Ignore> _consumer;
    private readonly IAdminClient _admin;

    public GroupOffsets(ClusterAccess access)
    {
        var config = ClientSettings.Bounded(new ConsumerConfig { GroupId = Name, EnableAutoCommit = false }, access, Name);
        _consumer = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
        _admin = new DependentAdminClientBuilder(_consumer.Handle).Build();
    }

    /// <returns>An offset for each partition; null where the group has none.</returns>
    /// <exception cref="KafkaException">The coordinator did not tell, as while it loads its log.</exception>
    public async Task<List<long?>> ReadAsync(
        string group, IEnumerable<TopicPartition> partitions, ListConsumerGroupOffsetsOptions options)
    {
        var answers = await _admin.ListConsumerGroupOffsetsAsync([new(group, [.. partitions])], options);
        return answers[0].Partitions.ConvertAll(found => found.Offset.IsSpecial ? (long?)null : found.Offset.Value);
    }

    public void Dispose()
    {
        _admin.Dispose();
        _consumer.Dispose();
    }
}
