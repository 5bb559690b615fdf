using KafkaChaos.Checking;

namespace KafkaChaos.Tool.Explain;

/// <summary>The result of <c>explain</c> as one page, which needs no server, no network and no script.</summary>
internal static class ExplainPage
{
    /// <param name="result">What is shown.</param>
    /// <param name="folder">Where the page will be, for its links.</param>
    public static string Of(ExplainResult result, string folder)
    {
        var (table, answer) = (new ExplainTable(result), ExplainText.Answer(result));
        return PageTemplate.Fill(typeof(ExplainPage), "explain", new Dictionary<string, string>
        {
            ["title"] = Html.Text($"Explained: {result.Scenario}"),
            ["question"] = Html.Text(result.Question),
            ["headline"] = Html.Text(answer[0]),
            ["answer"] = Html.Text(string.Join(' ', answer.Skip(1))),
            ["columns"] = string.Concat(table.Titles.Select(title => $"""<th scope="col">{Html.Text(title)}</th>""")),
            ["rows"] = string.Join('\n', result.Runs.Select(run => Row(table, run, folder))),
            ["fixed"] = result.Fixed is { } scenario ? Fixed(scenario, folder) : "",
            ["notes"] = string.Concat(ExplainText.Notes(result).Select(note => $"<li>{Html.Text(note)}</li>")),
        });
    }

    private static string Row(ExplainTable table, ControlRun run, string folder)
    {
        var report = run.Folder is null ? null : RunFiles.In(run.Folder).Report;
        var label = File.Exists(report) ? Link(report, run.Label, folder) : Html.Text(run.Label);
        var cells = string.Concat(table.Cells(run).Select(Cell));
        var style = run.Doubt is null ? "" : " class=\"void\"";
        return $"""<tr{style}><th scope="row">{label}</th>{cells}<td class="remark">{Html.Text(ExplainTable.Remark(run))}</td></tr>""";
    }

    private static string Cell(ExplainCell cell)
    {
        var style = cell.IsDamage ? " class=\"damage\"" : "";
        var width = (int)Math.Ceiling(100 * cell.Share);
        var bar = $"""<svg viewBox="0 0 100 8" aria-hidden="true"><rect width="{width}" height="8"/></svg>""";
        return $"<td{style}><span>{Html.Text(cell.Text)}</span>{bar}</td>";
    }

    private static string Fixed(FixedScenario scenario, string folder)
    {
        var lines = scenario.Difference
            .Select(line => line[0] == '+' ? $"<ins>{Html.Text(line)}</ins>" : $"<del>{Html.Text(line)}</del>");
        var file = Link(scenario.Path, Path.GetFileName(scenario.Path), folder);
        return $"<section><h2>{Html.Text(scenario.Fix.Remedy)}</h2>"
            + $"<p class=\"soft\">{file} differs from the scenario in these lines:</p>"
            + $"<pre>{string.Concat(lines)}</pre></section>";
    }

    private static string Link(string path, string text, string folder) =>
        $"""<a href="{Html.Address(Path.GetRelativePath(folder, path))}">{Html.Text(text)}</a>""";
}
