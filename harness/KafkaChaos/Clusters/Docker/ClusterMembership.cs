using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Which of a run's containers make up the cluster.</summary>
internal sealed class ClusterMembership(Topology topology, IReadOnlyList<ClusterNode> all) : IMembership
{
    public Membership Current { get; set; } = Membership.AtLaunch(topology);

    public IReadOnlyList<ClusterNode> Nodes => [.. all.Where(node => Current.Nodes.Contains(node.Name))];

    public void Configure(INode node, QuorumList quorum)
    {
        Note(node, quorum);
        ((ClusterNode)node).Replace(((ClusterNode)node).Image, null);
    }

    public void Note(INode node, QuorumList quorum) => ((ClusterNode)node).Know(quorum);

    public void Install(INode node, Installation installation) => ((ClusterNode)node).Install(installation);
}
