using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Importing;

/// <summary>Asks which zones share a building. No file says it, and nothing is assumed.</summary>
internal static class SiteAnswers
{
    public const string None = "none";

    private const string Option = "--same-site";
    private const int LongestName = 60;

    public static void Settle(Draft draft, ImportAnswers answers)
    {
        var zones = draft.Zones;
        if (answers.SameSite.Count > 0 && !draft.IsForcedIntoOneZone)
        {
            var given = Parse(answers.SameSite.Where(site => site != None || zones.Contains(None)));
            draft.Sites = Sites(draft, [.. given.Select(site => site.Zones)]);
            draft.SiteNames = NamesOf(draft.Sites, given);
            return;
        }

        if (zones.Count < 2)
        {
            draft.Sites = [.. zones.Select(zone => (IReadOnlyList<string>)[zone])];
            draft.SiteNames = zones;
            if (draft.Nodes.Count > 1 && !draft.HasAssumedZones)
            {
                draft.Cluster.Say(Part.Zones, $"All nodes are in one zone, {zones[0]}, so its loss ends everything.");
            }

            return;
        }

        var question = $"Which of the zones {Names.Zones(zones)} share a site or its power? "
            + $"Write them with commas, such as {zones[0]},{zones[1]}, and a blank between sites; {None} if each has its own.";
        answers.Ask?.Invoke(new(Askable.SameSite, question) { Assumed = "unknown" });
        draft.Cluster.Say(Part.Domains, $"Which zones share a site? The files don't say, so plans can't tell whether you can lose one. If {zones[0]} and {zones[1]} do, import again with {Option} {zones[0]},{zones[1]}. If none do, use {Option} {None}.");
    }

    /// <summary>Reads values such as <c>a,b</c> and <c>east=a,b</c>. The second names the site that the first gives.</summary>
    public static List<(string? Name, IReadOnlyList<string> Zones)> Parse(IEnumerable<string> values)
    {
        const StringSplitOptions Words = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;
        var sites = values.Select(value => value.Split('=', 2, StringSplitOptions.TrimEntries))
            .Select(parts => (
                Name: parts.Length == 2 ? parts[0] : null,
                Zones: (IReadOnlyList<string>)[.. parts[^1].Split(',', Words).Distinct()]))
            .ToList();
        return sites.FindAll(site =>
            site.Name is not null || !sites.Exists(other => other.Name is not null && other.Zones.SequenceEqual(site.Zones)));
    }

    // A line that accepts harm names a site, so no name may ever mean another site's zones.
    private static List<string> NamesOf(
        IReadOnlyList<IReadOnlyList<string>> sites, List<(string? Name, IReadOnlyList<string> Zones)> given)
    {
        var usual = sites.Select(PlaceNames.ShortSiteName).ToList();
        var names = new List<string>();
        foreach (var (index, zones) in sites.Index())
        {
            var others = sites.Index().Where(other => other.Index != index)
                .SelectMany(other => other.Item.Append(usual[other.Index]).Append(PlaceNames.LongSiteName(other.Item, other.Index)))
                .Concat(names)
                .ToList();
            var name = given.ElementAtOrDefault(index).Name;
            if (name is not null && (zones.Count == 0 || name.Length is 0 or > LongestName || others.Contains(name)))
            {
                var rule = $"expected NAME=ZONES such as east=a,b, "
                    + $"with a name of at most {LongestName} characters that no other site or zone has";
                throw Refusal.Of(Option, rule, $"{name}={string.Join(',', zones)}");
            }

            names.Add(name ?? (zones.Count > 1 && others.Contains(usual[index]) ? PlaceNames.NumberedSiteName(index) : usual[index]));
        }

        return names;
    }

    private static IReadOnlyList<IReadOnlyList<string>> Sites(Draft draft, List<IReadOnlyList<string>> sites)
    {
        var zones = draft.Zones;
        foreach (var zone in sites.SelectMany(site => site))
        {
            if (!zones.Contains(zone))
            {
                var hint = draft.Nodes.Find(node => node.IsDown) is { } down
                    ? $"; broker {down.Id} is down and can't tell its rack, so start it, or add --zones {down.Name}={zone} if it is there"
                    : "";
                var taken = sites.SelectMany(site => site);
                throw Refusal.Of(Option, $"no node is in such a zone{hint}", zone, [.. zones, None], taken);
            }

            if (sites.Count(site => site.Contains(zone)) > 1)
            {
                throw Refusal.Of(Option, "a zone is in one site; write all zones of a site together, such as a,b,c", zone);
            }
        }

        return [.. sites, .. zones.Except(sites.SelectMany(site => site)).Select(zone => (IReadOnlyList<string>)[zone])];
    }
}
