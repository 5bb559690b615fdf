using Confluent.Kafka;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Services;

/// <summary>Reads the committed records of a topic from its beginning, without joining a group.</summary>
internal sealed class TopicTail(ClusterAccess access, string topic, int partitions)
{
    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(100);

    /// <summary>Lets a client find a new leader at once, so that its own delay doesn't count as the service's.</summary>
    public static TConfig Prompt<TConfig>(TConfig config, ClusterAccess access)
        where TConfig : ClientConfig
    {
        ClientSettings.Bounded(config, access, "kafkachaos-service");
        (config.SocketTimeoutMs, config.TopicMetadataRefreshIntervalMs) = (3000, 1000);
        return config;
    }

    public Task FollowAsync(Action<ConsumeResult<byte[]?, byte[]?>> take, CancellationToken stop) =>
        OwnThread.RunAsync(() => Read(take, _ => false, stop));

    /// <returns>Why it could not be read to its end; null if it was.</returns>
    public async Task<string?> ReadAllAsync(
        Action<ConsumeResult<byte[]?, byte[]?>> take, TimeSpan timeout, CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(timeout);
        var open = Enumerable.Range(0, partitions).ToHashSet();
        await OwnThread.RunAsync(() => Read(take, partition => open.Remove(partition) && open.Count == 0, limit.Token));
        cancellationToken.ThrowIfCancellationRequested();
        return open.Count == 0 ? null : $"{topic}/{open.Min()} did not answer within {Durations.WholeSeconds(timeout)}";
    }

    private void Read(
        Action<ConsumeResult<byte[]?, byte[]?>> take, Func<int, bool> isDoneAtEndOf, CancellationToken stop)
    {
        var settings = new ConsumerConfig
        {
            GroupId = "kafkachaos-service",
            EnableAutoCommit = false,
            EnablePartitionEof = true,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            IsolationLevel = IsolationLevel.ReadCommitted,
            FetchWaitMaxMs = 250,
        };
        using var consumer =
            new ConsumerBuilder<byte[]?, byte[]?>(Prompt(settings, access)).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(Enumerable.Range(0, partitions)
            .Select(partition => new TopicPartitionOffset(topic, partition, Offset.Beginning)));
        while (!stop.IsCancellationRequested)
        {
            switch (Poll(consumer))
            {
                case { IsPartitionEOF: false } record:
                    take(record);
                    break;
                case { } end when isDoneAtEndOf(end.Partition.Value):
                    return;
            }
        }
    }

    private static ConsumeResult<byte[]?, byte[]?>? Poll(IConsumer<byte[]?, byte[]?> consumer)
    {
        try
        {
            return consumer.Consume(PollTimeout);
        }
        // The client tells of a broker or topic that is away, and tries again by itself.
        catch (ConsumeException passing) when (!passing.Error.IsFatal)
        {
            return null;
        }
    }
}
