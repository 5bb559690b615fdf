namespace KafkaChaos.Tool;

/// <summary>What the steps of a scenario do to a cluster that somebody else needs, before any of them is taken.</summary>
/// <param name="Steps">A line for each.</param>
/// <param name="Down">Sets of nodes that are down at the same time at some point.</param>
/// <param name="Objections">Why steps must not be taken; empty where all may.</param>
internal sealed record DamagePlan(IReadOnlyList<string> Steps, IReadOnlyList<IReadOnlyList<Node>> Down, IReadOnlyList<string> Objections)
{
    /// <summary>Names of the nodes that may be isolated.</summary>
    public required IReadOnlySet<string> Isolated { get; init; }

    /// <summary>Names of the nodes that may be paused.</summary>
    public required IReadOnlySet<string> Paused { get; init; }

    public static DamagePlan Of(Scenario scenario, DamageRules rules)
    {
        var (targets, states) = (new StepTargets(scenario.Topology), new NodeStates());
        var (isolated, paused) = (new HashSet<string>(), new HashSet<string>());
        var (steps, downs, objections) = (new List<string>(), new List<IReadOnlyList<Node>>(), new List<string>());
        foreach (var (step, number) in scenario.Steps.Select((step, place) => (step, place + 1)))
        {
            var (kind, sets) = (FaultKind.Of(step.Fault), targets.Take(step));
            steps.Add($"{kind.Key} {(sets.Count == 1 ? Names(sets[0]) : $"one of these: {string.Join("; ", sets.Select(Names))}")}");
            var down = scenario.Topology.Nodes.Where(node => states[node.Name] != NodeState.Well).ToList();
            bool IsIsolated(Node node) => states[node.Name].HasFlag(NodeState.Isolated);

            // Only the run knows which of several sets it is, so none of them may be too much.
            foreach (var set in sets)
            {
                var parts = kind.BeginsWith is null ? [set] : ((step.Options as FaultOptions.Replacement)?.Rolling ?? Rolling.No).Batches(set, node => node.Zone);
                var objection = rules.Refusal(step.Fault) ?? DamageRules.Objection(step.Options) ?? rules.Objection(step.Fault, set, kind.BeginsWith is null ? down : [], IsIsolated)
                    ?? parts.Select(part => rules.Objection(kind.BeginsWith ?? step.Fault, part, down, IsIsolated)).FirstOrDefault(why => why is not null);
                objections.AddRange(objection is null ? [] : [$"step {number}: {objection}"]);
                downs.AddRange(kind.IsUndo ? [] : parts.Select(part => (IReadOnlyList<Node>)[.. part.Union(down)]));
            }

            (step.Fault switch { Fault.Isolate => isolated, Fault.Pause => paused, _ => null })?.UnionWith(sets.SelectMany(set => set).Select(node => node.Name));
            foreach (var node in sets.Count == 1 ? sets[0] : [])
            {
                states.Take(step.Fault, node.Name);
            }
        }

        return new(steps, downs, [.. objections.Distinct()]) { Isolated = isolated, Paused = paused };
    }

    /// <summary>Says so where too few ZooKeepers are left; null where enough are.</summary>
    /// <param name="all">How many the ensemble has.</param>
    public string? LostQuorum(int all)
    {
        var lost = Down.Select(nodes => nodes.Count(node => node.Kind == NodeKind.ZooKeeper)).DefaultIfEmpty(0).Max();
        return lost == 0 || all - lost >= Quorum.Majority(all) ? null : $"Meanwhile, ZooKeeper has no quorum: {Planning.Names.Left(all - lost, all)}.";
    }

    private static string Names(IEnumerable<Node> nodes) => string.Join(", ", nodes.Select(node => node.Name));
}
