using KafkaChaos.Histories;

namespace KafkaChaos.Runs;

/// <summary>Compares one read of a partition with the tracked records that it must have.</summary>
/// <param name="added">Were acknowledged since the previous read.</param>
/// <param name="earlier">The offsets, by id, of those that the previous read found.</param>
internal sealed class TrackedLog(TrackedPartition added, IReadOnlyDictionary<long, long> earlier)
{
    private readonly Dictionary<long, long> _missing = added.OffsetsById.Concat(earlier).ToDictionary();
    private readonly Dictionary<long, long> _found = [];
    private readonly Dictionary<long, long> _latestByProducer = [];
    private readonly HashSet<long> _duplicated = [];
    private readonly List<(long From, long To)> _gaps = [];
    private long _nextOffset;
    private long _reordered;

    /// <summary>Null until the read has come to the end.</summary>
    public long? EndOffset { get; private set; }

    /// <summary>The offsets of those that were found, by id.</summary>
    public IReadOnlyDictionary<long, long> Found => _found;

    /// <summary>The offset of the last record of a producer that isn't tracked; -1 if there is none.</summary>
    public long LastUntracked { get; private set; } = -1;

    /// <summary>Whether a missing record may still appear. With acks=1, a leader acknowledges before consumers can read.</summary>
    public bool MayGrow => _missing.Values.Any(offset => offset < 0 || offset >= EndOffset);

    /// <param name="offset">Higher than any before.</param>
    /// <param name="id">Null for the record of another producer.</param>
    public void Note(long offset, long? id)
    {
        PassTo(offset);
        _nextOffset = offset + 1;
        if (id is not { } own)
        {
            LastUntracked = offset;
            return;
        }

        if (_missing.Remove(own))
        {
            _found[own] = offset;
            NoteOrder(own);
        }
        else if (added.OffsetsById.ContainsKey(own))
        {
            _duplicated.Add(own);
        }
    }

    public void NoteEnd(long offset)
    {
        PassTo(offset);
        EndOffset = offset;
    }

    public TrackedRecordsRead ToEvent(TimeSpan at) =>
        new(added.Topic, added.Partition, added.OffsetsById.Count, earlier.Count, _missing.Count)
        {
            At = at,
            EndOffset = EndOffset,
            Removable = _missing.Values.Count(IsInGap),
            FirstMissingOffset = _missing.Values.Where(offset => offset >= 0).Min(offset => (long?)offset),
            Duplicated = _duplicated.Count,
            Reordered = _reordered,
        };

    // The offsets before the log's start are a gap, too.
    private void PassTo(long offset)
    {
        if (offset > _nextOffset)
        {
            _gaps.Add((_nextOffset, offset));
            _nextOffset = offset;
        }
    }

    private bool IsInGap(long offset) => _gaps.Exists(gap => offset < 0 || (offset >= gap.From && offset < gap.To));

    private void NoteOrder(long id)
    {
        var producer = TrackedId.ProducerOf(id);
        if (id > _latestByProducer.GetValueOrDefault(producer))
        {
            _latestByProducer[producer] = id;
        }
        else if (added.OffsetsById.ContainsKey(id))
        {
            _reordered++;
        }
    }
}
