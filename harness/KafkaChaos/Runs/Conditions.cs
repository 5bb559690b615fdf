using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Runs;

/// <summary>Whether what a step waits for holds now, by the run's own observers.</summary>
internal sealed class Conditions(ICluster cluster, Readiness readiness, ClusterState state, Load? load, Func<ProducerLoad, bool>? canWrite = null)
{
    private readonly InSyncWatch _inSync = new(state, cluster.Topology);
    private readonly long _acknowledgedInWarmUp = state.Acknowledged;

    // A twin may stop as predicted, which must not hold up a test that waits for the failover.
    private readonly WriteWatch _writes = new(
        load, cluster.Topology with { Topics = [.. cluster.Topology.Topics.Where(topic => !topic.IsTwin)] }, canWrite);

    /// <summary>Given whether writes succeed, tells whether the outcome of the open faults is known.</summary>
    public Func<Look, Look> LookAtOutcome { get; init; } = writes => writes;

    /// <summary>Takes note of the run's events.</summary>
    public void Add(HistoryEvent one)
    {
        _inSync.Add(one);
        _writes.Add(one);
    }

    /// <summary>Takes note of a record that was acknowledged.</summary>
    public void Add(Acknowledgement one) => _writes.Add(one);

    public async Task<Look> LookAsync(Condition condition, CancellationToken token)
    {
        switch (condition)
        {
            case Condition.FullInSync:
                return _inSync.Look();
            case Condition.QuorumWhole:
                return await readiness.LookAtMembersAsync(token) is { Holds: false } apart ? apart : Observed(state, cluster);
            case Condition.HealthyWithout healthy:
                return await LookWithinAsync(_inSync.ScopeWithout(healthy.Absent), token);
            case Condition.EveryNodeServes:
                var nodes = cluster.Nodes.ToList();
                var looks = await Task.WhenAll(nodes.Select(node => readiness.LookAsync(node, token)));
                var silent = nodes.Zip(looks).Where(one => !one.Second.Holds).Select(one => $"{one.First.Name}: {one.Second.Seen}").ToList();
                return silent.Count > 0 ? new Look(false, string.Join("; ", silent)) : _inSync.LookAtEnded() is { Holds: false } away ? away : Observed(state, cluster);
            case Condition.WritesSucceed:
                return _writes.Look();
            case Condition.WritesAsPredicted:
                return LookAtOutcome(_writes.Look());
            case Condition.Acknowledged wanted:
                var count = state.Acknowledged - _acknowledgedInWarmUp;
                return new Look(count >= wanted.Records, string.Create(null, $"{count} acknowledged"));
            case Condition.IsrShrunk { Leader: Target.LeaderOf partition } shrunk:
                return HasShrunk(state, partition, shrunk.To);
            default:
                throw new InvalidOperationException($"condition {condition} is not known");
        }
    }

    private async Task<Look> LookWithinAsync(RecoveryScope scope, CancellationToken token)
    {
        var members = scope.AwaitedMembers(cluster.Members.Select(member => member.Node), state);
        var quorum = await readiness.LookAtSomeMembersAsync(members, token);
        Look[] conditions = [quorum, Observed(state, members), _inSync.Look(scope)];
        return conditions.FirstOrDefault(condition => !condition.Holds, quorum);
    }

    internal static Look HasShrunk(ClusterState state, Target.LeaderOf partition, int? to)
    {
        var (key, name) = ((partition.Topic, partition.Partition), $"{partition.Topic}/{partition.Partition}");
        if (!state.Partitions.TryGetValue(key, out var seen) || !state.Assignments.TryGetValue(key, out var assignment))
        {
            return new Look(false, $"{name} was not observed yet");
        }

        return HasShrunk(name, seen.InSync.Count, assignment.Replicas.Count, to);
    }

    internal static Look HasShrunk(string partition, int inSync, int replicas, int? to) =>
        new(inSync < replicas && inSync <= (to ?? replicas), $"{partition} has {inSync} of {replicas} replicas in sync");

    /// <summary>Whether the history, too, says that every member serves: a fault on one that was not seen alive before it proves nothing.</summary>
    internal static Look Observed(ClusterState state, ICluster cluster) => Observed(state, [.. cluster.Members.Select(member => member.Name)]);

    internal static Look Observed(ClusterState state, IReadOnlyCollection<string> members)
    {
        var unseen = state.Roles.Values.Where(role => members.Contains(role.Node) && role.Mode is MemberMode.Silent or MemberMode.NotServing).Select(role => role.Node).Order(StringComparer.Ordinal).ToList();
        return new Look(unseen.Count == 0, unseen.Count == 0 ? "every member serves" : $"not seen to serve again: {string.Join(", ", unseen)}");
    }
}
