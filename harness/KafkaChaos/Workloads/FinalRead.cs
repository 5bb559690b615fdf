using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Reads every partition from its beginning to its stable end, after recovery, and records what is there and was committed.</summary>
internal sealed class FinalRead
{
    private readonly ClusterAccess _access;
    private readonly Topology _topology;
    private readonly Recorder _recorder;

    internal FinalRead(ClusterAccess access, Topology topology, Recorder recorder) => (_access, _topology, _recorder) = (access, topology, recorder);

    /// <summary>Takes what is found in place of the history, for a read that is not the run's last.</summary>
    internal Action<HistoryEvent>? Sink { get; init; }

    private static TimeSpan PollTimeout { get; } = TimeSpan.FromMilliseconds(100);

    /// <param name="deadline">For all partitions together. A partition that is not read to its end by then is recorded as such.</param>
    /// <param name="token">Ends it at once.</param>
    public async Task RunAsync(TimeSpan deadline, CancellationToken token)
    {
        var began = _recorder.Now;
        TimeSpan Remains() => deadline + Prefill.Allowance(_topology) - (_recorder.Now - began);
        using var ends = new LogEnds(_access, _topology);

        // A partition that cannot be asked or read has no ReadEnded, or one that stopped short: its records are then unseen, not lost.
        var lows = ends.BeginningsAsync(Remains(), token);
        var highs = await ends.EndsAsync(Remains(), token);
        var logs = (await lows).Where(low => highs.ContainsKey(low.Key)).ToDictionary(low => low.Key, low => new Reach(low.Value, highs[low.Key]));
        if (logs.Count == 0)
        {
            return;
        }

        await OwnThread.RunAsync(() => Read(logs, () => Remains() > TimeSpan.Zero, token));

        // Those that were read in time are asked again though others took all of it.
        var after = await ends.EndsAsync(LogEnds.RequestTimeout, token);
        foreach (var (partition, reach) in logs)
        {
            Keep(new ReadEnded(partition.Topic, partition.Partition.Value, began, reach.Low, reach.High, reach.Position)
            {
                At = _recorder.Now,
                EndAfter = after.TryGetValue(partition, out var end) ? end : null,
                Prefilled = reach.Prefilled > 0 ? reach.Prefilled : null,
            });
        }
    }

    private void Read(Dictionary<TopicPartition, Reach> logs, Func<bool> inTime, CancellationToken token)
    {
        var settings = ClientSettings.OfReadToEnd(_access, "kafkachaos-final-read", IsolationLevel.ReadCommitted);
        using var consumer = new ConsumerBuilder<Ignore, byte[]>(settings).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(logs.Select(log => new TopicPartitionOffset(log.Key, log.Value.Low)));
        Read(consumer, logs, inTime, token);
        consumer.Unassign();
        consumer.Close();
    }

    private void Read(IConsumer<Ignore, byte[]> consumer, Dictionary<TopicPartition, Reach> logs, Func<bool> inTime, CancellationToken token)
    {
        try
        {
            while (logs.Values.Any(reach => reach.Position < reach.High) && inTime())
            {
                token.ThrowIfCancellationRequested();
                if (consumer.ConsumeAssigned(PollTimeout) is not { } found)
                {
                    continue;
                }

                // Behind the last record there may be the end of a transaction, which is none: only the end of the partition tells that it was passed.
                logs[found.TopicPartition].Position = found.IsPartitionEOF ? found.Offset.Value : found.Offset.Value + 1;
                if (TopicPrefill.Wrote(found))
                {
                    logs[found.TopicPartition].Prefilled++;
                }
                else if (!found.IsPartitionEOF)
                {
                    Record(found);
                }
            }
        }
        catch (ConsumeException)
        {
            // The positions tell how far it came.
        }
    }

    private void Record(ConsumeResult<Ignore, byte[]> found)
    {
        var value = RecordValue.Read(found.Message.Value, _recorder.NumberedProducers);
        var (partition, offset) = (found.Partition.Value, found.Offset.Value);
        Keep(new ReadRecord(found.Topic, partition, offset, value?.Producer, value?.Sequence) { At = _recorder.Now });
    }

    private void Keep(HistoryEvent found)
    {
        if (Sink is null)
        {
            _recorder.Record(found);
        }
        else
        {
            Sink(found);
        }
    }

    private sealed class Reach(long low, long high)
    {
        public long Low { get; } = low;

        public long High { get; } = high;

        public long Position { get; set; } = low;

        public long Prefilled { get; set; }
    }
}
