using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>Where the logs of all partitions begin and end, records of open transactions included.</summary>
/// <remarks>Who asks for committed records only would be told the end of those.</remarks>
internal sealed class LogEnds(ClusterAccess access, IReadOnlyList<TopicPartition> partitions) : IDisposable
{
    private static readonly TimeSpan Backoff = TimeSpan.FromMilliseconds(100);

    private static readonly ErrorCode[] OfMovingLeader =
        [ErrorCode.NotLeaderForPartition, ErrorCode.OffsetNotAvailable, ErrorCode.FencedLeaderEpoch, ErrorCode.UnknownLeaderEpoch];

    private readonly IAdminClient _client = new AdminClientBuilder(ClientSettings.Bounded(new AdminClientConfig(), access, "kafkachaos-log-ends"))
        .SetLogHandler((_, _) => { })
        .Build();

    private readonly Lock _lock = new();
    private Task _refresh = Task.CompletedTask;

    public LogEnds(ClusterAccess access, Topology topology)
        : this(access, [.. PartitionsOf.Topics(topology.Topics)])
    {
    }

    /// <summary>How long a leader is waited for.</summary>
    public static TimeSpan RequestTimeout { get; } = TimeSpan.FromSeconds(10);

    /// <summary>The offsets of the first records, of every partition whose leader answers within <paramref name="patience"/>.</summary>
    public Task<Dictionary<TopicPartition, long>> BeginningsAsync(TimeSpan patience, CancellationToken token) => AskAsync(OffsetSpec.Earliest(), patience, token);

    /// <summary>The offsets behind the last records, of every partition whose leader answers within <paramref name="patience"/>.</summary>
    public Task<Dictionary<TopicPartition, long>> EndsAsync(TimeSpan patience, CancellationToken token) => AskAsync(OffsetSpec.Latest(), patience, token);

    public void Dispose()
    {
        // A canceled caller comes here while a refresh may be inside the native client.
        lock (_lock)
        {
            _refresh.Wait();
            _client.Dispose();
        }
    }

    // All at once, each in a request of its own: one that is silent delays no other.
    private async Task<Dictionary<TopicPartition, long>> AskAsync(OffsetSpec what, TimeSpan patience, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        if (patience <= TimeSpan.Zero)
        {
            return [];
        }

        var answers = await Task.WhenAll(partitions.Select(partition => AskAsync(partition, what, patience, token))).WaitAsync(token);
        return answers.Where(answer => answer.Offset is not null).ToDictionary(answer => answer.Partition, answer => answer.Offset!.Value);
    }

    // Kafka may move a leader back at any time. The old one then refuses, and so does the new one until its followers fetch.
    private async Task<(TopicPartition Partition, long? Offset)> AskAsync(
        TopicPartition partition, OffsetSpec what, TimeSpan patience, CancellationToken token)
    {
        var (began, timeout) = (Stopwatch.GetTimestamp(), patience < RequestTimeout ? patience : RequestTimeout);
        var answer = await AskOnceAsync(partition, what, timeout);
        while (answer.IsMoving && timeout - Stopwatch.GetElapsedTime(began) - Backoff is { Ticks: > 0 } left)
        {
            await Task.Delay(Backoff, token);
            answer = await AskOnceAsync(partition, what, left);
        }

        return (partition, answer.Offset);
    }

    private async Task<(long? Offset, bool IsMoving)> AskOnceAsync(TopicPartition partition, OffsetSpec what, TimeSpan timeout)
    {
        try
        {
            var answer = await _client.ListOffsetsAsync(
                [new TopicPartitionOffsetSpec { TopicPartition = partition, OffsetSpec = what }],
                new ListOffsetsOptions { IsolationLevel = IsolationLevel.ReadUncommitted, RequestTimeout = timeout });
            var offset = ListedOffset.Of(answer.ResultInfos[0].TopicPartitionOffsetError);
            return (offset, IsMoving: offset is null);
        }
        catch (KafkaException refused)
        {
            var answers = (refused as ListOffsetsException)?.Result.ResultInfos ?? [];
            var errors = answers.Select(answer => answer.TopicPartitionOffsetError.Error.Code).Append(refused.Error.Code);
            await (errors.Contains(ErrorCode.FencedLeaderEpoch) ? RefreshLeadersAsync(timeout) : Task.CompletedTask);
            return (null, errors.Any(OfMovingLeader.Contains));
        }
    }

    // librdkafka keeps a leader epoch that was fenced until its cache expires. One request serves all partitions.
    private Task RefreshLeadersAsync(TimeSpan timeout)
    {
        lock (_lock)
        {
            return _refresh = _refresh.IsCompleted ? OwnThread.RunAsync(() => RefreshLeaders(timeout)) : _refresh;
        }
    }

    private void RefreshLeaders(TimeSpan timeout)
    {
        try
        {
            _client.GetMetadata(timeout);
        }
        catch (KafkaException)
        {
            // The next request is fenced again, and its partition stays without an answer.
        }
    }
}
