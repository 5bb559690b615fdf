using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>The answer of a batch: what is new, each scenario that needs somebody with its cause and fix, and the rest.</summary>
/// <param name="batch">What is shown.</param>
/// <param name="linkOf">Where a page finds the report of a scenario; null if it doesn't.</param>
internal sealed class BatchDocument(BatchResult batch, Func<BatchEntry, string?>? linkOf = null)
{
    /// <param name="page">The page of the batch.</param>
    public Document Whole(string? page = null)
    {
        var (planned, ended) = batch.Runs;
        var stopped = ended < planned ? $"Stopped after {ended} of {Plurals.Count(planned, "run")}. " : "";
        return new Document()
            .Paragraph(batch.News, Emphasis.Strong)
            .Heading(Colored($"{stopped}{batch.Headline}", batch.Outcome))
            .Paragraph(batch.WhyUnsafe ?? batch.WhyIncomplete)
            .Append(Entries())
            .File("Report", page);
    }

    /// <summary>The scenarios alone, for a command that has a verdict of its own.</summary>
    public Document Entries()
    {
        var document = new Document();
        var needsSomebody = batch.Listed.ToLookup(entry => entry.Outcome > BatchOutcome.Known);
        foreach (var entry in needsSomebody[true])
        {
            var title = Colored($"{BatchOutcomes.Word(entry.Outcome).ToUpperInvariant()}  {NameOf(entry)}", entry.Outcome);
            document.Heading(title with { Link = linkOf?.Invoke(entry) }, level: 2).Append(Story(entry)).File("Report", entry.Report);
        }

        var isSettled = batch.Accepted.ToLookup(IsSettled);
        ListItem[] skipped = batch.SkippedLine is { } line ? [new(Phrase.Faint(line), Word(BatchOutcome.Skipped))] : [];
        return document
            .Paragraph(isSettled[false], Emphasis.Doubtful)
            .Details(Plurals.Count(isSettled[true].Count(), "accepted risk"), new Document().List(isSettled[true]))
            .List([.. needsSomebody[false].Select(Line), .. skipped])
            .Paragraph(batch.NotChecked.Select(sentence => $"Not checked: {sentence}"), Emphasis.Faint);
    }

    /// <summary>What happened in a scenario and to whom, why, and what to do.</summary>
    public static Document Story(BatchEntry entry) => entry.Decisive switch
    {
        null => new(),
        { Judgement: { } judgement, Summary: var summary } => ResultDocument
            .Story(summary, Affected.TopicsAndClients(judgement), judgement.Workaround)
            .Paragraph(Phrase.Faint(FactText.Sentences(judgement.Impact?.Beside(summary.Sentence), entry.Remark))),
        { Summary: var summary } => ResultDocument.Story(summary),
    };

    /// <summary>Whether a sentence about a suite's accepted line asks for nothing, as that about an expired one does.</summary>
    /// <remarks>Shards keep only the sentence.</remarks>
    private static bool IsSettled(string sentence) =>
        sentence.StartsWith("Accepted:", StringComparison.Ordinal) || sentence.StartsWith("Accepted until ", StringComparison.Ordinal);

    /// <summary>Such as <c>  62 s</c>; empty for a run that took no time.</summary>
    public static string Took(TimeSpan took) => took < TimeSpan.FromSeconds(0.5) ? "" : $"  {Durations.WholeSeconds(took)}";

    private ListItem Line(BatchEntry entry)
    {
        var body = entry.Decisive is { Outcome: BatchOutcome.Passed, Judgement: var judgement, Summary.Remedy: var remedy }
            ? new Document().Paragraph(judgement?.Workaround, remedy, Phrase.Faint($"{judgement?.Impact}"), Phrase.Faint(entry.Remark))
            : Story(entry);
        return new(new(NameOf(entry), Link: linkOf?.Invoke(entry)), Word(entry.Outcome), body);
    }

    private static string NameOf(BatchEntry entry) =>
        $"{entry.Name}{Took(entry.Decisive?.Took ?? default)}{(entry.Tries is { } tries ? $"  ({tries})" : "")}";

    private static Phrase Word(BatchOutcome outcome) => Colored(BatchOutcomes.Word(outcome), outcome);

    private static Phrase Colored(string text, BatchOutcome outcome) =>
        outcome is BatchOutcome.NotRun or BatchOutcome.Skipped ? Phrase.Faint(text) : Phrase.Of(text, BatchOutcomes.Weight(outcome));
}
