using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace KafkaChaos.Tool;

/// <summary>What claiming and healing ask of a running cluster.</summary>
/// <remarks>Each method throws a <see cref="KafkaException"/> if the cluster refuses or doesn't answer.</remarks>
internal interface IClusterAdmin
{
    /// <param name="servers">The brokers to ask; null for any.</param>
    /// <returns>Null if none of them answers.</returns>
    Task<Metadata?> TryDescribeAsync(string? servers = null);

    Task<bool> IsZooKeeperReadyAsync(string endpoint);

    /// <summary>Creates a topic, unless it exists.</summary>
    Task CreateAsync(TopicSpecification topic);

    /// <summary>Deletes those of the topics that exist.</summary>
    Task DeleteAsync(IReadOnlyList<string> topics);

    /// <summary>Appends a record to the first partition of a topic.</summary>
    Task AppendAsync(string topic, string value);

    /// <returns>The first record of that partition; null if it has none.</returns>
    Task<string?> ReadFirstAsync(string topic);
}
