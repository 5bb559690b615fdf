using System.Globalization;
using System.Text;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>One value of a metric.</summary>
/// <param name="Labels">Name and value of each.</param>
/// <param name="At">When it was true; null for now.</param>
internal sealed record Sample(IReadOnlyList<(string Name, string Value)> Labels, double Value, DateTimeOffset? At = null);

/// <summary>A metric with all its samples.</summary>
/// <param name="Name">Without <c>_total</c>, which the samples of a counter have.</param>
/// <param name="Help">What it says.</param>
/// <param name="Samples">Those of the same labels one after the other, in the order of their times.</param>
internal sealed record MetricFamily(string Name, string Help, IReadOnlyList<Sample> Samples)
{
    public bool IsCounter { get; init; }

    /// <summary>All of them as OpenMetrics has it.</summary>
    public static string Text(IEnumerable<MetricFamily> families)
    {
        var text = new StringBuilder();
        foreach (var family in families)
        {
            text.Append(CultureInfo.InvariantCulture, $"# TYPE {family.Name} {(family.IsCounter ? "counter" : "gauge")}\n# HELP {family.Name} {family.Help}\n");
            foreach (var sample in family.Samples)
            {
                text.Append(family.Name).Append(family.IsCounter ? "_total" : "");
                text.Append(sample.Labels.Count == 0 ? "" : $"{{{string.Join(',', sample.Labels.Select(label => $"{label.Name}=\"{Escaped(label.Value)}\""))}}}");
                text.Append(CultureInfo.InvariantCulture, $" {sample.Value}");
                if (sample.At is { } at)
                {
                    text.Append(CultureInfo.InvariantCulture, $" {at.ToUnixTimeMilliseconds() / 1000.0:F3}");
                }

                text.Append('\n');
            }
        }

        return text.Append("# EOF\n").ToString();
    }

    private static string Escaped(string value) => value.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\n", @"\n", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal);
}
