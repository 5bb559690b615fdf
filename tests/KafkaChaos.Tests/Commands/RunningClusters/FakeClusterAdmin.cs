using System.Collections.Concurrent;
using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Model;
using KafkaChaos.Tool;

namespace KafkaChaos.Tests.Commands;

/// <summary>A cluster that lists the brokers whose ports are open, and keeps its topics in memory.</summary>
internal sealed class FakeClusterAdmin(Topology topology, IReadOnlyDictionary<string, string> endpoints) : IClusterAdmin
{
    public static HealingTimes Times { get; } = new()
    {
        Node = TimeSpan.FromSeconds(30),
        Retry = TimeSpan.Zero,
        Steady = TimeSpan.Zero,
        Topics = TimeSpan.Zero,
        Interval = TimeSpan.FromMilliseconds(10),
    };

    public ConcurrentDictionary<string, ConcurrentQueue<string>> Topics { get; } = new();

    /// <summary>Says whether a broker is listed although its port is closed, as until its session expires.</summary>
    public Func<int, bool> HasSession { get; set; } = _ => false;

    /// <summary>Says whether a broker is missing from the in-sync replicas.</summary>
    public Func<int, bool> IsBehind { get; set; } = _ => false;

    public Func<Task> BeforeAppend { get; set; } = () => Task.CompletedTask;

    public async Task<Metadata?> TryDescribeAsync(string? servers = null)
    {
        List<BrokerMetadata> brokers = [];
        foreach (var broker in topology.Brokers)
        {
            if (HasSession(broker.Id) || await Port.RefusalAsync(endpoints[broker.Name], CancellationToken.None) is null)
            {
                brokers.Add(new(broker.Id, broker.Name, 9092));
            }
        }

        int[] replicas = [.. topology.Brokers.Select(broker => broker.Id)];
        int[] inSync = [.. brokers.Select(broker => broker.BrokerId).Where(id => !IsBehind(id))];
        var partition = new PartitionMetadata(0, inSync.FirstOrDefault(-1), replicas, inSync, ErrorCode.NoError);
        return new(brokers, [.. Topics.Keys.Select(topic => new TopicMetadata(topic, [partition], ErrorCode.NoError))], 0, "");
    }

    public Task<bool> IsZooKeeperReadyAsync(string endpoint) => Task.FromResult(true);

    public Task CreateAsync(TopicSpecification topic) => Task.FromResult(Topics.TryAdd(topic.Name, new()));

    public Task DeleteAsync(IReadOnlyList<string> topics) => Task.FromResult(topics.Count(topic => Topics.TryRemove(topic, out _)));

    public async Task AppendAsync(string topic, string value)
    {
        await BeforeAppend();
        Topics[topic].Enqueue(value);
    }

    public Task<string?> ReadFirstAsync(string topic) => Task.FromResult(Topics[topic].FirstOrDefault());
}
