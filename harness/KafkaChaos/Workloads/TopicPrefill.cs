using System.Security.Cryptography;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Gives topics their initial data, and has the load's groups begin behind it.</summary>
/// <remarks>A record's bulk is in a header, because DumpLogSegments would print every byte of a value.</remarks>
internal sealed class TopicPrefill(ICluster cluster, Recorder recorder)
{
    private const string Name = "kafkachaos-prefill";
    private const int MostInFlight = 512;

    // No batch has the same bytes twice, so that a topic's compression saves nothing.
    private const int DistinctPayloads = (Prefill.BatchBytes / Prefill.RecordBytes) + 1;

    public static bool Wrote(ConsumeResult<Ignore, byte[]> record) =>
        record.Message is { Value: null, Headers: [{ Key: Name }] };

    /// <summary>Where the load's records begin in each partition of a topic.</summary>
    public static IEnumerable<TopicPartitionOffset> StartsOfLoad(TopicLayout topic)
    {
        var start = topic.PrefillBytes > 0 ? new Offset(Prefill.RecordsPerPartition(topic)) : Offset.Beginning;
        return PartitionsOf.Topics([topic]).Select(partition => new TopicPartitionOffset(partition, start));
    }

    /// <exception cref="EnvironmentException">The brokers did not take the data.</exception>
    public async Task RunAsync(Load? load, CancellationToken cancellationToken)
    {
        foreach (var topic in cluster.Topology.Topics.Where(topic => topic.PrefillBytes > 0))
        {
            var began = recorder.Now;
            await FillAsync(topic, cancellationToken);

            // Old data is on the disk, so a power loss must not take it.
            await Task.WhenAll(cluster.Brokers.Select(broker => broker.SyncAsync(cancellationToken)));
            var records = Prefill.RecordsPerPartition(topic);
            recorder.Record(new TopicPrefilled(topic.Name, began, records, Prefill.RecordBytes) { At = recorder.Now });

            var readers = (load?.Consumers ?? []).Where(consumer => consumer.Reads(topic.Name));
            foreach (var group in readers.Select(consumer => consumer.Group).OfType<string>().Distinct())
            {
                await SkipAsync(group, topic, cancellationToken);
            }
        }
    }

    private async Task FillAsync(TopicLayout topic, CancellationToken cancellationToken)
    {
        var config = new ProducerConfig
        {
            ClientId = Name,
            EnableIdempotence = true,
            BatchSize = Prefill.BatchBytes,
            LingerMs = 20,
            DeliveryReportFields = "none",
        };
        using var producer = new ProducerBuilder<Null, Null>(config.To(cluster.Access)).SetLogHandler((_, _) => { }).Build();
        var messages = Enumerable.Range(0, DistinctPayloads).Select(_ => RandomMessage()).ToList();
        var inFlight = new Queue<Task>();
        try
        {
            for (var offset = 0; offset < Prefill.RecordsPerPartition(topic); offset++)
            {
                foreach (var partition in PartitionsOf.Topics([topic]))
                {
                    inFlight.Enqueue(producer.ProduceAsync(partition, messages[offset % messages.Count], cancellationToken));
                    await (inFlight.Count > MostInFlight ? inFlight.Dequeue() : Task.CompletedTask);
                }
            }

            await Task.WhenAll(inFlight);
        }
        catch (KafkaException refused)
        {
            throw new EnvironmentException(
                $"The brokers did not take the prefill of {topic.Name}.",
                cluster.Bootstrap,
                refused.Error.Reason,
                "an acknowledgement of every record",
                "see the brokers' logs in the run folder, or give less prefill",
                refused);
        }
    }

    private static Message<Null, Null> RandomMessage() =>
        new() { Headers = [new Header(Name, RandomNumberGenerator.GetBytes(Prefill.RecordBytes))] };

    // The first commit makes Kafka create __consumer_offsets, and fails until that has leaders.
    private async Task SkipAsync(string group, TopicLayout topic, CancellationToken cancellationToken)
    {
        var config = new ConsumerConfig { GroupId = group, EnableAutoCommit = false };
        using var consumer = new ConsumerBuilder<Ignore, Ignore>(ClientSettings.Bounded(config, cluster.Access, Name))
            .SetLogHandler((_, _) => { })
            .Build();
        await Wait.UntilAsync($"group {group} to have a coordinator", SetupRequest.Patience, CommitAsync, cancellationToken);

        async Task<Look> CommitAsync(CancellationToken _)
        {
            await OwnThread.RunAsync(() => consumer.Commit(StartsOfLoad(topic)));
            return new(true, "its offsets are committed");
        }
    }
}
