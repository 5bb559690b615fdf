using System.Globalization;

namespace KafkaChaos.Tool;

/// <summary>The morning's page (<c>suite.html</c>): the last night's answer, and a chart of the nights before.</summary>
/// <param name="nights">Of one suite, the oldest first; at least one.</param>
/// <param name="isThere">Whether a page that a night names is still there: a CI system may carry only the summary.</param>
internal sealed class SuitePage(IReadOnlyList<Night> nights, Func<string, bool> isThere)
{
    // The charts show all nights, but a row has room for the marks of only so many.
    private const int MarkedNights = 14;
    private const int ChartHeight = 22;

    private readonly TimeSpan _longestStall =
        nights.SelectMany(night => night.Runs).SelectMany(run => run.Metrics).Max(metrics => metrics.Stall) ?? default;

    private Night Last => nights[^1];

    /// <param name="batch">The last night, with its news.</param>
    /// <param name="nights">Up to that one.</param>
    /// <param name="isThere">Whether a page that a night names is still there.</param>
    public static string Of(BatchResult batch, IReadOnlyList<Night> nights, Func<string, bool> isThere) =>
        new SuitePage(nights, isThere).Write(batch);

    private string Write(BatchResult batch)
    {
        var reports = Last.Runs.ToLookup(run => run.Name, run => run.Report is { } page && isThere(page) ? page : null);
        var answer = Last.IsPlaceholder()
            ? new Document().Heading(new("Not started.", Emphasis.Doubtful)).Append(BatchDocument.Story(batch.Entries[0]))
            : new BatchDocument(batch, entry => reports[entry.Name].FirstOrDefault()).Whole();
        var minutes = Math.Ceiling(Last.Runs.Sum(run => run.Took.TotalMinutes));
        var night = $"{Last.Suite} · night of {Text(Last.Started, "d MMMM yyyy, HH:mm")} UTC · {minutes:0} min";
        var noNews = batch.News is [] && nights is [.., var before, _] ? $"Nothing is new since {NightNews.DayOf(before)}." : null;
        var document = new Document()
            .Paragraph(Phrase.Faint(night), noNews)
            .Append(answer)
            .Heading(nights.Count == 1 ? "The first night" : $"The last {Math.Min(nights.Count, MarkedNights)} nights", level: 2)
            .Picture(Chart());
        return HtmlRenderer.Page(document, PageTemplate.Read("suite.css", typeof(SuitePage)));
    }

    private string Chart()
    {
        var rows = ScenarioNights.In(nights)
            .Where(row => row.IsCurrent || row.Runs.TakeLast(MarkedNights).Any(run => run is not null))
            .OrderByDescending(StandingOf)
            .ThenByDescending(row => row.Troubles)
            .ToList();
        var marked = nights.TakeLast(MarkedNights).ToList();
        var charted = nights.Count > 1 ? $"stall in {nights.Count} nights" : "";
        return $"""
            <ul class="key small">{KeyOf(rows)}</ul>
            <table style="--nights: {Number(marked.Count)}"><thead>
            <tr><th></th>{string.Concat(marked.Select(DateCell))}
            <th class="ran">last run</th><th class="stall">stall</th><th class="wide">{charted}</th></tr>
            <tr class="sum"><td></td>{string.Concat(marked.Select(FailuresCell))}<td colspan="3"></td></tr>
            </thead><tbody>{string.Concat(rows.Select(RowOf))}</tbody></table>
            """;
    }

    private static BatchOutcome StandingOf(ScenarioNights row) => row.OpenFailure is null ? row.Outcome : BatchOutcome.Failed;

    private static string KeyOf(List<ScenarioNights> rows) => string.Concat(rows
        .SelectMany(row => row.Runs.TakeLast(MarkedNights), (_, run) => run?.Outcome ?? BatchOutcome.NotRun)
        .Distinct()
        .OrderDescending()
        .Select(outcome => $"<li>{Mark(outcome)}{BatchOutcomes.Word(outcome)}</li>"));

