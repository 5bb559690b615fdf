using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Runs;

/// <summary>Finds what is tied to a node's first address, and so can't be in a run that gives it a new one.</summary>
internal static class AddressLimits
{
    /// <returns>What can't be run, and what can; null if the scenario can.</returns>
    public static (string What, string Can)? Of(Scenario scenario)
    {
        var (topology, targets) = (scenario.Topology, new StepTargets(scenario.Topology));
        var withRules = new List<IReadOnlyList<string>>();
        foreach (var step in scenario.Steps)
        {
            var (kind, candidates) = (FaultKind.Of(step.Fault), targets.Take(step).Select(nodes => nodes.ToList()).ToList());
            Follow(withRules, kind, candidates);
            var obstacle = topology switch
            {
                _ when kind.NamesCachedFor == TimeSpan.Zero => null,
                { Hosts.Count: > 0 } => ("on several hosts", "a run on one host can"),
                _ when step.Fault != Fault.NewAddress => null,
                _ when withRules.Count > 0 => ("during isolate or slow", "one after the heal can"),
                { Distances.Count: > 0 } => ("with a distance between sites", "a topology without one can"),
                { Security.Encrypts: true } when candidates.Exists(nodes => nodes.Exists(node => node.IsBroker)) =>
                    ("for a broker whose certificate names its address", "one without TLS can"),
                _ => ((string When, string Can)?)null,
            };
            if (obstacle is var (when, can))
            {
                return ($"{kind.Key} {when}", can);
            }
        }

        return null;
    }

    /// <param name="withRules">For each node that has a network fault, all nodes that it may be.</param>
    /// <param name="kind">The next step.</param>
    /// <param name="candidates">The sets of nodes that it may go to.</param>
    private static void Follow(List<IReadOnlyList<string>> withRules, FaultKind kind, List<List<Node>> candidates)
    {
        var names = candidates.SelectMany(nodes => nodes).Select(node => node.Name).ToList();
        if (kind.Fault == Fault.Heal)
        {
            withRules.RemoveAll(possible => possible.Intersect(names).Any());
        }
        else if (kind.Undo == Fault.Heal)
        {
            withRules.AddRange(candidates.Count == 1 ? names.Select(name => (IReadOnlyList<string>)[name]) : [names]);
        }
    }
}
