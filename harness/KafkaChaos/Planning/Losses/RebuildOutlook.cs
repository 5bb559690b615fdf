using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Whether a quorum that a site has taken with it can be rebuilt by hand, and at what price.</summary>
internal static class RebuildOutlook
{
    /// <returns>One line; null if no site takes the quorum while another is left.</returns>
    public static string? Of(Topology topology)
    {
        var sites = topology.Nodes.ToLookup(topology.DomainOf, node => node.Name);
        if (sites.Count < 2 || topology.UnknownValues.HasAny(Deciding.Zones))
        {
            return null;
        }

        var sentences =
            from site in sites
            where !Quorum.Survives(topology, [.. site])
            group site.Key by Without(topology, [.. site]) into alike
            select $"Without site {Names.Or(alike)}, the quorum {alike.Key}.";
        return string.Join(' ', sentences) is { Length: > 0 } line ? line : null;
    }

    private static string Without(Topology topology, List<string> lost)
    {
        var survivors = QuorumRules.VotersOf(topology).Select(voter => voter.Name).Except(lost).ToList();
        if (topology is { IsKRaft: true, Deployment.IsDynamic: true })
        {
            return "can't be rebuilt with Apache's tools, because it is dynamic";
        }

        if (survivors.Count == 0)
        {
            return topology.Members.Any(observer => !lost.Contains(observer.Name))
                ? "can be rebuilt only by promoting an observer, which may lose acknowledged metadata"
                : "can't be rebuilt, because no voter is left";
        }

        // If the lost site was no quorum by itself, every acknowledged write has reached a survivor.
        // A rebuild restarts that survivor, though.
        var isErased = new VolatileData(topology).Kinds.Contains(topology.NodeNamed(survivors[0]).Kind);
        return isErased || Quorum.Survives(topology, survivors) || QuorumRules.HasOracle(topology)
            ? "can be rebuilt by hand, which may lose acknowledged metadata"
            : "can be rebuilt by hand, and loses no metadata if you keep the survivor with the newest log";
    }
}
