using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Asks the Prometheus of a run in which zone b was killed what Grafana would ask it.</summary>
/// <param name="prometheus">Has the whole run.</param>
/// <param name="cluster">The run's label; empty if it has none.</param>
internal sealed class PanelQueries(PrometheusApi prometheus, string cluster)
{
    private const string InFault = """and on() kafkachaos_fault_active == 1 and on() up{job="kafka",zone="b"} == 0""";
    private const string WithoutFault = "unless on() kafkachaos_fault_active == 1";

    public async Task AssertAllAnswerAsync(params string[] ids)
    {
        var dashboards = ids.Select(id => KafkaDashboards.All.Single(dashboard => dashboard.Id == id)).ToList();
        var panels = dashboards.SelectMany(dashboard => dashboard.Rows).SelectMany(row => row.Panels).ToList();
        var queries = panels.SelectMany(panel => panel.Queries).Select(query => query.Expression)
            .Concat(dashboards.Select(dashboard => dashboard.Targets));
        using var all = Assert.EnterMultipleScope();
        foreach (var query in queries)
        {
            // Only clients that Kafka 4 refuses make such requests, and the run has none.
            var mayBeEmpty = query.Contains("deprecatedrequests", StringComparison.Ordinal);
            Assert.That(await HasDataAsync(query, cluster, WithoutFault) || mayBeEmpty, $"without the fault: {query}");
            Assert.That(await HasDataAsync(query, cluster, InFault) || mayBeEmpty, $"in the fault: {query}");
            Assert.That(await HasDataAsync(query, "another", "!= 0"), Is.False, $"for another cluster: {query}");
        }

        var nodes = panels.Single(panel => panel.Title == "Nodes that answer").Queries[0].Expression;
        foreach (var (zone, time, count) in new[] { ("b", WithoutFault, 1), ("b", InFault, 0), ("a", InFault, 1) })
        {
            var condition = $$"""== {{count}} and on(zone) up{zone="{{zone}}"} {{time}}""";
            Assert.That(await HasDataAsync(nodes, cluster, condition), condition);
        }
    }

    /// <summary>What Grafana sends for a panel's query.</summary>
    public static string Fill(string query, string cluster, string interval) => ClusterLabel.Restrict(query)
        .Replace("$cluster", cluster, StringComparison.Ordinal)
        .Replace("$__rate_interval", interval, StringComparison.Ordinal);

    private Task<bool> HasDataAsync(string query, string chosen, string condition)
    {
        var filled = Fill(query, chosen, "10s");
        return prometheus.HasDataAsync($"({filled}) {condition}", TimeSpan.FromMinutes(5), CancellationToken.None);
    }
}
