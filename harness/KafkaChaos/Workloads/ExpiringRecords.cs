using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Keeps writing to topics with a short retention, so that brokers delete segments while faults happen.</summary>
/// <remarks>
/// No final read could tell an expired record from a lost one, so the history has none of these records. The checks
/// judge only the leaders and the ISR of such a topic, and the brokers that have it.
/// </remarks>
internal sealed class ExpiringRecords(ClusterAccess access, IReadOnlyList<TopicLayout> topics) : IWorkload
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    public Task RunAsync(CancellationToken stop, CancellationToken abort) => OwnThread.RunAsync(() =>
    {
        // With acks=1, a leader's log grows past its high watermark while a follower is away. The timeout keeps the
        // client's queue short during an outage.
        var config = new ProducerConfig { Acks = Confluent.Kafka.Acks.Leader, MessageTimeoutMs = 5000 };
        using var producer = new ProducerBuilder<Null, string>(ClientSettings.Bounded(config, access, "kafkachaos-expiring"))
            .SetLogHandler((_, _) => { })
            .Build();
        while (!stop.WaitHandle.WaitOne(Interval))
        {
            foreach (var partition in PartitionsOf.Topics(topics))
            {
                Send(producer, partition);
            }
        }
    });

    private static void Send(IProducer<Null, string> producer, TopicPartition partition)
    {
        try
        {
            producer.Produce(partition, new() { Value = "expires" });
        }
        catch (ProduceException<Null, string>)
        {
            // The client knows no such partition during some outages. Nobody counts on this record.
        }
    }
}
