using KafkaChaos.Model;

namespace KafkaChaos;

/// <summary>Conditions to wait for, as in <c>cluster.WaitAsync(Until.WritesSucceed)</c>.</summary>
public static class Until
{
    /// <summary>The quorum and each partition of KafkaChaos's load took a write since the last fault or undo.</summary>
    public static Condition WritesSucceed { get; } = new Condition.WritesSucceed();

    /// <summary>All replicas of all topics are in sync.</summary>
    public static Condition AllReplicasInSync { get; } = new Condition.FullInSync();

    /// <summary>Every voter leads or follows.</summary>
    public static Condition AllVotersJoined { get; } = new Condition.QuorumWhole();

    /// <summary>Every node is ready.</summary>
    public static Condition AllNodesReady { get; } = new Condition.EveryNodeServes();

    /// <summary>A consumer group of yours has exactly so many members, and has finished its rebalance.</summary>
    /// <remarks>
    /// To see a group lose a member, wait for all members before the fault, and then for one fewer. The members must
    /// call Consume meanwhile, or the rebalance doesn't end.
    /// </remarks>
    public static Condition GroupHasMembers(string groupId, int members)
    {
        ArgumentException.ThrowIfNullOrEmpty(groupId);
        ArgumentOutOfRangeException.ThrowIfNegative(members);
        return new Condition.GroupSize(groupId, members);
    }
}
