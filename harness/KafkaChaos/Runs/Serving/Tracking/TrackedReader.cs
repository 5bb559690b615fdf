using System.Diagnostics;
using Confluent.Kafka;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>Reads back the records of a test's tracked producers, and records what it finds.</summary>
internal sealed class TrackedReader(RunObservers observers)
{
    private const string Client = "kafkachaos-tracked-read";

    private static readonly TimeSpan PollTimeout = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(60);

    // In a cluster that has recovered, followers fetch within half a second. Only a loss waits out this time.
    private static readonly TimeSpan ReplicationTimeout = TimeSpan.FromSeconds(5);

    private readonly Dictionary<TopicPartition, long> _lastUntracked = [];
    private Dictionary<TopicPartition, IReadOnlyDictionary<long, long>> _found = [];

    /// <summary>For each partition with tracked records, its <see cref="TrackedLog.LastUntracked"/>.</summary>
    public IReadOnlyDictionary<TopicPartition, long> LastUntracked => _lastUntracked;

    /// <summary>No later read looks for the records so far, because they are an earlier test's.</summary>
    public void Forget()
    {
        _found = [];
        _lastUntracked.Clear();
    }

    /// <summary>Looks for new records, and again for those of earlier reads, because a later fault can take them, too.</summary>
    /// <param name="added">Were acknowledged since the previous call.</param>
    /// <param name="hasRecovered">If the cluster hasn't, a read would prove nothing, and all count as unread.</param>
    /// <param name="token">Ends it without a record.</param>
    public async Task ReadAsync(IReadOnlyList<TrackedPartition> added, bool hasRecovered, CancellationToken token)
    {
        var logs = added.Concat(_found.Keys.Select(known => new TrackedPartition(known.Topic, known.Partition.Value, [])))
            .DistinctBy(NameOf)
            .ToDictionary(NameOf, LogOf);
        if (hasRecovered && logs.Count > 0)
        {
            try
            {
                using var ends = new LogEnds(observers.Cluster.Access, [.. logs.Keys]);
                var starts = await ends.BeginningsAsync(LogEnds.RequestTimeout, token);
                await OwnThread.RunAsync(() => Read(starts.Keys.ToDictionary(known => known, known => logs[known]), token));
            }
            catch (Exception failure) when (!Run.IsBug(failure))
            {
                // The records are handed over only once. Their logs must be recorded as unread, or nothing would miss them.
            }
        }

        foreach (var (partition, log) in logs)
        {
            _lastUntracked[partition] = Math.Max(log.LastUntracked, _lastUntracked.GetValueOrDefault(partition, -1));
            observers.Recorder.Record(log.ToEvent(observers.Recorder.Now));
        }

        _found = logs.Where(log => log.Value.Found.Count > 0).ToDictionary(log => log.Key, log => log.Value.Found);
    }

    private static TopicPartition NameOf(TrackedPartition records) => new(records.Topic, records.Partition);

    private TrackedLog LogOf(TrackedPartition records) =>
        new(records, _found.GetValueOrDefault(NameOf(records)) ?? new Dictionary<long, long>());

    private void Read(Dictionary<TopicPartition, TrackedLog> logs, CancellationToken token)
    {
        // A transaction that is still open must not hide the committed records behind it.
        var settings = ClientSettings.OfReadToEnd(observers.Cluster.Access, Client, IsolationLevel.ReadUncommitted);
        using var consumer = new ConsumerBuilder<Ignore, Ignore>(settings).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(logs.Keys.Select(partition => new TopicPartitionOffset(partition, Offset.Beginning)));
        try
        {
            var timeout = ReadTimeout + Prefill.Allowance(observers.Topology);
            ReadWhile(() => logs.Values.Any(log => log.EndOffset is null), timeout);
            ReadWhile(() => logs.Values.Any(log => log.MayGrow), ReplicationTimeout);
        }
        catch (ConsumeException)
        {
            // The logs tell how far it came.
        }

        consumer.Unassign();
        consumer.Close();

        void ReadWhile(Func<bool> isNeeded, TimeSpan timeout)
        {
            for (var clock = Stopwatch.StartNew(); clock.Elapsed < timeout && isNeeded();)
            {
                token.ThrowIfCancellationRequested();
                switch (consumer.ConsumeAssigned(PollTimeout))
                {
                    case { IsPartitionEOF: true } end:
                        logs[end.TopicPartition].NoteEnd(end.Offset.Value);
                        break;
                    case { } record:
                        logs[record.TopicPartition].Note(record.Offset.Value, TrackedId.Read(record.Message.Headers));
                        break;
                }
            }
        }
    }
}
