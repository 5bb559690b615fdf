using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Checks that physical domains hold every zone exactly once.</summary>
internal static class Domains
{
    internal static Reader<IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>> Reader { get; } =
        Groups.Reader("the zones in each domain", "a zone or a list of zones");

    /// <summary>The names that their zones give the sites, unless a site has one as its own.</summary>
    internal static List<SiteAlias> AliasesOf(IReadOnlyList<Named<IReadOnlyList<Placed<string>>>> domains) =>
    [
        .. from domain in domains.Index()
           let zones = (domain.Item.Value?.Value ?? []).Select(zone => zone.Value).ToList()
           from word in new[] { PlaceNames.LongSiteName(zones, domain.Index), PlaceNames.ShortSiteName(zones, domain.Index) }.Distinct()
           where word == domain.Item.Name.Value || domains.All(other => other.Name.Value != word)
           select new SiteAlias(word, domain.Item.Name.Value),
    ];

    /// <summary>The domain of each zone that is in one.</summary>
    /// <param name="domains">As read; null where left out.</param>
    /// <param name="zones">As read.</param>
    /// <param name="key">The path of the domains.</param>
    /// <param name="problems">Gets what is wrong.</param>
    internal static IReadOnlyDictionary<string, string> OfZones(
        IReadOnlyList<Named<IReadOnlyList<Placed<string>>>>? domains,
        IReadOnlyList<Named<ZoneNodes>> zones,
        string key,
        Problems problems)
    {
        var found = Groups.Of(domains ?? [], [.. zones.Select(zone => zone.Name.Value)], "zone", "a zone is in one site, and this one is in", key, problems);
        var complete = domains is not null && domains.All(domain => domain.Value is not null);
        foreach (var zone in zones.Where(zone => complete && !found.ContainsKey(zone.Name.Value)))
        {
            problems.Error(zone.Name.At, $"{key}", "this zone is in no site; where sites are given, each zone is in one", zone.Name.Value);
        }

        return found;
    }
}
