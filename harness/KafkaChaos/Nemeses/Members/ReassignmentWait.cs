using System.Diagnostics;
using KafkaChaos.Clusters;
using KafkaChaos.Planning;
using KafkaChaos.Probing;

namespace KafkaChaos.Nemeses;

/// <summary>Waits for the end of a reassignment, and gives up on a partition that nobody can copy.</summary>
/// <param name="metadata">Tells where the replicas are.</param>
/// <param name="isStopped">Whether the broker of that name has no process.</param>
/// <param name="recoveryTimeout">How long a partition may be blocked, as it is during an election.</param>
internal sealed class ReassignmentWait(IMetadata metadata, Func<string, bool> isStopped, TimeSpan recoveryTimeout)
{
    // How long the copying takes depends on the scenario's load and throttle, and not on the cluster's timeouts.
    private static readonly TimeSpan CopyTimeout = TimeSpan.FromMinutes(10);

    /// <exception cref="FaultException">A partition stays blocked.</exception>
    /// <exception cref="WaitException">The copying takes too long.</exception>
    public async Task UntilCompleteAsync(IReadOnlyList<PartitionMove> moves, CancellationToken cancellationToken)
    {
        var blocked = Stopwatch.StartNew();
        Obstacle? obstacle = null;
        await Wait.UntilAsync("the reassignment to complete", CopyTimeout, PollAsync, cancellationToken);
        if (obstacle is not null)
        {
            throw new FaultException($"the reassignment can't complete: {obstacle.Seen}") { Remedy = obstacle.Remedy };
        }

        async Task<Look> PollAsync(CancellationToken token)
        {
            (var look, obstacle) = await LookAsync(moves, token);
            if (obstacle is null)
            {
                blocked.Restart();
                return look;
            }

            return new(blocked.Elapsed > recoveryTimeout, obstacle.Seen);
        }
    }

    /// <summary>Whether the controller has given every partition its new replicas, beside the old ones or alone.</summary>
    public async Task<Look> HasBegunAsync(IReadOnlyList<PartitionMove> moves, CancellationToken token) =>
        (await FindLateAsync(moves, (replicas, wanted) => !wanted.Except(replicas).Any(), token)).Look;

    private async Task<(Look Look, Obstacle? Obstacle)> LookAsync(IReadOnlyList<PartitionMove> moves, CancellationToken token)
    {
        try
        {
            var (look, late) = await FindLateAsync(moves, Enumerable.SequenceEqual, token);
            return (look, late is null ? null : await ObstacleOfAsync(late, token));
        }
        catch (NoQuorumException lost)
        {
            return (new(false, lost.Message), new(lost.Message, "bring a majority of the voters back before this step"));
        }
    }

    private async Task<Obstacle?> ObstacleOfAsync(PartitionMove move, CancellationToken token)
    {
        var partition = $"{move.Topic}/{move.Partition}";
        if (await metadata.PartitionAsync(move.Topic, move.Partition, token) is { Leader: < 0 })
        {
            var holders = Names.And([.. move.From.Select(broker => broker.Name)]);
            return new(
                $"{partition} has no leader, and is only on {holders}",
                $"have {holders} up before this step, or give {move.Topic} more replicas");
        }

        var newcomers = move.To.Select(broker => broker.Name).Except(move.From.Select(broker => broker.Name));
        return newcomers.FirstOrDefault(isStopped) is { } down
            ? new($"{partition} is to move to {down}, which is down", $"start {down} before this step")
            : null;
    }

    private async Task<(Look Look, PartitionMove? Late)> FindLateAsync(
        IReadOnlyList<PartitionMove> moves, Func<IEnumerable<int>, IEnumerable<int>, bool> isThere, CancellationToken token)
    {
        foreach (var topic in moves.GroupBy(move => move.Topic))
        {
            var assignment = await metadata.AssignmentAsync(topic.Key, token);
            var late = topic.FirstOrDefault(move => !isThere(assignment[move.Partition], move.To.Select(node => node.Id)));
            if (late is not null)
            {
                var replicas = string.Join(", ", assignment[late.Partition]);
                return (new(false, $"{late.Topic}/{late.Partition} has the replicas {replicas}"), late);
            }
        }

        return (new(true, ""), null);
    }

    private sealed record Obstacle(string Seen, string Remedy);
}
