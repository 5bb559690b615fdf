using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Confluent.Kafka;
using KafkaChaos.Runs;

namespace KafkaChaos;

/// <summary>Stands in for a test's producer. It gives each record an id, and notes those that are acknowledged.</summary>
/// <remarks>It is a proxy, because the team's release of Confluent.Kafka may have members that ours lacks.</remarks>
[SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
internal class TrackedProducer<TKey, TValue> : DispatchProxy
{
    private const string NeedsReports =
        "A tracked producer needs delivery reports, or nothing shows what was acknowledged. Leave EnableDeliveryReports on.";

    private readonly Lock _sending = new();
    private IProducer<TKey, TValue> _producer = null!;
    private AcknowledgedRecords _acknowledged = null!;
    private TrackedTransaction? _transaction;
    private long _nextId;

    public static IProducer<TKey, TValue> Around(IProducer<TKey, TValue> producer, AcknowledgedRecords acknowledged)
    {
        if (producer is TrackedProducer<TKey, TValue>)
        {
            throw new ArgumentException("This producer is tracked already.", nameof(producer));
        }

        var proxy = Create<IProducer<TKey, TValue>, TrackedProducer<TKey, TValue>>();
        var tracked = (TrackedProducer<TKey, TValue>)proxy;
        tracked._producer = producer;
        tracked._acknowledged = acknowledged;
        tracked._nextId = TrackedId.FirstOf(acknowledged.AddProducer());
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        if (args is [var destination, Message<TKey, TValue> message, var last])
        {
            return Send(targetMethod!, destination, message, last);
        }

        var result = Call(targetMethod!, args);
        switch (targetMethod!.Name)
        {
            case nameof(_producer.BeginTransaction):
                _transaction = new(_acknowledged);
                break;
            case nameof(_producer.CommitTransaction):
                _transaction?.NoteCommit();
                break;
        }

        return result;
    }

    /// <param name="method">Produce or ProduceAsync.</param>
    /// <param name="destination">A topic or a partition.</param>
    /// <param name="message">The test's own.</param>
    /// <param name="last">The handler of the one method, or the token of the other.</param>
    private object? Send(MethodInfo method, object? destination, Message<TKey, TValue> message, object? last)
    {
        // The ids must rise in the order in which the producer queues the records.
        lock (_sending)
        {
            var id = _nextId++;
            var marked = WithId(message, id);
            Action<long, TopicPartitionOffset> add = _transaction is { } open ? open.Add : _acknowledged.Add;
            if (last is CancellationToken)
            {
                var sending = (Task<DeliveryResult<TKey, TValue>>)Call(method, [destination, marked, last])!;
                return NoteAsync(sending, place => add(id, place));
            }

            try
            {
                var handler = Noting(place => add(id, place), (Action<DeliveryReport<TKey, TValue>>?)last);
                return Call(method, [destination, marked, handler]);
            }
            catch (InvalidOperationException refused) when (refused.Message.Contains("delivery reports", StringComparison.Ordinal))
            {
                throw new InvalidOperationException(NeedsReports, refused);
            }
        }
    }

    // It is a copy, because the test may send its message again.
    private static Message<TKey, TValue> WithId(Message<TKey, TValue> message, long id)
    {
        var headers = new Headers();
        foreach (var header in (message.Headers ?? []).Where(header => header.Key != TrackedId.Header))
        {
            headers.Add(header.Key, header.GetValueBytes());
        }

        headers.Add(TrackedId.Header, TrackedId.Encode(id));
        return new() { Key = message.Key, Value = message.Value, Timestamp = message.Timestamp, Headers = headers };
    }

    private object? Call(MethodInfo method, object?[]? arguments) =>
        method.Invoke(_producer, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);

    private static async Task<DeliveryResult<TKey, TValue>> NoteAsync(
        Task<DeliveryResult<TKey, TValue>> sending, Action<TopicPartitionOffset> note)
    {
        var result = await sending.ConfigureAwait(false);

        // Without delivery reports, the task ends before Kafka has answered.
        if (result.Status == PersistenceStatus.NotPersisted)
        {
            throw new InvalidOperationException(NeedsReports);
        }

        note(result.TopicPartitionOffset);
        return result;
    }

    private static Action<DeliveryReport<TKey, TValue>> Noting(
        Action<TopicPartitionOffset> note, Action<DeliveryReport<TKey, TValue>>? handler) => report =>
    {
        if (!report.Error.IsError)
        {
            note(report.TopicPartitionOffset);
        }

        handler?.Invoke(report);
    };
}
