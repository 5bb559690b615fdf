using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Rewrites what only newer releases of Prometheus accept, because a run has Debian's Prometheus 2.</summary>
/// <remarks>Newer releases take a duration for a number of seconds, and the other way around.</remarks>
internal static class PromQlDialect
{
    public static string ToVersion2(string expression) => Token.Replace(expression, token =>
    {
        if (token.Groups["window"].Success)
        {
            return Number.Replace(token.Value, number => AsDuration(number.Value));
        }

        if (token.Groups["word"].Success && PrometheusTime.Read(token.Value) is { } duration)
        {
            return duration.TotalSeconds.ToString(CultureInfo.InvariantCulture);
        }

        return token.Groups["renamed"].Success ? "holt_winters" : token.Value;
    });

    private static string AsDuration(string seconds)
    {
        var milliseconds = double.Parse(seconds, CultureInfo.InvariantCulture) * 1000;
        return string.Create(CultureInfo.InvariantCulture, $"{milliseconds:0}ms");
    }

    // Comments and strings are matched so that they stay as they are.
    private static Regex Token => field ??= new(
        """
        \#[^\n]* | "(\\.|[^"\\])*" | '(\\.|[^'\\])*' | `[^`]*`
        | (?<window> \[[^\]]*\] | (?i:offset) [\s+-]+ \d[\w.]* )
        | (?<renamed> double_exponential_smoothing (?=\s*\() )
        | (?<word> [\w:.]+ )
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant);

    private static Regex Number => field ??= new(
        @"(?<![\w.])[0-9]+(\.[0-9]+)?([eE][0-9]+)?(?![\w.])", RegexOptions.ExplicitCapture);
}
