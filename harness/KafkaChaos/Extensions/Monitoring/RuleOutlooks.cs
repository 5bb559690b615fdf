using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Says of every alert whether it could fire at all, by the series that Prometheus had of the run.</summary>
internal static class RuleOutlooks
{
    // A run has groups only where its scenario has: that none committed is no mistake of a rule.
    private const string OfGroups = "kafka_consumergroup_";

    /// <param name="rules">That were evaluated.</param>
    /// <param name="api">Knows the series.</param>
    /// <param name="since">When the run began.</param>
    /// <param name="token">Ends the questions.</param>
    public static async Task<IReadOnlyList<EvaluatedRule>> OfAsync(AlertRules rules, PrometheusApi api, DateTimeOffset since, CancellationToken token)
    {
        var names = await api.NamesAsync(since, token);
        var existing = new HashSet<string>();
        foreach (var selector in rules.Groups.SelectMany(group => group.Rules).SelectMany(rule => rule.Selectors).DistinctBy(selector => selector.Text))
        {
            if (selector.Name?.StartsWith(OfGroups, StringComparison.Ordinal) == true || await api.ExistsAsync(selector.Needed, since, token))
            {
                existing.Add(selector.Text);
            }
        }

        return [.. new AlertOutlooks(rules.Groups, names, selector => existing.Contains(selector.Text)).All.Select(outlook => Of(outlook, rules == AlertRules.Own))];
    }

    // Our own are for both metadata modes: what one lacks is no mistake.
    private static EvaluatedRule Of(AlertOutlook outlook, bool isOwn)
    {
        var rule = new EvaluatedRule(outlook.Rule.Name, outlook.Rule.Expression, outlook.Rule.For);
        return outlook.Chance == AlertChance.CanFire ? rule
            : isOwn || outlook.Chance == AlertChance.NotJudged ? rule with { NotJudged = outlook.Reason }
            : rule with { Dead = outlook.Reason };
    }
}
