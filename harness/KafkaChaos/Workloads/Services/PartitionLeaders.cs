using Confluent.Kafka;
using Confluent.Kafka.Admin;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Probing;

namespace KafkaChaos.Workloads;

/// <summary>Finds and changes the leaders of a service's partitions, while the cluster is healthy.</summary>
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

    public void Dispose() => _admin.Dispose();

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
