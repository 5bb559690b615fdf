using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>The answer of a run: what came of it, why, and what to do.</summary>
internal sealed class ResultDocument(Judgement judgement)
{
    /// <summary>Events and notes are added up to this size. The answer, its cause and its fix are never cut for it.</summary>
    public const int MaxWords = 100;

    // So many events say more than a note does.
    private const int EventsBeforeNotes = 3;

    private readonly RunSummary _summary = RunSummary.Of(judgement);

    private List<string> Notes =>
        field ??= [.. Remarks.Notes(judgement), .. Remarks.OfResult(judgement, _summary.Timeline), .. Remarks.OfTuning(judgement)];

    private string UntoldFigures => field ??= FactText.Sentences(
        Affected.ByLoss(judgement, $"{_summary.Sentence} {_summary.Why}"), judgement.Impact?.Beside(_summary.Sentence));

    // A pass tells them in its sentence. Beside a failure they need an action of their own: nothing restarts the team's nodes.
    private string[] Restarts => judgement is { Verdict: not Verdict.Passed, Workaround: { } restarts } ? [restarts] : [];

    /// <summary>With as much of its timeline and its notes as fits.</summary>
    /// <param name="report">Where the rest is.</param>
    public Document Brief(string report)
    {
        var chosen = new Choice([.. _summary.Timeline.Where(IsNeeded)], [.. Restarts, .. Remarks.Essential(judgement)]);
        foreach (var add in Additions())
        {
            var larger = add(chosen);
            chosen = Brevity.WordsIn(string.Join(' ', Brief(larger, report).Quote())) <= MaxWords ? larger : chosen;
        }

        return Brief(chosen, report);
    }

    /// <summary>With every event, figure and note.</summary>
    public Document Whole() => Answer(new(_summary.Timeline, [.. Restarts, .. Notes]), judgement.Impact?.ToString());

    /// <summary>The same with the scenario's question and every check. A long output ends with its verdict, too.</summary>
    /// <param name="folder">Where all of it is kept.</param>
    /// <param name="exitCode">With which the program will end.</param>
    public Document Verbose(string folder, int exitCode) => Whole()
        .Heading(judgement.Question, level: 2)
        .Append(CheckList.Of(judgement, _ => true))
        .Heading(judgement.Derivations.Count == 0 ? "" : "KafkaChaos derived these limits from the cluster:", level: 3)
        .List(judgement.Derivations)
        .File("Run folder", folder)
        .Heading(Phrase.Of(VerdictWords.Last(judgement, exitCode), VerdictWords.Tone(judgement)), level: 2);

    /// <summary>What happened, why, and what to do, for a report that has a heading of its own.</summary>
    public static Document Story(RunSummary summary, params IEnumerable<string?> facts) =>
        new Document().Paragraph([summary.Sentence, .. facts]).Diagnosis(summary.Why, summary.Remedy);

    /// <summary>The same with its timeline, as plain text.</summary>
    public static string Quote(RunSummary summary) => string.Join('\n', Story(summary).List(Timeline(summary.Timeline)).Quote());

    private static IEnumerable<ListItem> Timeline(IReadOnlyList<TimelineEntry> events)
    {
        var width = events.Select(entry => Durations.Tenths(entry.At).Length).DefaultIfEmpty().Max();
        return events.OrderBy(entry => entry.At)
            .Select(entry => new ListItem(entry.Text, Phrase.Faint(Durations.Tenths(entry.At).PadLeft(width))));
    }

    // "Before step 3" means nothing without that step, and the parts of a rebuild, which have rank 1, can't be undone.
    private bool IsNeeded(TimelineEntry entry) => entry switch
    {
        { Rank: 0 } or { Rank: 1, Step: not null } => true,
        { Rank: 1 } => judgement.Findings.Any(finding => finding.Property == Rebuild.Property),
        { Step: { } step } => _summary.Names(step + 1) && _summary.Timeline.First(first => first.Step == step) == entry,
        _ => false,
    };

    /// <summary>All that a result can do without, the most useful first.</summary>
    private List<Func<Choice, Choice>> Additions()
    {
        // What a pass didn't test, and what its scenario asks about, matter more than how it went.
        var early = judgement.Verdict == Verdict.Passed ? 1 : EventsBeforeNotes;
        var events = _summary.Timeline.Where(entry => !IsNeeded(entry))
            .OrderBy(entry => entry.Rank)
            .ToLookup(entry => entry.Rank < early);

        // Beside a failure, what retries did matters less than how it came about.
        var isAside = Notes.Except(Remarks.Essential(judgement))
            .ToLookup(Remarks.OfRetries(judgement).Concat(Remarks.OfTuning(judgement)).Contains);
        return
        [
            .. events[true].Select(Adding),
            .. isAside[false].Select(Adding),
            .. events[false].Select(Adding),
            .. isAside[true].Select(Adding),
        ];
    }

    private static Func<Choice, Choice> Adding(TimelineEntry entry) => choice => choice with { Events = [.. choice.Events, entry] };

    private static Func<Choice, Choice> Adding(string note) => choice => choice with { Notes = [.. choice.Notes, note] };

    private Document Brief(Choice choice, string report)
    {
        var untoldNotes = Notes.Except(choice.Notes).Count();
        return Answer(choice, UntoldFigures).Paragraph(CheckTally.Of(judgement, _summary, untoldNotes)).File("Report", report);
    }

    private Document Answer(Choice choice, string? figures)
    {
        var verdict = judgement.Verdict.ToString().ToUpperInvariant() + VerdictWords.Qualifier(judgement);
        return new Document()
            .Heading(Phrase.Of($"{verdict}  {judgement.Scenario}", VerdictWords.Tone(judgement)))
            .Append(Story(_summary, figures))
            .List(Timeline(choice.Events))
            .Paragraph(string.Join(' ', choice.Notes));
    }

    /// <summary>The optional parts that a result shows.</summary>
    private sealed record Choice(IReadOnlyList<TimelineEntry> Events, IReadOnlyList<string> Notes);
}
