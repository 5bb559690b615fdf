using System.Globalization;
using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>A <see cref="Checking.Story"/> of one partition, whose few records are listed one by one.</summary>
/// <remarks>
/// <c>a3@5</c> is record 3 of producer a at offset 5, and <c>a3</c> is short for <c>a3@3</c>. <c>@5</c> is a value that
/// no workload writes. The send <c>a3?</c> has an unknown outcome, and <c>a3!</c> failed.
/// </remarks>
internal sealed class ShortLog
{
    /// <param name="producers">By default only producer a, with acks=all and idempotence.</param>
    internal ShortLog(params ProducerLoad[] producers)
    {
        Story.Remove<SendOperation>();
        Story.Remove<ReadRecord>();
        Story.Remove<ReadEnded>();
        Story.Scenario = Story.Scenario with { Load = new(producers is [] ? [Producer("a")] : producers, []) };
    }

    internal static ConsumerLoad Group { get; } = new("readers", [], "group", 1, Committed: true);

    internal Story Story { get; } = new(partitions: 1);

    internal Trial Trial => Story.Trial;

    internal static ProducerLoad Producer(string name, Acks acks = Acks.All) =>
        new(2, acks, Idempotence: acks == Acks.All, 100) { Name = name };

    internal ShortLog Expect(Expectations expect)
    {
        Story.Scenario = Story.Scenario with { Expect = expect };
        return this;
    }

    internal ShortLog Add(params HistoryEvent[] events)
    {
        Story.Events.AddRange(events);
        return this;
    }

    /// <summary>Adds a topic to the scenario, of which nothing is recorded.</summary>
    internal ShortLog WithTopic(string name, int partitions)
    {
        var topology = Story.Scenario.Topology;
        topology = topology with { Topics = [.. topology.Topics, new(name, partitions, 3, 2)] };
        Story.Scenario = Story.Scenario with { Topology = topology };
        return this;
    }

    /// <summary>Adds sends, which all have their outcome at that second.</summary>
    internal ShortLog Sent(string records, double at = 11, long? transaction = null, int partition = 0)
    {
        foreach (var (producer, sequence, offset, outcome) in Parse(records))
        {
            var (acknowledged, error) = outcome == Outcome.Ok ? (offset, null) : ((long?)null, "Local_MsgTimedOut");
            var due = S(at - 0.01);
            Add(new SendOperation(producer!, Story.Topic, partition, sequence!.Value, due, due, outcome, acknowledged, error)
            {
                At = S(at),
                Transaction = transaction,
            });
        }

        return this;
    }

    /// <summary>Records how a transaction of producer a ended.</summary>
    internal ShortLog Ended(long transaction, TransactionEnd end, Outcome outcome = Outcome.Ok, double at = 12)
    {
        var error = outcome == Outcome.Ok ? null : "Local_TimedOut";
        return Add(new TransactionEnded("a.1", transaction, end, S(at - 0.01), outcome, error) { At = S(at) });
    }

    /// <summary>Adds a final read that finds these records, and goes through the whole log unless it is edited.</summary>
    internal ShortLog Found(string records, Func<ReadEnded, ReadEnded>? edit = null)
    {
        var found = Parse(records);
        foreach (var (producer, sequence, offset, _) in found)
        {
            Add(new ReadRecord(Story.Topic, 0, offset, producer, sequence) { At = S(50.2) });
        }

        var next = found.Select(record => record.Offset + 1).DefaultIfEmpty().Max();
        var end = new ReadEnded(Story.Topic, 0, S(50.15), 0, next, next) { At = S(51), EndAfter = next };
        return Add(edit?.Invoke(end) ?? end);
    }

    /// <summary>Adds a consumer, whose first member gets the partition at that second, if at all.</summary>
    internal ShortLog ReadBy(ConsumerLoad consumer, bool fromStart = true, double? assigned = 9.9)
    {
        var (load, member) = (Story.Scenario.Load!, $"{consumer.Name}.1");
        Story.Scenario = Story.Scenario with { Load = load with { Consumers = [.. load.Consumers, consumer] } };
        var settings = new Dictionary<string, string>
        {
            ["isolation.level"] = consumer.Committed ? "read_committed" : "read_uncommitted",
            ["auto.offset.reset"] = fromStart ? "earliest" : "latest",
        };
        Add(new ClientStarted(member, ClientKind.Consumer, settings) { At = S(9.8), Group = consumer.Group });
        return assigned is { } at
            ? Add(new AssignmentChanged(member, AssignmentChange.Assigned, [new(Story.Topic, 0)]) { At = S(at) })
            : this;
    }

    /// <summary>Hands records to a consumer at that second. A <c>|</c> between them is a rebalance.</summary>
    internal ShortLog Received(string records, double at = 13, string member = "readers.1")
    {
        foreach (var (index, turn) in records.Split('|').Index())
        {
            AssignmentChange[] changes = index == 0 ? [] : [AssignmentChange.Revoked, AssignmentChange.Assigned];
            Add([.. changes.Select(change => new AssignmentChanged(member, change, [new(Story.Topic, 0)]) { At = S(at) })]);
            foreach (var (producer, sequence, offset, _) in Parse(turn))
            {
                Add(new ConsumedRecord(member, Story.Topic, 0, offset, producer, sequence) { At = S(at) });
            }
        }

        return this;
    }

    private static List<(string? Producer, long? Sequence, long Offset, Outcome Outcome)> Parse(string records) =>
    [
        .. from record in records.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           let outcome = record[^1] switch { '?' => Outcome.Unknown, '!' => Outcome.Failed, _ => Outcome.Ok }
           let parts = record.TrimEnd('?', '!').Split('@')
           let producer = parts[0] is [var letter, ..] ? $"{letter}.1" : null
           let sequence = producer is null ? (long?)null : Number(parts[0][1..])
           select (producer, sequence, parts is [_, var offset] ? Number(offset) : sequence!.Value, outcome),
    ];

    private static long Number(string digits) => long.Parse(digits, CultureInfo.InvariantCulture);
}
