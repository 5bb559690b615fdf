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
    private readonly Lock _sending = new();
    private IProducer<TKey, TValue> _producer = null!;
    private AcknowledgedRecords _acknowledged = null!;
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
        if (args is not [var destination, Message<TKey, TValue> message, var last])
        {
            return Call(targetMethod!, args);
        }

        // The ids must rise in the order in which the producer queues the records.
        lock (_sending)
        {
            var id = _nextId++;
            var marked = WithId(message, id);
            if (last is CancellationToken)
            {
                var sending = (Task<DeliveryResult<TKey, TValue>>)Call(targetMethod!, [destination, marked, last])!;
                return NoteAsync(sending, id);
            }

            return Call(targetMethod!, [destination, marked, Noting(id, (Action<DeliveryReport<TKey, TValue>>?)last)]);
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

    private async Task<DeliveryResult<TKey, TValue>> NoteAsync(Task<DeliveryResult<TKey, TValue>> sending, long id)
    {
        var result = await sending.ConfigureAwait(false);

        // Without delivery reports, the task ends before Kafka has answered.
        if (result.Status != PersistenceStatus.NotPersisted)
        {
            _acknowledged.Add(id, result.TopicPartitionOffset);
        }

        return result;
    }

    private Action<DeliveryReport<TKey, TValue>> Noting(long id, Action<DeliveryReport<TKey, TValue>>? handler) => report =>
    {
        if (!report.Error.IsError)
        {
            _acknowledged.Add(id, report.TopicPartitionOffset);
        }

        handler?.Invoke(report);
    };
}
