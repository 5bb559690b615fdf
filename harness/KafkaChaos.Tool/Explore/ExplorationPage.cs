namespace KafkaChaos.Tool.Explore;

/// <summary>What random scenarios showed, as one page (<c>explore.html</c>): the smallest scenario of each find first. It needs no server, no network and no script.</summary>
internal static class ExplorationPage
{
    /// <param name="summary">What is shown.</param>
    /// <param name="folder">Where the page will be, for its links.</param>
    public static string Of(ExplorationSummary summary, string folder) =>
        PageTemplate.Fill(typeof(ExplorationPage), "explore", new Dictionary<string, string>
        {
            ["title"] = Html.Text(summary.Headline),
            ["headline"] = Html.Text(summary.Headline),
            ["finds"] = string.Concat(summary.Finds.Select(find => Find(find, folder))),
            ["gaps"] = Gaps(summary, folder),
            ["moments"] = string.Concat(summary.Moments.Select(moment => $"<th>{Html.Text(moment)}</th>")),
            ["rows"] = string.Concat(summary.Rows.Select(row => $"<tr><th scope=\"row\">{Html.Text(row.Fault)}</th>{string.Concat(row.Tried.Select(tried => $"<td>{Html.Text(ExplorationConsole.Told(tried, row.Targets))}</td>"))}</tr>\n")),
        });

    private static string Gaps(ExplorationSummary summary, string folder)
    {
        var explained = summary.Explained is { } sentence ? $"<p>{Html.Text(sentence)}</p>" : "";
        var items =
            from gap in summary.Gaps
            let page = Path.GetRelativePath(folder, Checking.RunFiles.In(gap.Folder ?? folder).Report)
            select $"""<li><a href="{Html.Address(page)}">{Html.Text(gap.Told)}</a></li>""";
        return summary.Gaps.Count == 0
            ? explained
            : $"<section><h2>{ExplorationSummary.GapsTitle}</h2>{explained}<ul>{string.Concat(items)}</ul></section>\n";
    }

    private static string Find(ExploredFind find, string folder)
    {
        var often = Html.Text(find.Often);
        var linked = find.Report is { } page ? $"""<a href="{Html.Address(Path.GetRelativePath(folder, page))}">{often}</a>""" : often;
        return $"<section><h2>{Html.Text(find.Told)}</h2><p class=\"soft small\">{linked}, {Html.Text(find.File)}</p><pre>{Html.Text(find.Scenario)}</pre></section>\n";
    }
}
