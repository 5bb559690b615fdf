using System.Globalization;
using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Times as Prometheus writes them: <c>1h30m</c>, <c>500ms</c>, <c>0</c>.</summary>
internal static class PrometheusTime
{
    private static readonly Dictionary<string, double> Seconds = new() { ["y"] = 31_536_000, ["w"] = 604_800, ["d"] = 86_400, ["h"] = 3600, ["m"] = 60, ["s"] = 1, ["ms"] = 0.001 };

    /// <summary>Null where it is no such time.</summary>
    public static TimeSpan? Read(string text)
    {
        if (text == "0")
        {
            return TimeSpan.Zero;
        }

        var match = Parts.Match(text);
        var seconds = match.Groups["count"].Captures.Zip(match.Groups["unit"].Captures, (count, unit) => double.Parse(count.Value, CultureInfo.InvariantCulture) * Seconds[unit.Value]).Sum();
        return match.Success && seconds < TimeSpan.MaxValue.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
    }

    private static Regex Parts => field ??= new(
        @"^((?<count>\d{1,9})(?<unit>ms|[ywdhms]))+\z", RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant);
}
