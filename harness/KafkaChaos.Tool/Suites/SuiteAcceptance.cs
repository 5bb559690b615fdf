namespace KafkaChaos.Tool;

/// <summary>Words a suite's accepted harms for the night and the gate.</summary>
internal static class SuiteAcceptance
{
    private enum LineState
    {
        Needed,
        Expired,
        Outgrown,
        Needless,
        WithoutPlace,
        PlaceUnknown,
        PlaceInDoubt,
    }

    /// <summary>A test of a release has a topology of its own, whose places are not the team's.</summary>
    public static bool IsOfLayout(BatchItem item) => item is { Skipped: null, Read.Required.TestsRelease: false };

    /// <summary>All readings of the suite's layouts, or else the topologies of its scenarios.</summary>
    public static List<Topology> TopologiesOf(BatchFile batch, IReadOnlyList<BatchItem> items) => batch.Layouts.Count > 0
        ? [.. batch.Layouts.SelectMany(layout => layout.OtherReadings.Prepend(layout.Read()))]
        : [.. items.Where(IsOfLayout).Select(item => item.Read.Required.Topology)];

    /// <summary>For each line, what it accepts, or else why it doesn't.</summary>
    /// <param name="accepted">The suite's lines.</param>
    /// <param name="topologies">A line is needed if one of them needs it.</param>
    /// <param name="acks">Of the producers.</param>
    /// <param name="isInDoubt">Whether the topologies may be outdated, so that they show of no line that it can go.</param>
    public static List<string> Describe(
        IReadOnlyList<AcceptedHarm> accepted, IReadOnlyList<Topology> topologies, TopicAcks acks, bool isInDoubt = false) =>
        [.. Weigh(accepted, topologies, acks, isInDoubt).Select(line => line.Sentence)];

    /// <summary>Those of these sentences whose lines accept nothing, so that somebody has to act.</summary>
    public static IEnumerable<string> Idle(
        IReadOnlyList<AcceptedHarm> accepted, IReadOnlyList<Topology> topologies, TopicAcks acks, bool isInDoubt) =>
        Weigh(accepted, topologies, acks, isInDoubt).Where(line => line.State != LineState.Needed).Select(line => line.Sentence);

    /// <summary>A warning for each line that accepts nothing.</summary>
    /// <param name="suite">The path of the batch file.</param>
    /// <param name="batch">What it says.</param>
    /// <param name="items">Its scenarios, as their own files have them.</param>
    public static IEnumerable<Problem> Warnings(string suite, BatchFile batch, IReadOnlyList<BatchItem> items)
    {
        var ofPlaces = TopologiesOf(batch, items);
        var ofReleases = batch.Layouts.Count > 0 ? ofPlaces : [.. items.Select(item => item.Read.Required.Topology)];
        var idleHarms = Idle([.. batch.Accepted.OfType<AcceptedHarm>()], ofPlaces, Acks.All, isInDoubt: false);
        var idleBugs = batch.Accepted.OfType<AcceptedBug>()
            .Select(line => BugAcceptance.WhyIdle(line, ofReleases, isInDoubt: batch.Versions.Count > 0));
        return idleHarms.Concat(idleBugs.OfType<string>())
            .Select(sentence => Problem.Of(suite, sentence) with { Key = AcceptedHarmsReader.Key, Severity = Severity.Warning });
    }

    /// <summary>Says what a line accepts, or that its last day has passed.</summary>
    /// <param name="line">One that is needed.</param>
    /// <param name="what">Its harm or its bug, and where it stands.</param>
    /// <param name="more">A further sentence.</param>
    public static string Needed(AcceptedLine line, string what, string? more = null)
    {
        var until = line.Until is { } day ? $" until {LineRemarks.TextOf(day)}" : "";
        var state = line.HasExpired
            ? $"Expired, and accepted only{until}: {what}. Fix it, or give a later day."
            : $"Accepted{until}: {what}.";
        return Checking.FactText.Sentences(state, more, line.Reason is { } why ? $"Reason: {why}" : null);
    }

    private static IEnumerable<(LineState State, string Sentence)> Weigh(
        IReadOnlyList<AcceptedHarm> accepted, IReadOnlyList<Topology> topologies, TopicAcks acks, bool isInDoubt)
    {
        var lines = accepted.Where(line => line != AcceptedHarm.NoTransactions).ToList();
        var plans = topologies.Where(_ => lines.Count > 0)
            .Select(topology => (topology, new PlaceHarms(topology, acks, accepted)))
            .ToList();
        return from line in lines
               let state = StateOf(line, plans, isInDoubt)
               group line by (line.Source, line.Reason, line.Until, State: state, Unit: state > LineState.Needless ? line.Unit : default)
               into alike
               from harm in HarmWords.Of(alike.Select(line => topologies.FirstOrDefault(line.IsIn) is { } own ? line.NamedAsIn(own) : line))
               select (alike.Key.State, SentenceOf(alike.First(), $"{harm} ({alike.Key.Source})", alike.Key.State, topologies));
    }

    private static LineState StateOf(AcceptedHarm line, List<(Topology Topology, PlaceHarms Harms)> plans, bool isInDoubt)
    {
        var needed = line.HasExpired ? LineState.Expired : LineState.Needed;
        var having = plans.FindAll(plan => line.IsIn(plan.Topology));
        if (having.Count == 0)
        {
            return plans.Count == 0 ? needed
                : plans.Exists(plan => MayHave(plan.Topology, line.Unit)) ? LineState.PlaceUnknown
                : isInDoubt ? LineState.PlaceInDoubt
                : LineState.WithoutPlace;
        }

        // A plan that rests on an unknown value doesn't show that a harm is gone.
        var mayBeNeeded = isInDoubt || having.Exists(plan => SurvivalDemand.UnknownFor(plan.Topology, Unit.Domain)
            .HasAny(line.Unit == Unit.Domain ? ~Deciding.None : ~Deciding.Sites) || plan.Harms.Needs(line));
        return mayBeNeeded ? needed
            : having.Exists(plan => plan.Harms.IsOutgrown(line)) ? LineState.Outgrown
            : LineState.Needless;
    }

    private static bool MayHave(Topology topology, Unit unit)
    {
        var own = unit switch { Unit.Domain => Deciding.Sites, Unit.Machine => Deciding.Machines, _ => Deciding.None };
        return topology.UnknownValues.HasAny(own | Deciding.Zones | Deciding.Brokers | Deciding.Cluster)
            || AcceptedHarm.PlacesIn(topology, unit).Count == 0;
    }

    private static string SentenceOf(AcceptedHarm line, string harm, LineState state, IReadOnlyList<Topology> topologies)
    {
        var noun = line.Unit.Noun();
        var known = topologies.SelectMany(topology => AcceptedHarm.PlacesIn(topology, line.Unit)).Distinct();
        return state switch
        {
            LineState.Needed or LineState.Expired => Needed(line, harm),
            LineState.Outgrown => $"Accepted, but today's damage is different or worse: {harm}.",
            LineState.Needless => $"No longer needed: {harm}. The plan shows no such damage, so remove it.",
            LineState.PlaceUnknown => $"Accepted, but without effect until the {noun}s are known: {harm}.",
            LineState.PlaceInDoubt => $"Accepted, but without effect, because today's topology has no such {noun}: {harm}.",
            _ => $"No longer needed, or misnamed: {harm}. "
                + $"There is no such {noun}, only {Names.Some([.. known])}, so it accepts nothing. Remove or correct it.",
        };
    }
}
