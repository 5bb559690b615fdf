using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Monitoring;

/// <summary>Which alerts an upgrade leaves without their metrics.</summary>
internal sealed class MetricComparisonTests
{
    private const string Broker = "kafka-a-1";
    private const string Controller = "controller-a-1";

    private const string Layout = """
        zones: { a: { kafka: 1, controllers: 1 } }
        kafka: { version: 3.9.2, metadata: kraft }
        topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        """;

    private static readonly DateTimeOffset Before = DateTimeOffset.UnixEpoch;
    private static readonly DateTimeOffset During = Before.AddMinutes(1);
    private static readonly DateTimeOffset After = Before.AddMinutes(2);

    [TestCase("ends > 0", "ends", false)]
    [TestCase("recorded > 0", "ends", false)]
    [TestCase("stays / ends > 0", "ends", false)]
    [TestCase("sum(moves{job=\"theirs\"}) > 0", "moves", true)]
    public async Task Alert_WhoseMetricEndsOrMoves_IsNamed(string expression, string metric, bool moved) =>
        Assert.That(await CompareAsync(expression, After), Is.EqualTo((LostMetric[])[new("Mine", metric, moved)]));

    [TestCase("stays > 0")]
    [TestCase("ends > 0 or stays > 0")]
    [TestCase("never_there > 0")]
    public async Task Alert_ThatWorksAsBefore_IsNotNamed(string expression) =>
        Assert.That(await CompareAsync(expression, After), Is.Empty);

    [Test]
    public async Task Comparison_BrokerNotScrapedAtTheEnd_HasNoAnswer() =>
        await Assert.ThrowsAsync<WaitException>(() => CompareAsync("ends > 0", During));

    private static Task<List<LostMetric>> CompareAsync(string expression, DateTimeOffset lastScrape)
    {
        var series = new Dictionary<string, IReadOnlyList<Series>>
        {
            [MetricComparison.Scraped] = [Of(Broker, Before, lastScrape), Of(Controller, After)],
            ["stays"] = [Of(Broker, Before, After)],
            ["ends"] = [Of(Broker, Before, During)],
            ["moves"] = [Of(Broker, Before, During), Of(Controller, Before, After)],
        };
        var text = $$"""
            groups: [{ name: mine, rules: [{ record: recorded, expr: ends }, { alert: Mine, expr: '{{expression}}' }] }]
            """;
        var groups = RuleFiles.Of(new SourceFile("alerts.yaml", text), new Problems());
        var topology = ScenarioReader.ReadOwnTopology(Layout, "mine").Topology!;
        var comparison = new MetricComparison(
            topology, selector => Task.FromResult(series.GetValueOrDefault(selector, [])), (Before, Before), After);
        return comparison.CompareAsync(groups, TimeSpan.FromSeconds(1), CancellationToken.None);
    }

    private static Series Of(string node, params DateTimeOffset[] times) =>
        new(new Dictionary<string, string> { ["instance"] = node }, times);
}
