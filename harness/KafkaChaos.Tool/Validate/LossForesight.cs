namespace KafkaChaos.Tool;

/// <summary>Steps that take records, by the rules of `plan`, in a scenario that allows no loss.</summary>
internal sealed class LossForesight(Scenario scenario)
{
    private readonly TopicAcks _acks = TopicAcks.Of(scenario.Load);
    private readonly Planning.Spread _spread = new(scenario.Topology);
    private readonly bool _allowed = scenario.Expect.Lost is { Bound: > 0 } or { Comparison: Model.Comparison.AtLeast };

    // Only a crash costs a replica its place among the eligible leaders.
    private readonly bool _crashesOnce =
        scenario.Steps.Count(step => step.Fault.TakesData() || step.Fault == Fault.Kill) == 1;

    private LossTable Table => field ??= new(scenario.Topology, _acks);

    /// <param name="step">What is done.</param>
    /// <param name="nodes">To whom.</param>
    /// <param name="down">Names of the nodes that are down before it.</param>
    /// <returns>Null where no loss is certain, or where the scenario allows one.</returns>
    public string? Of(Step step, IReadOnlyList<Node> nodes, IReadOnlyList<string> down)
    {
        var hit = nodes.Where(node => node.IsBroker).Select(node => node.Name).ToList();
        if (hit.Count == 0 || scenario.Load is null || scenario.Topology.Topics.Count == 0)
        {
            return null;
        }

        var lost = down.Union(hit).ToList();
        if (step.Fault == Fault.Wipe)
        {
            return Wiped(hit, lost);
        }

        var kind = FaultKind.Of(step.Fault);
        if (_allowed || !(kind.TakesData || (kind.IsAbrupt && (kind.Enters & NodeState.Down) != 0)))
        {
            return null;
        }

        var topology = scenario.Topology;
        if (_crashesOnce && topology.Topics.All(topic => LastReplica.KeepsRecords(topology, topic, _acks, hit.Count)))
        {
            return null;
        }

        var warnings =
            from alike in Table.Row(LossKind.Single, Unit.Node, "", lost, 1).Topics
            let loss = kind.TakesData ? alike.LostByPowerLoss : alike.LostByKill
            where loss.Answer == Answer.Yes
            orderby _acks.WeakestOf(alike.Topics[0])
            select $"expect allows no lost record, and `plan` predicts a loss in {Names.Some(alike.Topics)}: {loss.Reason} "
                + "If you want to see that loss, give expect.producer.lost, such as { at-least: 1 }";
        return warnings.FirstOrDefault();
    }

    // Those that are down have fallen behind, so that the wiped ones are the whole in-sync set.
    private string? Wiped(List<string> hit, List<string> lost)
    {
        var gone = TopicClass.Of(scenario.Topology.Topics)
            .Where(topic => _spread.Hit(topic, _spread.Dead(hit)).Least > 0 && _spread.Hit(topic, _spread.Dead(lost)).Least >= topic.Replication)
            .ToList();
        if (gone.Count == 0)
        {
            return null;
        }

        var names = Names.Some([.. gone.SelectMany(topic => topic.Topics)]);
        var replicas = gone.TrueForAll(topic => topic.Replication == 1) ? "the only replica" : "every in-sync replica";
        var expect = _allowed ? "that loss is expected" : "expect.producer.lost allows none";
        return $"the wipe takes {replicas} of at least one partition of {names}, and all its records with it; {expect}";
    }
}
