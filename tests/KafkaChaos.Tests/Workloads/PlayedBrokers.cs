using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using Confluent.Kafka;
using KafkaChaos.Histories;

namespace KafkaChaos.Tests.Workloads;

/// <summary>A broker that the client's own library plays, in this process.</summary>
internal sealed class PlayedBrokers : IDisposable
{
    private readonly IProducer<Null, byte[]> _producer;

    public PlayedBrokers()
    {
        var config = new ProducerConfig { LingerMs = 0 };
        config.Set("test.mock.num.brokers", "1");
        _producer = new ProducerBuilder<Null, byte[]>(config).SetLogHandler((_, _) => { }).Build();
        using var admin = new DependentAdminClientBuilder(_producer.Handle).Build();
        Bootstrap = string.Join(",", admin.GetMetadata(TimeSpan.FromSeconds(5)).Brokers.Select(broker => string.Create(CultureInfo.InvariantCulture, $"{broker.Host}:{broker.Port}")));
    }

    private delegate nint GetCluster(nint client);

    private delegate int SetLeader(nint cluster, string topic, int partition, int broker);

    public string Bootstrap { get; }

    /// <summary>Elects the broker anew, which raises the partition's leader epoch.</summary>
    /// <remarks>Confluent.Kafka has no call for this, so it goes to the copy of librdkafka that it has loaded.</remarks>
    public void Elect(string topic, int partition)
    {
        const int OnlyBroker = 1;
        using var process = Process.GetCurrentProcess();
        var module = process.Modules.Cast<ProcessModule>()
            .First(loaded => loaded.ModuleName.Contains("librdkafka", StringComparison.Ordinal));
        var library = NativeLibrary.Load(module.FileName);
        var property = typeof(Handle).GetProperty("LibrdkafkaHandle", BindingFlags.Instance | BindingFlags.NonPublic)!;
        var client = (SafeHandle)property.GetValue(_producer.Handle)!;
        var cluster = Export<GetCluster>("rd_kafka_handle_mock_cluster")(client.DangerousGetHandle());
        Export<SetLeader>("rd_kafka_mock_partition_set_leader")(cluster, topic, partition, OnlyBroker);

        T Export<T>(string name) => Marshal.GetDelegateForFunctionPointer<T>(NativeLibrary.GetExport(library, name));
    }

    public Task WriteAsync(string topic, int partition, long sequence) =>
        _producer.ProduceAsync(new TopicPartition(topic, partition), new() { Value = RecordValue.Write("p", sequence, 100) });

    public void Dispose() => _producer.Dispose();
}
