namespace KafkaChaos.Histories;

/// <summary>Who wrote a batch that has a copy of a duplicated record, by its header in the log.</summary>
/// <param name="Topic">Where it is.</param>
/// <param name="Partition">Where it is.</param>
/// <param name="FirstOffset">Of its records.</param>
/// <param name="LastOffset">Of its records.</param>
/// <param name="ProducerId">The id that Kafka gave the client.</param>
/// <param name="ProducerEpoch">A broker recognizes a retry only within one epoch.</param>
internal sealed record BatchRead(
    string Topic, int Partition, long FirstOffset, long LastOffset, long ProducerId, int ProducerEpoch) : HistoryEvent
{
    public bool Has(string topic, int partition, long offset) =>
        (topic, partition) == (Topic, Partition) && offset >= FirstOffset && offset <= LastOffset;
}
