using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Extensions.Services;

/// <summary>Finds and changes the leaders and replicas of a service's partitions, while the cluster is healthy.</summary>
internal sealed class PartitionLeaders(ICluster cluster) : IDisposable
{
    // Confluent.Kafka lacks this request. Kafka has it from 2.4 on.
    private const short AlterPartitionReassignments = 45;

    private readonly IAdminClient _admin =
        new AdminClientBuilder(new AdminClientConfig().To(cluster.Access)).SetLogHandler((_, _) => { }).Build();

    /// <summary>Of every topic, also of those that the service has created.</summary>
    public Dictionary<ServicePartition, PartitionBrokers> Read() => (
        from topic in _admin.GetMetadata(SetupRequest.Patience).Topics
        from partition in topic.Partitions
        let brokers = new PartitionBrokers(partition.Leader, partition.Replicas)
        select (new ServicePartition(topic.Topic, partition.PartitionId), brokers)).ToDictionary();

    /// <summary>Makes another replica the leader, and leaves the assignment as it was.</summary>
    /// <returns>False if the cluster refuses the request.</returns>
    /// <exception cref="WaitException">The election failed.</exception>
    public async Task<bool> MoveAsync(ServicePartition partition, int leader, CancellationToken cancellationToken)
    {
        var replicas = Read()[partition].Replicas;
        if (!await ReorderAsync(partition, [leader, .. replicas.Except([leader])], cancellationToken))
        {
            return false;
        }

        await Wait.UntilAsync($"another leader of {partition}", SetupRequest.Patience, ElectAsync, cancellationToken);
        return await ReorderAsync(partition, replicas, cancellationToken);

        // Until the controller has the new order, it answers that no election is needed.
        async Task<Look> ElectAsync(CancellationToken cancelled)
        {
            Task electing = _admin.ElectLeadersAsync(ElectionType.Preferred, [new(partition.Topic, partition.Partition)]);
            await electing.WaitAsync(cancelled).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var now = Read()[partition].Leader;
            return new(now == leader, electing.Exception?.GetBaseException().Message ?? $"broker {now} leads it");
        }
    }

    /// <summary>Gives the topics that others have created as many replicas as the topology's have.</summary>
    /// <remarks>A job that is written for one broker asks for one replica. A fault would stop or lose that one.</remarks>
    /// <exception cref="WaitException">The cluster didn't add them.</exception>
    public async Task ReplicateAsync(CancellationToken cancellationToken)
    {
        var topics = cluster.Topology.Topics;
        var wanted = topics.Select(topic => topic.Replication).DefaultIfEmpty().Max();
        var zones = cluster.Brokers.ToDictionary(broker => broker.Node.Id, broker => broker.Node.Zone);
        var asked = new HashSet<ServicePartition>();
        await Wait.UntilAsync("other topics to have all their replicas", SetupRequest.Patience, LookAsync, cancellationToken);

        async Task<Look> LookAsync(CancellationToken cancelled)
        {
            var lacking = (
                from topic in _admin.GetMetadata(SetupRequest.Patience).Topics
                where IsOfOthers(topic.Topic)
                from partition in topic.Partitions
                where partition.InSyncReplicas.Length < wanted
                select (Name: new ServicePartition(topic.Topic, partition.PartitionId), partition.Replicas)).ToList();
            foreach (var (name, replicas) in lacking.Where(partition => partition.Replicas.Length < wanted))
            {
                if (!asked.Contains(name) && await ReorderAsync(name, Spread(replicas, wanted, zones, name.Partition), cancelled))
                {
                    asked.Add(name);
                }
            }

            return new(lacking.Count == 0, lacking is [var first, ..] ? $"{first.Name} has too few in sync" : "");
        }

        bool IsOfOthers(string topic) =>
            !topic.StartsWith("__", StringComparison.Ordinal) && topic != MetadataProbe.Topic && topics.All(own => own.Name != topic);
    }

    public void Dispose() => _admin.Dispose();

    /// <summary>Adds replicas, each in a zone that has the fewest. The partition's number chooses among equal brokers.</summary>
    internal static List<int> Spread(IEnumerable<int> replicas, int wanted, IReadOnlyDictionary<int, string> zones, int partition)
    {
        var spread = replicas.ToList();
        while (spread.Count < Math.Min(wanted, zones.Count))
        {
            spread.Add(zones.Keys.Except(spread).MinBy(broker =>
                (spread.Count(replica => zones[replica] == zones[broker]), (broker + partition) % zones.Count)));
        }

        return spread;
    }

    // On ZooKeeper, only the controller takes the request.
    private async Task<bool> ReorderAsync(
        ServicePartition partition, IReadOnlyList<int> replicas, CancellationToken cancellationToken)
    {
        var request = new KafkaWriter().Int32((int)SetupRequest.Patience.TotalMilliseconds)
            .Count(1).Text(partition.Topic)
            .Count(1).Int32(partition.Partition)
            .Count(replicas.Count);
        request = replicas.Aggregate(request, (written, replica) => written.Int32(replica)).Untagged().Untagged().Untagged();
        foreach (var broker in cluster.Brokers)
        {
            using var connection = new KafkaConnection(broker.Endpoint, SetupRequest.Patience);
            if (await connection.AskAsync(AlterPartitionReassignments, 0, request, cancellationToken) is { } answer)
            {
                // The time for which it was throttled comes before the error code.
                answer.Skip(sizeof(int));
                if (answer.Int16() == 0)
                {
                    return true;
                }
            }
        }

        return false;
    }
}
