using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Whether every partition has all its replicas in sync, as the controller wrote it into ZooKeeper or the metadata log.</summary>
/// <remarks>
/// A partition that a fault changed must have been written since this was made: right after a kill the state of before
/// still stands, whole and out of date. Its epoch can't tell, because a leader changes the ISR without raising it.
/// Or a controller has been elected since: one that finds
/// all replicas back writes nothing anew. In KRaft a follower that goes and comes raises no epoch; there the log tells in
/// order, and before a broker's new registration stands that it left the in-sync sets.
/// </remarks>
internal sealed class InSyncRecovery(ClusterState state, Topology topology)
{
    private const int MaxNamed = 12;

    private readonly Dictionary<(string, int), PartitionState> _before = state.Partitions.ToDictionary();
    private readonly int? _term = state.Controller?.Epoch;
    private readonly HashSet<int> _restarted = [];
    private readonly Dictionary<int, long?> _registrations = state.Brokers.ToDictionary(one => one.Key, one => one.Value.Epoch);

    private TimeSpan? _wholeSince;

    /// <summary>How long all must have been in sync. Clients are told by any broker, and one that has just started tells old news for a moment.</summary>
    public TimeSpan Steady { get; init; }

    /// <summary>The run's clock.</summary>
    public Func<TimeSpan> Now { get; init; } = () => TimeSpan.Zero;

    /// <param name="scope">Null if every replica must be in sync.</param>
    public Look Look(RecoveryScope? scope = null)
    {
        _restarted.UnionWith(state.Brokers.Where(one => _registrations.TryGetValue(one.Key, out var epoch) && epoch != one.Value.Epoch).Select(one => one.Key));
        var expected = topology.Topics.Sum(topic => topic.Partitions)
            + state.Assignments.Keys.Count(partition => InternalTopics.Contains(partition.Topic));
        var behind = state.Partitions.Where(one => !IsWhole(one.Key, one.Value, scope)).Select(one => one.Value).ToList();
        var isWhole = behind.Count == 0 && state.Partitions.Count == expected && state.Assignments.Count == expected;
        _wholeSince = isWhole ? _wholeSince ?? Now() : null;
        return new(
            Now() - _wholeSince >= Steady,
            behind.Count == 0 ? $"{state.Partitions.Count} of {expected} partitions whole" : Describe(behind));
    }

    private static string Describe(List<PartitionState> behind)
    {
        var named = behind.Take(MaxNamed).Select(partition =>
            $"{partition.Topic}/{partition.Partition} in sync {string.Join(",", partition.InSync)} at epoch {partition.LeaderEpoch}");
        return string.Join("; ", behind.Count > MaxNamed ? named.Append($"and {behind.Count - MaxNamed} more") : named);
    }

    private bool IsKRaft => state.Metadata is { } moved ? moved == MetadataMode.KRaft : topology.IsKRaft;

    private bool IsWhole((string, int) partition, PartitionState seen, RecoveryScope? scope)
    {
        if (!state.Assignments.TryGetValue(partition, out var assignment))
        {
            return false;
        }

        var awaited = scope?.AwaitedReplicas(assignment.Replicas, seen) ?? assignment.Replicas;
        var hasLeader = seen.Leader >= 0 && scope?.IsAbsent(seen.Leader) != true;
        var isCurrent = IsKRaft || !awaited.Any(_restarted.Contains) || IsCurrent(partition, seen);
        return awaited.Count == 0 || (hasLeader && isCurrent && awaited.All(seen.InSync.Contains));
    }

    // Only changes are recorded, so another event is a later write.
    private bool IsCurrent((string, int) partition, PartitionState seen) =>
        !ReferenceEquals(seen, _before.GetValueOrDefault(partition))
        || (state.Controller is { Broker: not null } controller && controller.Epoch > _term);
}
