using System.Globalization;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>A partition as a broker's metadata describes it. Its leader is negative if it has none.</summary>
internal sealed record PolledPartition(TopicPartition Key, int Leader, IReadOnlyList<int> Replicas, IReadOnlyList<int> InSync)
{
    public string Topic => Key.Topic;

    public string Name => string.Create(CultureInfo.InvariantCulture, $"{Key.Topic}/{Key.Partition.Value}");
}

/// <summary>An offset that a leader reported, and the timestamp of its record if the request was by time.</summary>
internal sealed record PolledOffset(long Offset, long Timestamp);

/// <summary>Asks a running cluster about the team's own topics. It reads no record, and changes nothing.</summary>
/// <remarks>Brokers die meanwhile, so every answer leaves out what nobody reported in time.</remarks>
/// <param name="access">How clients reach the cluster.</param>
/// <param name="testTopic">The topic of this run.</param>
internal sealed class TopicPoller(ClusterAccess access, string testTopic) : IDisposable
{
    /// <summary>What the names of a run's topics begin with. A team's may begin with it, too.</summary>
    public const string RunTopicPrefix = "kafkachaos-";

    // librdkafka matches the parts of a request with those of its answer in quadratic time.
    private const int BatchSize = 500;

    private const int PartitionsPerSecond = 10_000;

    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(0.5);

    private static readonly TimeSpan MinTimeout = TimeSpan.FromSeconds(2);

    // The first answer needs a login, and may be large.
    private static readonly TimeSpan FirstTimeout = TimeSpan.FromSeconds(15);

    private readonly IAdminClient _client = new AdminClientBuilder(new AdminClientConfig
    {
        ClientId = "kafkachaos-topics",

        // An isolated broker keeps its connection open, which the client must give up to ask another.
        SocketTimeoutMs = 5000,
        ReconnectBackoffMaxMs = 500,
    }.To(access)).SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();

    private int? _partitions;

    /// <summary>The pause between two polls. It grows with the cluster, so that its brokers don't feel them.</summary>
    public TimeSpan Interval =>
        TimeSpan.FromSeconds(Math.Max(MinInterval.TotalSeconds, (_partitions ?? 0.0) / PartitionsPerSecond));

    private TimeSpan Timeout => _partitions is null ? FirstTimeout : MinTimeout + Interval;

    /// <summary>Whether it is the name of the claim, or of a topic that ends with a run's id.</summary>
    public static bool IsNamedLikeARunTopic(string topic) =>
        topic.StartsWith(RunTopicPrefix, StringComparison.Ordinal)
        && topic[RunTopicPrefix.Length..] is var rest
        && (rest == "claim" || (rest.Length == 8 && rest.All(char.IsAsciiHexDigitLower)));

