using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Makes events of what Prometheus stored of its alerts: a sample for each evaluation at which a condition held.</summary>
internal static class AlertTimes
{
    private const string Name = "alertname";

    /// <param name="alerts">The series <c>ALERTS</c>.</param>
    /// <param name="intervals">How often each alert is evaluated, where that is not as often as <paramref name="evaluated"/>.</param>
    /// <param name="evaluated">When Prometheus evaluated: an alert without a sample for it is over.</param>
    /// <param name="onClock">Places a time on the run's clock.</param>
    public static IEnumerable<AlertRaised> Of(IEnumerable<Series> alerts, IReadOnlyDictionary<string, TimeSpan> intervals, IReadOnlyList<DateTimeOffset> evaluated, Func<DateTimeOffset, TimeSpan> onClock)
    {
        var states = from series in alerts
                     let labels = series.Labels.Where(label => label.Key is not ("__name__" or "alertstate")).OrderBy(label => label.Key, StringComparer.Ordinal).ToDictionary()
                     from at in series.Times
                     select (Labels: labels, At: at, IsFiring: series.Labels["alertstate"] == "firing");
        foreach (var alert in states.GroupBy(state => string.Join('\n', state.Labels)))
        {
            var labels = alert.First().Labels;
            labels.Remove(Name, out var name);
            // Each group has its own moment in an interval, so that one evaluation may lie between two of its samples.
            var most = Math.Max(1, intervals.GetValueOrDefault(name!) / PrometheusFiles.Interval);
            var held = new List<(DateTimeOffset At, bool IsFiring)>();
            foreach (var (_, at, isFiring) in alert.OrderBy(state => state.At))
            {
                if (held.Count > 0 && IsOver(held[^1].At, at))
                {
                    yield return Raised(held, isOver: true);
                    held.Clear();
                }

                held.Add((at, isFiring));
            }

            yield return Raised(held, IsOver(held[^1].At, DateTimeOffset.MaxValue));

            bool IsOver(DateTimeOffset from, DateTimeOffset to) => evaluated.Count(at => at > from && at < to) > most;

            AlertRaised Raised(List<(DateTimeOffset At, bool IsFiring)> times, bool isOver) => new(
                name!, labels, times.Exists(state => state.IsFiring) ? onClock(times.Find(state => state.IsFiring).At) : null, isOver ? onClock(times[^1].At) : null)
            { At = onClock(times[0].At) };
        }
    }
}
