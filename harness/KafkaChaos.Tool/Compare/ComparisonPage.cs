using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>A comparison as one page, which needs no server, no network and no script.</summary>
internal static class ComparisonPage
{
    private const int Width = 200;

    public static string Of(Comparison comparison)
    {
        var sides = ComparisonWords.Sides(comparison).Concat(ComparisonWords.Differences(comparison).Select(text => (Label: "differs", Text: text)));
        var worse = string.Concat(ComparisonWords.Worse(comparison).Select(text => $"<li>{Html.Text(text)}</li>"));
        return PageTemplate.Fill(typeof(ComparisonPage), "compare", new Dictionary<string, string>
        {
            ["title"] = Html.Text($"{ComparisonWords.Verdict(comparison)}: {comparison.Groups[^1].Runs[0].Title}"),
            ["verdict"] = Html.Class(comparison.Verdict),
            ["mark"] = Html.Mark(comparison.Verdict),
            ["verdict-word"] = ComparisonWords.Verdict(comparison),
            ["sentence"] = Html.Text(ComparisonWords.Sentence(comparison)),
            ["sides"] = string.Concat(sides.Select(side => $"<dt>{Html.Text(side.Label)}</dt><dd>{Html.Text(side.Text)}</dd>")),
            ["worse"] = worse.Length == 0 ? "" : $"""<section aria-labelledby="worse"><h2 id="worse">What got worse</h2><ul class="worse">{worse}</ul></section>""",
            ["columns"] = "<th>Metric</th>" + string.Concat(comparison.Groups.Select((group, place) => $"<th>{Html.Text(group.Label)}</th>{(place == 0 ? "" : "<th>Change</th>")}")) + "<th>Each run, from 0</th>",
            ["rows"] = string.Join('\n', comparison.Rows.Select(Row)),
            ["notes"] = string.Concat(ComparisonWords.Notes(comparison).Select(note => $"""<p class="notes small soft">{Html.Text(note)}</p>""")),
            ["runs"] = string.Concat(comparison.Groups.SelectMany(group => group.Runs.Select(run =>
                $"""<li>{(run.HasExpectedDamage ? Html.DamageMark : Html.Mark(run.Verdict))}<span>{Html.Text(group.Label)}: <b>{Html.Text(run.Name)}</b> <span class="soft">{Html.Text(run.Sentence)}</span></span></li>"""))),
        });
    }

    private static string Row(ComparedRow row)
    {
        var cells = row.Cells.Select((cell, place) => $"<td>{Html.Text(ComparisonWords.Value(row, cell))}</td>" + (place == 0 ? ""
            : $"""<td class="change {ComparisonWords.Word(cell.Trend)}">{Html.Text($"{ComparisonWords.Change(row, cell)} {ComparisonWords.Word(cell.Trend)}")}</td>"""));
        return $"""<tr{(row.Cells.Any(cell => cell.Trend == Trend.Worse) ? " class=\"bad\"" : "")}><th scope="row">{Html.Text(row.Name)}</th>{string.Concat(cells)}<td>{Dots(row)}</td></tr>""";
    }

    // Repetitions show as what they are: a cloud that the other side's lies in, or not.
    private static string Dots(ComparedRow row)
    {
        var most = row.Cells.SelectMany(cell => cell.Values).Where(double.IsFinite).DefaultIfEmpty().Max();
        var dots = row.Cells.SelectMany((cell, place) => cell.Values.Where(double.IsFinite).Select(value =>
            string.Create(CultureInfo.InvariantCulture, $"""<circle cx="{6 + (most > 0 ? value / most * (Width - 12) : 0):0.#}" cy="{(place == 0 ? 6 : 14)}" r="3.5"{(place == 0 ? "" : " class=\"now\"")}/>""")));
        return $"""<svg class="dots" viewBox="0 0 {Width} 20" aria-hidden="true"><line x1="0" y1="10" x2="{Width}" y2="10"/>{string.Concat(dots)}</svg>""";
    }
}
