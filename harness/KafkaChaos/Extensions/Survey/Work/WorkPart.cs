using System.Collections.Concurrent;
using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Survey;

/// <summary>Requests of a round that belong together. Each method tells whether its request got an answer.</summary>
/// <remarks>Its methods block, as most of librdkafka's do, so a part needs a thread of its own.</remarks>
/// <param name="Answers">Of the whole round.</param>
/// <param name="Client">Who asks.</param>
/// <param name="Timeout">For each request.</param>
/// <param name="Token">Ends the round.</param>
internal sealed record WorkPart(ConcurrentQueue<WorkAnswer> Answers, string Client, TimeSpan Timeout, CancellationToken Token)
{
    // The polls of many parts would slow a busy cluster further, so a pause grows with the wait.
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(25);

    /// <summary>Null for all of the client's requests.</summary>
    public string? Name { get; init; }

    /// <inheritdoc cref="WorkAnswer.Via"/>
    public string? Via { get; init; }

    /// <summary>Says what all partitions have in common. If they differ, it has each version.</summary>
    public static string OfAll(IEnumerable<string> ofEach) => string.Join(" or ", ofEach.Distinct().Order(StringComparer.Ordinal));

    public bool Ask(string request, Func<string> question)
    {
        Token.ThrowIfCancellationRequested();
        try
        {
            Add(request, WorkOutcome.Answered, AskCoordinator(question));
            return true;
        }
        catch (Exception error) when (error is KafkaException or TimeoutException)
        {
            var cause = ErrorOf(error);
            Add(request, OutcomeOf(cause.Code), error is TimeoutException ? error.Message : $"{cause.Code}: {cause.Reason}");
            return false;
        }
    }

    public bool Order(string request, Action action) => Ask(request, () =>
    {
        action();
        return "accepted";
    });

    /// <exception cref="TimeoutException">The answer never came.</exception>
    public string Until(string expected, Func<string> question)
    {
        var began = Stopwatch.StartNew();
        for (var seen = question(); seen != expected; seen = question())
        {
            if (began.Elapsed > Timeout)
            {
                throw new TimeoutException($"it stayed at {seen}");
            }

            Token.WaitHandle.WaitOne(FirstPause + (began.Elapsed / 20));
            Token.ThrowIfCancellationRequested();
        }

        return expected;
    }

    public void Skip(string request, string reason) => Add(request, WorkOutcome.Skipped, reason);

    /// <summary>Notes something that servers do by themselves. If no round sees it, it is not tested.</summary>
    public void Observe(string what, bool wasSeen) =>
        Add(what, wasSeen ? WorkOutcome.Answered : WorkOutcome.Skipped, wasSeen ? "seen" : "no round saw one");

    public void SkipAll(string reason) => (this with { Name = null }).Skip("all requests", reason);

    public void Add(string request, WorkOutcome outcome, string text) =>
        Answers.Enqueue(new(Client, Name, request, outcome, text) { Via = Via });

    // A new coordinator tells its clients to ask again until it has loaded its log. librdkafka leaves that to its caller.
    private string AskCoordinator(Func<string> question)
    {
        string? answer = null;
        Until("an answer", () =>
        {
            try
            {
                answer = question();
                return "an answer";
            }
            catch (KafkaException early) when (ErrorOf(early).Code
                is ErrorCode.GroupLoadInProgress or ErrorCode.NotCoordinatorForGroup or ErrorCode.GroupCoordinatorNotAvailable)
            {
                return early.Message;
            }
        });
        return answer!;
    }

    // The client's own error only says that a part of the request failed.
    private static Error ErrorOf(Exception failure) => failure switch
    {
        CreateTopicsException topics => topics.Results[0].Error,
        CreatePartitionsException topics => topics.Results[0].Error,
        DeleteTopicsException topics => topics.Results[0].Error,
        DeleteRecordsException records => records.Results.First(result => result.Error.IsError).Error,
        ListOffsetsException offsets => offsets.Result.ResultInfos.Select(result => result.TopicPartitionOffsetError.Error)
            .FirstOrDefault(error => error.IsError, offsets.Error),
        ListConsumerGroupOffsetsException offsets => offsets.Results[0].Error,
        IncrementalAlterConfigsException settings => settings.Results[0].Error,
        KafkaException other => other.Error,
        _ => new(ErrorCode.Local_TimedOut),
    };

    private static WorkOutcome OutcomeOf(ErrorCode code) => code switch
    {
        ErrorCode.Local_TimedOut or ErrorCode.Local_TimedOutQueue or ErrorCode.Local_MsgTimedOut or ErrorCode.RequestTimedOut =>
            WorkOutcome.TimedOut,
        ErrorCode.UnsupportedVersion or ErrorCode.Local_UnsupportedFeature or ErrorCode.UnsupportedCompressionType
            or ErrorCode.UnsupportedForMessageFormat or ErrorCode.PolicyViolation or ErrorCode.TopicDeletionDisabled
            or ErrorCode.MsgSizeTooLarge or ErrorCode.RecordListTooLarge or ErrorCode.InvalidSessionTimeout
            or ErrorCode.TopicAuthorizationFailed or ErrorCode.GroupAuthorizationFailed or ErrorCode.ClusterAuthorizationFailed
            or ErrorCode.TransactionalIdAuthorizationFailed or ErrorCode.GroupMaxSizeReached => WorkOutcome.Refused,
        _ => WorkOutcome.Failed,
    };
}
