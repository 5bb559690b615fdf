using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>The page of <c>up</c> without its state: the report's picture of the sites, in which each place can be chosen.</summary>
internal sealed class LivePage(Topology topology, string layoutName)
{
    // A zone with more nodes gets smaller boxes, side by side.
    private const int MaxLargeNodes = 4;

    private readonly List<LiveTarget> _targets = [.. LiveTarget.All(topology)];

    public string Write()
    {
        var mostInZone = _targets.Where(target => target.Unit == Unit.Zone).Max(zone => zone.Nodes.Count);
        var parts = new Dictionary<string, string>
        {
            ["sites"] = string.Concat(topology.Zones.GroupBy(zone => zone.Domain).Select(Site)),
            ["layout"] = Html.Text(layoutName),
            ["software"] = Html.Text(topology.Kafka is { } kafka
                ? $"Kafka {kafka.Version} on {(topology.IsKRaft ? "KRaft" : "ZooKeeper")}"
                : $"ZooKeeper {topology.ZooKeeper!.Version}"),
            ["density"] = mostInZone switch
            {
                > MaxLargeNodes => "dense",
                1 => "sparse",
                _ => "",
            },
            ["marks"] = string.Concat(Enum.GetValues<Verdict>().Select(verdict => Html.Mark(verdict))) + Html.UntestedMark,
            ["data"] = "",
        };
        return PageTemplate.Fill(typeof(LivePage), "live", parts, PageTemplate.SitesStyle);
    }

    private string Site(IGrouping<string, Zone> site)
    {
        var inside = Find(Unit.Domain, site.Key) is { } whole
            ? $"""{Choice(whole, "name")}<div class="zones">{string.Concat(site.Select(Zone))}</div>"""
            : $"""{Choice(Find(Unit.Zone, site.Key)!, "name")}<div class="zone">{Nodes(Find(Unit.Zone, site.Key)!)}</div>""";
        var hasNodes = topology.Nodes.Any(node => topology.DomainOf(node) == site.Key);
        return $"""<section class="site{(hasNodes ? "" : " vacant")}">{inside}</section>""";
    }

    private string Zone(Zone zone)
    {
        var target = Find(Unit.Zone, zone.Name)!;
        return $"""<div class="zone{(target.Nodes.Count > 0 ? "" : " vacant")}">{Choice(target, "label")}{Nodes(target)}</div>""";
    }

    private string Nodes(LiveTarget zone) => zone.Nodes.Count == 0
        ? """<span class="empty">empty</span>"""
        : $"""<div class="nodes">{string.Concat(zone.Nodes.Select(node => Choice(Find(Unit.Node, node)!, "node")))}</div>""";

    private string Choice(LiveTarget target, string style)
    {
        var title = Html.Text(target.Title);
        if (target.Nodes.Count == 0)
        {
            return $"""<p class="{style}">{title}</p>""";
        }

        var radio = $"""<input type="radio" name="target" value="{_targets.IndexOf(target)}" data-title="{title}">""";
        return $"""<label class="{style}" data-style="{style}">{radio}{title}<small></small></label>""";
    }

    private LiveTarget? Find(Unit unit, string name) => _targets.Find(target => target.Unit == unit && target.Name == name);
}
