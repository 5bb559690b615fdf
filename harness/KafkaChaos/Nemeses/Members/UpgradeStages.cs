using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Takes the steps of an upgrade by the actions of its runbook, and has the pollers follow the cluster.</summary>
/// <param name="work">Starts and stops nodes.</param>
/// <param name="migration">Null if the cluster stays with its metadata.</param>
/// <param name="extensions">May act between two restarts.</param>
internal sealed class UpgradeStages(MemberWork work, MigrationStep? migration, IReadOnlyList<IStepHooks> extensions)
{
    private readonly RunbookFiles _files = new(work);
    private readonly FailureRecord _failures = new(work.Recorder);

    /// <exception cref="FaultException">A command failed, or a check did not hold.</exception>
    /// <exception cref="WaitException">A check that is repeated did not come to hold.</exception>
    /// <exception cref="NotServingException">A node refused to start.</exception>
    public async Task ApplyAsync(MemberStep step, RunbookPart part, FaultOptions? options, IReadOnlyList<INode> nodes)
    {
        var (began, pending) = (work.Recorder.Now, nodes.Select(node => node.Name).ToList());
        var shell = new RunbookShell(work.Cluster, throttle: 0, await ClusterIdAsync(options, step.Token));
        var follower = new RunbookOperator(work, step, part, shell, _files) { Restarted = Record, Extensions = extensions };
        await _failures.RecordingAsync(step.Index, step.Fault, pending, () => options is FaultOptions.Migration how
            ? MigrateAsync(step, how, follower, part.Actions)
            : follower.FollowAsync(part.Actions));
        pending.ToList().ForEach(name => Record(name, began, $"as {part.Title} says"));

        void Record(string node, TimeSpan sent, string detail)
        {
            var now = work.Recorder.Now;
            pending.Remove(node);
            work.Recorder.Record(new FaultApplied(step.Index, step.Fault, node, sent, now, now, detail) { At = now });
        }
    }

    // The brokers have made it up, and the runbook tells the operator to read it from this file.
    private async Task<string?> ClusterIdAsync(FaultOptions? options, CancellationToken cancellationToken)
    {
        if (options is not FaultOptions.Migration)
        {
            return null;
        }

        var broker = work.AnyUp(work.Cluster.Brokers, "broker");
        var identity = await RunbookFiles.ReadAsync(broker, $"{NodeConfiguration.Data}/meta.properties", cancellationToken);
        return identity.GetValueOrDefault("cluster.id");
    }

    private async Task MigrateAsync(
        MemberStep step, FaultOptions.Migration how, RunbookOperator follower, IReadOnlyList<Instruction> actions)
    {
        foreach (var action in actions)
        {
            var isHandedBack = how.To == MigrationStage.ZooKeeper && action is Instruction.Stop;
            await (isHandedBack ? migration!.ObserveZooKeeperAsync(step.Token) : Task.CompletedTask);
            await follower.FollowAsync([action]);
            if (isHandedBack)
            {
                work.BecomeVoters(work.Voters.Except(work.Cluster.AllControllers));
            }
            else if (action is Instruction.Start && !work.Cluster.Controllers.Any())
            {
                work.BecomeVoters(work.Voters.Concat(work.Cluster.AllControllers));
            }
        }

        if (how.To != MigrationStage.ZooKeeper)
        {
            await migration!.ConfirmAsync(how, step.Token);
            await migration.ConcludeAsync(step.Index, how, step.Token);
        }
    }
}
