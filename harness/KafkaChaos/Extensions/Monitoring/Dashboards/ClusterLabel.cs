using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The label that keeps the clusters of one Prometheus apart. The dashboards have a variable of the same name.</summary>
internal static class ClusterLabel
{
    public const string Name = "cluster";

    // If no series has the label, the variable is empty, and that matches them all.
    private const string Matcher = $"{Name}=\"${Name}\"";

    /// <summary>Limits every selector of a dashboard's query to the chosen cluster.</summary>
    public static string Restrict(string expression)
    {
        // A selector without a name adds a pattern that never matches, and is found by its brace.
        var metrics = string.Join('|', SelectorScan.Of(expression).Select(selector => selector.Name ?? "(?!)"));
        return Regex.Replace(
            expression,
            $@"\b({metrics})\b\{{?|\{{(?=__name__)",
            found => found.Value.EndsWith('{') ? $"{found.Value}{Matcher}," : $"{found.Value}{{{Matcher}}}");
    }
}
