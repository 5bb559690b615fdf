using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>The checks of a run with their evidence.</summary>
internal static class CheckList
{
    private const int MostEvidence = 4;

    /// <summary>The worst come last, where a terminal ends.</summary>
    public static Document Of(Judgement judgement, Func<Finding, bool> isListed)
    {
        var checks =
            from finding in judgement.Findings.Where(isListed)
            orderby finding.Verdict, finding.NotTested
            let text = $"{Property.TitleWithId(finding.Property)}: {finding.Statement}"
            select new ListItem(text, Label(finding), Reasons(finding, MostEvidence));
        return new Document().List(checks);
    }

    /// <summary>Why a check came to its verdict, what to do, and the evidence.</summary>
    public static Document Reasons(Finding finding, int mostEvidence)
    {
        // One left out would cost the same line as showing it.
        var shown = finding.Evidence.Count - 1 <= mostEvidence ? finding.Evidence.Count : mostEvidence;
        var more = shown < finding.Evidence.Count ? $"{finding.Evidence.Count - shown} more in verdict.json" : null;
        return new Document()
            .Diagnosis(finding.Cause, finding.Remedy)
            .Paragraph([.. finding.Evidence.Take(shown).Select(Line), more], Emphasis.Faint);
    }

    private static Phrase Label(Finding finding) => finding switch
    {
        { IsSkipped: true } => Phrase.Faint(VerdictWords.NotTested),
        { Verdict: Verdict.Passed } => Phrase.Of(VerdictWords.Word(finding), Verdict.Passed),
        _ => Phrase.Of(VerdictWords.Word(finding).ToUpperInvariant(), finding.Verdict),
    };

    /// <summary>Such as <c>+3.000 s  log: a line [line 812; during step 1 (kill of kafka-a-1)]</c>.</summary>
    private static string Line(Evidence evidence)
    {
        var moment = evidence.At is { } at ? $"{Durations.Moment(at)}  " : "";
        var lines = evidence.Lines is [_, ..] known ? $"{Plurals.Noun(known.Count, "line")} {string.Join(", ", known)}" : null;
        var place = string.Join("; ", new[] { lines, evidence.Fault }.OfType<string>());
        return $"{moment}{evidence.Source}: {evidence.Text}{(place.Length == 0 ? "" : $" [{place}]")}";
    }
}
