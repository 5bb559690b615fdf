using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>What a team needs to watch its own clusters: dashboards, alert rules, exporter rules, and files by which Grafana finds them.</summary>
internal static class DashboardFolder
{
    private const string Grafana = "grafana/";

    private const string UsualAddress = "http://localhost:9090";

    private const string DataSource = $$"""
        # The address of your Prometheus, as Grafana reaches it.
        apiVersion: 1
        datasources:
          - { name: Prometheus, uid: prometheus, type: prometheus, access: proxy, url: '{{UsualAddress}}', isDefault: true }

        """;

    private const string Provider = """
        # Where Grafana finds the folder with the dashboards.
        apiVersion: 1
        providers:
          - { name: Kafka, folder: Kafka, type: file, options: { path: /etc/grafana/dashboards } }

        """;

    /// <summary>What a run's own Grafana needs, by the paths in its configuration.</summary>
    /// <param name="prometheus">Where its data comes from.</param>
    public static IReadOnlyDictionary<string, string> OfGrafana(Uri prometheus) => Files.Where(file => file.Key.StartsWith(Grafana, StringComparison.Ordinal))
        .ToDictionary(file => file.Key[Grafana.Length..], file => file.Value.Replace(UsualAddress, prometheus.ToString(), StringComparison.Ordinal));

    /// <summary>Each file, by its path in the folder.</summary>
    public static IReadOnlyDictionary<string, string> Files { get; } = new Dictionary<string, string>(KafkaDashboards.All.Select(dashboard => KeyValuePair.Create($"grafana/dashboards/{dashboard.Id}.json", DashboardJson.Of(dashboard))))
    {
        ["grafana/provisioning/datasources/prometheus.yaml"] = DataSource,
        ["grafana/provisioning/dashboards/kafka.yaml"] = Provider,
        ["prometheus/alerts.yaml"] = MonitoringFile.Read("alerts.yaml"),
        ["jmx-exporter/kafka.yaml"] = MonitoringFile.Read("jmx-kafka.yaml"),
        ["jmx-exporter/zookeeper.yaml"] = MonitoringFile.Read("jmx-zookeeper.yaml"),
    };
}
