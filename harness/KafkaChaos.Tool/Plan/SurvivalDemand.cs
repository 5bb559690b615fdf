namespace KafkaChaos.Tool;

/// <summary>Whether a layout survives the loss of any one machine, zone or site, as a pipeline asks it.</summary>
/// <param name="Answer"><see cref="Answer.Conditional"/> if an unknown value could change it.</param>
/// <param name="Reasons">One sentence each.</param>
internal sealed record SurvivalDemand(Answer Answer, IReadOnlyList<string> Reasons)
{
    private const int PlacesOfQuorum = 3;

    /// <summary>The values that could change the answer.</summary>
    public Deciding Unknown { get; init; }

    /// <summary>What a yes takes on trust, one sentence each.</summary>
    public IReadOnlyList<string> Caveats { get; init; } = [];

    /// <summary>Whether a yes holds only apart from harm that the team accepts.</summary>
    public bool HasExceptions { get; init; }

    /// <summary>What to do about it; null if the import knows best.</summary>
    public string? Next { get; init; }

    /// <param name="topology">What is planned.</param>
    /// <param name="plan">Its plan.</param>
    /// <param name="unit">What may be lost.</param>
    /// <param name="accepted">The harms that don't count.</param>
    public static SurvivalDemand Of(Topology topology, Plan plan, Unit unit, params IReadOnlyList<AcceptedHarm> accepted)
    {
        if (plan.Rows.Count == 0)
        {
            return new(Answer.Conditional, ["The zones hold no node, so there is nothing to lose."]);
        }

        var storage = new VolatileData(topology);
        if (new CertainHarm(topology, plan, accepted).Of(unit) is { Count: > 0 } harm)
        {
            return new(Answer.No, [.. harm, .. storage.Warnings, .. new SharedFolders(topology).Reasons]);
        }

        var isTrusted = TrustsQuorum(topology, unit);
        var judged = isTrusted ? topology with { HasUnknownVoters = false } : topology;
        var unknown = UnknownFor(judged, unit);
        var reasons = WhatIsMissing(judged, unknown).ToList();
        return new(reasons.Count == 0 ? Answer.Yes : Answer.Conditional, reasons)
        {
            Unknown = unknown,
            HasExceptions = accepted.Except([AcceptedHarm.NoTransactions]).Any(new PlaceHarms(topology, plan.TopicAcks, accepted).Needs),
            Caveats = isTrusted
                ? ["Amazon runs the voters, and is trusted to keep their quorum."]
                : [.. storage.Warnings, .. storage.Caveats],
        };
    }

    /// <summary>The same, where sends that must expire are damage, too, and unknown timeouts leave a doubt.</summary>
    public SurvivalDemand With(ExpiringSends sends) => (sends.Damage, sends.Doubts) switch
    {
        ([_, ..] damage, var doubts) => new(Answer.No, [.. Answer == Answer.No ? Reasons : [], .. damage, .. doubts]),
        (_, [_, ..] doubts) when Answer == Answer.Yes => new(Answer.Conditional, doubts)
        {
            Next = "Set the variable or correct the file, or list that producer with its settings under clients in a suite.",
        },
        (_, var doubts) => this with { Reasons = [.. Reasons, .. doubts], HasExceptions = HasExceptions || sends.HasExceptions },
    };

    /// <summary>The answer in one line, with its reason if it has only one.</summary>
    public string Verdict(string name, Unit unit)
    {
        var loss = $"the loss of any one {unit.Noun()}";
        var reason = Reasons.Count == 1 ? Reasons : [];
        string[] sentences = Answer switch
        {
            Answer.Yes when HasExceptions => [$"Apart from what is accepted, {name} survives {loss}.", .. Caveats],
            Answer.Yes => [$"{name} survives {loss}.", .. Caveats],
            Answer.No => [$"{name} must survive {loss}, and doesn't.", .. reason],
            _ => [$"{name} must survive {loss}, and its file doesn't tell.", .. reason],
        };
        return string.Join(' ', sentences);
    }

    /// <summary>Whether some zones are known to share a site, so that an answer for zones says too little.</summary>
    public static bool HasSharedSite(Topology topology) =>
        AcceptedHarm.PlacesIn(topology, Unit.Domain).Count is > 0 and var sites
        && sites < AcceptedHarm.PlacesIn(topology, Unit.Zone).Count;

    /// <summary>What a suite's gate for zones doesn't ask; null if a gate for sites would ask the same.</summary>
    public static string? BeyondZones(Topology topology, Plan plan, IReadOnlyList<AcceptedHarm> accepted)
    {
        if (!HasSharedSite(topology))
        {
            return null;
        }

        var ofSites = Of(topology, plan, Unit.Domain, accepted);
        string[] sentences =
        [
            "This gate asks only about zones, but some of yours share a site.",
            .. ofSites.Answer == Answer.No ? ofSites.Reasons : [],
            "To ask about sites, change zone to site after must-survive or KAFKACHAOS_MUST_SURVIVE in your workflow.",
        ];
        return string.Join(' ', sentences);
    }

    // In two places, not even a provider can keep a majority through the loss of either.
    private static bool TrustsQuorum(Topology topology, Unit unit)
    {
        var places = topology.Zones.DistinctBy(zone => unit == Unit.Domain ? zone.Domain : zone.Name).Count();
        return topology is { HidesVoters: true, Deployment.Operator: Deployment.Msk }
            && (unit == Unit.Machine || places >= PlacesOfQuorum);
    }

    /// <summary>The unknown values that could change the answer for a unit.</summary>
    public static Deciding UnknownFor(Topology topology, Unit unit)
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

        return unknown;
    }

    private static IEnumerable<string> WhatIsMissing(Topology topology, Deciding unknown)
    {
        if (unknown != Deciding.None)
        {
            // A topology has one name for acks and for the few other doubts that are about no value of its own.
            var names = unknown.Names().Select(name => name == Deciding.Other.Name() ? "acks or another detail" : name);
            yield return $"Unknown: {string.Join(", ", names)}.";
        }

        if (unknown.HasAny(Deciding.Voters) && topology.HidesVoters)
        {
            yield return "If you know where the voters are, put them there in what import writes, "
                + "and remove voters from unknown.";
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
