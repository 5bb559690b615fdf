using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Whether a layout survives the loss of any one machine, zone or site, as a pipeline asks it.</summary>
/// <param name="Answer"><see cref="Answer.Conditional"/> if an unknown value could change it.</param>
/// <param name="Reasons">One sentence each.</param>
internal sealed record SurvivalDemand(Answer Answer, IReadOnlyList<string> Reasons)
{
    /// <param name="topology">What is planned.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="unit">What may be lost.</param>
    public static SurvivalDemand Of(Topology topology, Plan plan, Unit unit)
    {
        if (plan.Rows.Count == 0)
        {
            return new(Answer.Conditional, ["The zones hold no node, so there is nothing to lose."]);
        }

        if (new CertainHarm(topology, plan).Of(unit) is { Count: > 0 } harm)
        {
            return new(Answer.No, harm);
        }

        var reasons = WhatIsMissing(topology, unit).ToList();
        return new(reasons.Count == 0 ? Answer.Yes : Answer.Conditional, reasons);
    }

    private static IEnumerable<string> WhatIsMissing(Topology topology, Unit unit)
    {
        var otherPlaces = unit switch
        {
            Unit.Domain => Deciding.Machines,
            Unit.Zone => Deciding.Machines | Deciding.Sites,
            _ => Deciding.Zones | Deciding.Sites,
        };
        var unknown = topology.UnknownValues & ~otherPlaces;

        // The default replication only matters to a topic that may have taken it.
        if (unknown == Deciding.Replication && !topology.Topics.Any(topic => CertainHarm.MayInheritReplication(topology, topic)))
        {
            unknown = Deciding.None;
        }

        if (unknown != Deciding.None)
        {
            yield return $"Unknown: {string.Join(", ", unknown.Names())}.";
        }

        if (unknown.HasAny(Deciding.Machines))
        {
            yield return "If each node has a machine of its own, import with --machines separate.";
        }

        if (UnknownPlaces.DownBrokers(topology) is { } down)
        {
            yield return Names.Sentence(down);
        }
    }
}
