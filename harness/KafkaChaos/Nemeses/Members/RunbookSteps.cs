using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Takes steps by the actions of a runbook, and tells the history what they have changed.</summary>
internal sealed class RunbookSteps(MemberWork work, Reassignments replicas)
{
    private readonly RunbookFiles _files = new(work);

    public async Task ApplyAsync(MemberStep step, RunbookPart part, FaultOptions? options, IReadOnlyList<INode> nodes)
    {
        var throttle = (options as FaultOptions.Reassignment)?.Throttle ?? FaultOptions.Reassignment.UsualThrottle;
        var follower = new RunbookOperator(work, step, part, new(work.Cluster, throttle), _files);
        if (step.Fault == Fault.RemoveBroker)
        {
            await replicas.MoveOwnTopicsAsync(step, leaving: nodes);
        }

        // A node has left the cluster before it is stopped for good.
        var change = part.Actions.TakeWhile(action => action is not Instruction.Stop).ToList();
        await follower.WriteFilesAsync();
        await follower.FollowAsync(change);
        RecordMembers(step.Fault, options, nodes);
        await follower.FollowAsync(part.Actions.Skip(change.Count));
        if (options is FaultOptions.Reassignment { Waits: true } reassignment)
        {
            await replicas.RecordAsync(step, reassignment.Topics);
        }
    }

    private void RecordMembers(Fault fault, FaultOptions? options, IReadOnlyList<INode> nodes)
    {
        var (before, topology) = (work.Members, work.Cluster.Topology);
        var names = nodes.Select(node => node.Name).ToList();
        var after = fault switch
        {
            Fault.AddBroker => before.WithBrokers(names),
            Fault.RemoveBroker => before.WithoutBrokers(names),
            Fault.AddVoter =>
                before.WithVoters([.. before.Voters.Except(((FaultOptions.NewVoters)options!).Replaced), .. names], topology),
            Fault.RemoveVoter => before.WithVoters([.. before.Voters.Except(names)], topology),
            _ => null,
        };
        if (after is not null)
        {
            work.Become(after);
        }
    }
}
