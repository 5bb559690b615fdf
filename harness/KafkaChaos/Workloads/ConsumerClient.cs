using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>One consumer: reads from its partitions' beginnings, and records its records, partitions and commits.</summary>
internal sealed class ConsumerClient : IDisposable
{
    private readonly string _name;
    private readonly Recorder _recorder;
    private readonly Action<TopicPartition, long> _reached;
    private readonly IConsumer<Ignore, byte[]> _consumer;
    private volatile bool _reads;

    /// <param name="access">To the brokers.</param>
    /// <param name="load">How it reads.</param>
    /// <param name="name">Its identity.</param>
    /// <param name="recorder">Gets what it is handed.</param>
    /// <param name="reached">Called with the next offset of a partition that it read.</param>
    public ConsumerClient(ClusterAccess access, ConsumerLoad load, string name, Recorder recorder, Action<TopicPartition, long> reached)
    {
        (_name, _recorder, _reached) = (name, recorder, reached);
        var config = ConsumerSettings.Of(load, access, name);
        recorder.Record(new ClientStarted(name, ClientKind.Consumer, ClientSettings.Described(config))
        {
            At = recorder.Now,
            Group = load.Group,
            CommitInterval = ClientDefaults.CommitInterval(load),
        });
        var sources = new FetchSourceWatch(name, recorder);
        _consumer = new ConsumerBuilder<Ignore, byte[]>(config)
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .SetStatisticsHandler((_, statistics) => sources.Add(statistics))
            .SetOffsetsCommittedHandler((_, answer) => RecordCommit(config.GroupId, answer))
            .SetPartitionsAssignedHandler((_, partitions) => Changed(AssignmentChange.Assigned, partitions))
            .SetPartitionsRevokedHandler((_, partitions) => Changed(AssignmentChange.Revoked, partitions.Select(one => one.TopicPartition)))
            .SetPartitionsLostHandler((_, partitions) => Changed(AssignmentChange.Lost, partitions.Select(one => one.TopicPartition)))
            .Build();
    }

    /// <summary>Whether it was handed a record. That it reached the end of an empty partition is not enough.</summary>
    public bool Reads => _reads;

    private static TimeSpan PollTimeout { get; } = TimeSpan.FromMilliseconds(100);

    /// <summary>Joins its group for these topics.</summary>
    public void Subscribe(IEnumerable<string> topics) => _consumer.Subscribe(topics);

    /// <summary>Reads these partitions from these offsets, and no others.</summary>
    public void Assign(IReadOnlyList<TopicPartitionOffset> starts)
    {
        Changed(AssignmentChange.Assigned, starts.Select(start => start.TopicPartition));
        _consumer.Assign(starts);
    }

    /// <summary>Reads until <paramref name="stop"/> on a thread of its own, then leaves its group.</summary>
    public Task RunAsync(CancellationToken stop) => OwnThread.RunAsync(() => Run(stop));

    public void Dispose() => _consumer.Dispose();

    private void Run(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            try
            {
                if (_consumer.Consume(PollTimeout) is { } found)
                {
                    Take(found);
                }
            }
            catch (ConsumeException problem) when (problem.Error.IsFatal)
            {
                _recorder.Record(new ConsumerFailed(_name, $"{problem.Error.Code}: {problem.Error.Reason}") { At = _recorder.Now });
                return;
            }
            catch (ConsumeException)
            {
                // The client goes on by itself. What it misses by it, the checkers find.
            }
        }

        Leave();
    }

    private void Leave()
    {
        try
        {
            _consumer.Close();
        }
        catch (KafkaException)
        {
            // Its group notices at the end of its session.
        }
    }

    private void Take(ConsumeResult<Ignore, byte[]> found)
    {
        if (found.IsPartitionEOF || TopicPrefill.Wrote(found))
        {
            _reached(found.TopicPartition, found.Offset.Value);
            return;
        }

        _reads = true;
        var value = RecordValue.Read(found.Message.Value, _recorder.NumberedProducers);
        _recorder.Record(new ConsumedRecord(_name, found.Topic, found.Partition.Value, found.Offset.Value, value?.Producer, value?.Sequence) { At = _recorder.Now });
        _reached(found.TopicPartition, found.Offset.Value + 1);
    }

    private void RecordCommit(string group, CommittedOffsets answer)
    {
        if (answer.Error.Code == ErrorCode.Local_NoOffset)
        {
            return;
        }

        // The commit as a whole has an error only if all of its partitions have one.
        var error = answer.Offsets.Select(offset => offset.Error).Prepend(answer.Error).FirstOrDefault(error => error.IsError);
        _recorder.Record(GroupCommit.Of(_name, group, error?.Code.ToString(), _recorder.Now));
    }

    private void Changed(AssignmentChange change, IEnumerable<TopicPartition> partitions) =>
        _recorder.Record(new AssignmentChanged(_name, change, [.. partitions.Select(one => new PartitionReference(one.Topic, one.Partition.Value))]) { At = _recorder.Now });
}
