namespace KafkaChaos.Tool;

/// <summary>Says what happened to each layout of a spread, for a reader who decides where servers are.</summary>
internal static class SpreadHeadline
{
    // Zones are what such a reader chooses between, until there are so many sites that their number is the point.
    private const int ManySites = 3;

    /// <summary>A sentence for each layout that has an answer, and one for all that have none.</summary>
    public static IReadOnlyList<string> Of(IReadOnlyList<SpreadColumn> columns)
    {
        var byAnswer = columns.ToLookup(column => column.Result != SpreadResult.NotProved);
        if (!byAnswer[true].Any())
        {
            return ["This doesn't tell which topologies keep writing when a site fails."];
        }

        // Only the first sentence has to say what is counted.
        var answers = byAnswer[true].Select((column, place) =>
            Names.Sentence($"{NameOf(column, columns)} {WhatHappened(column, place == 0 ? "no records" : "none")}"));
        var open = byAnswer[false].Select(column => $"for {NameOf(column, columns)}").ToList();
        return open.Count == 0 ? [.. answers] : [.. answers, $"There is no answer {Names.Or(open)}."];
    }

    private static string WhatHappened(SpreadColumn column, string none) => column.Result switch
    {
        SpreadResult.LostRecords => $"lost {Loss(column)}",
        SpreadResult.StoppedWriting => Harm(column, "stopped writing", none),
        SpreadResult.LostQuorum => Harm(column, "had too few votes left to take over", none),
        _ => $"lost {none}, and kept writing{Pause(column)}",
    };

    private static string Loss(SpreadColumn column)
    {
        var bound = column.Sites.Count(site => site.Lost > 0) > 1 ? "up to " : "";
        var runs = column.Runs.Count > 1 ? $" in {column.Runs.Count} runs" : "";
        return $"{bound}{Plurals.Count(column.Worst.Lost, "record")}{runs}";
    }

    // A site without a good run may be the one that takes records with it.
    private static string Harm(SpreadColumn column, string harm, string none) =>
        column.IsComplete ? $"lost {none}, but {harm}" : $"{harm}, and lost records are not ruled out";

    private static string Pause(SpreadColumn column)
    {
        var longest = column.Sites.SelectMany(site => site.Pauses).Max();
        return longest < TimeSpan.FromSeconds(1) ? "" : $" after a stall of up to {Durations.WholeSeconds(longest)}";
    }

    // A team knows its own layout by its name, and so it does two that have the same places.
    private static string NameOf(SpreadColumn column, IReadOnlyList<SpreadColumn> all)
    {
        var places = PlacesOf(column.Topology);
        var isPlain = column.IsBuiltIn && all.Count(other => other.IsBuiltIn && PlacesOf(other.Topology) == places) == 1;
        return isPlain ? places : $"topology {column.Name}";
    }

    private static string PlacesOf(Topology topology)
    {
        var sites = topology.Brokers.Select(topology.DomainOf).Distinct().ToList();
        var zones = topology.Brokers.Select(broker => broker.Zone).Distinct().ToList();
        var places = sites.Count >= ManySites
            ? SpreadWords.Number(sites.Count, "site").ToLowerInvariant()
            : $"{Plurals.Noun(zones.Count, "zone")} {Names.Zones(zones)}";
        return topology.Nodes.Select(topology.DomainOf).Except(sites).Any() ? $"{places} with a tiebreaker" : places;
    }
}
