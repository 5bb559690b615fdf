using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Survey;

/// <summary>The states of a migration in which Kafka can't do all of a round. <c>AdminWork.java</c> has their names.</summary>
internal enum WorkMigration
{
    None,

    /// <summary>Some brokers are set up for it, and forward changes to a controller that may not be.</summary>
    Beginning,

    /// <summary>KRaft's controller also writes to ZooKeeper.</summary>
    DualWrite,
}

/// <summary>What both clients need for one round on Kafka.</summary>
/// <param name="Number">From 1. Groups commit it as their offset.</param>
/// <param name="Access">Names only the brokers that run.</param>
/// <param name="Running">The brokers that run, by the time of their start.</param>
/// <param name="Admin">The round's own.</param>
/// <param name="Timeout">For each request.</param>
internal sealed record KafkaRound(
    int Number, ClusterAccess Access, IReadOnlyList<INode> Running, IAdminClient Admin, TimeSpan Timeout)
{
    /// <summary>It lasts for the run, because Kafka deletes a group's offsets with their topic.</summary>
    public const string LastingTopic = "kafkachaos-work";

    public const int LastingPartitions = 2;

    /// <summary>Of each new topic. No default of the brokers may remove a record, or give it another time.</summary>
    public static IReadOnlyDictionary<string, string> TopicSettings { get; } = new Dictionary<string, string>
    {
        ["cleanup.policy"] = "delete",
        ["retention.ms"] = "-1",
        ["retention.bytes"] = "-1",
        ["min.insync.replicas"] = "1",
        ["message.timestamp.type"] = "CreateTime",
    };

    public static TimeSpan TransactionTimeout { get; } = TimeSpan.FromSeconds(30);

    /// <summary>The codecs that the images of all brokers have, and large records if they fit into a request.</summary>
    public IReadOnlyList<string> KindsOfRecords { get; init; } = [];

    public required int SessionMilliseconds { get; init; }

    public required GroupOffsets Offsets { get; init; }

    public WorkMigration Migration { get; init; }

    /// <summary>Those that get replicas: the one that was started first, the last, and one more.</summary>
    public List<INode> Brokers => [.. new[] { Running[0], Running[^1] }.Union(Running).Take(3)];

    /// <summary>While releases are mixed, these are an old and a new broker. Both lead, and both coordinate.</summary>
    public List<INode> Leaders => [.. Brokers.Take(2)];

    /// <summary>It is new in each round, and each of the leaders has one partition.</summary>
    public string Topic => FormattableString.Invariant($"{LastingTopic}-librdkafka-{Number}");

    public List<TopicPartition> Partitions => [.. Leaders.Select((_, index) => new TopicPartition(Topic, index))];

    private int Milliseconds => (int)Timeout.TotalMilliseconds;

    public IProducer<string, string?> Producer(ProducerConfig config)
    {
        (config.Acks, config.MaxInFlight) = (Confluent.Kafka.Acks.All, 1);
        config.TransactionTimeoutMs = config.TransactionalId is null ? null : (int)TransactionTimeout.TotalMilliseconds;
        config.MessageTimeoutMs = config.TransactionTimeoutMs ?? Milliseconds;
        return new ProducerBuilder<string, string?>(config.To(Access)).SetLogHandler((_, _) => { }).Build();
    }

    public IConsumer<string, string?> Consumer(string group, IsolationLevel isolation = IsolationLevel.ReadUncommitted)
    {
        var config = new ConsumerConfig
        {
            GroupId = group,
            IsolationLevel = isolation,
            EnableAutoCommit = false,
            EnablePartitionEof = true,
            AutoOffsetReset = AutoOffsetReset.Earliest,
            FetchWaitMaxMs = 50,
            HeartbeatIntervalMs = 100,
            SessionTimeoutMs = SessionMilliseconds,
            SocketTimeoutMs = Milliseconds,
        };
        return new ConsumerBuilder<string, string?>(config.To(Access)).SetLogHandler((_, _) => { }).Build();
    }

    /// <summary>Writes the records of each partition as one batch, and waits for the acknowledgements.</summary>
    /// <exception cref="KafkaException">A record was refused.</exception>
    public void Write(
        IProducer<string, string?> producer, IReadOnlyList<Message<string, string?>> records, CancellationToken token)
    {
        List<Task> sent =
            [.. from partition in Partitions from record in records select producer.ProduceAsync(partition, record, token)];
        producer.Flush(token);
        Task.WhenAll(sent).GetAwaiter().GetResult();
    }

    /// <summary>Reads from the beginning, until each partition has had its last record.</summary>
    /// <returns>What each partition has.</returns>
    /// <exception cref="TimeoutException">One never had it.</exception>
    public List<List<Message<string, string?>>> Read(
        IsolationLevel isolation, Func<ConsumeResult<string, string?>, bool> isLast, CancellationToken token)
    {
        using var reader = Consumer($"{LastingTopic}-reader", isolation);
        reader.Assign(Partitions.Select(partition => new TopicPartitionOffset(partition, Offset.Beginning)));
        var unread = Partitions.ToHashSet();
        var records = Partitions.ConvertAll(_ => new List<Message<string, string?>>());
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(token);
        limit.CancelAfter(Timeout);
        while (unread.Count > 0)
        {
            token.ThrowIfCancellationRequested();
            if (limit.IsCancellationRequested)
            {
                throw new TimeoutException($"only {records.Sum(partition => partition.Count)} records arrived");
            }

            if (reader.Consume(TimeSpan.FromMilliseconds(100)) is { } read)
            {
                records[read.Partition].AddRange(read.IsPartitionEOF ? [] : [read.Message]);
                unread.RemoveWhere(partition => partition == read.TopicPartition && isLast(read));
            }
        }

        return records;
    }

    /// <summary>The offsets of a group in the lasting topic, compared with what it has committed.</summary>
    public string DescribeOffsets(string group, int committed, int partitions)
    {
        var asked = Enumerable.Range(0, partitions).Select(partition => new TopicPartition(LastingTopic, partition));
        var options = new ListConsumerGroupOffsetsOptions { RequestTimeout = Timeout, RequireStableOffsets = true };
        var found = Offsets.ReadAsync(group, asked, options).GetAwaiter().GetResult();
        return WorkPart.OfAll(found.Select(offset =>
            offset == committed ? "as committed" : offset is null ? "no offset" : $"offset {offset}"));
    }

    /// <summary>As a broker knows them now. A request for one topic could create it.</summary>
    public List<PartitionMetadata> Describe(string topic) =>
        Admin.GetMetadata(Timeout).Topics.Find(other => other.Topic == topic)?.Partitions ?? [];

    /// <summary>Creates a topic, and waits until each broker knows it.</summary>
    public void Create(WorkPart part, TopicSpecification topic)
    {
        topic.Configs = new(TopicSettings);
        Admin.CreateTopicsAsync([topic], new() { RequestTimeout = Timeout, OperationTimeout = Timeout }).GetAwaiter().GetResult();
        foreach (var broker in Brokers)
        {
            part.Until("known", () => Knows(broker, topic.Name) ? "known" : $"unknown to {broker.Name}");
        }

        part.Until("led", () => WorkPart.OfAll(Describe(topic.Name).Select(partition => partition.Leader >= 0 ? "led" : "no leader")));
    }

    private bool Knows(INode broker, string topic)
    {
        try
        {
            EffectiveSettings.DescribeAsync(Admin, broker.Node, topic).GetAwaiter().GetResult();
            return true;
        }
        catch (DescribeConfigsException unknown) when (unknown.Results[^1].Error.Code == ErrorCode.UnknownTopicOrPart)
        {
            return false;
        }
    }
}
