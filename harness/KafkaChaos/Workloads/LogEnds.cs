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

    public void Dispose() => _client.Dispose();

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
            return (null, errors.Any(OfMovingLeader.Contains));
        }
    }
}
