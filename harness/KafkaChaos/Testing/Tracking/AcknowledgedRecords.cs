using System.Collections.Concurrent;
using Confluent.Kafka;
using KafkaChaos.Runs;

namespace KafkaChaos;

/// <summary>Collects the acknowledgements of a cluster's tracked producers, until the worker gets them.</summary>
internal sealed class AcknowledgedRecords
{
    private readonly ConcurrentQueue<(long Id, TopicPartitionOffset Place)> _new = [];
    private int _producers;

    public bool HasProducers => Volatile.Read(ref _producers) > 0;

    public bool HasNew => !_new.IsEmpty;

    /// <returns>Its number, from 1.</returns>
    public int AddProducer() => Interlocked.Increment(ref _producers);

    public void Add(long id, TopicPartitionOffset place) => _new.Enqueue((id, place));

    /// <summary>Takes those that came since the last call.</summary>
    public List<TrackedPartition> TakeNew()
    {
        var partitions = new Dictionary<TopicPartition, TrackedPartition>();
        for (var left = _new.Count; left > 0 && _new.TryDequeue(out var record); left--)
        {
            var place = record.Place;
            partitions.TryAdd(place.TopicPartition, new(place.Topic, place.Partition.Value, []));
            partitions[place.TopicPartition].OffsetsById[record.Id] = place.Offset.Value;
        }

        return [.. partitions.Values];
    }
}
