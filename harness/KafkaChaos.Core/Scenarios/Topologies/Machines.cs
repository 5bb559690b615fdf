using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Puts nodes on the machines that a topology names.</summary>
internal static class Machines
{
    internal static Reader<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> Reader { get; } =
        Groups.Reader("the nodes on each machine", "a node or a list of nodes", new PlaceNameReader(Unit.Node));

    /// <param name="places">With every node.</param>
    /// <param name="machines">As read.</param>
    /// <param name="key">The path of the machines.</param>
    /// <param name="problems">Gets what is wrong.</param>
    /// <returns>The same places, and each node knows its machine.</returns>
    internal static Places On(Places places, IReadOnlyList<Named<IReadOnlyList<Placed<string>>>> machines, string key, Problems problems)
    {
        var machineOf = Groups.Of(machines, places.NodeNames, "node", "a node is on one machine, and this one is on", key, problems);
        foreach (var machine in machines.Select(machine => machine.Name))
        {
            var nodes = places.Nodes.Where(node => machineOf.GetValueOrDefault(node.Name) == machine.Value).ToList();
            if (nodes.Select(node => node.Zone).Distinct().Count() > 1)
            {
                problems.Error(machine.At, $"{key}.{machine.Value}", "a machine is in one zone, and its nodes are in several", string.Join(", ", nodes.Select(node => node.Name)));
            }
            else if (places.NodeNames.Contains(machine.Value) && nodes.TrueForAll(node => node.Name != machine.Value))
            {
                problems.Error(machine.At, $"{key}.{machine.Value}", "a node that is elsewhere has this name; give the machine another one", machine.Value);
            }
        }

        return places with { Nodes = [.. places.Nodes.Select(node => machineOf.TryGetValue(node.Name, out var machine) ? node with { Machine = machine } : node)] };
    }
}
