using System.Collections.Concurrent;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Probing;

/// <summary>Follows where the replicas are. A topic's znode is read only when it has changed.</summary>
internal sealed class AssignmentPoll(ICluster cluster, ZooKeeperSession session)
{
    // Asking for hundreds of topics in every poll would load the ensemble that is being measured.
    private static readonly TimeSpan IntervalOfMany = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, long> _changedBy = new();
    private TimeSpan? _last;

    /// <exception cref="org.apache.zookeeper.KeeperException">ZooKeeper did not answer.</exception>
    public Task LookAsync(Changes changes)
    {
        var topics = cluster.Topology.Topics;
        if (topics.Count > PartitionCounts.Few && changes.Now - _last < IntervalOfMany)
        {
            return Task.CompletedTask;
        }

        _last = changes.Now;
        return Task.WhenAll(topics.Select(topic => LookAsync(changes, topic.Name)));
    }

    private async Task LookAsync(Changes changes, string topic)
    {
        var znode = await session.AskAsync(client => client.existsAsync(KafkaZnodes.TopicPath(topic), false));
        if (znode is null || _changedBy.GetValueOrDefault(topic) == znode.getMzxid())
        {
            return;
        }

        var assignment = await session.AskAsync(client => KafkaZnodes.ReadAssignmentAsync(client, topic));
        foreach (var (partition, replicas) in assignment.OrderBy(row => row.Key))
        {
            changes.SeeReplicas(topic, partition, replicas);
        }

        _changedBy[topic] = znode.getMzxid();
    }
}
