using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Every exported alert under <c>promtool</c>, with two clusters whose nodes have the same names.</summary>
[OnlyWithAll]
public sealed class TwoClusterAlertTests : ClusterTest
{
    private const string Controller = "kafka_controller_kafkacontroller_";
    private const string Requests = "kafka_network_requestmetrics_";

    private static readonly string[] Clusters = ["prod", "staging"];

    // The values are in promtool's notation: 0+5 rises by 5 with each scrape, and _ is no sample.
    private static readonly Metric[] Metrics =
    [
        new("up{job='kafka'}", "1", ("KafkaNodeDown", "0")),
        new($"{Controller}offlinepartitionscount", "0", ("KafkaOfflinePartitions", "1")),
        new($"{Controller}activecontrollercount", "1",
            ("KafkaNoController", "0"), ("KafkaNoController", "_"), ("KafkaSeveralControllers", "2")),
        new("kafka_server_replicamanager_leadercount", "6"),
        new($"{Controller}fencedbrokercount", "0", ("KafkaBrokerFenced", "1")),
        new("kafka_server_replicamanager_underminisrpartitioncount", "0", ("KafkaUnderMinIsrPartitions", "1")),
        new("kafka_server_replicamanager_underreplicatedpartitions", "0", ("KafkaUnderReplicatedPartitions", "1")),
        new("kafka_server_delayedoperationpurgatory_numdelayedoperations{delayedOperation='Produce'}", "3"),
        new($"{Requests}totaltimems_count{{request='Produce'}}", "0+500", ("KafkaWritesStalled", "500")),
        new($"{Requests}deprecatedrequests_total{{client='java'}}", "0", ("KafkaClientTooOldForKafka4", "0+1")),
        new("kafka_consumergroup_lag{consumergroup='billing'}", "600", ("KafkaConsumerGroupBehind", "1001")),
        new("kafka_server_sessionexpirelistener_sessionstate{state='CONNECTING'}", "_", ("KafkaZooKeeperSessionLost", "1")),
        new("up{job='zookeeper-provider'}", "1"),
        new("quorum_size", "3", ("ZooKeeperQuorumLost", "_")),
        new("synced_followers", "2", ("ZooKeeperMemberMissing", "1")),
        new("outstanding_requests", "1"),
        new("proposal_count", "0+5"),
        new("commit_count", "0+5", ("ZooKeeperWritesStalled", "0")),
        new("updatelatency_count", "0+5"),
        new("updatelatency_sum", "0+10", ("ZooKeeperSlow", "0+500")),
    ];

    // These differ under the exporter rules and the PodMonitor of Strimzi 0.45.2. The others have the same names.
    private static readonly Metric[] OfStrimzi =
    [
        new("up{job='monitoring/pods',strimzi_io_component_type='kafka'}", "1", ("KafkaNodeDown", "0")),
        new($"{Controller}activecontrollercount", "1", ("KafkaNoController", "_")),
        new("kafka_server_delayedoperationpurgatory_numdelayedoperations{delayedOperation='Produce'}", "3"),
        new($"{Requests}totaltimems_count_total{{request='Produce'}}", "0+500", ("KafkaWritesStalled", "500")),
        new("kafka_server_sessionexpirelistener_zookeepersyncconnects_total", "2"),
        new("kafka_server_sessionexpirelistener_zookeeperdisconnects_total", "1", ("KafkaZooKeeperSessionLost", "2")),
        new("zookeeper_quorumsize", "3"),
        new("zookeeper_numaliveconnections{memberType='Leader'}", "1", ("ZooKeeperQuorumLost", "_")),
        new("zookeeper_numaliveconnections{memberType='Follower',replicaId='1'}", "0", ("ZooKeeperQuorumLost", "_")),
        new("zookeeper_numaliveconnections{memberType='Follower',replicaId='2'}", "0",
            ("ZooKeeperQuorumLost", "_"), ("ZooKeeperMemberMissing", "_")),
        new("kafka_server_brokertopicmetrics_messagesin_total", "0+6000"),
        new("kafka_server_brokertopicmetrics_messagesin_total{topic='orders'}", "0+6000"),
    ];

    [Test]
    public Task Alert_OnStrimzisNames_FiresForTheBrokenClusterAlone() => AssertPromtoolPassesAsync(
        from fault in OfStrimzi.SelectMany(metric => metric.Faults).Distinct()
        let series = OfStrimzi.SelectMany(metric => new[] { metric.In("prod", fault), metric.In("staging", default) })
        select Case(series, [(fault.Alert, "prod")]));

