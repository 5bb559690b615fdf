using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>A node, machine, zone or site, and the nodes that are lost with it.</summary>
internal sealed record LostPlace(Unit Unit, string Name, IReadOnlyList<string> Nodes);

/// <summary>Takes what the plan says of a loss apart into subjects and causes.</summary>
/// <remarks>
/// All stops without a quorum, so topics, groups and transactions have a harm of their own only if they would stop with
/// one. The numbers are those of the worst placement that Kafka may choose, which more partitions don't change.
/// </remarks>
internal sealed class HarmTable(Topology topology, TopicAcks acks)
{
    private readonly LossTable _table = new(topology, acks);
    private readonly SharedFolders _shared = new(topology);
    private readonly VolatileData _storage = new(topology);

    /// <summary>The smallest first. A place that has no more nodes than a smaller one is left out.</summary>
    public IReadOnlyList<LostPlace> Places => field ??=
    [
        .. Enum.GetValues<Unit>().OrderBy(unit => unit.Size()).SelectMany(PlacesOf)
            .DistinctBy(place => string.Join(' ', place.Nodes)),
    ];

    // The plan joins topics whose placements differ, and answers for the worst of them.
    private List<TopicClass> Topics => field ??=
    [
        .. _table.Topics.Where(alike => alike.Placed is null),
        .. topology.Topics.Where(topic => topic.Placement is not null).Select(topic => TopicClass.Of([topic])[0]),
    ];

    /// <summary>Some nodes as a part of the smallest place that has them all; null if there is none.</summary>
    public LostPlace? PlaceOf(IReadOnlyList<string> nodes) =>
        Places.FirstOrDefault(place => nodes.All(place.Nodes.Contains)) is { } found ? found with { Nodes = nodes } : null;

    public List<AcceptedHarm> Of(LostPlace place)
    {
        var lost = _shared.DownWith(place.Nodes);
        var row = _table.Row(LossKind.Single, place.Unit, place.Name, lost, 1);
        var quorum = topology.HidesVoters ? Answer.Yes : row.Quorum?.Answer ?? Answer.No;
        var stops = new AcceptedHarm(place.Unit, place.Name, PlaceHarm.Outage);
        var voters = QuorumRules.VotersOf(topology).ToList();
        var ofQuorum = stops with
        {
            Subject = HarmSubject.Quorum,
            Left = new(voters.Count(voter => !lost.Contains(voter.Name)), voters.Count),
        };
        return
        [
            .. quorum == Answer.Yes ? [] : new[] { ofQuorum },
            .. OfInternal(_table.Offsets, lost, stops with { Subject = HarmSubject.Groups }),
            .. OfInternal(_table.Transactions, lost, stops with { Subject = HarmSubject.Transactions }),
            .. from software in _storage.Kinds
               where place.Nodes.Any(node => topology.NodeNamed(node).Kind == software)
               select stops with { Subject = HarmSubject.DataOf(software), Harm = PlaceHarm.RecordLoss, Cause = HarmCause.NoDisk },
            .. from alike in Topics
               from harm in OfTopic(alike.Topics[0], _table.CircumstancesOf(alike, lost, quorum), stops)
               from name in alike.Topics
               select harm with { Subject = HarmSubject.Topic(name) },
        ];
    }

    private static Survivors LeftIn(Circumstances now) => new(now.Replicas - now.Hit.Most, now.Replicas);

    public IEnumerable<LostPlace> PlacesOf(Unit unit) =>
        from node in topology.Visible
        where unit != Unit.Domain || !topology.Unknown.Contains(Unit.Domain)
        group node.Name by topology.PlaceOf(node, unit) into nodes
        select new LostPlace(unit == Unit.Zone && IsSite(nodes.Key) ? Unit.Domain : unit, nodes.Key, [.. nodes]);

    // Without a word on sites, each zone is the site of its own name.
    private bool IsSite(string zone) => !topology.Unknown.Contains(Unit.Domain)
        && topology.Zones.All(other => (other.Domain == zone) == (other.Name == zone));

    private IEnumerable<AcceptedHarm> OfInternal(TopicClass? topic, IReadOnlyList<string> lost, AcceptedHarm stops)
    {
        if (topic is null)
        {
            return [];
        }

        var now = _table.CircumstancesOf(topic, lost, Answer.Yes);
        return now.Replicas > now.Brokers || now.Replicas < now.Needed ? [stops with { Cause = HarmCause.CannotStart }]
            : TopicRules.Writable(now).Answer != Answer.Yes ? [stops with { Left = LeftIn(now) }]
            : [];
    }

    private IEnumerable<AcceptedHarm> OfTopic(string name, Circumstances now, AcceptedHarm stops)
    {
        var weakest = now with { Acks = acks.WeakestOf(name) };
        if (now.Hit.Most > 0 && WouldStop(weakest with { Quorum = Answer.Yes }, acks.StrictestOf(name)))
        {
            yield return stops with { Left = LeftIn(now) };
        }

        foreach (var cause in RecordRules.CausesOf(weakest))
        {
            var loses = stops with { Harm = PlaceHarm.RecordLoss, Cause = cause };
            yield return cause is HarmCause.FewLeft or HarmCause.NoQuorum
                ? loses with { Left = LeftIn(now), Minimum = now.Smallest }
                : loses;
        }

        static bool WouldStop(Circumstances weakest, Acks strictest) =>
            TopicRules.Readable(weakest).Answer != Answer.Yes
            || TopicRules.Writable(weakest with { Acks = strictest }).Answer != Answer.Yes;
    }
}
