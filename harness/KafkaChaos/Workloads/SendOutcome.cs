using Confluent.Kafka;
using KafkaChaos.Histories;

namespace KafkaChaos.Workloads;

/// <summary>What a client's word on a record comes to: the table of outcomes in this folder's README.md.</summary>
internal static class SendOutcome
{
    /// <summary>
    /// Errors for which the record itself is to blame, so that every broker refuses it each time that it is sent. All others may
    /// follow an attempt that was answered with NotLeaderForPartition, UnknownTopicOrPart or KafkaStorageError: a leader answers
    /// so, too, when it loses its partition or its disk while it waits for the other replicas, which may have the record by then.
    /// </summary>
    /// <remarks>
    /// librdkafka's rd_kafka_handle_Produce_error calls these three "not persisted" and tries again, and keeps that status when the
    /// record then times out, is purged, or is refused for want of replicas or rights. Kafka's DelayedProduce gives them after an append.
    /// </remarks>
    public static IReadOnlySet<ErrorCode> Refusals { get; } = new HashSet<ErrorCode>
    {
        ErrorCode.MsgSizeTooLarge, ErrorCode.RecordListTooLarge, ErrorCode.InvalidMsgSize, ErrorCode.InvalidRecord, ErrorCode.InvalidRequiredAcks,
        ErrorCode.UnsupportedForMessageFormat, ErrorCode.UnsupportedCompressionType, ErrorCode.TopicException,
    };

    /// <summary>By its delivery report.</summary>
    /// <param name="status">The client's word.</param>
    /// <param name="error">Decides whether a record that the client calls not persisted certainly is not.</param>
    /// <param name="acks">What it asks the brokers for: where it asks for nothing, its word that a record is persisted only means that it was sent.</param>
    public static Outcome Of(PersistenceStatus status, ErrorCode error, Model.Acks acks) => status switch
    {
        PersistenceStatus.Persisted when acks != Model.Acks.None => Outcome.Ok,
        PersistenceStatus.NotPersisted when Refusals.Contains(error) => Outcome.Failed,
        _ => Outcome.Unknown,
    };

    /// <summary>By the client's refusal to take it; null where it is not refused but to be tried again, for a full queue.</summary>
    public static Outcome? OfRefusal(ErrorCode error) => error == ErrorCode.Local_QueueFull ? null : Outcome.Failed;

    /// <summary>By an error after which the client can never write again.</summary>
    public static ProducerFailure OfFatal(ErrorCode error) =>
        error is ErrorCode.Local_Fenced or ErrorCode.ProducerFenced or ErrorCode.InvalidProducerEpoch ? ProducerFailure.Fenced : ProducerFailure.Fatal;
}
