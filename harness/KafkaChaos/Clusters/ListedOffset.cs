using Confluent.Kafka;

namespace KafkaChaos.Clusters;

/// <summary>Reads what the admin client answers when asked where a partition's log begins or ends.</summary>
internal static class ListedOffset
{
    /// <returns>Null where the client names no offset. While leaders change, it may do so without an error.</returns>
    public static long? Of(TopicPartitionOffsetError answer) => answer is { Error.IsError: false, Offset.Value: >= 0 and var offset } ? offset : null;
}
