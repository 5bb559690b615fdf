using Confluent.Kafka;

namespace KafkaChaos;

/// <summary>Holds back the acknowledgements of a transaction, because only its commit promises that the records stay.</summary>
internal sealed class TrackedTransaction(AcknowledgedRecords acknowledged)
{
    private readonly Lock _lock = new();
    private readonly List<(long Id, TopicPartitionOffset Place)> _held = [];
    private bool _isCommitted;

    public void Add(long id, TopicPartitionOffset place)
    {
        lock (_lock)
        {
            // The task of a send may go on only after the commit has returned.
            if (_isCommitted)
            {
                acknowledged.Add(id, place);
            }
            else
            {
                _held.Add((id, place));
            }
        }
    }

    public void NoteCommit()
    {
        lock (_lock)
        {
            _isCommitted = true;
            _held.ForEach(record => acknowledged.Add(record.Id, record.Place));
            _held.Clear();
        }
    }
}
