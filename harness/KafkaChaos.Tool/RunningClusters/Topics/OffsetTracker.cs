using Confluent.Kafka;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Keeps the end offsets of the team's topics, and tells a loss from a topic that was created anew.</summary>
internal sealed class OffsetTracker
{
    private readonly Dictionary<string, Incarnation> _topics = [];
    private readonly HashSet<string> _recreated = [];
    private HashSet<string> _listed = [];

    /// <summary>The topics that are gone, or were created anew.</summary>
    public IReadOnlyCollection<string> Deleted => [.. _recreated.Union(_topics.Keys.Except(_listed))];

    /// <summary>Takes the topics that the metadata lists now.</summary>
    public void List(IEnumerable<string> topics)
    {
        _listed = [.. topics];

        // Without an ID, only its absence shows that a topic was deleted.
        foreach (var topic in _topics.Keys.Except(_listed).Where(topic => _topics[topic].Id.Length == 0).ToList())
        {
            _topics.Remove(topic);
            _recreated.Add(topic);
        }
    }

    /// <summary>Whether the topic is new, or may have lost records.</summary>
    public bool NeedsId(string topic) =>
        !_topics.TryGetValue(topic, out var known) || known.Ends.Values.Any(end => end.Suspected is not null);

    /// <param name="topic">Its name.</param>
    /// <param name="id">Empty before Kafka 2.8. A topic gets one when the cluster is upgraded.</param>
    /// <param name="requested">When the request for the ID was sent.</param>
    public void Identify(string topic, string id, TimeSpan requested)
    {
        var known = _topics.GetValueOrDefault(topic);
        if (known is { Id.Length: > 0 } && id.Length > 0 && id != known.Id)
        {
            _recreated.Add(topic);
            known = null;
        }

        _topics[topic] = new Incarnation(id.Length > 0 ? id : known?.Id ?? "", requested, known?.Ends ?? []);
    }

    /// <returns>Null until its topic was identified.</returns>
    public PartitionEnd? Find(TopicPartition partition)
    {
        if (!_topics.TryGetValue(partition.Topic, out var topic))
        {
            return null;
        }

        return topic.Ends.GetValueOrDefault(partition) ?? (topic.Ends[partition] = new PartitionEnd(partition));
    }

    /// <summary>Returns each loss once, as soon as it is certain.</summary>
    /// <param name="isSettled">Whether the cluster has recovered.</param>
    public List<TopicTruncated> ConfirmLosses(bool isSettled) =>
    [
        .. _topics.Values
            .SelectMany(topic => topic.Ends.Values.Select(end => end.Confirm(topic.Identified, isSettled)))
            .OfType<TopicTruncated>(),
    ];

    private sealed record Incarnation(string Id, TimeSpan Identified, Dictionary<TopicPartition, PartitionEnd> Ends);
}
