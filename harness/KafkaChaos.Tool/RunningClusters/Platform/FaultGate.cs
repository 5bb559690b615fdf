using Confluent.Kafka;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Holds a fault back until the cluster is healthy, apart from the nodes that the run has broken.</summary>
internal sealed class FaultGate(RunningCluster cluster, IClusterAdmin admin, UndoJournal journal, HealingTimes times)
{
    private const int MostNamed = 3;

    /// <param name="nodes">The nodes that the fault hits.</param>
    /// <param name="token">Ends the wait.</param>
    /// <exception cref="EnvironmentException">The cluster isn't healthy in time, or no longer the run's.</exception>
    public async Task PassAsync(IReadOnlyList<INode> nodes, CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync("a healthy cluster", times.Node, async cancelled =>
            {
                cluster.RequireNoOutage();
                var problems = await ProblemsAsync(nodes, cancelled).WaitAsync(cancelled);
                await Task.Delay(problems.Count == 0 ? TimeSpan.Zero : times.Interval, cancelled);
                return new Look(problems.Count == 0, string.Join("; ", problems.Take(MostNamed)));
            }, token);
        }
        catch (WaitException late)
        {
            throw new EnvironmentException(
                $"The cluster isn't healthy, so KafkaChaos did not break {string.Join(", ", nodes.Select(node => node.Name))}.",
                cluster.Access.Bootstrap,
                late.Message,
                "all other nodes up, and their replicas in sync",
                "find out why, before you break it again",
                late);
        }

        cluster.RequireNoOutage();
    }

    private async Task<List<string>> ProblemsAsync(IReadOnlyList<INode> targets, CancellationToken token)
    {
        var broken = journal.State.Broken;
        var others = cluster.Nodes.Where(node => !broken.ContainsKey(node.Name)).ToList();
        var brokers = others.Where(node => node.Node.IsBroker).ToList();
        List<string> problems = [];
        if (brokers.Count > 0)
        {
            var metadata = await admin.TryDescribeAsync(string.Join(',', brokers.Select(broker => broker.Endpoint)));
            problems.AddRange(metadata is null ? ["no broker answers"] : ProblemsIn(metadata, brokers));
        }

        // With a ZooKeeper broken already, the others may lack their quorum as the steps intend.
        var checksZooKeepers = targets.Any(node => node.Node.Kind == NodeKind.ZooKeeper)
            && broken.Values.All(node => node.Node.Kind != NodeKind.ZooKeeper);
        foreach (var endpoint in checksZooKeepers ? ZooKeepers() : [])
        {
            problems.AddRange(await admin.IsZooKeeperReadyAsync(endpoint) ? [] : [$"ZooKeeper {endpoint} isn't ready"]);
        }

        // The cluster lists a node for seconds after its process has ended. Its port tells at once, so it comes last.
        var refusals = await Task.WhenAll(others.Select(async node =>
            await Port.RefusalAsync(node.Endpoint, token) is { } refusal ? $"{node.Name} {refusal}" : null));
        return [.. refusals.OfType<string>(), .. problems];
    }

    private IEnumerable<string> ZooKeepers() =>
        (cluster.Access.ZooKeeper ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries).Select(address => address.Split('/')[0]);

    private IEnumerable<string> ProblemsIn(Metadata metadata, List<INode> brokers)
    {
        if (journal.Header.Topics.Append(ClusterClaim.Topic).Except(metadata.Topics.Select(topic => topic.Topic)).Any())
        {
            throw new EnvironmentException(
                "Somebody removed the run's topic or its claim, so KafkaChaos ended the steps.",
                cluster.Access.Bootstrap,
                $"the cluster lacks {ClusterClaim.Topic} or {string.Join(", ", journal.Header.Topics)}",
                "a cluster that only this run changes",
                $"run it again, and don't use {ToolName.Here} heal meanwhile");
        }

        var missing = brokers.Where(broker => !metadata.Brokers.Exists(listed => listed.BrokerId == broker.Node.Id));
        var down = cluster.Brokers.Except(brokers).Select(broker => broker.Node.Id).ToList();
        var behind = from topic in metadata.Topics
                     from partition in topic.Partitions
                     let up = partition.Replicas.Except(down).ToList()
                     where up.Count > 0 && (partition.Leader < 0 || up.Except(partition.InSyncReplicas).Any())
                     select $"{topic.Topic}/{partition.PartitionId} "
                         + (partition.Leader < 0 ? "has no leader" : "has a replica that is not in sync");
        return missing.Select(broker => $"{broker.Name} isn't in the cluster").Concat(behind);
    }
}
