using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Verdicts for the eye: only what did not pass shouts.</summary>
internal static class VerdictWords
{
    /// <summary>Follows "passed" if the run lost records or had an outage.</summary>
    public const string WithDamage = " with expected damage";

    /// <summary>Stands in place of the verdict of a check that could not have failed.</summary>
    public const string NotTested = "not tested";

    /// <summary>What follows the verdict's word; empty for most runs.</summary>
    public static string Qualifier(Judgement judgement) => judgement switch
    {
        { ExpectedDamage: not null } => WithDamage,
        { Verdict: Verdict.Passed, Workaround: not null } => " with a workaround",
        { Verdict: Verdict.Passed, Impact.RecordsReadAgain: > 0 } => " with records read again",
        _ => "",
    };

    /// <summary>The verdict whose color a result has. A workaround is never green, nor is damage, even if it was expected.</summary>
    public static Verdict Tone(Judgement judgement) =>
        Qualifier(judgement).Length == 0 ? judgement.Verdict : Verdict.Inconclusive;

    /// <summary>A finding's verdict in lower case.</summary>
    public static string Word(Finding finding) => finding.NotTested ? NotTested : finding.Verdict.ToString().ToLowerInvariant();

    /// <summary>A finding's statement for a place that doesn't show <see cref="Word"/>.</summary>
    public static string Statement(Finding finding) => finding.NotTested ? $"Not tested. {finding.Statement}" : finding.Statement;

    /// <summary>Such as <c>FAILED  2 checks failed, 1 inconclusive, 15 passed  (exit code 1)</c>.</summary>
    public static string Last(Judgement judgement, int exitCode)
    {
        var counts = judgement.Findings
            .OrderByDescending(finding => finding.Verdict)
            .ThenBy(finding => finding.NotTested)
            .GroupBy(finding => finding.IsSkipped ? NotTested : finding.Verdict.ToString().ToLowerInvariant())
            .Select((same, place) => $"{(place == 0 ? Checks(same.Count()) : Plurals.Count(same.Count()))} {same.Key}")
            .DefaultIfEmpty("nothing was judged");
        var word = judgement.Verdict.ToString().ToUpperInvariant() + Qualifier(judgement);
        return $"{word}  {string.Join(", ", counts)}  (exit code {exitCode})";
    }

    /// <summary>What a person must be told even of checks that passed.</summary>
    public static IEnumerable<string> Notes(Judgement judgement) =>
        judgement.Findings.Where(finding => finding is { Verdict: Verdict.Passed, Note: not null }).Select(finding => SafeText.Line(finding.Note!));

    private static string Checks(int number) => Plurals.Count(number, "check");
}
