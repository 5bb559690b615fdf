using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary>One accident on several layouts as one page (<c>spread.html</c>), for people who decide where servers are. It needs no server, no network and no script.</summary>
internal static class SpreadPage
{
    /// <param name="columns">In the order in which they are shown.</param>
    /// <param name="folder">Where the page will be, for the links to its runs.</param>
    /// <param name="throughput">What the user's producers write, in bytes a second.</param>
    public static string Of(IReadOnlyList<SpreadColumn> columns, string folder, long throughput)
    {
        var headline = SpreadHeadline.Of(columns);
        var width = columns.Max(column => SpreadPicture.WidthOf(column.Topology));
        return PageTemplate.Fill(typeof(SpreadPage), "spread", new Dictionary<string, string>
        {
            ["title"] = Html.Text(string.Join(' ', headline)),
            ["headline"] = string.Join(' ', headline.Select(sentence => $"<span>{Html.Text(sentence)}</span>")),
            ["unknown"] = string.Concat(columns.SelectMany(column => UnknownPlaces.Of(column.Topology).Select(sentence => $"<p>{Html.Text(column.Name)}: {Html.Text(sentence)}</p>"))),
            ["columns"] = string.Concat(columns.Select(column => Column(column, width, folder, throughput))),
            ["move"] = Move(columns),
            ["count"] = Plurals.Count(Math.Min(columns.Count, 5)),
            ["footer"] = Html.Text($"{Names.And(columns.SelectMany(column => column.Topology.Releases).Distinct().Select(release => $"{release.Kind} {release.Version}"))}. {Runs(columns)} Traffic is computed for producers that write {SpreadWords.Rate(throughput)}, with clients spread over the sites as the brokers are, and each record read once. How long servers take to start is this machine's own. {SpreadWords.Timeouts(columns)}"),
        });
    }

    private static string Move(IReadOnlyList<SpreadColumn> columns) => SpreadMove.Command(columns) is not { } command
        ? ""
        : "<section class=\"lesson\" aria-labelledby=\"move\"><h2 id=\"move\">How to get there</h2>"
            + "<p>This rehearses the move of a running cluster, stage by stage. "
            + $"<code>plan --move-to</code> prints its runbook.</p><p><code>{Html.Text(command)}</code></p></section>";

    private static string Column(SpreadColumn column, int width, string folder, long throughput)
    {
        var (topology, worst) = (column.Topology, column.Worst);
        var title = $"{Html.Text(SpreadWords.Title(topology))}"
            + $"<small>{topology.Nodes.Count} servers in {Html.Text(SpreadWords.Where(topology))}</small>";
        var wentOn = worst.Waits || worst.Runs.Count == 0 ? "" : $"Then the rest went on without the site.{Range(worst)}";
        var traffic = SpreadWords.Traffic(topology, throughput);
        var links = string.Concat(column.Sites.Select(site => Link(site, folder)));
        var trouble = column.Trouble is { } text ? $"""<p class="trouble">{Html.Text(text)}</p>""" : "";
        string[] words =
        [
            $"""<header><h2>{title}</h2><p class="outcome">{SpreadWords.Outcome(column)}</p></header>""",
            SpreadPicture.Of(column, width),
            RecordsLost(column),
            Figure("Writing stopped", null, SpreadWords.Pause(worst), wentOn, worst.Waits ? "long" : ""),
            Quorum(column),
            Text("If the site never comes back", SpreadWords.Never(column)),
            Text("When another site failed", SpreadWords.OtherSites(column)),
            Figure("Other sites add to a write", null, SpreadWords.Wait(topology), SpreadWords.WaitSource(column), "price"),
            Figure("Between sites", null, traffic, SpreadWords.TrafficParts(topology, throughput), "price"),
            $"""<footer class="small">{Html.Text(column.Name)}{links}{trouble}</footer>""",
        ];
        return $"<article class=\"spread {Html.Class(column.Tone)}\">{string.Concat(words)}</article>\n";
    }

    private static string RecordsLost(SpreadColumn column)
    {
        const string Title = "Records lost";
        var worst = column.Worst;
        var atRisk = worst.AtRisk is { } before ? $"{Plurals.Count(before)} before the failure, of " : "";
        var text = $"Kafka had confirmed {atRisk}{Plurals.Count(worst.Acknowledged)}{SpreadWords.Repeated(column)}. "
            + SpreadWords.Risk(column);
        return worst.Runs.Count == 0
            ? Figure(Title, null, "?", "")
            : Figure(Title, Mark(column, worst.Lost == 0), Plurals.Count(worst.Lost), text.TrimEnd());
    }

    private static string Quorum(SpreadColumn column)
    {
        const string Title = "Can the rest take over?";
        var isKept = column.Worst.KeepsQuorum;
        return column.Runs.Count == 0
            ? Figure(Title, null, "?", "")
            : Figure(Title, Mark(column, isKept), isKept ? "Yes" : "No", SpreadWords.Votes(column));
    }

    // Nothing is green in a layout that can stop.
    private static Verdict? Mark(SpreadColumn column, bool isGood) =>
        !isGood ? Verdict.Failed : column.Tone == Verdict.Passed ? Verdict.Passed : null;

    private static string Figure(string title, Verdict? mark, string figure, string text, string size = "") =>
        $"""<section class="figure{(mark is { } verdict ? $" {Html.Class(verdict)}" : "")}"><h3>{title}</h3><b{(size.Length > 0 ? $" class=\"{size}\"" : "")}>{(mark is { } shown ? Html.Mark(shown) : "")}{Html.Text(figure)}</b><p>{Html.Text(text)}</p></section>""";

    private static string Text(string title, string text) => $"""<section class="figure other"><h3>{Html.Text(title)}</h3><p>{Html.Text(text)}</p></section>""";

    private static string Range(SpreadSite site) => site.Pauses is [var least, .., var most]
        ? $" {Durations.WholeSeconds(least)} to {Durations.WholeSeconds(most)} in {site.Pauses.Count} runs."
        : "";

    private static string Link(SpreadSite site, string folder) => site.Report is { } page
        ? $""" <a href="{Html.Address(Path.GetRelativePath(folder, page))}">without {Html.Text(site.Name)}</a>"""
        : "";

    private static string Runs(IReadOnlyList<SpreadColumn> columns)
    {
        var (least, most) = (columns.Min(column => column.Runs.Count), columns.Max(column => column.Runs.Count));
        return least == most ? $"{Plurals.Count(most, "run")} per site." : $"{least} to {most} runs per site.";
    }
}
