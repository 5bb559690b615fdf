using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>What a cluster tells its clients, where nobody may ask those who keep the metadata. It may lag behind, and has no epochs.</summary>
/// <param name="cluster">Whose.</param>
internal sealed class ClientMetadata(ICluster cluster) : IMetadata
{
    /// <summary>In place of an epoch, as Kafka writes one that is not known.</summary>
    public const int NoEpoch = -1;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    // An isolated broker keeps its connection and says nothing: the client must give that up, to ask others.
    private readonly IAdminClient _client = new AdminClientBuilder(new AdminClientConfig { ClientId = "kafkachaos-metadata", SocketTimeoutMs = (int)Patience.TotalMilliseconds, ReconnectBackoffMs = 50, ReconnectBackoffMaxMs = 500 }.To(cluster.Access))
        .SetLogHandler((_, _) => { }).SetErrorHandler((_, _) => { }).Build();

    // A broker may join while the cluster is watched.
    private readonly SortedSet<int> _seenBrokers = [.. cluster.Brokers.Select(node => node.Node.Id)];

    private bool _hasTopics;
    private Task _look = Task.CompletedTask;

    public string Observer => Observers.Clients;

    public string Means => "the cluster's metadata";

    private IReadOnlyList<string> Topics { get; } = [.. cluster.Topology.Topics.Select(topic => topic.Name)];

    public Task<MemberStatus> MemberAsync(INode member, CancellationToken token) => Task.FromResult(new MemberStatus(MemberMode.Silent, null));

    public Task<int?> SyncedFollowersAsync(INode leader, CancellationToken token) => Task.FromResult<int?>(null);

    public async Task<int?> ControllerAsync(CancellationToken token) => (await ClusterAsync()).Controller?.Id;

    public async Task<PartitionStand?> PartitionAsync(string topic, int partition, CancellationToken token) =>
        (await TopicsAsync([topic])).SelectMany(one => one.Partitions).FirstOrDefault(one => one.Partition == partition) is { } found ? StandOf(found) : null;

    public async Task<IReadOnlyDictionary<int, IReadOnlyList<int>>> AssignmentAsync(string topic, CancellationToken token) =>
        (await TopicsAsync([topic])).SelectMany(one => one.Partitions).ToDictionary(one => one.Partition, one => (IReadOnlyList<int>)[.. one.Replicas.Select(node => node.Id)]);

    public async Task<BrokerStand> BrokerAsync(int broker, CancellationToken token) => (await ClusterAsync()).Nodes.Exists(node => node.Id == broker)
        ? new(null, true, "in the cluster's metadata")
        : new(null, false, "not in the cluster's metadata");

    public async Task<bool> LookAsync(Changes changes, CancellationToken token)
    {
        var began = changes.Now;
        try
        {
            // A client's look at a topic that is not there might make it.
            _hasTopics = _hasTopics || (await TopicsAsync(Topics)).Count == Topics.Count;
            if (!_hasTopics || Topics.Count == 0)
            {
                See(changes, began, (await ClusterAsync()).Nodes.Select(node => node.Id));
                return true;
            }

            foreach (var topic in Topics)
            {
                See(changes, began, await LookAsync(topic));
            }

            return true;
        }
        // What nobody told, nobody saw: the cluster's own feed only tells whose connection is closed.
        catch (Exception silent) when (silent is NoQuorumException or KafkaException)
        {
            return false;
        }
    }

    public async ValueTask DisposeAsync()
    {
        // A look that nobody waits for any more still uses the client.
        await _look.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _client.Dispose();
    }

    /// <summary>Asks any broker that answers. What is asked for otherwise waits for the one that the client takes for the controller, which may be away.</summary>
    private Task<Metadata> LookAsync(string topic)
    {
        var look = Task.Factory.StartNew(() => _client.GetMetadata(topic, Patience), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        _look = look;
        return look;
    }

    private void See(Changes changes, TimeSpan began, Metadata told)
    {
        See(changes, began, told.Brokers.Select(broker => broker.BrokerId));
        foreach (var topic in told.Topics.Where(topic => !topic.Error.IsError))
        {
            foreach (var partition in topic.Partitions)
            {
                if (partition.Replicas.Length > 0)
                {
                    changes.SeeReplicas(topic.Topic, partition.PartitionId, partition.Replicas);
                }

                var inSync = partition.InSyncReplicas.Order().ToList();
                changes.See($"{topic.Topic}/{partition.PartitionId}", (partition.Leader, string.Join(',', inSync)), began, since =>
                    new PartitionState(topic.Topic, partition.PartitionId, since, partition.Leader, NoEpoch, inSync, NoEpoch) { At = changes.Now });
            }
        }
    }

    private void See(Changes changes, TimeSpan began, IEnumerable<int> brokers)
    {
        var live = brokers.ToHashSet();
        _seenBrokers.UnionWith(live);
        foreach (var broker in _seenBrokers)
        {
            var isThere = live.Contains(broker);
            changes.See($"broker {broker}", isThere, began, since => new BrokerRegistration(broker, since, isThere, null) { At = changes.Now });
        }
    }

    private static PartitionStand StandOf(TopicPartitionInfo partition) => new(partition.Leader?.Id ?? -1, NoEpoch, [.. partition.ISR.Select(node => node.Id).Order()], NoEpoch);

    private async Task<DescribeClusterResult> ClusterAsync()
    {
        try
        {
            return await _client.DescribeClusterAsync(new DescribeClusterOptions { RequestTimeout = Patience });
        }
        catch (KafkaException silent)
        {
            throw new NoQuorumException($"no broker answered: {silent.Error.Reason}", silent);
        }
    }

    /// <summary>Unlike a client's own look at a topic, this makes none that is not there.</summary>
    private async Task<IReadOnlyList<TopicDescription>> TopicsAsync(IReadOnlyList<string> topics)
    {
        if (topics.Count == 0)
        {
            return [];
        }

        try
        {
            return (await _client.DescribeTopicsAsync(TopicCollection.OfTopicNames(topics), new DescribeTopicsOptions { RequestTimeout = Patience })).TopicDescriptions;
        }
        catch (DescribeTopicsException some)
        {
            return [.. some.Results.TopicDescriptions.Where(topic => !topic.Error.IsError)];
        }
        catch (KafkaException silent)
        {
            throw new NoQuorumException($"no broker answered: {silent.Error.Reason}", silent);
        }
    }
}
