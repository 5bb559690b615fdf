namespace KafkaChaos.Tool;

/// <summary>Hands a suite's accepted harms to its scenarios, and words them for the night and the gate.</summary>
internal static class SuiteAcceptance
{
    private enum LineState
    {
        Needed,
        Needless,
        WithoutPlace,
        PlaceUnknown,
        PlaceInDoubt,
    }

    /// <summary>Writes the accepted outages into an item's scenario, so that the stored run is judged by them, too.</summary>
    public static BatchItem Apply(BatchItem item, IReadOnlyList<AcceptedHarm> accepted)
    {
        if (!IsOfLayout(item))
        {
            return item;
        }

        var scenario = item.Read.Required;
        var outages = accepted.Where(line => line.Harm == PlaceHarm.Outage && line.IsIn(scenario.Topology)).ToList();
        if (outages.Count == 0)
        {
            return item;
        }

        var all = scenario.Expect.Accepted.Concat(outages).DistinctBy(line => (line.Unit, line.Place));
        var lines = YamlDocument.Parse(YamlText.List(AcceptedHarmsReader.Write(all)), item.Name, new Problems())!;
        var places = Names.Some(outages.ConvertAll(line => $"{line.Unit.Noun()} {line.Place}"));
        var read = ScenarioVariant.Read(item.Read, $"the suite accepts an outage of {places}", root =>
            YamlEdit.Put(YamlEdit.Map(root), lines, "expect", AcceptedHarmsReader.Key));
        return read.Scenario is null ? throw new ScenarioException(read.Problems) : item with { Read = read, Arguments = [] };
    }

    /// <summary>A test of a release has a topology of its own, whose places are not the team's.</summary>
    public static bool IsOfLayout(BatchItem item) => item is { Skipped: null, Read.Required.TestsRelease: false };

    /// <summary>For each line, what it accepts, or else why it can go.</summary>
    /// <param name="accepted">The suite's lines.</param>
    /// <param name="topologies">A line is needed if one of them needs it.</param>
    /// <param name="acks">Of the producers.</param>
    /// <param name="isInDoubt">Whether the topologies may be outdated, so that they show of no line that it can go.</param>
    public static List<string> Describe(
        IReadOnlyList<AcceptedHarm> accepted, IReadOnlyList<Topology> topologies, TopicAcks acks, bool isInDoubt = false) =>
    [
        .. from line in accepted
           group line by (Line: line with { Place = "" }, State: StateOf(line, topologies, acks, isInDoubt)) into alike
           let places = Names.Or(alike.Select(line => line.Place))
           select SentenceOf(alike.Key.Line, places, alike.Key.State, topologies),
    ];

    /// <summary>A warning for each line that accepts nothing.</summary>
    /// <param name="suite">The path of the batch file.</param>
    /// <param name="batch">What it says.</param>
    /// <param name="items">Its scenarios, as their own files have them.</param>
    public static IEnumerable<Problem> Warnings(string suite, BatchFile batch, IReadOnlyList<BatchItem> items)
    {
        var layouts = batch.Layouts.Select(layout => layout.Read()).ToList();
        var ofPlaces = layouts.Count > 0 ? layouts : [.. items.Where(IsOfLayout).Select(item => item.Read.Required.Topology)];
        var ofReleases = layouts.Count > 0 ? layouts : [.. items.Select(item => item.Read.Required.Topology)];
        var idleHarms = batch.Accepted.OfType<AcceptedHarm>()
            .Where(line => StateOf(line, ofPlaces, Acks.All, isInDoubt: false) != LineState.Needed);
        var idleBugs = batch.Accepted.OfType<AcceptedBug>()
            .Select(line => BugAcceptance.WhyIdle(line, ofReleases, isInDoubt: batch.Versions.Count > 0));
        return Describe([.. idleHarms], ofPlaces, Acks.All).Concat(idleBugs.OfType<string>())
            .Select(sentence => Problem.Of(suite, sentence) with { Key = AcceptedHarmsReader.Key, Severity = Severity.Warning });
    }

    private static LineState StateOf(AcceptedHarm line, IReadOnlyList<Topology> topologies, TopicAcks acks, bool isInDoubt)
    {
        var having = topologies.Where(line.IsIn).ToList();
        if (having.Count == 0)
        {
            return topologies.Count == 0 ? LineState.Needed
                : topologies.Any(topology => MayHave(topology, line.Unit)) ? LineState.PlaceUnknown
                : isInDoubt ? LineState.PlaceInDoubt
                : LineState.WithoutPlace;
        }

        // A plan that rests on an unknown value doesn't show that a harm is gone.
        var mayBeNeeded = isInDoubt || having.Exists(topology =>
            SurvivalDemand.UnknownFor(topology, line.Unit) != Deciding.None || PlaceHarms.Predicts(line, topology, acks));
        return mayBeNeeded ? LineState.Needed : LineState.Needless;
    }

    // The names of nodes follow from their zones, so those are unknown with them.
    private static bool MayHave(Topology topology, Unit unit)
    {
        var own = unit switch { Unit.Domain => Deciding.Sites, Unit.Machine => Deciding.Machines, _ => Deciding.None };
        return topology.UnknownValues.HasAny(own | Deciding.Zones | Deciding.Brokers | Deciding.Cluster)
            || AcceptedHarm.PlacesIn(topology, unit).Count == 0;
    }

    private static string SentenceOf(AcceptedHarm line, string places, LineState state, IReadOnlyList<Topology> topologies)
    {
        var harm = $"{line.Describe(places)} ({line.Source})";
        if (state == LineState.Needed)
        {
            var limit = line.Harm == PlaceHarm.PossibleLoss ? "A measured loss still fails the night." : null;
            return Checking.FactText.Sentences($"Accepted: {harm}.", limit, line.Reason is { } why ? $"Reason: {why}" : null);
        }

        if (state == LineState.Needless)
        {
            return $"No longer needed: {harm}. The plan shows no such harm, so remove it.";
        }

        var noun = line.Unit.Noun();
        if (state == LineState.PlaceUnknown)
        {
            return $"Accepted, but without effect until the {noun}s are known: {harm}.";
        }

        if (state == LineState.PlaceInDoubt)
        {
            return $"Accepted, but without effect, because today's layout has no such {noun}: {harm}.";
        }

        var known = topologies.SelectMany(topology => AcceptedHarm.PlacesIn(topology, line.Unit)).Distinct().ToList();
        return $"No longer needed, or misnamed: {harm}. "
            + $"There is no such {noun}, only {Names.Some(known)}, so it accepts nothing. Remove or correct it.";
    }
}
