using Confluent.Kafka.Admin;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>What one round of polls could not establish, as names of partitions.</summary>
/// <param name="IsFinal">Whether it began after the recovery.</param>
/// <param name="Unverified">Those whose offsets weren't reported, or are still in doubt.</param>
/// <param name="OutOfSync">Those with a replica that isn't in sync.</param>
internal sealed record OffsetRound(bool IsFinal, IReadOnlyList<string> Unverified, IReadOnlyList<string> OutOfSync);

/// <summary>Polls the end offsets of the team's topics, and records those that go back.</summary>
/// <param name="poller">For this watch alone, so that its requests go to the leaders that it last named.</param>
/// <param name="recorder">Gets the losses.</param>
internal sealed class OffsetWatch(TopicPoller poller, Recorder recorder)
{
    // A topic that is created anew while it is empty shows only by its ID.
    private const int RoundsPerIdentification = 10;

    private readonly OffsetTracker _tracker = new();
    private volatile bool _isFinishing;

    /// <summary>Null until a broker has answered.</summary>
    public OffsetRound? LastRound { get; private set; }

    /// <summary>Whether the last round found the cluster recovered, and every end offset is judged.</summary>
    public bool IsDone => LastRound is { IsFinal: true, Unverified.Count: 0, OutOfSync.Count: 0 };

    /// <summary>To be read after <see cref="RunAsync"/> has ended.</summary>
    public IReadOnlyCollection<string> Deleted => _tracker.Deleted;

    /// <summary>Says that the faults are over, so that the next complete round is the last.</summary>
    public void Finish() => _isFinishing = true;

    public async Task RunAsync(CancellationToken token)
    {
        for (var round = 0; !IsDone; round++)
        {
            var isFinal = _isFinishing;
            if (await poller.GetPartitionsAsync() is { } partitions)
            {
                await IdentifyAsync(partitions, all: isFinal || round % RoundsPerIdentification == 0, token);
                LastRound = await PollAsync(partitions, isFinal, token);
            }

            await Task.Delay(2 * poller.Interval, token);
        }
    }

    private async Task IdentifyAsync(IReadOnlyList<PolledPartition> partitions, bool all, CancellationToken token)
    {
        var topics = partitions.Select(partition => partition.Topic).Distinct().ToList();
        _tracker.List(topics);
        var requested = recorder.Now;
        var ids = await poller.GetIdsAsync(topics.Where(topic => all || _tracker.NeedsId(topic))).WaitAsync(token);
        foreach (var (topic, id) in ids)
        {
            _tracker.Identify(topic, id, requested);
        }
    }

    private async Task<OffsetRound> PollAsync(IReadOnlyList<PolledPartition> partitions, bool isFinal, CancellationToken token)
    {
        var outOfSync = partitions.Where(partition => partition.InSync.Count < partition.Replicas.Count).ToList();
        var verified = await PollEndsAsync(partitions, token);
        verified.ExceptWith(await PollFirstRecordsAsync(verified, isFinal, token));
        foreach (var loss in _tracker.ConfirmLosses(isSettled: isFinal && outOfSync.Count == 0))
        {
            recorder.Record(loss with { At = recorder.Now });
        }

        verified.RemoveWhere(partition => End(partition).Suspected is not null);
        return new OffsetRound(isFinal, Names(partitions.Except(verified)), Names(outOfSync));

        static List<string> Names(IEnumerable<PolledPartition> some) => [.. some.Select(partition => partition.Name)];
    }

    /// <returns>The partitions whose leader answered.</returns>
    private async Task<HashSet<PolledPartition>> PollEndsAsync(IReadOnlyList<PolledPartition> partitions, CancellationToken token)
    {
        var identified = partitions.Where(partition => _tracker.Find(partition.Key) is not null).ToList();
        var ends = await poller.GetOffsetsAsync(identified, OffsetSpec.Latest()).WaitAsync(token);
        var answered = identified.FindAll(partition => ends.GetValueOrDefault(partition.Key) is { Offset: >= 0 });
        answered.ForEach(partition => End(partition).SeeEnd(partition.Leader, ends[partition.Key].Offset, recorder.Now));
        return [.. answered];
    }

    /// <summary>A broker looks these up on its disk, so each is asked for only at first and at the end.</summary>
    /// <returns>The partitions whose leader didn't answer.</returns>
    private async Task<List<PolledPartition>> PollFirstRecordsAsync(
        IEnumerable<PolledPartition> partitions, bool isFinal, CancellationToken token)
    {
        var due = partitions.Where(partition => isFinal ? End(partition).HasFirstRecord : End(partition).NeedsFirstRecord).ToList();
        var records = await poller.GetOffsetsAsync(due, OffsetSpec.ForTimestamp(0)).WaitAsync(token);
        foreach (var (partition, record) in records)
        {
            _tracker.Find(partition)!.SeeFirstRecord(record);
        }

        var missed = due.FindAll(partition => !records.ContainsKey(partition.Key));
        missed.ForEach(partition => End(partition).MissFirstRecord());
        return missed;
    }

    private PartitionEnd End(PolledPartition partition) => _tracker.Find(partition.Key)!;
}
