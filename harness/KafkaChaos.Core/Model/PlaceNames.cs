using System.Text.RegularExpressions;

namespace KafkaChaos.Model;

/// <summary>What people call nodes, zones and sites, and the other names that files may have for them.</summary>
internal static class PlaceNames
{
    private const int LongestShortName = 30;
    private const int LongestName = 60;

    /// <summary>For a list of zones: each but the first of a region lacks it, as in <c>ap-northeast-2a, 2b</c>.</summary>
    public static List<string> WithoutRepeatedRegions(IEnumerable<string> zones)
    {
        var all = zones.ToList();
        return [.. all.Select((zone, index) =>
            index > 0 && IsOneRegion([zone, all[index - 1]]) ? WithoutRegion(zone) : zone)];
    }

    /// <summary>Such as <c>ap-northeast-2a, 2b, 2c</c>.</summary>
    public static string List(IEnumerable<string> zones) => string.Join(", ", WithoutRepeatedRegions(zones));

    public static string WithoutRegion(string zone) => zone[RegionOf(zone).Length..];

    /// <summary>Such as <c>2a-2b</c>, for a site that nobody has named.</summary>
    /// <param name="zones">Those of the site.</param>
    /// <param name="index">Its place among the sites.</param>
    public static string ShortSiteName(IReadOnlyList<string> zones, int index)
    {
        var hasOneRegion = IsOneRegion(zones);
        var name = string.Join('-', zones.Select(zone => hasOneRegion ? WithoutRegion(zone) : zone));
        return zones.Count == 1 ? zones[0] : name.Length <= LongestShortName ? name : NumberedSiteName(index);
    }

    /// <summary>All of a site's zones in full, as suites and snapshots may have it.</summary>
    public static string LongSiteName(IReadOnlyList<string> zones, int index) =>
        string.Join('-', zones) is { Length: <= LongestName } name ? name : NumberedSiteName(index);

    public static string NumberedSiteName(int index) => FormattableString.Invariant($"site-{index + 1}");

    /// <summary>Names with one key can't be told apart as files or as variables of a shell.</summary>
    public static string KeyOf(string node) =>
        string.Concat(node.Select(letter => char.IsAsciiLetterOrDigit(letter) ? char.ToUpperInvariant(letter) : '_'));

    /// <summary>The name of the place that a file means; the file's own word if it is no other name of one.</summary>
    public static string Resolve(Unit unit, string word, IReadOnlyList<Node> nodes, IReadOnlyList<SiteAlias> sites) => unit switch
    {
        Unit.Zone => word,
        Unit.Domain => sites.Where(alias => alias.Word == word).ToList() is [var only] ? only.Site : word,
        Unit.Machine when nodes.Any(node => node.Machine == word) => word,
        _ => nodes.FirstOrDefault(node => node.HostName == word)?.Name ?? word,
    };

    /// <summary>Text from inside a run, such as a line of a log, with the nodes' names in place of their host names.</summary>
    public static string Translate(string text, IEnumerable<Node> nodes) => nodes
        .Where(node => node.HostName != node.Name && text.Contains(node.HostName, StringComparison.Ordinal))
        .Aggregate(text, (line, node) => Regex.Replace(line, $@"(?<![\w-]){node.HostName}(?![\w-])", node.Name));

    // The number of Amazon's region stands in the short name, too: eu-west-1a and eu-west-2a are in two.
    private static bool IsOneRegion(IEnumerable<string> zones) =>
        zones.DistinctBy(zone => zone is [.., >= 'a' and <= 'z'] ? zone[..^1] : RegionOf(zone)).Count() == 1;

    private static string RegionOf(string zone) => Region.Match(zone).Value;

    // As clouds have them: ap-northeast-2a, us-central1-a, eastus2-1, westeurope-1, use1-az1. A name such as rack-1 has none.
    private static Regex Region => field ??= new(
        @"^(\w+(-[\w-]+|\d)-(?=[a-z0-9]{1,3}\z)|[a-z]{6,}-(?=\d\z))", RegexOptions.CultureInvariant);
}

/// <summary>A name made of a site's zones, by which files may call that site.</summary>
internal sealed record SiteAlias(string Word, string Site);