    private static string DateCell(Night night) =>
        $"""<th scope="col">{Text(night.Started, "ddd")[..2]}<br>{Text(night.Started, "%d")}</th>""";

    private static string FailuresCell(Night night)
    {
        var failed = night.Runs.Count(run => run.Outcome == BatchOutcome.Failed);
        return $"<td><b>{(failed > 0 ? Number(failed) : "")}</b></td>";
    }

    private string RowOf(ScenarioNights row)
    {
        var cells = string.Concat(row.Runs.Zip(nights, NightCell).TakeLast(MarkedNights));
        var stalls = row.Runs.Select(run => run?.Metrics.Max(metrics => metrics.Stall)).ToList();
        var stall = row.LastRan is { } last ? StallOf(row.Runs[last]!) : "";
        var day = row.LastRan is { } ran ? NightNews.DayOf(nights[ran]) : "never";
        var worse = row.CompareStall()?.Trend == Trend.Worse ? " worse" : "";
        return $"""
            <tr class="{Class(StandingOf(row))}"><th scope="row">{Html.Text(row.Name)}</th>{cells}<td class="ran">{day}</td>
            <td class="stall{worse}">{stall}</td><td class="stalls{worse}">{ChartOf(stalls)}</td></tr>

            """;
    }

    private static string StallOf(NightRun run) =>
        run.Metrics.Any(metrics => metrics.HadOutage) ? "outage"
        : run.Metrics.Max(metrics => metrics.Stall) is { } length ? Durations.Seconds(length)
        : "";

    private string NightCell(NightRun? run, Night night)
    {
        var outcome = run?.Outcome ?? BatchOutcome.NotRun;
        var title = $"{Text(night.Started, "ddd d MMM")}: {BatchOutcomes.Word(outcome)}"
            + (run?.Impact is { } impact ? $". {Html.Text(impact)}" : "");
        return $"""<td class="night{(night == Last ? " last" : "")}">{Link(run, Mark(outcome), title)}</td>""";
    }

    // All rows have one scale, so that a short stall looks short.
    private string ChartOf(List<TimeSpan?> stalls)
    {
        var columns = Math.Max(nights.Count, MarkedNights);
        var bars =
            from night in stalls.Index()
            where night.Item > TimeSpan.Zero
            let height = Math.Max(1, (int)(ChartHeight * (night.Item!.Value / _longestStall)))
            let title = $"{NightNews.DayOf(nights[night.Index])}: {Durations.Seconds(night.Item!.Value)}"
            select $"""<path d="M{night.Index}.5 {ChartHeight}v-{height}"><title>{title}</title></path>""";
        return $"""<svg viewBox="0 0 {columns} {ChartHeight}" preserveAspectRatio="none">{string.Concat(bars)}</svg>""";
    }

    // What a night names may be anything that a file says; as parts of a path it can lead nowhere else.
    private string Link(NightRun? run, string inside, string title = "") => run?.Report is { } page && isThere(page)
        ? $"""<a href="{Html.Address(page)}" title="{title}">{inside}</a>"""
        : $"""<span title="{title}">{inside}</span>""";

    private static string Mark(BatchOutcome outcome) => outcome is BatchOutcome.NotRun or BatchOutcome.Skipped
        ? """<i class="none"></i>"""
        : outcome == BatchOutcome.Damaged ? Html.DamageMark
        : Html.Mark(BatchOutcomes.Weight(outcome)).Replace("class=\"mark ", $"class=\"mark {outcome switch { BatchOutcome.Known => "known ", BatchOutcome.NotStarted => "unstarted ", _ => "" }}", StringComparison.Ordinal);

    private static string Class(BatchOutcome outcome) => outcome is BatchOutcome.NotRun or BatchOutcome.Skipped ? "idle" : Html.Class(BatchOutcomes.Weight(outcome));

    private static string Text(DateTimeOffset at, string format) => at.UtcDateTime.ToString(format, CultureInfo.InvariantCulture);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
