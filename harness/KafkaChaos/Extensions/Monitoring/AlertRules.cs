using KafkaChaos.Clusters;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The alert rules by which a run is watched.</summary>
/// <param name="File">Where they come from.</param>
/// <param name="Groups">As read.</param>
internal sealed record AlertRules(string File, IReadOnlyList<RuleGroup> Groups)
{
    /// <summary>Tells of clients before 2.1, which no run has: it is for a team's own cluster.</summary>
    public const string OfOldClients = "KafkaClientTooOldForKafka4";

    // A team's rules often wait for minutes, which only a scenario with such a fault should cost.
    private static readonly TimeSpan LongestAwaited = TimeSpan.FromSeconds(20);

    /// <summary>Those that come with KafkaChaos, for both metadata modes.</summary>
    public static AlertRules Own { get; } = new("alerts.yaml", RuleFiles.Of(new SourceFile("alerts.yaml", MonitoringFile.Read("alerts.yaml")), new Problems()));

    /// <summary>The names of the alerts.</summary>
    public IReadOnlyList<string> Alerts { get; } = [.. Groups.SelectMany(group => group.Rules).Where(rule => rule.IsAlert).Select(rule => rule.Name).Distinct()];

    /// <summary>How long the quick ones may take to fire: a scrape, an evaluation, and their <c>for</c>.</summary>
    public TimeSpan TimeToFire => (2 * PrometheusFiles.Interval)
        + Groups.SelectMany(group => group.Rules, (_, rule) => rule.For).Where(wait => wait <= LongestAwaited).DefaultIfEmpty().Max();

    /// <summary>As Prometheus reads them.</summary>
    public string Text => RuleText.Of(Groups);

    /// <summary>Reads a team's own, in whatever form it has them.</summary>
    /// <exception cref="Runs.ScenarioException">There are none, or one is wrong.</exception>
    public static AlertRules Read(string path) => new(path, RuleFiles.Read([path]));

    /// <summary>Alerts that a scenario expects and that no rule raises.</summary>
    public IReadOnlyList<Problem> Missing(Scenario scenario) =>
        [.. scenario.Expect.Alerts.Keys.Except(Alerts).Select(name => new Problem(scenario.Name, 0, 0, "expect.alerts", $"no rule of {File} raises this alert", name, Alerts))];
}
