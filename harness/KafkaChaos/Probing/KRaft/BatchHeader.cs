namespace KafkaChaos.Probing;

/// <summary>Who wrote a batch of a topic's log. No client library shows that.</summary>
/// <param name="FirstOffset">Of its records.</param>
/// <param name="LastOffset">Of its records.</param>
/// <param name="ProducerId">-1 without idempotence.</param>
/// <param name="ProducerEpoch">A broker recognizes a retry only within one epoch.</param>
internal sealed record BatchHeader(long FirstOffset, long LastOffset, long ProducerId, int ProducerEpoch)
{
    // The last version of Fetch that names topics, and the first flexible one. Kafka has it from 2.7 on.
    private const short Version = 12;

    // A broker sends the first batch whole, however few bytes are asked for.
    private const int MaxBytes = 1;

    private const int Magic = 2;

    /// <summary>Fetches the batch that has an offset from a broker.</summary>
    /// <returns>Null if the broker doesn't answer, or has no such batch.</returns>
    /// <exception cref="InvalidDataException">The answer is not in Kafka's protocol.</exception>
    public static async Task<BatchHeader?> FetchAsync(
        KafkaConnection broker, string topic, int partition, long offset, CancellationToken cancellationToken)
    {
        var request = new KafkaWriter()
            .Int32(-1) // no replica
            .Int32(0).Int32(0).Int32(MaxBytes) // without a wait
            .Int8(0) // uncommitted records, too
            .Int32(0).Int32(-1) // no session
            .Count(1).Text(topic)
            .Count(1).Int32(partition).Int32(-1).Int64(offset).Int32(-1).Int64(-1).Int32(MaxBytes).Untagged()
            .Untagged()
            .Count(0) // no forgotten topics
            .Text("") // no rack
            .Untagged();
        return await broker.AskAsync(QuorumFetch.Api, Version, request, cancellationToken) is { } answer ? Parse(answer) : null;
    }

    private static BatchHeader? Parse(KafkaReader answer)
    {
        answer.Skip(4 + 2 + 4); // throttle time, error, session
        var partitions = answer.Array(Topic).SelectMany(topic => topic).ToList();
        return partitions is [{ Error: 0, Records: { Left: > 0 } records }] ? Read(records) : null;
    }

    private static QuorumFetch[] Topic(KafkaReader answer)
    {
        answer.Text();
        var partitions = answer.Array(QuorumFetch.Partition);
        answer.Tagged();
        return partitions;
    }

    private static BatchHeader? Read(KafkaReader batch)
    {
        var first = batch.Int64();
        batch.Skip(4 + 4); // size, leader epoch
        if (batch.Int8() != Magic)
        {
            return null;
        }

        batch.Skip(4 + 2); // checksum, attributes
        var last = first + batch.Int32();
        batch.Skip(8 + 8); // time stamps
        return new(first, last, batch.Int64(), batch.Int16());
    }
}
