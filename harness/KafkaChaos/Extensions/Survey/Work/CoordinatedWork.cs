using Confluent.Kafka;

namespace KafkaChaos.Extensions.Survey;

/// <summary>With librdkafka: what goes through one coordinator, a group or the transactions of a producer.</summary>
internal sealed class CoordinatedWork(KafkaRound round, WorkPart part)
{
    /// <summary>How often a group commits each partition in a round.</summary>
    public const int CommitsOfGroup = 2;

    private const string Aborted = "aborted";
    private const string Last = "last";

    /// <summary>Commits and aborts transactions across all leaders.</summary>
    public void Transact(string id, string group)
    {
        using var producer = round.Producer(new() { TransactionalId = id });
        using var member = round.Consumer(group);
        var isWritten = part.Order("the start of a transactional producer", () => producer.InitTransactions(round.Timeout))
            && part.Order("the commit of a transaction with offsets", () => Write("committed", round.Number))
            && part.Order("the abort of a transaction with offsets", () => Write(Aborted, round.Number + 1))
            && part.Order("the commit of a transaction after an abort", () => Write(Last, offset: null));
        if (isWritten)
        {
            part.Ask("a committed read", () => RecordWork.ContentOf(ReadCommitted(id), id, record => record.Value));
            part.Ask("the offset from a transaction", () => round.DescribeOffsets(group, round.Number, partitions: 1));
        }

        void Write(string value, int? offset)
        {
            producer.BeginTransaction();
            round.Write(producer, [new() { Key = id, Value = value }], part.Token);
            if (offset is { } read)
            {
                TopicPartitionOffset input = new(KafkaRound.LastingTopic, 0, read);
                producer.SendOffsetsToTransaction([input], member.ConsumerGroupMetadata, round.Timeout);
            }

            Action<TimeSpan> end = value == Aborted ? producer.AbortTransaction : producer.CommitTransaction;
            end(round.Timeout);
        }
    }

    /// <summary>Has a group join, commit and rebalance.</summary>
    public void Rebalance(string group)
    {
        using var first = round.Consumer(group);
        using var second = round.Consumer(group);
        List<IConsumer<string, string?>> both = [first, second];
        var isShared = part.Ask("the partitions of a group's first member", () => Join(first, "[2]", first))
            && part.Order("the commit of a group's member", () => Commit(first, 0))
            && part.Ask("the partitions after a rebalance", () => Join(second, "[1, 1]", first, second))
            && part.Order("the commits after a rebalance", () => both.ForEach(member => Commit(member, round.Number)));

        // Also after an error. A member that stayed would meet the next round.
        var hasLeft = part.Order("the leaving of a group", () => both.ForEach(member => member.Close()));
        if (isShared && hasLeft)
        {
            part.Ask("the offsets of a group", () => round.DescribeOffsets(group, round.Number, KafkaRound.LastingPartitions));
        }
    }

    private static void Commit(IConsumer<string, string?> member, int offset) =>
        member.Commit(member.Assignment.Select(partition => new TopicPartitionOffset(partition, offset)));

    private string Join(IConsumer<string, string?> newcomer, string shares, params IConsumer<string, string?>[] members)
    {
        newcomer.Subscribe(KafkaRound.LastingTopic);
        return part.Until(shares, () =>
        {
            Array.ForEach(members, member => member.Consume(TimeSpan.Zero));
            return $"[{string.Join(", ", members.Select(member => member.Assignment.Count))}]";
        });
    }

    private List<List<Message<string, string?>>> ReadCommitted(string id) =>
        round.Read(IsolationLevel.ReadCommitted, read => read.Message is { Value: Last } record && record.Key == id, part.Token);
}
