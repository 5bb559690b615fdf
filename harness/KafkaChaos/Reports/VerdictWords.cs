using KafkaChaos.Checking;
using Spectre.Console;

namespace KafkaChaos.Reports;

/// <summary>Verdicts for the eye: only what did not pass shouts.</summary>
internal static class VerdictWords
{
    /// <summary>Follows "passed" if the run lost records or had an outage.</summary>
    public const string WithDamage = " with expected damage";

    /// <summary>What follows the verdict's word; empty for most runs.</summary>
    public static string Qualifier(Judgement judgement) => judgement.ExpectedDamage is null ? "" : WithDamage;

    /// <summary>The verdict whose color a result has. Damage is never green, even if it was expected.</summary>
    public static Verdict Tone(Judgement judgement) =>
        judgement.ExpectedDamage is null ? judgement.Verdict : Verdict.Inconclusive;

    public static Text Damaged => new($"passed{WithDamage}", new Style(Color.Yellow));

    public static Text Of(Verdict verdict) => verdict switch
    {
        Verdict.Passed => new Text("passed", new Style(Color.Green)),
        Verdict.Failed => new Text("FAILED", Failed),
        _ => new Text("INCONCLUSIVE", Doubtful),
    };

    public static Style StyleOf(Verdict verdict) => verdict switch
    {
        Verdict.Passed => new Style(Color.Green, decoration: Decoration.Bold),
        Verdict.Failed => Failed,
        _ => Doubtful,
    };

    /// <summary>Such as <c>FAILED  2 checks failed, 1 inconclusive, 15 passed  (exit code 1)</c>, with what must be told even where all hold.</summary>
    public static string Last(Judgement judgement, int exitCode)
    {
        var (failed, doubtful, held) = (Number(judgement, Verdict.Failed), Number(judgement, Verdict.Inconclusive), Number(judgement, Verdict.Passed));
        var parts = new List<string>();
        if (failed > 0)
        {
            parts.Add($"{Checks(failed)} failed");
        }

        if (doubtful > 0)
        {
            parts.Add($"{(failed > 0 ? Printable.Count(doubtful) : Checks(doubtful))} inconclusive");
        }

        if (held > 0)
        {
            parts.Add($"{(parts.Count > 0 ? Printable.Count(held) : Checks(held))} passed");
        }

        return $"{judgement.Verdict.ToString().ToUpperInvariant()}{Qualifier(judgement)}  {(parts.Count == 0 ? "nothing was judged" : string.Join(", ", parts))}{string.Concat(Notes(judgement).Select(note => $"; {note}"))}  (exit code {exitCode})";
    }

    /// <summary>What a person must be told even of checks that passed.</summary>
    public static IEnumerable<string> Notes(Judgement judgement) =>
        judgement.Findings.Where(finding => finding is { Verdict: Verdict.Passed, Note: not null }).Select(finding => Printable.Line(finding.Note!));

    private static Style Failed { get; } = new(Color.Red, decoration: Decoration.Bold);

    private static Style Doubtful { get; } = new(Color.Yellow, decoration: Decoration.Bold);

    private static int Number(Judgement judgement, Verdict verdict) => judgement.Findings.Count(finding => finding.Verdict == verdict);

    private static string Checks(int number) => Printable.Count(number, "check");
}
