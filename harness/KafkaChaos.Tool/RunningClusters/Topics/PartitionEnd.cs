using Confluent.Kafka;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Follows the end offset of one partition, and notices when records below it are gone.</summary>
/// <remarks>
/// Retention and compaction never lower an end offset. Nor does a clean election, because a new leader reports none
/// until its high watermark has caught up (KIP-207).
/// </remarks>
internal sealed class PartitionEnd(TopicPartition partition)
{
    // Producers that waited for a broker send all that they queued at once, which can refill a short log between two polls.
    private const long ShortLog = 1_000_000;

    // A broker may not find an old record in time, as in tiered storage. Its end offsets still count then.
    private const int MaxMisses = 3;

    private int _misses;
    private Sample? _highest;
    private (PolledOffset Record, Sample End)? _first;
    private bool _mayBeStale;

    /// <summary>A loss that isn't reported yet, because the topic may have been created anew.</summary>
    public TopicTruncated? Suspected { get; private set; }

    /// <summary>Whether the log is so short that its first record has to show if it was replaced.</summary>
    public bool NeedsFirstRecord => _first is null && _misses < MaxMisses && _highest is { End: > 0 and <= ShortLog };

    public bool HasFirstRecord => _first is not null;

    public void SeeEnd(int leader, long end, TimeSpan at)
    {
        // A former leader that hasn't heard of its successor repeats its last end offset, until the successor is asked again.
        if (Suspected is { } suspected && _mayBeStale && (leader, end) != (suspected.Leader, suspected.After))
        {
            var wasStale = leader != suspected.Leader && end >= suspected.Before;
            (Suspected, _mayBeStale) = (wasStale ? null : suspected, false);
        }

        if (Suspected is not null)
        {
            return;
        }

        var sample = new Sample(leader, end, at);
        if (_highest is { } highest && end < highest.End)
        {
            Suspect(highest, sample);
            _mayBeStale = leader != highest.Leader;
        }
        else
        {
            _highest = sample;
        }
    }

    public void MissFirstRecord() => _misses++;

    /// <param name="record">The oldest record of the log. Its offset is negative if retention has removed all.</param>
    public void SeeFirstRecord(PolledOffset record)
    {
        if (Suspected is not null || _highest is not { } end)
        {
            return;
        }

        _first ??= (record, end);
        var (before, endBefore) = _first.Value;
        if (record.Offset >= 0 && record.Offset == before.Offset && record.Timestamp != before.Timestamp)
        {
            Suspect(endBefore, end);
        }
    }

    /// <summary>Returns the suspected loss if it is certain now, and continues from the end offset after it.</summary>
    /// <param name="identified">When the topic was last seen to be the same one.</param>
    /// <param name="isSettled">Whether the cluster has recovered, so that no former leader answers anymore.</param>
    public TopicTruncated? Confirm(TimeSpan identified, bool isSettled)
    {
        if (Suspected is not { } loss || identified <= loss.Seen || (_mayBeStale && !isSettled))
        {
            return null;
        }

        (Suspected, _mayBeStale, _first) = (null, false, null);
        _highest = new Sample(loss.Leader, loss.After, loss.Seen);
        return loss;
    }

    private void Suspect(Sample before, Sample after) =>
        Suspected = new(partition.Topic, partition.Partition, before.At, after.At, before.End, after.End, after.Leader)
        {
            At = after.At,
        };

    private sealed record Sample(int Leader, long End, TimeSpan At);
}
