using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Holds the harms that a team accepts against those that the plan predicts, for the gate and for a run.</summary>
/// <remarks>
/// A line covers its harm or a milder one, if that takes the loss of its place or of a larger one around it. So a
/// smaller loss that suffices needs a line of its own.
/// </remarks>
/// <param name="topology">What is planned.</param>
/// <param name="acks">Of the producers.</param>
/// <param name="accepted">The team's lines. Those that have expired, or whose place the topology lacks, accept nothing.</param>
internal sealed class PlaceHarms(Topology topology, TopicAcks acks, IReadOnlyList<AcceptedHarm> accepted)
{
    private readonly HarmTable _table = new(topology.AtLaunch, acks);
    private readonly ILookup<HarmSubject?, AcceptedHarm> _lines = accepted.Where(line => !line.HasExpired).ToLookup(line => line.Subject);
    private readonly Dictionary<(Unit, string?, Unit, string?), bool> _within = [];

    /// <summary>All harms of single losses, those of the smallest places first.</summary>
    public IReadOnlyList<AcceptedHarm> All => field ??= [.. _table.Places.SelectMany(_table.Of)];

    private ILookup<HarmSubject?, AcceptedHarm> BySubject => field ??= All.ToLookup(harm => harm.Subject);

    /// <summary>The harms of losing these nodes; null if no single place has them all.</summary>
    public List<AcceptedHarm>? Of(IReadOnlyList<string> nodes) => _table.PlaceOf(nodes) is { } place ? _table.Of(place) : null;

    /// <summary>The harms of losing each place of one kind, without those of the smaller places in it.</summary>
    public IEnumerable<AcceptedHarm> OfEach(Unit unit) => _table.PlacesOf(unit).SelectMany(_table.Of);

    public bool IsAccepted(AcceptedHarm harm) => _lines[harm.Subject].Any(line => Covers(line, harm));

    /// <summary>Whether the plan has a harm that a line would accept, whatever its last day is.</summary>
    public bool Needs(AcceptedHarm line) => BySubject[line.Subject].Any(harm => Covers(line, harm));

    /// <summary>Whether the subject of a line suffers in its way, and no line accepts that.</summary>
    public bool IsOutgrown(AcceptedHarm line) => BySubject[line.Subject].Any(harm => harm.Harm == line.Harm && !IsAccepted(harm));

    /// <summary>The nodes whose loss does a harm of the plan.</summary>
    public IReadOnlyList<string> NodesOf(AcceptedHarm harm) =>
        _table.Places.First(place => place.Unit == harm.Unit && place.Name == harm.Place).Nodes;

    /// <summary>What the loss of one place of this or a smaller kind does, and no line accepts.</summary>
    public List<AcceptedHarm> Open(Unit largest) => [.. All.Where(harm => IsAtMost(harm, largest) && !IsAccepted(harm))];

    /// <summary>The fewest lines that would accept all that is open, and nothing worse.</summary>
    public List<AcceptedHarm> Missing(Unit largest) => LinesFor(Open(largest));

    /// <summary>The same for some harms of the plan.</summary>
    public List<AcceptedHarm> LinesFor(IEnumerable<AcceptedHarm> harms)
    {
        var lines = new List<AcceptedHarm>();
        foreach (var ofSubject in harms.GroupBy(harm => harm.Subject))
        {
            var own = new List<AcceptedHarm>();
            foreach (var harm in ofSubject.OrderBy(harm => (harm.Unit.Size(), harm.Cause, harm.Left?.Count)))
            {
                if (!own.Exists(line => Covers(line, harm)))
                {
                    own.Add(IsAnywhere(harm) ? harm with { Place = null } : harm);
                }
            }

            lines.AddRange(own);
        }

        return lines;
    }

    /// <summary>A single loss as it would be without its accepted harm.</summary>
    public PlanRow Unaccepted(PlanRow row)
    {
        if (accepted.Count == 0 || Of(row.Nodes) is not { } harms || !harms.Exists(IsAccepted))
        {
            return row;
        }

        var open = harms.Where(harm => !IsAccepted(harm)).Select(harm => (harm.Subject, harm.Harm)).ToHashSet();
        var (goesOn, keepsRecords) = (Cell.Yes("The outage is accepted."), Cell.No("The loss is accepted."));
        var topics =
            from cells in row.Topics
            from alike in cells.Topics.GroupBy(name => (
                Stops: open.Contains((HarmSubject.Topic(name), PlaceHarm.Outage)),
                Loses: open.Contains((HarmSubject.Topic(name), PlaceHarm.RecordLoss))))
            let working = alike.Key.Stops ? cells : cells with { Readable = goesOn, Writable = goesOn }
            let safe = alike.Key.Loses ? working : working with { LostByKill = keepsRecords, LostByPowerLoss = keepsRecords }
            select safe with { Topics = [.. alike] };
        return row with
        {
            Quorum = open.Contains((HarmSubject.Quorum, PlaceHarm.Outage)) ? row.Quorum : null,
            Controller = null,
            Groups = open.Contains((HarmSubject.Groups, PlaceHarm.Outage)) ? row.Groups : null,
            Topics = [.. topics],
            ErasesData = harms.Exists(harm => harm.Cause == HarmCause.NoDisk && !IsAccepted(harm)),
        };
    }

    // A zone that is a site, too, has the site's name in the table.
    private bool IsAtMost(AcceptedHarm harm, Unit largest) => harm.Unit.Size() <= largest.Size()
        || (largest == Unit.Zone
            && topology.Nodes.Where(node => topology.DomainOf(node) == harm.Place).All(node => node.Zone == harm.Place));

    // The names of nodes are made up, and change as the cluster grows. Nor is a place the cause if all others do the same.
    private bool IsAnywhere(AcceptedHarm harm)
    {
        if (harm.Unit == Unit.Node)
        {
            return true;
        }

        var peers = _table.Places.Count(place => place.Unit.Size() >= harm.Unit.Size());
        var alike = BySubject[harm.Subject].Count(other =>
            other.Unit.Size() >= harm.Unit.Size() && other with { Unit = harm.Unit, Place = harm.Place } == harm);
        return peers > 1 && alike == peers;
    }

    private bool Covers(AcceptedHarm line, AcceptedHarm harm) =>
        line.IsAsBadAs(harm) && line.Unit.Size() <= harm.Unit.Size() && (line.Place is null || IsWithin(line, harm));

    private bool IsWithin(AcceptedHarm line, AcceptedHarm harm)
    {
        var key = (line.Unit, line.Place, harm.Unit, harm.Place);
        if (!_within.TryGetValue(key, out var isWithin))
        {
            var place = line.NamedAsIn(topology).Place;
            var own = topology.AtLaunch.Visible.Where(node => topology.PlaceOf(node, line.Unit) == place);
            _within[key] = isWithin = line.IsIn(topology) && own.All(node => topology.PlaceOf(node, harm.Unit) == harm.Place);
        }

        return isWithin;
    }
}
