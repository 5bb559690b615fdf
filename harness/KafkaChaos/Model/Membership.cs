namespace KafkaChaos.Model;

/// <summary>Which nodes of a topology make up the cluster at some time.</summary>
/// <param name="Nodes">All that belong to it, whether they run or not.</param>
/// <param name="Voters">Those of them that have a vote.</param>
internal sealed record Membership(IReadOnlyList<string> Nodes, IReadOnlyList<string> Voters)
{
    public static Membership AtLaunch(Topology topology)
    {
        var launched = topology.AtLaunch.Nodes;
        return new(
            [.. launched.Select(node => node.Name)],
            [.. launched.Where(node => node.CanVote).Select(node => node.Name)]);
    }

    public Membership WithBrokers(IEnumerable<string> brokers) => this with { Nodes = [.. Nodes.Union(brokers)] };

    public Membership WithoutBrokers(IEnumerable<string> brokers) => this with { Nodes = [.. Nodes.Except(brokers)] };

    /// <summary>With other voters. A node that loses its vote stays only if it is a broker, too.</summary>
    public Membership WithVoters(IReadOnlyList<string> voters, Topology topology)
    {
        var gone = Voters.Except(voters).Where(name => !topology.NodeNamed(name).IsBroker);
        return new([.. Nodes.Except(gone).Union(voters)], voters);
    }

    /// <summary>The topology with only these nodes. A combined node without a vote is a broker in it.</summary>
    public Topology Of(Topology topology) => topology with
    {
        Nodes =
        [
            .. from node in topology.Nodes
               where Nodes.Contains(node.Name)
               let isBrokerOnly = node.Role == NodeRole.Combined && !Voters.Contains(node.Name)
               select isBrokerOnly ? node with { Role = NodeRole.Broker } : node,
        ],
    };
}
