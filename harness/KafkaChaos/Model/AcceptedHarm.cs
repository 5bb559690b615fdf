namespace KafkaChaos.Model;

/// <summary>What the loss of a place may do to a cluster.</summary>
internal enum PlaceHarm
{
    /// <summary>The quorum, topics, groups or transactions stop until the place is back.</summary>
    Outage,

    /// <summary>The plan can't rule out that acknowledged records are lost. That never excuses a measured loss.</summary>
    PossibleLoss,
}

/// <summary>A harm that a team accepts for the loss of one site, zone, machine or node.</summary>
/// <param name="Unit">The kind of the place.</param>
/// <param name="Place">Its name in the topology.</param>
/// <param name="Harm">What is accepted.</param>
internal sealed record AcceptedHarm(Unit Unit, string Place, PlaceHarm Harm) : AcceptedLine
{
    /// <summary>The names of the places of a kind. Sites and zones that are only assumed have none.</summary>
    public static List<string> PlacesIn(Topology topology, Unit unit)
    {
        var isAssumed = unit is Unit.Zone or Unit.Domain
            && (topology.Unknown.Contains(unit) || topology.Unknown.Contains(Unit.Zone));
        return isAssumed ? [] : [.. topology.AtLaunch.Visible.Select(node => topology.PlaceOf(node, unit)).Distinct()];
    }

    public bool IsIn(Topology topology) => PlacesIn(topology, Unit).Contains(Place);

    public List<string> NodesIn(Topology topology) => NamesAmong(topology.AtLaunch.Nodes, topology);

    /// <summary>Whether these nodes are the whole place and no more. A site with one zone is that zone, too.</summary>
    /// <remarks>A plan leaves out the voters that a provider hides, but a run has them.</remarks>
    public bool IsLossOf(IReadOnlyCollection<string> nodes, Topology topology) =>
        nodes.All(NodesIn(topology).Contains)
        && NamesAmong(topology.AtLaunch.Visible, topology).TrueForAll(nodes.Contains)
        && IsIn(topology);

    /// <summary>Such as <c>an outage when site east is lost</c>.</summary>
    public override string ToString() => Describe(Place);

    /// <summary>The same for other places of its kind, such as <c>a or b</c>.</summary>
    public string Describe(string places) =>
        $"{(Harm == PlaceHarm.Outage ? "an outage" : "a possible loss of records")} when {Unit.Noun()} {places} is lost";

    private List<string> NamesAmong(IEnumerable<Node> nodes, Topology topology) =>
        [.. nodes.Where(node => topology.PlaceOf(node, Unit) == Place).Select(node => node.Name)];
}
