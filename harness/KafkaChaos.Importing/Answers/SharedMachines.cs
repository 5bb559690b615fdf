using System.Globalization;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>Machines that have several nodes.</summary>
internal static class SharedMachines
{
    private const int LongestName = 60;
    private const string Option = "--machines";
    private const string Separate = "separate";

    /// <summary>Puts nodes on the machines that the user names.</summary>
    public static void Place(Draft draft, ImportAnswers answers)
    {
        foreach (var word in answers.Machines.Where(word => word != Separate))
        {
            if (word.Split('=', 2, StringSplitOptions.TrimEntries) is not [var name, { Length: > 0 } machine])
            {
                throw Refusal.Of(Option, $"expected {Separate}, or NODE=MACHINE such as kafka-1=host-1", word);
            }

            if (draft.Nodes.Find(node => node.Name == name)?.Machine is { } own && own != machine)
            {
                draft.Contradict($"{Option} {word}", $"it on {own}", stated => stated with { Machines = [Separate] });
            }

            draft.Change(Option, answers.Machines, name, node => node with { Machine = machine });
        }
    }

    /// <summary>Finds out whether two brokers, or two voters, may share a machine although the topology doesn't say so.</summary>
    public static void Settle(Draft draft, ImportAnswers answers)
    {
        var split = draft.Nodes.Where(node => node.Machine is not null).GroupBy(node => node.Machine)
            .FirstOrDefault(machine => machine.DistinctBy(node => node.Zone).Count() > 1);
        if (answers.Machines.Count > 0)
        {
            draft.Origins[Option] = Option;
            if (split is not null)
            {
                throw Refusal.Of(Option, "a machine is in one zone, and its nodes are in several; give --zones NODE=ZONE", split.Key);
            }

            return;
        }

        if (split is not null)
        {
            DoubtSplit(draft, [.. split]);
        }

        draft.UnknownMachines = draft.BrokersAndVoters.SelectMany(alike => WhyShared(alike, new(draft))).FirstOrDefault();
        if (draft.UnknownMachines is { } why)
        {
            draft.Cluster.Say(Part.Zones, $"{char.ToUpperInvariant(why[0])}{why[1..]}, so plans can't tell whether you can lose "
                + $"a machine. If each node has its own, say {Option} {Separate}.");
        }
    }

    /// <summary>Of services that run once on each of the same machines, one of each is on one.</summary>
    public static void OfFleets(Draft draft)
    {
        foreach (var fleet in draft.Nodes.Where(node => node.Fleet is not null).GroupBy(node => node.Fleet).Where(fleet => fleet.DistinctBy(node => node.Role).Count() > 1).ToList())
        {
            foreach (var (place, node) in fleet.GroupBy(node => node.Role).SelectMany(role => role.Index()))
            {
                draft.Nodes[draft.Nodes.IndexOf(node)] = node with { Machine = string.Create(CultureInfo.InvariantCulture, $"machine-{place + 1}") };
            }
        }
    }

    /// <returns>Each with its nodes, as the topology calls them.</returns>
    public static IEnumerable<(string Name, IReadOnlyList<string> Nodes)> Of(Draft draft, ShownNames shown)
    {
        var names = draft.Nodes.ToLookup(shown.Of, node => node.Machine);
        return draft.Nodes.Where(node => node.Machine is not null).GroupBy(node => (node.Machine, node.Zone)).Where(machine => machine.Count() > 1)
            .Select((machine, place) => (machine.Key.Machine!.Length <= LongestName && names[machine.Key.Machine].All(own => own == machine.Key.Machine) ? machine.Key.Machine : string.Create(CultureInfo.InvariantCulture, $"machine-{place + 1}"), (IReadOnlyList<string>)[.. machine.Select(shown.Of)]));
    }

    // A topology can't have such a machine, so its plan would lose these nodes only one at a time.
    private static void DoubtSplit(Draft draft, List<FoundNode> nodes)
    {
        draft.SplitMachine = $"{Remark.List(nodes.Select(node => node.Name))} share a machine";
        var zones = PlaceNames.List(nodes.Select(node => node.Zone!).Distinct().Order(StringComparer.Ordinal));
        draft.Cluster.Doubt(
            Part.Zones,
            $"{draft.SplitMachine}, but are in the zones {zones}.",
            Deciding.Zones | Deciding.Machines,
            "one zone for all nodes of a machine, or a machine for each");
    }

    private static IEnumerable<string> WhyShared(List<FoundNode> alike, PodSpread spread) =>
        from node in alike.DistinctBy(node => (node.Limits, node.Zone))
        from other in alike
        where !ReferenceEquals(other, node) && !AreInDifferentZones(node, other)
        let mayMeet = node.Limits.Pods is { } pods && !spread.AreApart(pods, other.Limits.Pods ?? pods)
        where mayMeet || node.Limits.MayShareMachine is not null
        select node.Limits.MayShareMachine ?? "nothing forces the pods apart";

    private static bool AreInDifferentZones(FoundNode node, FoundNode other) =>
        node.Limits.IsPinned && other.Limits.IsPinned && node.Zone != other.Zone;
}
