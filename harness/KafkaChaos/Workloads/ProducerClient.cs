using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>One client of a producer, with an identity and sequences of its own, from its start until it gives up for good or the load ends.</summary>
/// <remarks>One thread sends; the client's own thread brings the delivery reports.</remarks>
internal sealed class ProducerClient : IDisposable
{
    private readonly ProducerLoad _load;
    private readonly Recorder _recorder;
    private readonly RecordRoute _route;
    private readonly long[] _sequences;
    private readonly IProducer<byte[]?, byte[]> _producer;
    private readonly Transactions? _transactions;

    // Where a load is as fast as possible: enough to keep several batches to each broker on their way, and not so many that
    // the collector has more to do with what waits than the client has with what it sends.
    internal const int MostOut = 20_000;

    // The client would make one for every record.
    private static readonly Headers NoHeaders = [];

    // A ring of all that were ever needed at once: what comes next was sent the longest ago, and nearly always has its report.
    private readonly List<SentRecord> _sent = [];
    private readonly AutoResetEvent _room = new(false);
    private int _next;

    // How many records may be out at a time.
    private int _most;

    // How many reports the sending thread waits for; none where it sends.
    private int _awaited;
    private volatile bool _gaveUp;

    /// <param name="access">To the brokers.</param>
    /// <param name="route">Where it writes.</param>
    /// <param name="load">How.</param>
    /// <param name="name">Its identity, in every record.</param>
    /// <param name="recorder">Gets every outcome.</param>
    public ProducerClient(ClusterAccess access, RecordRoute route, ProducerLoad load, string name, Recorder recorder)
    {
        (_load, _recorder, Name, _route) = (load, recorder, name, route);
        _sequences = new long[route.Partitions.Count];
        var config = ProducerSettings.Of(load, access, name);
        recorder.Record(new ClientStarted(name, ClientKind.Producer, ClientSettings.Described(config)) { At = recorder.Now });
        _producer = new ProducerBuilder<byte[]?, byte[]>(config)
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, error) => Fail(error))
            .Build();
        _transactions = load.TransactionRecords > 0 ? new Transactions(_producer, load, name, recorder, GiveUp) : null;
        _most = _transactions is null ? route.Partitions.Count : Most;
    }

    public string Name { get; }

    /// <summary>Now, on the run's clock.</summary>
    public TimeSpan Now => _recorder.Now;

    /// <summary>Whether its client can never write again, as after an error of sequence numbers.</summary>
    public bool GaveUp => _gaveUp;

    /// <summary>How many records may be out at a time once its load has begun: where it is as fast as possible, it is this that bounds it.</summary>
    private int Most => double.IsInfinity(_load.Rate) ? MostOut : int.MaxValue;

    private static TimeSpan Moment { get; } = TimeSpan.FromMilliseconds(5);

    private static TimeSpan FlushSlice { get; } = TimeSpan.FromMilliseconds(200);

    /// <summary>What a delivery report of this client comes to.</summary>
    public Outcome OutcomeOf(PersistenceStatus status, ErrorCode error) => SendOutcome.Of(status, error, _load.Acks);

    /// <summary>Its load begins. Until then it has no more records out than it writes to partitions, but for those of transactions, which are waited for in any case.</summary>
    /// <remarks>
    /// What is sent before a broker has served its first record waits for long. librdkafka (2.15.1) then asks for events without a pause,
    /// on a thread a broker, as long as five records of an idempotent producer are out in a partition and more wait.
    /// </remarks>
    public void Begin() => _most = Most;

    /// <param name="number">Of the record, over all partitions.</param>
    /// <param name="scheduled">When it was due; null for now.</param>
    /// <param name="stop">Ends the wait for the end of a transaction, which <see cref="Flush"/> goes on with.</param>
    /// <returns>False where it cannot take a record now.</returns>
    public bool TrySend(long number, TimeSpan? scheduled, CancellationToken stop)
    {
        var transaction = default(long?);
        if (_gaveUp || (_transactions is not null && (transaction = _transactions.Open()) is null))
        {
            return false;
        }

        var (log, key) = _route[number];
        var partition = _route.Partitions[log];
        var invoked = _recorder.Now;
        if (Free() is not { } sent)
        {
            return false;
        }

        sent.Begin(partition, _sequences[log], scheduled ?? invoked, invoked, transaction);
        var message = new Message<byte[]?, byte[]>
        {
            Key = key,
            Value = RecordValue.Write(Name, _sequences[log], _load.RecordBytes),
            Headers = NoHeaders,
            Timestamp = new Timestamp(_recorder.Utc + invoked),
        };
        try
        {
            if (key is null)
            {
                _producer.Produce(partition, message, sent.Report);
            }
            else
            {
                _producer.Produce(partition.Topic, message, sent.Report);
            }
        }
        catch (ProduceException<byte[]?, byte[]> refused)
        {
            if (SendOutcome.OfRefusal(refused.Error.Code) is not { } outcome)
            {
                // Due still: the next turn tries again, and the schedule shows how long it waited.
                sent.Withdraw();
                return false;
            }

            sent.Complete(outcome, refused.Error.Code.ToString());
        }

        _sequences[log]++;
        _transactions?.Sent(stop);
        return true;
    }

    /// <summary>Waits until it may be able to take a record again.</summary>
    public void AwaitRoom(CancellationToken stop)
    {
        // Who has a whole batch to send need not be woken for each record of it.
        Volatile.Write(ref _awaited, _sent.Count < MostOut ? 1 : MostOut / 4);
        // There may be fewer out than that, behind one that was slow.
        WaitHandle.WaitAny([stop.WaitHandle, _room], _sent.Count < _most ? FlushSlice : Moment);
        Volatile.Write(ref _awaited, 0);
    }

    /// <summary>Ends its transaction, waits for the outstanding delivery reports and ends the client; what has none by then is recorded as unknown.</summary>
    /// <remarks>Takes at most its <c>message.timeout.ms</c>: every record has its report by then.</remarks>
    /// <param name="token">What has no report when it is cancelled is unknown, too.</param>
    public void Flush(CancellationToken token)
    {
        _transactions?.End(token);
        var began = _recorder.Now;

        // A client that gave up sends nothing any more, and lets what it still holds run into its time-out.
        var patience = _gaveUp ? FlushSlice : ProducerSettings.MessageTimeout(_load);
        while (!token.IsCancellationRequested && _recorder.Now - began < patience && _producer.Flush(FlushSlice) > 0)
        {
        }

        // After this no report can come any more.
        _producer.Dispose();
        foreach (var sent in _sent)
        {
            sent.Complete(Outcome.Unknown, _gaveUp ? "its client gave up before it had a delivery report" : SendOperation.Unanswered);
        }
    }

    public void Dispose()
    {
        _producer.Dispose();
        _room.Dispose();
    }

    /// <summary>A record has its outcome.</summary>
    public void Record(in RecordOrigin of, in RecordFields send)
    {
        _recorder.Record(of, send);
        if (Volatile.Read(ref _awaited) > 0 && Interlocked.Decrement(ref _awaited) == 0)
        {
            _room.Set();
        }
    }

    /// <summary>Null where as much is out as may be: records go to all partitions in turn, so that one which does not answer has taken all room in no time, whoever waits for whom.</summary>
    private SentRecord? Free()
    {
        var oldest = _next < _sent.Count ? _next : 0;
        if (oldest < _sent.Count && !_sent[oldest].IsOut)
        {
            _next = oldest + 1;
            return _sent[oldest];
        }

        if (_sent.Count >= _most)
        {
            return null;
        }

        // Behind the youngest.
        var more = new SentRecord(this);
        _sent.Insert(_next++, more);
        return more;
    }

    private void Fail(Error error)
    {
        if (error.IsFatal)
        {
            GiveUp(SendOutcome.OfFatal(error.Code), $"{error.Code}: {error.Reason}");
        }
    }

    private void GiveUp(ProducerFailure failure, string reason)
    {
        if (_gaveUp)
        {
            return;
        }

        _gaveUp = true;
        _recorder.Record(new ProducerFailed(Name, failure, reason) { At = _recorder.Now });
        _room.Set();
    }
}
