using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Model;

namespace KafkaChaos.Reports;

/// <summary>Small parts of a page. Whatever a run or a user wrote goes through <see cref="Text"/>, so that it stays text.</summary>
internal static class Html
{
    public static string Text(string text) => WebUtility.HtmlEncode(SafeText.Lines(text));

    /// <summary>As <see cref="Text"/>; times such as <c>74.2 s</c> after "at" lead to their place on the time axis.</summary>
    public static string Sentence(string text) =>
        MomentInText.Replace(Text(text), match => $"at {Moment((long)(double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) * 1000), match.Groups[1].Value + " s")}");

    /// <summary>A time that moves the cursor there. It is a link, so that its address can be copied.</summary>
    public static string Moment(long at, string? label = null)
    {
        var seconds = at / 1000.0;
        return string.Create(CultureInfo.InvariantCulture, $"""<a class="at" href="#t={seconds}" data-at="{at}">{label ?? seconds.ToString("0.0", CultureInfo.InvariantCulture)}</a>""");
    }

    /// <summary>The address of a file, by its path from the folder that the page is in.</summary>
    public static string Address(string path) =>
        string.Join('/', path.Split('/', Path.DirectorySeparatorChar).Select(Uri.EscapeDataString));

    public static string Word(Verdict verdict) => verdict == Verdict.Inconclusive ? "Inconclusive" : verdict.ToString();

    public static string Word(Judgement judgement) => Word(judgement.Verdict) + VerdictWords.Qualifier(judgement);

    public static string Class(Verdict verdict) => verdict.ToString().ToLowerInvariant();

    /// <summary>A verdict as a shape, for those who see no difference of color.</summary>
    public static string Mark(Verdict verdict) => Mark(verdict, Class(verdict));

    /// <summary>The check mark in the color of a warning.</summary>
    public static string DamageMark { get; } =
        Mark(Verdict.Passed, $"passed{VerdictWords.WithDamage}", Class(Verdict.Inconclusive));

    /// <summary>A dash, for a check that was not tested and that nobody asked for.</summary>
    public static string UntestedMark =>
        $"""<svg class="mark untested" viewBox="0 0 24 24" role="img" aria-label="{VerdictWords.NotTested}"><path d="M5 12h14"/></svg>""";

    /// <summary>A bar beside a figure. Both shares are of the largest figure, and the part is gray.</summary>
    public static string Bar(double share, double part = 0) => string.Create(
        CultureInfo.InvariantCulture,
        $"""<svg class="share" viewBox="0 0 100 8" aria-hidden="true"><rect width="{100 * share:0.#}" height="8"/><rect width="{100 * part:0.#}" height="8"/></svg>""");

    private static string Mark(Verdict verdict, string label, string? style = null)
    {
        var sign = verdict switch
        {
            Verdict.Failed => """<circle class="body" cx="12" cy="12" r="11"/><path class="sign" d="M8 8l8 8M16 8l-8 8"/>""",
            Verdict.Passed => """<path d="M4 13l5.5 5.5L20.5 6.5"/>""",
            _ => """<path class="body" d="M12 1 23.5 22.5H.5z"/><path class="sign" d="M12 9v6M12 18.6v.1"/>""",
        };
        return $"""<svg class="mark {style ?? Class(verdict)}" viewBox="0 0 24 24" role="img" aria-label="{label}">{sign}</svg>""";
    }

    private static Regex MomentInText => field ??= new(@"\bat ([0-9]+(?:\.[0-9]+)?) s\b");
}
