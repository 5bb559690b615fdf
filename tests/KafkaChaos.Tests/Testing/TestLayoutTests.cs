using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Testing;

internal sealed class TestLayoutTests
{
    private static readonly TestLayoutBuilder TwoSites = new TestLayoutBuilder()
        .WithZone("eu-1a", site: "Frankfurt: main", voters: 2, brokers: 1)
        .WithZone("eu-1c", voters: 1, brokers: 1);

    [Test]
    public void Named_EveryBuiltInLayout_HasAValidLoadAndCanBeBuiltOn()
    {
        foreach (var layout in BuiltInScenarios.TopologyNames.Append("lose-the-controller-kraft").Select(TestLayout.Named))
        {
            var copy = new TestLayoutBuilder(layout).Build().Topology;

            Assert.That(copy.Zones, Is.EqualTo(layout.Topology.Zones), $"{layout}");
            Assert.That(copy.Nodes.Select(node => node.Name), Is.EqualTo(layout.Topology.Nodes.Select(node => node.Name)));
        }
    }

    [Test]
    public void Named_Misspelled_SuggestsTheName() => Assert.That(
        () => TestLayout.Named("five-voter"),
        Throws.TypeOf<ScenarioException>().With.Message.Contains("did you mean five-voters?"));

    [Test]
    public void Build_Voters_FollowTheMetadataMode()
    {
        Assert.That(TwoSites.WithKRaft().Build().Topology.Controllers.Count(), Is.EqualTo(3));
        Assert.That(TwoSites.WithKafka("4.3.1").Build().Topology.Controllers.Count(), Is.EqualTo(3));
        Assert.That(TwoSites.Build().Topology.Voters.Count(), Is.EqualTo(3));
    }

    [Test]
    public void Build_EveryBuiltInLayoutOnKRaft_HasControllersInPlaceOfItsVoters()
    {
        foreach (var layout in BuiltInScenarios.TopologyNames.Select(TestLayout.Named))
        {
            TestLayoutBuilder[] ways = [new TestLayoutBuilder(layout).WithKRaft(), new TestLayoutBuilder(layout).WithKafka("4.3.1")];
            foreach (var onKRaft in ways.Select(way => way.Build().Topology))
            {
                Assert.That(onKRaft.IsKRaft, $"{layout}");
                Assert.That(ZonesOf(onKRaft.Controllers), Is.EqualTo(ZonesOf(layout.Topology.Members)), $"{layout}");
                Assert.That(ZonesOf(onKRaft.Brokers), Is.EqualTo(ZonesOf(layout.Topology.Brokers)), $"{layout}");
            }
        }

        static IEnumerable<string> ZonesOf(IEnumerable<KafkaChaos.Model.Node> nodes) => nodes.Select(node => node.Zone);
    }

    [Test]
    public void Build_BuiltInLayoutOnKRaft_KeepsItsShortSessions()
    {
        var settings = new TestLayoutBuilder(TestLayout.Named("three-zones")).WithKRaft().Build().Topology.Kafka!.Settings;

        Assert.That(settings["broker.session.timeout.ms"], Is.EqualTo("6000"));
    }

    [Test]
    public void Start_OnZooKeeperWithTopicsThatKafkaTakesForOne_IsRefusedAtOnce()
    {
        var layout = TwoSites.WithTopic("a.b", 1, 2, 1).WithTopic("a_b", 1, 2, 2).Build();
        var read = ScenarioDraft.Read(layout.File, LoadTopic.ThreeReplicas).With([]);

        Assert.That(
            () => Runnable.Require(RunPlan.Of(read, read.Required)),
            Throws.TypeOf<ScenarioException>().With.Message.Contains("a.b and a_b"));
    }

    [Test]
    public void Build_WithErrors_ListsThemAsForAFile()
    {
        var wrong = TwoSites.WithName("shop").WithTopic("orders", 1, replicas: 3, 2).WithKafka("3.9");

        var problems = Assert.Throws<ScenarioException>(() => wrong.Build())!.Problems.Select(problem => $"{problem}");

        Assert.That(problems, Has.One.StartsWith("shop: topology.topics.orders.replication: more replicas than brokers"));
        Assert.That(problems, Has.One.StartsWith("shop: topology.kafka.version: expected a version"));
        Assert.That(TwoSites.WithKRaft().WithUpgrade("zookeeper:3.9.4").Build, Throws.TypeOf<ScenarioException>());
    }

    [TestCase("Frankfurt: main", 1, false, false)]
    [TestCase("eu-1c", 1, true, true)]
    [TestCase("eu-1c", 2, true, false)]
    public void Predict_LossOfASite_IsAboutTheLayoutsOwnTopics(string site, int minInSync, bool quorum, bool writes)
    {
        var forecast = TwoSites.WithTopic("orders", 2, replicas: 2, minInSync).Build().Predict(The.Site(site));

        Assert.That((forecast.QuorumSurvives, forecast.WritesContinue), Is.EqualTo((quorum, writes)), $"{forecast}");
    }

    [Test]
    public void Predict_ARole_TakesItsWorstHolder() =>
        Assert.That(TwoSites.Build().Predict(The.ZoneOf(The.QuorumLeader)).QuorumSurvives, Is.False);

    [Test]
    public void Predict_WhatTheLayoutLeavesOpen_Throws()
    {
        var guessed = TestLayout.Parse(BuiltInScenarios.OpenTopology("three-zones").Text + "unconfirmed: [a guess]");

        Assert.That(() => guessed.Predict(The.Zone("a")).QuorumSurvives, Throws.InvalidOperationException);
        Assert.That(() => TwoSites.Build().Predict(The.Zone("eu-1c")).WritesContinue, Throws.InvalidOperationException);
        Assert.That(() => TwoSites.Build().Predict(The.Zone("eu-1b")), Throws.TypeOf<ScenarioException>());
    }
}
