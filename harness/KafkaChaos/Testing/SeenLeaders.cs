using KafkaChaos.Model;

namespace KafkaChaos;

/// <summary>Who has led since the last reset, as far as a test's calls have seen it.</summary>
/// <remarks>A wait for the successor of a node that didn't lead would take the old leader, or any other, for one.</remarks>
internal sealed class SeenLeaders
{
    private readonly Lock _lock = new();
    private readonly HashSet<(Target Role, string Node)> _seen = [];

    /// <summary>The one way in which this class names a role.</summary>
    /// <exception cref="ArgumentException">It is none that a snapshot shows.</exception>
    public static Target RoleOf(Target role) => role switch
    {
        Target.QuorumLeader or Target.HolderOf { Role: Role.ZooKeeperLeader } => The.QuorumLeader,
        Target.HolderOf => The.Controller,
        Target.LeaderOf partition => The.LeaderOf(partition.Topic, partition.Partition),
        _ => throw new ArgumentException("Give The.QuorumLeader, The.Controller or The.LeaderOf.", nameof(role)),
    };

    /// <exception cref="KeyNotFoundException">The brokers know no such partition.</exception>
    public static string? LeaderIn(ClusterSnapshot state, Target role) => role switch
    {
        Target.LeaderOf partition => state.Partition(partition.Topic, partition.Partition).Leader,
        Target.QuorumLeader => state.QuorumLeader,
        _ => state.Controller,
    };

    /// <param name="state">Of now, or of just before a fault.</param>
    /// <param name="hit">The nodes of that fault. What they led earlier is no longer what a test can mean.</param>
    public void Note(ClusterSnapshot state, params IReadOnlyList<string> hit)
    {
        (Target, string?)[] roles =
        [
            (The.QuorumLeader, state.QuorumLeader),
            (The.Controller, state.Controller),
            .. state.Partitions.Select(partition => (The.LeaderOf(partition.Topic, partition.Partition), partition.Leader)),
        ];
        lock (_lock)
        {
            _seen.RemoveWhere(seen => hit.Contains(seen.Node));
            foreach (var (role, leader) in roles)
            {
                // During an election, a fault that aims at the role waits for the winner.
                IEnumerable<string> holders = state.IsUp(leader) ? [leader!] : hit;
                _seen.UnionWith(holders.Select(node => (role, node)));
            }
        }
    }

    /// <summary>Empty if nobody was seen in that role.</summary>
    public List<string> Of(Target role)
    {
        lock (_lock)
        {
            return [.. _seen.Where(seen => seen.Role == role).Select(seen => seen.Node)];
        }
    }
}
