using System.Diagnostics;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>Asks a running cluster by Kafka's clients. Each request has a new one, which knows no broken connection.</summary>
/// <param name="login">How clients reach the cluster.</param>
/// <param name="brokers">More addresses than those of the bootstrap, which may all be broken.</param>
internal sealed class ClusterAdmin(ClusterAccess login, IEnumerable<string> brokers) : IClusterAdmin
{
    private const string ClientId = "kafkachaos-admin";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    // A paused broker accepts connections and says nothing. The client must give it up in time to ask another.
    private static readonly TimeSpan SilenceTimeout = TimeSpan.FromSeconds(3);

    private readonly ClusterAccess _access = login with
    {
        Bootstrap = string.Join(',', login.Bootstrap.Split(',').Union(brokers)),
    };

    public Task<Metadata?> TryDescribeAsync(string? servers = null) => OnOwnThreadAsync(() =>
    {
        using var client = Admin(_access with { Bootstrap = servers ?? _access.Bootstrap });
        try
        {
            return client.GetMetadata(Timeout);
        }
        catch (KafkaException)
        {
            return null;
        }
    });

    public async Task<bool> IsZooKeeperReadyAsync(string endpoint) =>
        (await MemberStatus.AskAsync(endpoint, CancellationToken.None)).Mode is not (MemberMode.Silent or MemberMode.NotServing);

    public async Task CreateAsync(TopicSpecification topic)
    {
        using var client = Admin(_access);
        try
        {
            await client.CreateTopicsAsync([topic], new() { RequestTimeout = Timeout, OperationTimeout = Timeout });
        }
        catch (CreateTopicsException refused) when (refused.Results[0].Error.Code == ErrorCode.TopicAlreadyExists)
        {
        }
    }

    public async Task DeleteAsync(IReadOnlyList<string> topics)
    {
        using var client = Admin(_access);
        try
        {
            await client.DeleteTopicsAsync(topics, new() { RequestTimeout = Timeout, OperationTimeout = Timeout });
        }
        catch (DeleteTopicsException refused) when (refused.Results.TrueForAll(topic =>
            topic.Error.Code is ErrorCode.NoError or ErrorCode.UnknownTopicOrPart))
        {
        }
    }

    public async Task AppendAsync(string topic, string value)
    {
        var config = new ProducerConfig
        {
            Acks = Confluent.Kafka.Acks.All,
            LingerMs = 0,
            MessageTimeoutMs = (int)Timeout.TotalMilliseconds,
        };
        using var producer = new ProducerBuilder<string, string>(Complete(config, _access))
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();
        await producer.ProduceAsync(new TopicPartition(topic, 0), new() { Key = topic, Value = value });
    }

    public Task<string?> ReadFirstAsync(string topic) => OnOwnThreadAsync(() =>
    {
        var config = new ConsumerConfig
        {
            GroupId = ClientId,
            EnableAutoCommit = false,
            EnablePartitionEof = true,
            FetchWaitMaxMs = 10,
        };
        using var consumer = new ConsumerBuilder<Ignore, string>(Complete(config, _access))
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();
        consumer.Assign(new TopicPartitionOffset(topic, 0, Offset.Beginning));
        var clock = Stopwatch.StartNew();
        while (clock.Elapsed < Timeout)
        {
            if (consumer.ConsumeAssigned(TimeSpan.FromSeconds(1)) is { } first)
            {
                return first.IsPartitionEOF ? null : first.Message.Value ?? "";
            }
        }

        throw new KafkaException(ErrorCode.Local_TimedOut);
    });

    private static T Complete<T>(T config, ClusterAccess access)
        where T : ClientConfig
    {
        config.ClientId = ClientId;
        config.ApiVersionRequestTimeoutMs = (int)SilenceTimeout.TotalMilliseconds;
        config.SocketConnectionSetupTimeoutMs = (int)(2 * SilenceTimeout).TotalMilliseconds;
        return config.To(access);
    }

    private static IAdminClient Admin(ClusterAccess access) => new AdminClientBuilder(Complete(new AdminClientConfig(), access))
        .SetLogHandler((_, _) => { })
        .SetErrorHandler((_, _) => { })
        .Build();

    private static Task<T> OnOwnThreadAsync<T>(Func<T> blocking) =>
        Task.Factory.StartNew(blocking, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
