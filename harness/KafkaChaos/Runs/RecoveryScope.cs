using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Runs;

/// <summary>Says which voters and replicas can get in sync while some faults still hold.</summary>
/// <param name="topology">Has all nodes.</param>
/// <param name="absent">The nodes that can't take part until a later step.</param>
/// <param name="open">The faults that hold.</param>
internal sealed class RecoveryScope(Topology topology, IReadOnlySet<string> absent, IReadOnlyList<FaultEntry> open)
{
    public bool IsAbsent(int broker) => absent.Contains(topology.Broker(broker).Name);

    /// <summary>The members that can follow the quorum's leader, and that the pollers can ask.</summary>
    public List<string> AwaitedMembers(IEnumerable<Node> members, ClusterState state)
    {
        var present = members.Where(member => !absent.Contains(member.Name) && !IsClosedToClients(member)).ToList();
        var leader = present.Find(member => state.Roles.GetValueOrDefault(member.Name)?.Mode == MemberMode.Leader);
        return [.. present.Where(member => leader is null || !AreApart(member, leader)).Select(member => member.Name)];
    }

    /// <summary>The replicas that can come to be in a partition's ISR, if need be under its next leader.</summary>
    public List<int> AwaitedReplicas(IReadOnlyList<int> replicas, PartitionState partition)
    {
        var present = replicas.Where(replica => !IsAbsent(replica)).ToList();
        if (partition.Leader < 0)
        {
            // Kafka waits for a replica of the last ISR.
            return present.Count < replicas.Count && partition.InSync.All(IsAbsent) ? [] : present;
        }

        // A broker with a stalled disk keeps its session, and so its partitions.
        var leader = topology.Broker(partition.Leader);
        if (FaultsOn(leader).Any(fault => fault.Kind.Blocks))
        {
            return [];
        }

        return IsAbsent(leader.Id) ? present : present.FindAll(replica => !AreApart(topology.Broker(replica), leader));
    }

    private IEnumerable<FaultEntry> FaultsOn(Node node) => open.Where(fault => fault.Node == node.Name);

    private bool IsClosedToClients(Node node) =>
        FaultsOn(node).Any(fault => fault.Action.Request.From?.Contains(Peers.Clients) == true);

    private bool AreApart(Node first, Node second) => Drops(first, second) || Drops(second, first);

    private bool Drops(Node node, Node other) =>
        FaultsOn(node).Any(fault => Isolations.Drops(fault.Action.Request, node, other));
}
