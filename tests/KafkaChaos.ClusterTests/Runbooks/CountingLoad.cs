using System.Collections.Concurrent;
using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.ClusterTests;

/// <summary>Writes numbers to the partitions of a topic in turn, and remembers those that were acknowledged.</summary>
internal sealed class CountingLoad : IDisposable
{
    public const string Topic = "orders";
    public const int Partitions = 3;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(90);

    private readonly ConcurrentBag<int> _acknowledged = [];
    private readonly IProducer<Null, int> _producer;
    private readonly Timer _timer;
    private readonly string _bootstrap;
    private int _sent;

    public CountingLoad(string bootstrap)
    {
        _bootstrap = bootstrap;
        var config = new ProducerConfig { BootstrapServers = bootstrap, EnableIdempotence = true, ReconnectBackoffMaxMs = 500 };
        _producer = new ProducerBuilder<Null, int>(config).SetLogHandler((_, _) => { }).Build();
        _timer = new(_ => Send(), null, TimeSpan.Zero, TimeSpan.FromMilliseconds(50));
    }

    public int Acknowledged => _acknowledged.Count;

    public Task EveryPartitionIsWrittenAsync()
    {
        var before = Volatile.Read(ref _sent);
        return Wait.UntilAsync("a new record in every partition", Timeout, _ =>
        {
            var written = _acknowledged.Where(number => number > before).DistinctBy(number => number % Partitions).Count();
            return Task.FromResult(new Look(written == Partitions, $"{written} have one"));
        }, CancellationToken.None);
    }

    /// <summary>Ends the load, and reads the topic to its end.</summary>
    public async Task<HashSet<int>> FindLostAsync()
    {
        await _timer.DisposeAsync();
        var missing = _acknowledged.ToHashSet();
        var config =
            new ConsumerConfig { BootstrapServers = _bootstrap, GroupId = "reader", EnableAutoCommit = false, EnablePartitionEof = true };
        using var consumer = new ConsumerBuilder<Null, int>(config).SetLogHandler((_, _) => { }).Build();
        consumer.Assign(Enumerable.Range(0, Partitions).Select(partition => new TopicPartitionOffset(Topic, partition, Offset.Beginning)));
        var ended = new HashSet<Partition>();
        while (ended.Count < Partitions && consumer.Consume(Timeout) is { } record)
        {
            _ = record.IsPartitionEOF ? ended.Add(record.Partition) : missing.Remove(record.Message.Value);
        }

        return missing;
    }

    public void Dispose()
    {
        _timer.DisposeAsync().AsTask().Wait();
        _producer.Dispose();
    }

    private void Send()
    {
        var number = Interlocked.Increment(ref _sent);
        _producer.Produce(new TopicPartition(Topic, number % Partitions), new() { Value = number }, report =>
        {
            if (!report.Error.IsError)
            {
                _acknowledged.Add(number);
            }
        });
    }
}