    /// <returns>Null if no broker with metadata answered.</returns>
    public async Task<IReadOnlyList<PolledPartition>?> GetPartitionsAsync()
    {
        var metadata = await Task.Factory.StartNew(
            TryGetMetadata, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        // A broker that has just started knows no topic yet, which must not look as if all were deleted.
        if (metadata?.Topics.Exists(topic => topic.Topic == testTopic) != true)
        {
            return null;
        }

        _partitions = metadata.Topics.Sum(topic => topic.Partitions.Count);
        return
        [
            .. from topic in metadata.Topics
               where !IsNamedLikeARunTopic(topic.Topic)
               from partition in topic.Partitions
               let key = new TopicPartition(topic.Topic, partition.PartitionId)
               select new PolledPartition(key, partition.Leader, partition.Replicas, partition.InSyncReplicas),
        ];
    }

    /// <returns>The ID of each topic. It is empty before Kafka 2.8.</returns>
    public Task<Dictionary<string, string>> GetIdsAsync(IEnumerable<string> topics) =>
        MergeAsync(topics.Chunk(BatchSize), DescribeAsync);

    /// <returns>The <c>min.insync.replicas</c> of each topic; null if the user may not read it.</returns>
    public Task<Dictionary<string, int?>> GetMinInSyncAsync(IEnumerable<string> topics) =>
        MergeAsync(topics.Chunk(BatchSize), DescribeConfigsAsync);

    /// <summary>Asks each leader separately, so that an unresponsive one costs no other answer.</summary>
    public Task<Dictionary<TopicPartition, PolledOffset>> GetOffsetsAsync(IEnumerable<PolledPartition> partitions, OffsetSpec spec)
    {
        var batches = partitions.Where(partition => partition.Leader >= 0)
            .GroupBy(partition => partition.Leader, partition => partition.Key)
            .SelectMany(led => led.Chunk(BatchSize));
        return MergeAsync(batches, batch => ListOffsetsAsync(batch, spec));
    }

    public void Dispose() => _client.Dispose();

    private static async Task<Dictionary<TKey, TValue>> MergeAsync<TKey, TValue>(
        IEnumerable<TKey[]> batches, Func<TKey[], Task<IEnumerable<(TKey Key, TValue Value)>>> request)
        where TKey : notnull
    {
        var answers = await Task.WhenAll(batches.Select(TryAsync));
        return answers.SelectMany(answer => answer).ToDictionary();

        async Task<IEnumerable<(TKey, TValue)>> TryAsync(TKey[] batch)
        {
            try
            {
                return await request(batch);
            }
            catch (KafkaException)
            {
                return [];
            }
        }
    }

    private Metadata? TryGetMetadata()
    {
        try
        {
            return _client.GetMetadata(Timeout);
        }
        catch (KafkaException)
        {
            return null;
        }
    }

    private async Task<IEnumerable<(string, string)>> DescribeAsync(string[] topics)
    {
        try
        {
            var names = TopicCollection.OfTopicNames(topics);
            var result = await _client.DescribeTopicsAsync(names, new() { RequestTimeout = Timeout });
            return Identify(result.TopicDescriptions);
        }
        catch (DescribeTopicsException partial)
        {
            return Identify(partial.Results.TopicDescriptions);
        }

        static IEnumerable<(string, string)> Identify(IEnumerable<TopicDescription> descriptions) =>
            from topic in descriptions
            where !topic.Error.IsError
            let id = topic.TopicId
            let hasId = id is not null && (id.MostSignificantBits.Value != 0 || id.LeastSignificantBits.Value != 0)
            select (topic.Name, hasId ? id.ToString() : "");
    }

    private async Task<IEnumerable<(string, int?)>> DescribeConfigsAsync(string[] topics)
    {
        try
        {
            var resources = topics.Select(topic => new ConfigResource { Type = ResourceType.Topic, Name = topic });
            var results = await _client.DescribeConfigsAsync(resources, new() { RequestTimeout = Timeout });
            return results.Select(result => (result.ConfigResource.Name, MinInSync(result.Entries)));
        }
        catch (DescribeConfigsException partial)
        {
            return partial.Results
                .Where(result => result.Error.Code is ErrorCode.NoError or ErrorCode.TopicAuthorizationFailed)
                .Select(result => (result.ConfigResource.Name, MinInSync(result.Entries)));
        }

        static int? MinInSync(Dictionary<string, ConfigEntryResult>? entries) =>
            int.TryParse(entries?.GetValueOrDefault("min.insync.replicas")?.Value, CultureInfo.InvariantCulture, out var minimum)
                ? minimum
                : null;
    }

    private async Task<IEnumerable<(TopicPartition, PolledOffset)>> ListOffsetsAsync(TopicPartition[] partitions, OffsetSpec spec)
    {
        List<ListOffsetsResultInfo> answers;
        try
        {
            var specs = partitions.Select(key => new TopicPartitionOffsetSpec { TopicPartition = key, OffsetSpec = spec });

            // An open transaction holds back the end of the committed records.
            var options = new ListOffsetsOptions { IsolationLevel = IsolationLevel.ReadUncommitted, RequestTimeout = Timeout };
            answers = (await _client.ListOffsetsAsync(specs, options)).ResultInfos;
        }
        catch (ListOffsetsException partial)
        {
            answers = partial.Result.ResultInfos;
        }

        return from answer in answers
               let place = answer.TopicPartitionOffsetError
               where !place.Error.IsError && place.Offset != Offset.Unset
               select (place.TopicPartition, new PolledOffset(place.Offset.Value, answer.Timestamp));
    }
}
