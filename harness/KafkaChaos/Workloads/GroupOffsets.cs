using System.Collections.Concurrent;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Reads the committed offsets of any group, also right after its coordinator has moved.</summary>
/// <remarks>
/// librdkafka 2.16 copes badly with the answer of a former coordinator. A client without a group of its own ends the whole
/// process, so this asks through a consumer. And it keeps asking that broker, so the next read gets a new client.
/// </remarks>
internal sealed class GroupOffsets(ClusterAccess access) : IDisposable
{
    private const string Name = "kafkachaos-offsets";

    // Another thread may still use a client that was replaced.
    private readonly ConcurrentStack<IDisposable> _clients = [];
    private volatile IAdminClient? _admin;

    /// <returns>An offset for each partition; null where the group has none.</returns>
    /// <exception cref="KafkaException">The coordinator did not tell, as while it loads its log.</exception>
    public async Task<List<long?>> ReadAsync(
        string group, IEnumerable<TopicPartition> partitions, ListConsumerGroupOffsetsOptions options)
    {
        try
        {
            var answers = await (_admin ??= Connect()).ListConsumerGroupOffsetsAsync([new(group, [.. partitions])], options);
            return answers[0].Partitions.ConvertAll(found => found.Offset.IsSpecial ? (long?)null : found.Offset.Value);
        }
        catch (KafkaException moved) when (moved.Error.Code == ErrorCode.NotCoordinatorForGroup)
        {
            _admin = null;
            throw;
        }
    }

    public void Dispose()
    {
        while (_clients.TryPop(out var client))
        {
            client.Dispose();
        }
    }

    private IAdminClient Connect()
    {
        var config = ClientSettings.Bounded(new ConsumerConfig { GroupId = Name, EnableAutoCommit = false }, access, Name);
        var consumer = new ConsumerBuilder<Ignore, Ignore>(config).SetLogHandler((_, _) => { }).Build();
        var admin = new DependentAdminClientBuilder(consumer.Handle).Build();
        _clients.PushRange([consumer, admin]);
        return admin;
    }
}
