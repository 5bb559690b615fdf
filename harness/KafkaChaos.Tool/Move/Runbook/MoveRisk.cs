namespace KafkaChaos.Tool;

/// <summary>What the loss of a place does.</summary>
[Flags]
internal enum Harm
{
    None = 0,
    QuorumLost = 1,
    WritesStop = 2,
    RecordsLost = 4,
}

/// <summary>Tells what each loss of a node, a zone or a site does at a point of a move.</summary>
internal sealed class MoveRisk
{
    private const string AnyNode = "any one node";

    private readonly List<(string Name, List<string> Nodes)> _places;
    private readonly bool _hidesVoters;

    public MoveRisk(MovedNodes nodes, bool hidesVoters)
    {
        _hidesVoters = hidesVoters;
        var siteOf = nodes.Zones.ToDictionary(zone => zone.Name, zone => zone.Domain);
        var sites = nodes.All.GroupBy(node => siteOf[node.Zone]).ToList();

        // A zone that is all of its site is named once.
        var zones = sites.Select(site => site.GroupBy(node => node.Zone).ToList())
            .Where(site => site.Count > 1).SelectMany(site => site);
        _places =
        [
            .. nodes.All.Select(node => (AnyNode, new List<string> { node.Name })),
            .. zones.Select(zone => ($"zone {zone.Key}", zone.Select(node => node.Name).ToList())),
            .. sites.Select(site => ($"site {site.Key}", site.Select(node => node.Name).ToList())),
        ];
    }

    /// <summary>By place: what its loss does to the topics of a layout, if the quorum survives.</summary>
    public Dictionary<string, Harm> OfReplicas(Topology layout)
    {
        var table = new LossTable(layout with { Topics = [.. layout.Topics, .. layout.OwnTopics] }, Acks.All);
        var own = layout.OwnTopics.Select(topic => topic.Name).ToHashSet();
        return ByPlace(lost => table.TopicsWithQuorum(lost).Aggregate(Harm.None, (harm, topic) => harm | HarmTo(topic)));

        // As in a plan, only the team's own records count as lost.
        Harm HarmTo(TopicCells topic) => (topic.Writable.Answer == Answer.Yes ? Harm.None : Harm.WritesStop)
            | (topic.LostByPowerLoss.Answer == Answer.No || own.IsSupersetOf(topic.Topics) ? Harm.None : Harm.RecordsLost);
    }

    /// <summary>By place: what its loss does to these voters.</summary>
    public Dictionary<string, Harm> OfVoters(IReadOnlyList<Node> voters) => ByPlace(lost =>
        _hidesVoters || voters.Count(voter => !lost.Contains(voter.Name)) >= Quorum.Majority(voters.Count)
            ? Harm.None
            : Harm.QuorumLost);

    /// <summary>The places whose loss does a harm now that it does neither today nor in the end.</summary>
    public static List<string> Worse(Dictionary<string, Harm> now, Dictionary<string, Harm> today, Dictionary<string, Harm> end) =>
        [.. now.Where(place => (place.Value & ~today[place.Key] & ~end[place.Key]) != Harm.None).Select(place => place.Key)];

    /// <summary>Whether the quorum and all writes go on without a site.</summary>
    public static bool GoesOnWithoutSite(Dictionary<string, Harm> harms, string site) => GoesOn(harms[$"site {site}"]);

    /// <summary>The same of a zone, which may be all of its site.</summary>
    public static bool GoesOnWithoutZone(Dictionary<string, Harm> harms, Zone zone) =>
        GoesOn(harms.TryGetValue($"zone {zone.Name}", out var harm) ? harm : harms[$"site {zone.Domain}"]);

    public static Dictionary<string, Harm> Both(Dictionary<string, Harm> one, Dictionary<string, Harm> other) =>
        one.ToDictionary(place => place.Key, place => place.Value | other[place.Key]);

    /// <summary>One sentence for each kind of harm, the least first.</summary>
    /// <param name="harms">By place.</param>
    /// <param name="present">Places without any of these nodes are left out.</param>
    public List<string> Sentences(Dictionary<string, Harm> harms, IEnumerable<Node> present)
    {
        var names = present.Select(node => node.Name).ToHashSet();
        var places = _places.Where(place => names.Overlaps(place.Nodes)).Select(place => place.Name).Distinct();
        return [.. places.GroupBy(place => harms[place]).OrderBy(alike => alike.Key).Select(alike => alike.Key == Harm.None
            ? $"You can lose {Names.Or(alike)}."
            : $"If you lose {Names.Or(alike.Select(place => place == AnyNode ? "the wrong node" : place))}, "
                + $"{Words(alike.Key)}.")];
    }

    private static bool GoesOn(Harm harm) => (harm & ~Harm.RecordsLost) == Harm.None;

    private static string Words(Harm harm)
    {
        string?[] clauses =
        [
            harm.HasFlag(Harm.QuorumLost) ? "the quorum is lost" : null,
            harm.HasFlag(Harm.WritesStop) ? "some partitions can't be written" : null,
            harm.HasFlag(Harm.RecordsLost) ? "a power loss can take acknowledged records" : null,
        ];
        return Names.And(clauses.OfType<string>());
    }

    private Dictionary<string, Harm> ByPlace(Func<List<string>, Harm> harmOf) => _places
        .AggregateBy(place => place.Name, Harm.None, (harm, place) => harm | harmOf(place.Nodes))
        .ToDictionary();
}
