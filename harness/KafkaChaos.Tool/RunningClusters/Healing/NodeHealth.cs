using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>How far a node is from healthy.</summary>
internal enum NodeHealth
{
    NotReady,

    /// <summary>A broker is ready, and some of its replicas are not in sync yet.</summary>
    CatchingUp,

    Healthy,
}

/// <summary>Asks a node of a running cluster how it is.</summary>
internal sealed class NodeProbe(ControlledNode node, INodeControl control, IClusterAdmin admin)
{
    /// <summary>Where it listens; null until the cluster lists a broker whose address nobody wrote down.</summary>
    public string? Endpoint { get; private set; } = node.Endpoint;

    /// <summary>A broker must answer itself: the others list one that was killed until its session expires.</summary>
    public async Task<NodeHealth> HealthAsync()
    {
        if (node.Kind == NodeKind.ZooKeeper)
        {
            return await admin.IsZooKeeperReadyAsync(Endpoint!) ? NodeHealth.Healthy : NodeHealth.NotReady;
        }

        if (Endpoint is null && FindIn(await admin.TryDescribeAsync()) is { } listed)
        {
            Endpoint = $"{listed.Host}:{listed.Port}";
        }

        var metadata = await IsPortOpenAsync() ? await admin.TryDescribeAsync(Endpoint) : null;
        if (FindIn(metadata) is not { BrokerId: var id })
        {
            return NodeHealth.NotReady;
        }

        // Without a leader, there is nobody to catch up with.
        var isBehind = metadata!.Topics.SelectMany(topic => topic.Partitions).Any(partition =>
            partition.Leader >= 0 && partition.Replicas.Contains(id) && !partition.InSyncReplicas.Contains(id));
        return isBehind ? NodeHealth.CatchingUp : NodeHealth.Healthy;
    }

    /// <summary>Whether Docker or Kubernetes says that it runs; null if only its port can tell.</summary>
    public async Task<bool?> IsReportedRunningAsync()
    {
        try
        {
            return (await control.StateAsync(node, CancellationToken.None))?.Running;
        }
        catch (EnvironmentException)
        {
            return false;
        }
    }

    public async Task<bool> IsRunningAsync() => await IsReportedRunningAsync() ?? await IsPortOpenAsync();

    public BrokerMetadata? FindIn(Metadata? metadata) => metadata?.Brokers.Find(broker =>
        node.Id == ControlledNode.UnknownId ? IsNamed(broker.Host) : broker.BrokerId == node.Id);

    private bool IsNamed(string host) => host.Equals(node.Host, StringComparison.OrdinalIgnoreCase)
        || host.Equals(node.Name, StringComparison.OrdinalIgnoreCase)
        || host.StartsWith($"{node.Host}.", StringComparison.OrdinalIgnoreCase);

    private async Task<bool> IsPortOpenAsync() =>
        Endpoint is not null && await Port.RefusalAsync(Endpoint, CancellationToken.None) is null;
}
