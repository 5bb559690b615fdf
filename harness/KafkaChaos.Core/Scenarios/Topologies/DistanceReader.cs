using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Reads how far sites are from each other: two of their names with a - between them, and a round trip.</summary>
internal static class DistanceReader
{
    private static readonly (string Unit, decimal Milliseconds)[] Durations = [("ms", 1), ("s", 1000)];

    internal static Reader<IReadOnlyList<Named<TimeSpan>>> Reader { get; } = new NamedReader<TimeSpan>(
        "the round trip between two sites",
        Words.PairOfPlaces,
        new ScalarReader<TimeSpan>("a round trip such as 2ms or 0.5ms", Parse, pattern: @"^[0-9]+(\.[0-9]+)?(ms|s)$"));

    /// <param name="read">Pairs, as written.</param>
    /// <param name="places">With every site.</param>
    /// <param name="key">The path of the pairs.</param>
    /// <param name="problems">Gets what is wrong.</param>
    internal static IReadOnlyList<SiteDistance> Of(IReadOnlyList<Named<TimeSpan>> read, Places places, string key, Problems problems)
    {
        var sites = places.DomainNames.ToList();
        var found = new List<SiteDistance>();
        foreach (var (name, value) in read)
        {
            if (PairsIn(name.Value, sites, places.SiteAliases).ToList() is not [var pair])
            {
                problems.Error(name.At, $"{key}.{name.Value}", $"expected two sites with a - between them, of {string.Join(", ", sites.Append(SiteDistance.Clients).Distinct())}", name.Value);
            }
            else if (found.Exists(other => other.One == pair.One && other.Other == pair.Other))
            {
                problems.Error(name.At, $"{key}.{name.Value}", "this distance is given twice", name.Value);
            }
            else if (value is not null)
            {
                found.Add(pair with { RoundTrip = value.Value });
            }
        }

        return found;
    }

    // The names of sites may have a - in them, too. Either order means the same.
    private static IEnumerable<SiteDistance> PairsIn(string text, List<string> sites, IReadOnlyList<SiteAlias> aliases) =>
        from place in Enumerable.Range(0, text.Length)
        where text[place] == '-'
        let ends = new[] { text[..place], text[(place + 1)..] }
            .Select(end => PlaceNames.Resolve(Unit.Domain, end, [], aliases))
            .OrderBy(end => end == SiteDistance.Clients ? -1 : sites.IndexOf(end)).ToList()
        where ends[0] != ends[1] && sites.Contains(ends[1]) && (ends[0] == SiteDistance.Clients || sites.Contains(ends[0]))
        select new SiteDistance(ends[0], ends[1], default);

    private static bool Parse(string text, out TimeSpan value, out string refusal)
    {
        var right = Units.Quantity(text, Durations, out var milliseconds, out refusal);
        if (right && (milliseconds is < 0.1m or > 1000 || decimal.Truncate(milliseconds * 100) != milliseconds * 100))
        {
            (right, refusal) = (false, "must be from 0.1ms to 1s, in steps of 0.01ms");
        }

        value = right ? TimeSpan.FromTicks((long)(milliseconds * TimeSpan.TicksPerMillisecond)) : default;
        return right;
    }
}
