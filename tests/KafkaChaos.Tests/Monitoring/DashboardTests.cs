using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Extensions.Monitoring;
using NUnit.Framework;
using YamlDotNet.RepresentationModel;

namespace KafkaChaos.Tests.Monitoring;

public sealed class DashboardTests
{
    private static IEnumerable<string> Names => KafkaDashboards.All.Select(dashboard => dashboard.Id);

    [TestCaseSource(nameof(Names))]
    public void PanelsStandBesideEachOtherWithIdsOfTheirOwn(string name)
    {
        var panels = JsonNode.Parse(DashboardFolder.Files[$"grafana/dashboards/{name}.json"])!["panels"]!.AsArray();
        Assert.That(panels.Select(panel => (int)panel!["id"]!), Is.Unique);
        var cells = panels.SelectMany(panel =>
        {
            var place = panel!["gridPos"]!;
            var (left, top) = ((int)place["x"]!, (int)place["y"]!);
            return from x in Enumerable.Range(left, (int)place["w"]!) from y in Enumerable.Range(top, (int)place["h"]!) select (x, y);
        }).ToList();
        Assert.That(cells, Is.Unique);
        Assert.That(cells.Max(cell => cell.x), Is.LessThan(24));
    }

    [Test]
    public void EveryQueryAsksForSomethingAndSaysWhatItMeans()
    {
        var panels = KafkaDashboards.All.SelectMany(dashboard => dashboard.Rows).SelectMany(row => row.Panels).ToList();
        Assert.That(panels.SelectMany(panel => panel.Queries).Select(query => SelectorScan.Of(query.Expression)), Has.All.Not.Empty);
        Assert.That(panels.Select(panel => panel.Meaning), Has.All.EndsWith("."));
    }

    [TestCaseSource(nameof(Names))]
    public void Selectors_OfPanelsAndAnnotations_AskOnlyForTheChosenCluster(string name)
    {
        var dashboard = JsonNode.Parse(DashboardFolder.Files[$"grafana/dashboards/{name}.json"])!;
        var queries = dashboard["panels"]!.AsArray().SelectMany(panel => panel!["targets"]?.AsArray() ?? [])
            .Concat(dashboard["annotations"]!["list"]!.AsArray());

        var labels = queries.SelectMany(query => SelectorScan.Of((string)query!["expr"]!)).Select(selector => selector.Labels);

        Assert.That(labels, Is.Not.Empty.And.All.Contains(new LabelMatch("cluster", "=", "$cluster")));
        Assert.That(dashboard["templating"]!["list"]!.AsArray().Select(variable => (string?)variable!["name"]), Has.Member("cluster"));
    }

    // The exporter takes the first rule that fits.
    [TestCase("kafka.network<type=RequestMetrics, name=DeprecatedRequestsPerSec, request=Produce, version=2, clientSoftwareName=apache-kafka-java, clientSoftwareVersion=2.0.1><>Count", "kafka_network_requestmetrics_deprecatedrequests_total")]
    [TestCase("kafka.server<type=BrokerTopicMetrics, name=MessagesInPerSec><>Count", "kafka_$1_$2_$3_total")]
    public void AMetricHasTheNameThatPanelsAskFor(string metric, string name)
    {
        var yaml = new YamlStream();
        yaml.Load(new StringReader(DashboardFolder.Files["jmx-exporter/kafka.yaml"]));
        var rule = ((YamlSequenceNode)yaml.Documents[0].RootNode["rules"]).Children.First(one => Regex.IsMatch(metric, one["pattern"].ToString()));
        Assert.That(rule["name"].ToString(), Is.EqualTo(name));
    }

    [Test]
    public void TheRulesAreThoseThatRunsTest() =>
        Assert.That(DashboardFolder.Files["prometheus/alerts.yaml"], Does.Contain("alert: KafkaOfflinePartitions"));
}