    [TestCase("Records written", 100)]
    [TestCase("Records written by zone", 100)]
    [TestCase("Nodes that answer", 1)]
    [TestCase("Members that serve", 3)]
    [TestCase("Followers in sync", 2)]
    [TestCase("Connections", 1)]
    [TestCase("Brokers without a session", 0)]
    public Task Panel_OnStrimzisNames_CountsEachThingOnce(string title, int value)
    {
        var panels = KafkaDashboards.All.SelectMany(dashboard => dashboard.Rows).SelectMany(row => row.Panels);
        var query = PanelQueries.Fill(panels.Single(panel => panel.Title == title).Queries[0].Expression, "prod", "4m");
        var series = Clusters.SelectMany(_ => OfStrimzi, (cluster, metric) => metric.In(cluster, default));
        var test = new { expr = $"round(sum({query}))", eval_time = "10m", exp_samples = new[] { new { labels = "{}", value } } };

        return AssertPromtoolPassesAsync([new { interval = "60s", input_series = series, promql_expr_test = new[] { test } }]);
    }

    [Test]
    public async Task Alert_WithTwoClusters_FiresForEachBrokenOneAndNoOther()
    {
        var faults = Metrics.SelectMany(metric => metric.Faults).ToList();
        Assert.That(faults.Select(fault => fault.Alert).Distinct(), Is.EquivalentTo(AlertRules.Own.Alerts));
        var cases = faults.SelectMany(fault => new[] { Case(fault, "prod"), Case(fault, Clusters) }).Append(Case(default));

        await AssertPromtoolPassesAsync(cases);
    }

    [Test]
    public Task Cluster_WithAllBrokersDead_HasNoController()
    {
        var healthy = Metrics.Select(metric => metric.In("staging", default));
        var dead = new Metric("up{job='kafka'}", "0").In("prod", default);

        return AssertPromtoolPassesAsync([Case([.. healthy, dead], [("KafkaNodeDown", "prod"), ("KafkaNoController", "prod")])]);
    }

    private async Task AssertPromtoolPassesAsync(IEnumerable<object> cases)
    {
        var tests = new { rule_files = (string[])["alerts.yaml"], evaluation_interval = "5s", tests = cases };
        var folder = Directory.CreateDirectory(Path.Combine(Runs, "rules")).FullName;
        await File.WriteAllTextAsync(Path.Combine(folder, "alerts.yaml"), DashboardFolder.Files["prometheus/alerts.yaml"]);
        await File.WriteAllTextAsync(Path.Combine(folder, "tests.yaml"), JsonSerializer.Serialize(tests));
        await new MonitoringImage(Engine, ToolProcess.Home, _ => { }).GetAsync(CancellationToken.None);

        var output = await Command.DockerAsync(
            "", "run", "--rm", "--network", "none", "--volume", $"{folder}:/rules:ro", "--entrypoint", "/usr/bin/promtool",
            MonitoringImage.Name, "test", "rules", "/rules/tests.yaml");

        Assert.That(output, Does.Contain("SUCCESS"));
    }

    private static object Case((string Alert, string Values) fault, params string[] broken) => Case(
        Clusters.SelectMany(_ => Metrics, (cluster, metric) => metric.In(cluster, broken.Contains(cluster) ? fault : default)),
        broken.Select(cluster => (fault.Alert, cluster)));

    private static object Case(IEnumerable<object> series, IEnumerable<(string Alert, string Cluster)> firing) => new
    {
        // This is Prometheus' default, with which a range of a minute has only one sample.
        interval = "60s",
        input_series = series,
        promql_expr_test = new[]
        {
            new
            {
                expr = "count by (alertname, cluster) (ALERTS{alertstate='firing'})",
                eval_time = "270s",
                exp_samples = firing.Select(fired =>
                    new { labels = $"{{alertname='{fired.Alert}',cluster='{fired.Cluster}'}}", value = 1 }),
            },
        },
    };

    private sealed record Metric(string Series, string Healthy, params (string Alert, string Values)[] Faults)
    {
        public object In(string cluster, (string Alert, string Values) fault) => new
        {
            series = $"{(Series.EndsWith('}') ? Series[..^1] + ',' : Series + '{')}cluster='{cluster}',instance='node-1'}}",
            values = $"{(Faults.Contains(fault) ? fault.Values : Healthy)}x20",
        };
    }
}
