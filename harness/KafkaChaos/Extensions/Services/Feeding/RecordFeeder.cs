using System.Text;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>Writes the inputs of a service to its topic.</summary>
internal sealed class RecordFeeder(
    ServiceFeed feed, RecordSample? sample, ICluster cluster, ServiceLedger ledger, TimeSpan outage, Recorder recorder)
    : InputFeeder(feed, ledger, recorder)
{
    private readonly IProducer<byte[]?, byte[]?> _producer =
        new ProducerBuilder<byte[]?, byte[]?>(SettingsFor(cluster.Access, outage)).SetLogHandler((_, _) => { }).Build();

    private readonly int _partitions = cluster.Topology.Topics.Single(topic => topic.Name == feed.Topic).Partitions;

    public override void Dispose() => _producer.Dispose();

    protected override async Task<ServiceInput> SendAsync(ServiceInput unanswered, CancellationToken cancellationToken)
    {
        // With the same key in every input, all would go to one partition.
        var partition = sample is { IsKeyMarked: false } ? new Partition(unanswered.Number % _partitions) : Partition.Any;
        var target = new TopicPartition(Feed.Topic, partition);
        var report = await _producer.ProduceAsync(target, RecordOf(unanswered.Number), cancellationToken);
        return report.Status != PersistenceStatus.Persisted ? unanswered : unanswered with
        {
            Outcome = Outcome.Ok,
            Partition = report.Partition.Value,
            // A batch that was sent again can be acknowledged without its offset.
            Offset = report.Offset.Value >= 0 ? report.Offset.Value : null,
        };
    }

    private Message<byte[]?, byte[]?> RecordOf(int number)
    {
        var record = sample?.With(Ledger.Ids.Of(number)) ?? new() { Key = Fill(Feed.Key), Value = Fill(Feed.Value), Headers = [] };
        foreach (var (name, value) in HeadersOf(number))
        {
            record.Headers.Remove(name);
            record.Headers.Add(name, Encoding.UTF8.GetBytes(value));
        }

        return record;

        byte[] Fill(PrivateText template) => Encoding.UTF8.GetBytes(Ledger.Ids.Fill(template, number));
    }

    // With more requests in flight, librdkafka can write a record twice when a leader changes.
    private static ProducerConfig SettingsFor(ClusterAccess access, TimeSpan outage) => TopicTail.Prompt(
        new ProducerConfig
        {
            EnableIdempotence = true,
            MaxInFlight = 1,
            MessageTimeoutMs = 120_000 + (int)outage.TotalMilliseconds,
            Partitioner = Partitioner.Murmur2Random,
        },
        access);
}
