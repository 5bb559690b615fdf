using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Probing;
using KafkaChaos.Workloads;

namespace KafkaChaos.Runs;

/// <summary>The partitions of all topics. A run polls only those of its topology, so brokers are asked for the user's.</summary>
internal sealed class AllTopics(RunObservers observers, NodeStates states)
{
    // A snapshot must not take long, and a recovery must not be claimed because a busy broker was slow.
    private static readonly TimeSpan SnapshotTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan RecoveryTimeout = TimeSpan.FromSeconds(5);

    private readonly ICluster _cluster = observers.Cluster;
    private IReadOnlyList<BrokerPartition> _last = [];

    /// <summary>What a broker without a fault says now, or else the last answer.</summary>
    public async Task<IReadOnlyList<BrokerPartition>> ReadAsync(CancellationToken token)
    {
        var reachable = _cluster.Brokers
            .Where(broker => (states[broker.Name] & NodeState.Down) == 0 && observers.State.IsUp(broker.Node))
            .MinBy(broker => states[broker.Name] != NodeState.Well);
        var answer = reachable is null ? null : await AskAsync(reachable, SnapshotTimeout, token);
        return _last = answer ?? _last;
    }

    /// <summary>Waits until all replicas are in sync, and gives each partition back to its preferred leader.</summary>
    /// <remarks>Kafka would do that only after five minutes, and meanwhile a fault on a node that came back hits no leader.</remarks>
    /// <exception cref="WaitException">It took too long.</exception>
    public Task RestoreLeadersAsync(TimeSpan timeout, CancellationToken token) =>
        Wait.UntilAsync("all topics to be in sync and led by their preferred leaders", timeout, PollAsync, token);

    /// <summary>Whether every broker says that all replicas are in sync.</summary>
    public async Task<Look> LookInSyncAsync(CancellationToken token) => InSync(await AskAllAsync(token));

    /// <summary>The answers of all brokers, one after another. Those before Kafka 2.4 give none.</summary>
    public async Task<List<BrokerPartition>> AskAllAsync(CancellationToken token)
    {
        var answers = await Task.WhenAll(_cluster.Brokers.Select(broker => AskAsync(broker, RecoveryTimeout, token)));
        return [.. answers.SelectMany(answer => answer ?? [])];
    }

    private static Look InSync(List<BrokerPartition> partitions) =>
        partitions.Find(partition => partition.Replicas.Except(partition.InSync).Any()) is { } behind
            ? new(false, $"{behind.Topic}/{behind.Partition} is not fully in sync")
            : new(true, "");

    private Task<IReadOnlyList<BrokerPartition>?> AskAsync(INode broker, TimeSpan timeout, CancellationToken token) =>
        BrokerPartitions.AskAsync(broker, _cluster.Access.Security, timeout, token);

    private async Task<Look> PollAsync(CancellationToken token)
    {
        var partitions = await AskAllAsync(token);
        if (InSync(partitions) is { Holds: false } behind)
        {
            return behind;
        }

        if (partitions.Find(partition => partition.Replicas is [var preferred, ..] && partition.Leader != preferred) is { } moved)
        {
            await new TopicSetup(_cluster).RequestPreferredLeadersAsync(RecoveryTimeout);
            return new(false, $"{moved.Topic}/{moved.Partition} has another leader");
        }

        // Otherwise the next test would read the old leaders, and then see an election that it didn't cause.
        var unseen = partitions.Find(told =>
            observers.State.Partitions.TryGetValue((told.Topic, told.Partition), out var seen) && seen.Leader != told.Leader);
        return new(unseen is null, $"no poll has seen the leader of {unseen?.Topic}/{unseen?.Partition}");
    }
}
