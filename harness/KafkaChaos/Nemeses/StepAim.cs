using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Finds a step's nodes at a moment at which the history can prove that they were the right ones.</summary>
/// <param name="observed">The nodes of a target as the pollers know them; null if nothing polls.</param>
internal sealed class StepAim(
    TargetResolver targets, Faults faults, Func<TimeSpan> vacancyTimeout, Func<int, Target, IReadOnlySet<string>?>? observed)
{
    // This is the time of several polls.
    private static readonly TimeSpan PollerLag = TimeSpan.FromSeconds(1);

    // Voters that are isolated together may still have a quorum, so they count as up.
    private bool HasQuorum => !faults.Cluster.Members.Any()
        || Planning.Quorum.Survives(
            faults.Cluster.Layout, faults.States.In(NodeState.Dead | NodeState.Paused | NodeState.Off));

    /// <summary>Gives the pollers a moment to see what a step knows already. If they don't, the verdict says so.</summary>
    public static async Task<bool> PollersAgreeAsync(Func<bool> agree, CancellationToken token)
    {
        try
        {
            await Wait.UntilAsync("the pollers", PollerLag, _ => Task.FromResult(new Look(agree(), "")), token);
            return true;
        }
        catch (WaitException)
        {
            return false;
        }
    }

    /// <exception cref="WaitException">No node holds the role that the target names.</exception>
    public async Task<ResolvedTarget> FindAsync(int index, Fault fault, Target target, CancellationToken token)
    {
        var found = await ResolveAsync(index, fault, target, token);
        var unreached = faults.Cluster.OustedVoters.Except(faults.Cluster.Nodes)
            .Where(voter => target is not Target.Nodes && !Membership.Reaches(fault, faults.States[voter.Name]));
        return found with { Nodes = [.. found.Nodes.Except(unreached)] };
    }

    private async Task<ResolvedTarget> ResolveAsync(int index, Fault fault, Target target, CancellationToken token)
    {
        if (!target.IsLookedUp)
        {
            return await targets.FindAsync(index, target, token);
        }

        // Without a quorum nobody can be asked who leads a partition, but neither can that change.
        if (target.Innermost is not Target.HolderOf && !HasQuorum && observed?.Invoke(index, target) is { Count: > 0 } lastSeen)
        {
            return targets.LastSeen(lastSeen, fault);
        }

        // If the pollers name other nodes, the role may have moved on, so it is looked up once more.
        var found = await WaitForHolderAsync(index, fault, target, token);
        var isConfirmed = observed is null
            || await PollersAgreeAsync(() => observed(index, target)?.SetEquals(found.Names) is true, token);
        return isConfirmed ? found : await WaitForHolderAsync(index, fault, target, token);
    }

    /// <summary>Puts the quorum's leader and the controller last, so that a rolling restart moves each role once.</summary>
    public async Task<ResolvedTarget> LeadersLastAsync(int index, ResolvedTarget found, CancellationToken token)
    {
        var leaders = new HashSet<INode>();

        // Beside an unresponsive voter a lookup takes seconds, so it is only made for a role that these nodes can have.
        var roles = found.Nodes
            .Select(node => node.Node.Kind == NodeKind.Kafka ? Role.Controller : Role.ZooKeeperLeader);
        foreach (var role in roles.Distinct())
        {
            try
            {
                leaders.UnionWith((await targets.LookUpAsync(index, new Target.HolderOf(role), token)).Nodes);
            }
            catch (Exception vacant) when (vacant is FaultException or NoQuorumException)
            {
                // No node has this role, so none has to go last for it.
            }
        }

        return found with { Nodes = [.. found.Nodes.OrderBy(leaders.Contains)] };
    }

    // A role is vacant during an election, and the voters of a busy machine may not answer at once.
    private async Task<ResolvedTarget> WaitForHolderAsync(int index, Fault fault, Target target, CancellationToken token)
    {
        ResolvedTarget? found = null;
        await Wait.UntilAsync($"a node to have the role that step {index + 1} aims at", vacancyTimeout(), async timeout =>
        {
            found = await (fault.IsUndo()
                ? targets.LookUpAsync(index, target, timeout)
                : targets.FindAsync(index, target, timeout));
            return new Look(true, found.Because);
        }, token);
        return found!;
    }
}
