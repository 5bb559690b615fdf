using KafkaChaos.Clusters;

namespace KafkaChaos.Probing;

// Two members took a ClusterNode in the first release. A class implements either overload, and the other calls it.
public partial interface IMetadata
{
    /// <inheritdoc cref="MemberAsync(INode, CancellationToken)"/>
    Task<MemberStatus> MemberAsync(ClusterNode member, CancellationToken token) => MemberAsync((INode)member, token);

    /// <inheritdoc cref="SyncedFollowersAsync(INode, CancellationToken)"/>
    Task<int?> SyncedFollowersAsync(ClusterNode leader, CancellationToken token) =>
        SyncedFollowersAsync((INode)leader, token);

    private ClusterNode ForFormerOverload(INode node, string method)
    {
        // If a class implements neither overload, the two defaults would call each other until the stack overflows.
        var defaults = GetType().GetInterfaceMap(typeof(IMetadata)).TargetMethods
            .Count(target => target.Name == method && target.DeclaringType == typeof(IMetadata));
        return defaults < 2 && node is ClusterNode former
            ? former
            : throw new NotSupportedException($"{GetType().Name} must implement {method}(INode, CancellationToken).");
    }
}
