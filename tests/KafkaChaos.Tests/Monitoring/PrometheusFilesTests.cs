using System.Text.Json;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Tests.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

public sealed class PrometheusFilesTests
{
    [Test]
    public async Task EveryNodeIsScrapedByItsNameAndZone()
    {
        await using var cluster = new PaperCluster();
        var files = PrometheusFiles.Of(cluster, cluster.Ensemble.Take(1), new Dictionary<string, int> { ["kafkachaos"] = 1234 }, new(AlertRules.Own, null) { Push = PushTargets.None with { RemoteWrite = new("http://127.0.0.1:9/write") } });
        using var configuration = JsonDocument.Parse(files["prometheus.yml"]);
        var jobs = configuration.RootElement.GetProperty("scrape_configs").EnumerateArray().ToDictionary(job => job.GetProperty("job_name").GetString()!, job => job.GetProperty("static_configs").EnumerateArray().ToList());
        Assert.That(jobs.Select(job => (job.Key, job.Value.Count)), Is.EquivalentTo(new[] { ("kafka", 3), ("zookeeper", 3), ("zookeeper-provider", 1), ("kafkachaos", 1) }));
        Assert.That(jobs["kafka"].Select(target => (target.GetProperty("labels").GetProperty("instance").GetString(), target.GetProperty("labels").GetProperty("zone").GetString())), Does.Contain(("kafka-b-1", "b")));
        Assert.That(jobs["kafka"][0].GetProperty("targets")[0].GetString(), Does.EndWith($":{NodeMetrics.ExporterPort}"));
        Assert.That(jobs["kafkachaos"][0].GetProperty("targets")[0].GetString(), Is.EqualTo("127.0.0.1:1234"));
        Assert.That(configuration.RootElement.GetProperty("rule_files").EnumerateArray().Select(file => file.GetString()), Is.SubsetOf(files.Keys));
        Assert.That(configuration.RootElement.GetProperty("global").GetProperty("evaluation_interval").GetString(), Is.EqualTo("2s"));
    }

    [Test]
    public void ARunsGrafanaFindsItsPrometheusAndTheDashboards()
    {
        var files = DashboardFolder.OfGrafana(new Uri("http://127.0.0.1:1234"));
        Assert.That(files["provisioning/datasources/prometheus.yaml"], Does.Contain("url: 'http://127.0.0.1:1234/'"));
        Assert.That(files.Keys, Does.Contain("dashboards/kafka.json").And.Contain("provisioning/dashboards/kafka.yaml"));
    }
}
