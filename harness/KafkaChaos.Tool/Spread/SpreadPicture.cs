using System.Globalization;
using System.Text;

namespace KafkaChaos.Tool;

/// <summary>A layout as a drawing: houses are sites, columns are zones. What has no power is dark and crossed out.</summary>
internal static class SpreadPicture
{
    private const int Height = 138;
    private const int Step = 24;
    private const int Gap = 8;

    // Room for a name, a letter of it, and the bolt beside it.
    private const int Letter = 8;
    private const int Margin = 38;

    // Of more servers of a kind in one zone, the number is written.
    private const int MostAlike = 4;

    private const double Scale = 0.82;
    private const int NarrowestFigure = 215;

    private const string Key = """
        <ul class="key small">
        <li><svg viewBox="0 0 20 20" aria-hidden="true"><rect class="copy" x="2" y="2" width="16" height="16" rx="2"/></svg>a server that keeps copies of records</li>
        <li><svg viewBox="0 0 20 20" aria-hidden="true"><circle class="vote" cx="10" cy="10" r="8"/></svg>a server with a vote: the rest can take over only with more than half of the votes</li>
        <li><svg viewBox="0 0 20 20" aria-hidden="true"><rect class="dark" width="20" height="20" rx="3"/><path class="bolt" d="M11 2 4 11.5h5L8 18l7-9.5h-5z"/></svg>without power</li>
        </ul>
        """;

    /// <summary>The layouts side by side, each without its worst site; empty if there is none.</summary>
    public static string Of(IReadOnlyList<SpreadColumn> columns, Func<SpreadColumn, string> nameOf, SpreadColumn? recommended)
    {
        var figures = columns.Select(column => Figure(column, nameOf(column), column == recommended));
        return columns.Count == 0 ? "" : $"<div class=\"layouts\">{string.Concat(figures)}</div>{Key}";
    }

    private static string Figure(SpreadColumn column, string name, bool isRecommended)
    {
        var width = 2 + column.Topology.Zones.Select(zone => zone.Domain).Distinct().Sum(site => WidthOf(column.Topology, site) + Gap);
        var outcome = isRecommended ? "Recommended" : SpreadWords.Outcome(column);

        // A team knows its own servers by name.
        var down = column.IsBuiltIn ? "" : $". Without power: {Names.Some(column.Down)}";
        var places = $"{Plurals.Count(column.Servers, "server")} in {SpreadWords.ZonesOf(column.Zones)}{down}";
        return Invariant($"""<figure class="{Html.Class(column.Tone)}" style="width: {Math.Max(width * Scale, NarrowestFigure):0}px">""")
            + $"{Drawing(column, width)}<figcaption><b>{Html.Text(name)}</b>"
            + $"""<b class="outcome">{outcome}</b><span class="small soft">{Html.Text(places)}</span></figcaption></figure>""";
    }

    private static string Drawing(SpreadColumn column, int width)
    {
        var drawing = new StringBuilder();
        var left = 2;
        foreach (var site in column.Topology.Zones.GroupBy(zone => zone.Domain))
        {
            var isDark = column.Struck.Contains(site.Key);
            var zones = site.Select(zone => NodesOf(column.Topology, zone)).ToList();
            var house = WidthOf(column.Topology, site.Key);
            var own = house / zones.Count;
            Add(drawing, $"""<g{(isDark ? " class=\"unlit\"" : "")}><rect class="house{(isDark ? " dark" : "")}" x="{left}" y="2" width="{house}" height="134" rx="7"/><text class="name" x="{left + 10}" y="21">{Html.Text(site.Key)}</text>""");
            if (isDark)
            {
                Add(drawing, $"""<path class="bolt" transform="translate({left + house - 22} 6)" d="M11 2 4 11.5h5L8 18l7-9.5h-5z"/>""");
            }

            var middle = left + (own / 2);
            foreach (var (zone, nodes) in site.Zip(zones))
            {
                Add(drawing, $"""<text x="{middle}" y="127">{Html.Text(LabelOf(zone))}</text>""");
                Row(drawing, nodes.Count(node => node.IsBroker), middle, 97, isCopy: true, isDark);
                Row(drawing, nodes.Count(IsVoter), middle, 71, isCopy: false, isDark);
                middle += own;
            }

            drawing.Append("</g>");
            left += house + Gap;
        }

        return Invariant($"""<svg class="picture" width="{width * Scale:0}" viewBox="0 0 {width} {Height}" role="img" aria-label="{Html.Text(Label(column))}">{drawing}</svg>""");
    }

    private static int WidthOf(Topology topology, string site)
    {
        var zones = topology.Zones.Where(zone => zone.Domain == site).Select(zone => NodesOf(topology, zone)).ToList();
        var most = zones.Max(nodes => Math.Max(nodes.Count(node => node.IsBroker), nodes.Count(IsVoter)));
        var label = topology.Zones.Where(zone => zone.Domain == site).Max(zone => LabelOf(zone).Length);
        var zoneWidth = 10 + Math.Max(Letter * label, Step * Math.Clamp(most, 2, MostAlike));
        return Math.Max(Margin + (Letter * site.Length), zones.Count * zoneWidth);
    }

    // The caption has the region.
    private static string LabelOf(Zone zone) => PlaceNames.WithoutRegion(zone.Name);

    private static List<Node> NodesOf(Topology topology, Zone zone) => [.. topology.Nodes.Where(node => node.Zone == zone.Name)];

    private static bool IsVoter(Node node) => node.Role == NodeRole.Voter || node.IsController;

    private static void Row(StringBuilder drawing, int count, int middle, int y, bool isCopy, bool isDark)
    {
        var shown = count > MostAlike ? 1 : count;
        for (var place = 0; place < shown; place++)
        {
            var x = middle + (Step * place) - (Step * (shown - 1) / 2) - (count > shown ? Step / 2 : 0);
            Add(drawing, isCopy ? (FormattableString)$"""<rect class="copy" x="{x - 10}" y="{y - 10}" width="20" height="20" rx="2.5"/>""" : $"""<circle class="vote" cx="{x}" cy="{y}" r="10"/>""");
            if (isDark)
            {
                Add(drawing, $"""<path class="cross" d="M{x - 5} {y - 5}l10 10m0-10l-10 10"/>""");
            }
        }

        if (count > shown)
        {
            Add(drawing, $"""<text x="{middle + (Step / 2)}" y="{y + 5}">× {count}</text>""");
        }
    }

    // What somebody hears who does not see it.
    private static string Label(SpreadColumn column) => string.Join("; ", column.Topology.Nodes.GroupBy(column.Topology.DomainOf).Select(site =>
        $"Site {site.Key}{(column.Struck.Contains(site.Key) ? " without power" : "")}: {Plurals.Count(site.Count(node => node.IsBroker), "server")} with copies, {Plurals.Count(site.Count(IsVoter), "vote")}"));

    private static void Add(StringBuilder drawing, FormattableString part) => drawing.Append(part.ToString(CultureInfo.InvariantCulture));

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
