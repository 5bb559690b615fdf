using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>The brokers of a site share one zone, so that Kafka spreads replicas over the sites.</summary>
/// <remarks>Unlike a placement of the user's topics, this also holds for the topics that Kafka creates by itself.</remarks>
internal sealed record ZonePerSite() : Change("Keep the brokers of each site in one zone.", "one zone in each site")
{
    public override Topology Apply(Topology topology)
    {
        var zones = topology.Brokers.DistinctBy(topology.DomainOf).ToDictionary(topology.DomainOf, broker => broker.Zone);
        return topology with
        {
            Nodes = [.. topology.Nodes.Select(node => node.IsBroker ? node with { Zone = zones[topology.DomainOf(node)] } : node)],
        };
    }
}
