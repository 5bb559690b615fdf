using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The files of a run's Prometheus: what it scrapes, and which rules it evaluates.</summary>
internal static class PrometheusFiles
{
    /// <summary>A series with a sample for each evaluation: it shows when alerts were evaluated, and when they were not.</summary>
    public const string Evaluated = "kafkachaos_alerts_evaluated";

    private const string Every = "2s";

    /// <summary>Between two scrapes, and between two evaluations.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(2);

    private const string OwnGroup = $"groups: [{{ name: kafkachaos, rules: [{{ record: {Evaluated}, expr: vector(1) }}] }}]\n";

    private static readonly JsonSerializerOptions Format = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    /// <param name="cluster">Its nodes are scraped.</param>
    /// <param name="providers">The members that have a provider of their own.</param>
    /// <param name="jobs">Ports of this machine's loopback, by the name of their job.</param>
    /// <param name="options">Which rules are evaluated, and who gets all that is seen.</param>
    public static IReadOnlyDictionary<string, string> Of(ICluster cluster, IEnumerable<INode> providers, IReadOnlyDictionary<string, int> jobs, MonitorOptions options)
    {
        // The other labels are only for Kafka's nodes, but a dashboard needs this one on all that it shows.
        var common = options.Labels.Where(label => label.Key == ClusterLabel.Name).ToDictionary();

        // Metrics move to the controllers that an upgrade's runbook starts later.
        var nodes = cluster.Topology.FollowsUpgradeRunbook ? cluster.AllNodes : cluster.Nodes;
        var kafkas = nodes.Where(node => node.Node.Kind == NodeKind.Kafka);
        ScrapeJob[] all =
        [
            new("kafka", [.. kafkas.Select(node => Of(node, NodeMetrics.ExporterPort, options.Labels))]),
            new("zookeeper", [.. cluster.Ensemble.Select(node => Of(node, NodeMetrics.ExporterPort, common))]),
            new("zookeeper-provider", [.. providers.Select(node => Of(node, NodeMetrics.ProviderPort, common))]),
            .. from job in jobs
               let labels = new Dictionary<string, string>(common) { ["instance"] = job.Key }
               select new ScrapeJob(job.Key, [new([string.Create(null, $"127.0.0.1:{job.Value}")], labels)]),
        ];
        var configuration = new
        {
            Global = new { ScrapeInterval = Every, ScrapeTimeout = Every, EvaluationInterval = Every },
            RuleFiles = new[] { "kafkachaos.yaml", "alerts.yaml" },
            RemoteWrite = options.Push.RemoteWrite is { } receiver ? new[] { new { Url = receiver.ToString() } } : [],
            ScrapeConfigs = all.Where(job => job.StaticConfigs.Count > 0),
        };
        // JSON is YAML, too.
        return new Dictionary<string, string> { ["prometheus.yml"] = JsonSerializer.Serialize(configuration, Format), ["kafkachaos.yaml"] = OwnGroup, ["alerts.yaml"] = options.Rules.Text };
    }

    // On another port than its clients'. A label of the target's own, job included, holds before that of its job.
    private static ScrapeTargets Of(INode node, int port, IReadOnlyDictionary<string, string> more) => new(
        [string.Create(null, $"{node.Endpoint.Split(':')[0]}:{port}")],
        new Dictionary<string, string>(more) { ["instance"] = node.Name, ["zone"] = node.Node.Zone });

    private sealed record ScrapeTargets(IReadOnlyList<string> Targets, IReadOnlyDictionary<string, string> Labels);

    private sealed record ScrapeJob(string JobName, IReadOnlyList<ScrapeTargets> StaticConfigs);
}
