using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Runs;

/// <summary>Records under which producer epochs the copies of duplicated records were written.</summary>
/// <remarks>A batch that can't be read is left out, so its duplicates are held against the cluster.</remarks>
internal static class DuplicateEvidence
{
    private static TimeSpan AnswerTimeout { get; } = TimeSpan.FromSeconds(5);

    public static async Task CollectAsync(Scenario scenario, ICluster cluster, Recorder recorder, CancellationToken cancellationToken)
    {
        var copies = ResentBatches.CopiesToProve(scenario, recorder.Snapshot());
        var unread = copies.Select(copy => (copy.Topic, copy.Partition, copy.Offset)).ToList();
        foreach (var broker in cluster.Brokers.TakeWhile(_ => unread.Count > 0))
        {
            using var connection = new KafkaConnection(broker.Endpoint, AnswerTimeout, cluster.Access.Security);
            foreach (var partition in unread.GroupBy(copy => (copy.Topic, copy.Partition), copy => copy.Offset).ToList())
            {
                var (topic, number) = partition.Key;
                foreach (var batch in await ReadAsync(connection, topic, number, partition, cancellationToken))
                {
                    var read = new BatchRead(topic, number, batch.FirstOffset, batch.LastOffset, batch.ProducerId, batch.ProducerEpoch)
                    {
                        At = recorder.Now,
                    };
                    recorder.Record(read);
                    unread.RemoveAll(copy => read.Has(copy.Topic, copy.Partition, copy.Offset));
                }
            }
        }
    }

    private static async Task<List<BatchHeader>> ReadAsync(
        KafkaConnection broker, string topic, int partition, IEnumerable<long> offsets, CancellationToken cancellationToken)
    {
        var batches = new List<BatchHeader>();
        try
        {
            foreach (var offset in offsets.Order().Where(offset => !(offset <= batches.LastOrDefault()?.LastOffset)))
            {
                if (await BatchHeader.FetchAsync(broker, topic, partition, offset, cancellationToken) is not { } batch)
                {
                    break;
                }

                batches.Add(batch);
            }
        }
        // The next broker may give a better answer.
        catch (InvalidDataException)
        {
        }

        return batches;
    }
}
