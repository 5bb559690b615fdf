using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>A rule of Prometheus: an alert, or a recorded series that alerts can ask for.</summary>
/// <param name="Name">Of the alert or of the series.</param>
/// <param name="IsAlert">Whether it can fire.</param>
/// <param name="Expression">In PromQL, as written.</param>
/// <param name="For">How long the expression must hold before an alert fires.</param>
/// <param name="At">Where it stands.</param>
internal sealed record AlertRule(string Name, bool IsAlert, string Expression, TimeSpan For, Position At)
{
    /// <summary>What it asks for.</summary>
    public IReadOnlyList<Selector> Selectors { get; } = SelectorScan.Of(Expression);
}

/// <summary>Rules that Prometheus evaluates one after another.</summary>
/// <param name="Name">Unique in its file.</param>
/// <param name="Interval">Between two evaluations; null where Prometheus' own counts.</param>
/// <param name="Rules">In their order.</param>
/// <param name="Source">As written, labels and annotations included.</param>
internal sealed record RuleGroup(string Name, TimeSpan? Interval, IReadOnlyList<AlertRule> Rules, YamlNode Source);
