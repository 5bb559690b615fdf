namespace KafkaChaos.Model;

/// <summary>The settings that a scenario may give to the clients of Java and KafkaJS.</summary>
internal static class ClientSettingNames
{
    // Addresses, logins, classes of the application and what KafkaChaos owns are not among these.
    private const string JavaCommon = """
        client.rack connections.max.idle.ms enable.metrics.push metadata.max.age.ms metadata.recovery.strategy
        metadata.recovery.rebootstrap.trigger.ms receive.buffer.bytes reconnect.backoff.max.ms reconnect.backoff.ms
        request.timeout.ms retry.backoff.max.ms retry.backoff.ms send.buffer.bytes socket.connection.setup.timeout.max.ms
        socket.connection.setup.timeout.ms client.dns.lookup
        """;

    private const string JavaProducer = """
        batch.size buffer.memory compression.type compression.gzip.level compression.lz4.level compression.zstd.level
        delivery.timeout.ms linger.ms max.block.ms max.in.flight.requests.per.connection max.request.size
        metadata.max.idle.ms partitioner.adaptive.partitioning.enable partitioner.availability.timeout.ms retries
        transaction.timeout.ms
        """;

    private const string JavaConsumer = """
        allow.auto.create.topics auto.commit.interval.ms check.crcs default.api.timeout.ms fetch.max.bytes fetch.max.wait.ms
        fetch.min.bytes group.protocol group.remote.assignor heartbeat.interval.ms max.partition.fetch.bytes
        max.poll.interval.ms max.poll.records partition.assignment.strategy session.timeout.ms
        """;

    private const string KafkaJsCommon = """
        authenticationTimeout connectionTimeout enforceRequestTimeout requestTimeout metadataMaxAge maxInFlightRequests
        allowAutoTopicCreation retry.maxRetryTime retry.initialRetryTime retry.factor retry.multiplier retry.retries
        """;

    private const string KafkaJsConsumer =
        "sessionTimeout rebalanceTimeout heartbeatInterval maxBytesPerPartition minBytes maxBytes maxWaitTimeInMs rackId";

    /// <summary>Those, librdkafka's, and the one that KafkaChaos gives to Confluent.Kafka.</summary>
    public static HashSet<string> All => field ??=
    [
        .. OfBoth(ClientLibrary.Java), .. OfBoth(ClientLibrary.KafkaJs), .. SettingTable.Librdkafka.Names,
        "dotnet.producer.delivery.report.fields",
    ];

    public static IEnumerable<string> OfBoth(ClientLibrary library) => Of(library, true).Union(Of(library, false));

    public static string[] Of(ClientLibrary library, bool isProducer)
    {
        var names = library == ClientLibrary.Java
            ? $"{JavaCommon} {(isProducer ? JavaProducer : JavaConsumer)}"
            : $"{KafkaJsCommon} {(isProducer ? "timeout" : KafkaJsConsumer)}";
        return names.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
    }
}
