using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>Polls the controller, the brokers, the replicas and the partitions, and records what has changed.</summary>
internal sealed class ZnodePoll(ZnodeReader reader, IReadOnlyList<string> internalTopics)
{
    // A server stops reading from all its clients when 1,000 requests wait.
    private const int MaxInFlight = 500;

    private readonly Dictionary<string, Znode?> _assignments = [];
    private readonly Dictionary<(string Topic, int Partition), PolledPartition> _partitions = [];

    // Only their assignments tell which partitions Kafka's internal topics have.
    private readonly Dictionary<(string Topic, int Partition), PolledPartition> _internal = [];

    /// <exception cref="NoQuorumException">ZooKeeper did not answer.</exception>
    public async Task RunAsync(IReadOnlyList<int> brokers, IReadOnlyList<TopicLayout> topics, Changes changes)
    {
        var began = changes.Now;
        var partitions = topics.SelectMany(PartitionsOf).ToList();

        // In this order, no controller is seen with the epoch of the one before.
        var first = await reader.BeginPollAsync(
            [KafkaZnodes.Controller, KafkaZnodes.ControllerEpoch, .. brokers.Select(KafkaZnodes.RegistrationPath)],
            others: topics.Count + partitions.Count + internalTopics.Count + _internal.Count);
        SeeController(changes, KafkaZnodes.ParseController(first[0]), KafkaZnodes.ParseEpoch(first[1]), began);
        foreach (var (broker, registration) in brokers.Zip(first.Skip(2)))
        {
            SeeBroker(changes, broker, registration?.CreatedBy, began);
        }

        var names = topics.Select(topic => topic.Name).Concat(internalTopics);
        await ReadAsync(names, KafkaZnodes.TopicPath, (topic, znode) => SeeReplicas(changes, topic, znode));
        partitions.AddRange(_internal.Values);
        await ReadAsync(partitions, partition => partition.Path, (partition, znode) => partition.See(changes, znode, began));
    }

    private static void SeeController(Changes changes, int? broker, int epoch, TimeSpan began) =>
        changes.See("controller", (broker, epoch), began, since => new ControllerSeen(since, broker, epoch) { At = changes.Now });

    private static void SeeBroker(Changes changes, int broker, long? epoch, TimeSpan began) => changes.See(
        $"broker {broker}",
        epoch,
        began,
        since => new BrokerRegistration(broker, since, epoch is not null, epoch) { At = changes.Now });

    private void SeeReplicas(Changes changes, string topic, Znode? znode)
    {
        if (ReferenceEquals(znode, _assignments.GetValueOrDefault(topic)))
        {
            return;
        }

        _assignments[topic] = znode;
        foreach (var (partition, replicas) in KafkaZnodes.ParseAssignment(znode).OrderBy(row => row.Key))
        {
            changes.SeeReplicas(topic, partition, replicas);
            if (internalTopics.Contains(topic))
            {
                _internal.TryAdd((topic, partition), new(topic, partition));
            }
        }
    }

    private async Task ReadAsync<T>(IEnumerable<T> subjects, Converter<T, string> pathOf, Action<T, Znode?> see)
    {
        foreach (var batch in subjects.Chunk(MaxInFlight))
        {
            foreach (var (subject, znode) in batch.Zip(await reader.ContinuePollAsync(Array.ConvertAll(batch, pathOf))))
            {
                see(subject, znode);
            }
        }
    }

    private IEnumerable<PolledPartition> PartitionsOf(TopicLayout topic) => Enumerable.Range(0, topic.Partitions).Select(number =>
        _partitions.GetValueOrDefault((topic.Name, number)) ?? (_partitions[(topic.Name, number)] = new(topic.Name, number)));

    /// <summary>Keeps what it parsed, because thousands of unchanged partitions come by ten times a second.</summary>
    private sealed class PolledPartition(string topic, int partition)
    {
        private readonly string _name = $"{topic}/{partition}";

        private Znode? _znode;
        private PartitionStand _state = null!;
        private object? _comparable;

        public string Path { get; } = KafkaZnodes.StatePath(topic, partition);

        public void See(Changes changes, Znode? znode, TimeSpan began)
        {
            if (znode is null)
            {
                changes.Miss(_name, began, () => new ReplicaAssignment(topic, partition, []) { At = changes.Now });
                return;
            }

            if (!ReferenceEquals(znode, _znode))
            {
                (_znode, _state) = (znode, KafkaZnodes.ParsePartition(znode)!);
                _comparable = (_state.Leader, _state.LeaderEpoch, string.Join(',', _state.InSync), _state.ControllerEpoch);
            }

            changes.See(_name, _comparable, began, since =>
                new PartitionState(topic, partition, since, _state.Leader, _state.LeaderEpoch, _state.InSync, _state.ControllerEpoch)
                {
                    At = changes.Now,
                });
        }
    }
}
