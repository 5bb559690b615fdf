using KafkaChaos.Checking;

namespace KafkaChaos.Reports;

/// <summary>The top of a run's page: the same story as on the terminal.</summary>
internal static class SummaryHtml
{
    public static string Heading(RunSummary summary) => Html.Sentence(Parts(summary)[0]);

    /// <summary>What the heading has left over, and the run's main numbers.</summary>
    public static string Numbers(RunSummary summary, RunImpact? impact) =>
        FactText.Sentences(Parts(summary).ElementAtOrDefault(1), impact?.ToString()) is { Length: > 0 } text
            ? $"<p>{Html.Text(text)}</p>"
            : "";

    public static string Answers(RunSummary summary, HtmlRenderer html)
    {
        var events = string.Concat(summary.Timeline.Select(entry =>
            $"<li>{Html.Moment(FaultBands.Milliseconds(entry.At))}<span>{Html.Text(entry.Text)}</span></li>"));
        var diagnosis = html.Of(new Document().Diagnosis(summary.Why, summary.Remedy));
        return summary.Why is null && summary.Remedy is null
            ? ""
            : $"""<section>{diagnosis}</section><section><ol class="events" aria-label="What led to it">{events}</ol></section>""";
    }

    // A heading is one sentence, unless that is as short as "Nothing was lost", which doesn't say what failed.
    private static string[] Parts(RunSummary summary)
    {
        const int ShortestHeading = 18;
        var text = summary.Sentence;
        var end = text.IndexOf(". ", Math.Min(ShortestHeading, text.Length), StringComparison.Ordinal);
        return end < 0 ? [text] : [text[..(end + 1)], text[(end + 2)..]];
    }
}
