using KafkaChaos.Checking;
using KafkaChaos.Histories;

namespace KafkaChaos.Benchmarks;

/// <summary>How late a metric told of a fault, in seconds.</summary>
/// <param name="Moved">Until the condition of its alert came true.</param>
/// <param name="Fired">Until the alert fired; null where it waited for longer than the condition held.</param>
internal sealed record SignalDelay(double Moved, double? Fired);

/// <summary>A fault, what it really did, and which signals told of it.</summary>
/// <param name="Scenario">By its name.</param>
/// <param name="Fault">In words.</param>
/// <param name="IsKRaft">Where the cluster kept its metadata.</param>
/// <param name="Software">Versions of the nodes.</param>
/// <param name="Paused">The longest time without an acknowledgement of a partition, in seconds.</param>
/// <param name="Lost">Acknowledged records.</param>
/// <param name="Signals">By the names of the alerts; null for one that stayed silent.</param>
internal sealed record SignalRun(string Scenario, string Fault, bool IsKRaft, IReadOnlyList<string> Software, double Paused, long Lost, IReadOnlyDictionary<string, SignalDelay?> Signals)
{
    /// <param name="fault">In words.</param>
    /// <param name="run">With a fault, and watched.</param>
    public static SignalRun Of(string fault, RecordedRun run)
    {
        var figures = run.Judge().Findings.Where(finding => finding.Property is Availability.Property or Checking.Lost.Property).SelectMany(finding => finding.Figures).ToList();
        var (from, raised) = (FaultSpan.All(run.History)[0].From, run.History.Of<AlertRaised>().ToList());
        return new(
            run.Scenario.Name,
            fault,
            run.Scenario.Topology.IsKRaft,
            [.. run.History.Of<ClusterDescribed>().First().Software.Values.Distinct()],
            figures.Where(figure => figure.Name.EndsWith(" unavailable", StringComparison.Ordinal)).Select(figure => figure.Value).DefaultIfEmpty().Max(),
            (long)figures.Where(figure => figure.Name == "lost").Sum(figure => figure.Value),
            run.History.Of<AlertsEvaluated>().Last().Rules.Where(rule => rule is { Dead: null, NotJudged: null }).Select(rule => rule.Alert).Distinct().ToDictionary(alert => alert, alert => Delay([.. raised.Where(one => one.Alert == alert && one.At >= from)], from)));
    }

    private static SignalDelay? Delay(List<AlertRaised> raised, TimeSpan from) =>
        raised.Count == 0 ? null : new(raised.Min(one => one.At - from).TotalSeconds, raised.Min(one => one.Fired - from)?.TotalSeconds);
}
