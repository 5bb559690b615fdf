using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The run's own metrics with their times, as OpenMetrics has it: <c>promtool tsdb create-blocks-from openmetrics</c> makes data of Prometheus from it.</summary>
internal static class MetricsFile
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    /// <param name="history">Of any run, whether a Prometheus watched it or not.</param>
    /// <param name="topology">Its nodes.</param>
    public static string Of(History history, Topology topology)
    {
        var (meter, next, zero) = (new RunMeter(topology), TimeSpan.Zero, history.Of<RunStarted>().First().Utc);
        var looks = new List<IReadOnlyList<MetricFamily>>();
        foreach (var one in history.Follow().New())
        {
            // Others' times come late, and say nothing here.
            var at = one.Kind == EventKind.Other ? one.Event.At : one.Fields.At;
            for (; next < at; next += Step)
            {
                looks.Add(meter.Read(next, zero + next));
            }

            meter.Add(one);
        }

        looks.Add(meter.Read(history.Latest, zero + history.Latest));
        return MetricFamily.Text(looks[^1].Select((family, place) => family with { Samples = Ordered(looks.SelectMany(look => look[place].Samples)) }));
    }

    private static List<Sample> Ordered(IEnumerable<Sample> samples) => [.. samples.GroupBy(sample => string.Join('\n', sample.Labels)).SelectMany(series => series)];
}
