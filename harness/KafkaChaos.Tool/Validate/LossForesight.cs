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

    // The nodes that are down, with a number that is higher for those that a later step took.
    private readonly Dictionary<string, int> _downSince = [];

    private LossTable Table => field ??= new(scenario.Topology, _acks);

    /// <param name="step">What is done.</param>
    /// <param name="nodes">To whom.</param>
    /// <param name="down">Names of the nodes that are down before it.</param>
    /// <returns>Null where no loss is certain, or where the scenario allows one.</returns>
    public string? Of(Step step, IReadOnlyList<Node> nodes, IReadOnlyList<string> down)
    {
        NoteOrder(down);
        var hit = nodes.Where(node => node.IsBroker).Select(node => node.Name).ToList();
        if (hit.Count == 0 || scenario.Load is null || scenario.Topology.Topics.Count == 0)
        {
            return null;
        }

        if (step.Fault == Fault.Wipe)
        {
            return Wiped(hit);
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
            from alike in Table.Row(LossKind.Single, Unit.Node, "", [.. down.Union(hit)], 1).Topics
            let loss = kind.TakesData ? alike.LostByPowerLoss : alike.LostByKill
            where loss.Answer == Answer.Yes
            orderby _acks.WeakestOf(alike.Topics[0])
            select $"expect allows no lost record, and `plan` predicts a loss in {Names.Some(alike.Topics)}: {loss.Reason} "
                + "If you want to see that loss, give expect.producer.lost, such as { at-least: 1 }";
        return warnings.FirstOrDefault();
    }

    private void NoteOrder(IReadOnlyList<string> down)
    {
        foreach (var returned in _downSince.Keys.Except(down).ToList())
        {
            _downSince.Remove(returned);
        }

        var next = _downSince.Values.DefaultIfEmpty().Max() + 1;
        foreach (var node in down)
        {
            _downSince.TryAdd(node, next);
        }
    }

    // A replica that went down before another has left the ISR, so the last ones are the whole ISR.
    private bool TakesIsr(TopicClass topic, List<string> wiped) => wiped.Select(DownSince).Distinct().Any(since =>
    {
        var last = wiped.FindAll(node => DownSince(node) >= since);
        var behind = _downSince.Keys.Where(node => DownSince(node) < since);
        return _spread.Hit(topic, _spread.Dead(last)).Least > 0
            && _spread.Hit(topic, _spread.Dead([.. last, .. behind])).Least >= topic.Replication;
    });

    private int DownSince(string node) => _downSince.GetValueOrDefault(node, int.MaxValue);

    private string? Wiped(List<string> hit)
    {
        var gone = TopicClass.Of(scenario.Topology.Topics)
            .Where(topic => TakesIsr(topic, hit))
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
