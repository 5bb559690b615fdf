using System.Text;
using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace KafkaChaos.Extensions.Survey;

/// <summary>With librdkafka: writes all kinds of records to each leader, reads them back, and asks for their offsets.</summary>
internal sealed class RecordWork(KafkaRound round, WorkPart part)
{
    public const string Uncompressed = "uncompressed";

    public const string LargeKey = "large";

    private static string Large => field ??= string.Concat(Enumerable.Repeat("0123456789", 90_000));

    /// <summary>It needs the beginning of each log for itself.</summary>
    public void FindOffsets()
    {
        var now = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        int[] delays = [100, 400, 200];
        var batch = delays.Select(later => new Timestamp(now + later, TimestampType.CreateTime))
            .Select(time => new Message<string, string?> { Key = "time", Timestamp = time });
        if (!part.Order("a write of records with timestamps", () => Write(Uncompressed, [.. batch])))
        {
            return;
        }

        part.Ask("the offset for a time", () => Find(OffsetSpec.ForTimestamp(now + 300)));
        part.Ask("the offset of the highest timestamp", () => Find(OffsetSpec.MaxTimestamp()));
        part.Ask("the latest offset", () => Find(OffsetSpec.Latest()));
        var first = round.Partitions.Select(partition => new TopicPartitionOffset(partition, 1));
        var options = new DeleteRecordsOptions { RequestTimeout = round.Timeout, OperationTimeout = round.Timeout };
        if (part.Order("the deletion of records", () => round.Admin.DeleteRecordsAsync(first, options).GetAwaiter().GetResult()))
        {
            part.Ask("the earliest offset", () => Find(OffsetSpec.Earliest()));
        }
    }

    public void WriteAndRead()
    {
        var written = round.KindsOfRecords.Where(kind => part.Order($"a write of {kind} records", () => Write(kind))).ToList();

        List<List<Message<string, string?>>> partitions = [];
        if (part.Order("a read to the end", ReadAll))
        {
            written.ForEach(kind => part.Ask($"a read of {kind} records", () => ContentOf(partitions, kind, Describe)));
        }

        void ReadAll() => partitions = round.Read(IsolationLevel.ReadUncommitted, read => read.IsPartitionEOF, part.Token);
    }

    /// <summary>What the partitions have under a key.</summary>
    public static string ContentOf(
        List<List<Message<string, string?>>> partitions, string key, Func<Message<string, string?>, string?> describe) =>
        WorkPart.OfAll(
            from records in partitions
            let values = records.Where(record => record.Key == key).Select(describe)
            select $"[{string.Join(", ", values)}]");

    private static string Describe(Message<string, string?> record)
    {
        var value = record.Value switch
        {
            null => "a tombstone",
            var text => $"{text.Length} bytes{(Large.StartsWith(text, StringComparison.Ordinal) ? "" : " that nobody wrote")}",
        };
        var headers = record.Headers.Select(header =>
            $" {header.Key}={(header.GetValueBytes() is { } bytes ? Encoding.UTF8.GetString(bytes) : "null")}");
        return value + string.Concat(headers);
    }

    private static List<Message<string, string?>> BatchOf(string key, params IReadOnlyList<string?> values)
    {
        var batch = values.Select(value => new Message<string, string?> { Key = key, Value = value }).ToList();
        batch[^1].Headers = new() { { "trace", "id"u8.ToArray() }, { "trace", null } };
        return batch;
    }

    // A client sends a batch uncompressed if it would not shrink.
    private void Write(string kind) => Write(
        kind == LargeKey ? Uncompressed : kind, kind == LargeKey ? BatchOf(kind, Large) : BatchOf(kind, Large[..200], "", null));

    private void Write(string codec, IReadOnlyList<Message<string, string?>> batch)
    {
        var type = codec == Uncompressed ? CompressionType.None : Enum.Parse<CompressionType>(codec, ignoreCase: true);
        using var producer = round.Producer(new() { CompressionType = type, LingerMs = 5000 });
        round.Write(producer, batch, part.Token);
    }

    private string Find(OffsetSpec wanted)
    {
        var asked = round.Partitions
            .Select(partition => new TopicPartitionOffsetSpec { TopicPartition = partition, OffsetSpec = wanted });
        var found = round.Admin.ListOffsetsAsync(asked, new() { RequestTimeout = round.Timeout }).GetAwaiter().GetResult();
        return WorkPart.OfAll(found.ResultInfos.Select(result => $"{result.TopicPartitionOffsetError.Offset}"));
    }
}
