using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>Finds the alerts whose metrics an upgrade ended, or moved from the brokers to the controllers.</summary>
/// <param name="topology">Has the nodes.</param>
/// <param name="samplesOf">Asks Prometheus for all that a selector finds in the run.</param>
/// <param name="untouched">The time in which all nodes were ready, and none had been restarted.</param>
/// <param name="ended">The last stage was over by then.</param>
internal sealed class MetricComparison(
    Topology topology,
    Func<string, Task<IReadOnlyList<Series>>> samplesOf,
    (DateTimeOffset From, DateTimeOffset To) untouched,
    DateTimeOffset ended)
{
    /// <summary>The JMX exporter adds this to every scrape that succeeds.</summary>
    public const string Scraped = "jmx_scrape_duration_seconds";

    /// <exception cref="WaitException">Scrapes are missing, so a missing metric would prove nothing.</exception>
    public async Task<List<LostMetric>> CompareAsync(
        IReadOnlyList<RuleGroup> groups, TimeSpan timeout, CancellationToken cancellationToken)
    {
        await Wait.UntilAsync("scrapes before and after the stages", timeout, _ => PollScrapesAsync(), cancellationToken);
        var rules = groups.SelectMany(group => group.Rules).ToList();
        var movedByLostSelector = new Dictionary<string, bool>();
        foreach (var selector in rules.SelectMany(rule => rule.Selectors).DistinctBy(selector => selector.Text))
        {
            var (before, after) = await NodesWithAsync(selector.Needed);
            if (before.Count == 0 && selector.Name is { } name)
            {
                // The run may lack labels that the team's own Prometheus adds, such as its job.
                (before, after) = await NodesWithAsync(name);
            }

            var hasLeftBrokers = before.Exists(node => node.IsBroker) && !after.Exists(node => node.IsBroker);
            if (hasLeftBrokers || (before.Count > 0 && after.Count == 0))
            {
                movedByLostSelector[selector.Text] = after.Exists(node => node.IsController);
            }
        }

        var outlooks = new AlertOutlooks(groups, [], selector => !movedByLostSelector.ContainsKey(selector.Text));
        return
        [
            .. from rule in rules
               where rule.IsAlert
               from selector in outlooks.MissedBy(rule)
               select new LostMetric(rule.Name, selector.Name ?? selector.Text, movedByLostSelector[selector.Text]),
        ];
    }

    private async Task<Look> PollScrapesAsync()
    {
        var (before, after) = await NodesWithAsync(Scraped);
        var lackingAfter = topology.Nodes.Where(node => node.Kind == NodeKind.Kafka).Except(after);
        var lacking = topology.Brokers.Except(before).Union(lackingAfter).Select(node => node.Name).ToList();
        return new(lacking.Count == 0, $"none of {string.Join(", ", lacking)}");
    }

    private async Task<(List<Node> Before, List<Node> After)> NodesWithAsync(string selector)
    {
        var byNode = (await samplesOf(selector)).ToLookup(series => series.Labels.GetValueOrDefault("instance"));
        return (Sampled(time => time >= untouched.From && time <= untouched.To), Sampled(time => time >= ended));

        List<Node> Sampled(Func<DateTimeOffset, bool> when) =>
            [.. topology.Nodes.Where(node => byNode[node.Name].Any(series => series.Times.Any(when)))];
    }
}
