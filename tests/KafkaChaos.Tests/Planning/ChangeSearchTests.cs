using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>What is advised after a loss survives it by the rules of a plan. If nothing would, nothing is advised.</summary>
public sealed class ChangeSearchTests
{
    [TestCase(2, 2, "Move one broker from zone b to zone c.")]
    [TestCase(2, 1, "Move one broker from zone b to zone c, and set min.insync.replicas to 2.")]
    public void ForRecords_BothBrokersInTheLostSite_MovesOne(int replicas, int minimum, string cure)
    {
        var topology = Sketch.Of("a=east:1/1 b=east:0/1 c=west:1/0 d=north:1/0", Sketch.Topic(replicas, minimum));

        Assert.That(WithoutSite(topology, "east").ForRecords(wiped: true)?.Remedy, Is.EqualTo(cure));
    }

    [Test]
    public void ForRecords_TheOtherSiteHasTheMajority_AlsoSpreadsTheVoters()
    {
        var topology = Sketch.Of("a=east:1/1 b=east:0/1 c=west:2/0", Sketch.Topic(2, 2));

        Assert.That(
            WithoutSite(topology, "east").ForRecords(wiped: true)?.Remedy,
            Is.EqualTo("Spread 3 voters over 3 sites, and spread 2 brokers over 2 sites."));
    }

    [Test]
    public void OfWrites_TwoBrokersInOneSite_AdvisesWhatThePlanDoes()
    {
        var topology = Sketch.Of("a=east:1/1 b=east:0/1 c=west:2/0", Sketch.Topic(2, 2));

        Assert.That(
            WithoutSite(topology, "east").OfWrites()?.Advice,
            Is.EqualTo("Spread 3 voters over 3 sites, and spread 3 brokers over 3 sites, and set replication to 3."));
    }

    [Test]
    public void ForRecordsAndWrites_BothBrokersInTheLostSite_AddsASpareReplica()
    {
        var topology = Sketch.Of("a=east:1/1 b=east:0/1 c=west:1/0 d=north:1/0", Sketch.Topic(2, 2));

        Assert.That(
            WithoutSite(topology, "east").ForRecordsAndWrites()?.Remedy,
            Is.EqualTo("Spread 3 brokers over 3 sites, and set replication to 3."));
    }

    [Test]
    public void OfQuorum_OnlyCombinedNodes_SaysWhatMoves()
    {
        var brokers = Sketch.Of("a=a:0/2 b=b:0/1 c=c:0/0", Sketch.Topic(3, 2));
        var topology = brokers with
        {
            Nodes = [.. brokers.Nodes.Select(node => node with { Role = NodeRole.Combined })],
            Kafka = brokers.Kafka! with { Metadata = MetadataMode.KRaft },
            ZooKeeper = null,
        };

        Assert.That(WithoutSite(topology, "a").OfQuorum()?.Advice, Is.EqualTo("Move one combined node from zone a to zone c."));
    }

    [Test]
    public void OfWrites_OneReplicaInThreeSites_HasTheNumbersOfThePlan()
    {
        var topology = Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1", Sketch.Topic(1, 1));

        Assert.That(topology.Plan().Advice, Does.Contain("replication 3 and min.insync.replicas 2"));
        Assert.That(WithoutSite(topology, "a").OfWrites()?.Advice, Is.EqualTo("Set replication to 3 and min.insync.replicas to 2."));
    }

    [Test]
    public void OfWrites_ASettingOfThePlanIsEnough_MovesNoBroker()
    {
        var topology = Sketch.Of("a=a:1/2 b=b:1/1 c=c:1/1 d=d:0/0", Sketch.Topic(3, 2));
        topology = topology with { Kafka = topology.Kafka! with { Racks = false } };

        Assert.That(WithoutSite(topology, "a").OfWrites()?.Advice, Is.EqualTo(Remedies.TurnOnRacks));
    }

    [Test]
    public void OfQuorum_MajorityInOneOfTwoSites_NeedsAThird()
    {
        var topology = Sketch.Of("a=east:1/1 b=east:1/1 c=west:1/0", Sketch.Topic(2, 2));

        Assert.That(WithoutSite(topology, "east").OfQuorum()?.Advice, Is.EqualTo("Move one ZooKeeper node from zone b to a new site."));
    }

    [Test]
    public void OfQuorum_TwoOfThreeSitesLost_MustSurviveAnyTwo()
    {
        var topology = Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1", Sketch.Topic(3, 2));

        Assert.That(Of(topology, ["z-a-1", "k-a-1", "z-b-1", "k-b-1"], []).OfQuorum()?.Advice, Is.EqualTo("Spread 5 voters over 5 sites."));
    }

    [TestCase(new[] { "z-a-1", "z-b-1" }, "Spread 5 voters over 3 sites.")]
    [TestCase(new[] { "z-a-1", "z-b-1", "z-c-1" }, null)]
    public void OfQuorum_VotersSingledOut_AddsSomeUnlessAllWereTaken(string[] lost, string? cure) =>
        Assert.That(Of(Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1", Sketch.Topic(3, 2)), lost, lost).OfQuorum()?.Advice, Is.EqualTo(cure));

    [Test]
    public void ForRecords_OnlyReplicaSingledOut_MovesNoNode()
    {
        var topology = Sketch.Of("a=east:1/1 b=east:0/1 c=west:2/0", Sketch.Topic(1, 1));

        Assert.That(
            Of(topology, ["k-a-1"], ["k-a-1"]).ForRecords(wiped: true)?.Remedy,
            Is.EqualTo("Set replication to 2 and min.insync.replicas to 2."));
    }

    [Test]
    public void OfWrites_PlacedTopicLosesOneOfTwoReplicas_GetsAThird([Values] bool isZoneLost)
    {
        var topic = Sketch.Topic(2, 2) with { Partitions = 2, Placement = [["k-a-1", "k-b-1"], ["k-b-1", "k-a-1"]] };
        var topology = Sketch.Of("a=a:1/1 b=b:0/1 c=c:0/1", topic);

        var fix = Of(topology, ["k-b-1"], isZoneLost ? [] : ["k-b-1"]).ForWrites()!;

        Assert.That(fix.Remedy, Is.EqualTo("Set replication to 3."));
        Assert.That(fix.Apply(topology).Topics[0].Placement![1], Is.EqualTo((string[])["k-b-1", "k-a-1", "k-c-1"]));
    }

    [Test]
    public void OfWrites_ASecondBrokerIsLostMeanwhile_AdvisesNothingThatOnlySurvivesTheFirst()
    {
        var topology = Sketch.Of("a=a:1/1 b=b:0/1 c=c:0/1", Sketch.Topic(2, 2));
        string[] both = ["k-b-1", "k-c-1"];

        var search = new ChangeSearch(topology, Acks.All, new(topology, ["k-b-1"], ["k-b-1"]), [new(topology, both, both)]);

        Assert.That(search.OfWrites()?.Advice, Is.EqualTo("Spread 4 brokers over 4 sites, and set replication to 4."));
    }

    [TestCase(false, "Set replication to 3.")]
    [TestCase(true, null)]
    public void OfWrites_TwoOfThreeBrokersLost_HelpsOnlyProducersWithoutTransactions(bool hasTransactions, string? cure)
    {
        var topology = Sketch.Of("a=a:1/1 b=b:0/1 c=c:0/1", Sketch.Topic(2, 1));
        string[] both = ["k-b-1", "k-c-1"];

        var search = new ChangeSearch(topology, Acks.All, new(topology, both, both))
        {
            HasTransactions = hasTransactions,
        };

        Assert.That(search.OfWrites()?.Advice, Is.EqualTo(cure));
    }

    [Test]
    public void OfWrites_OnlyAPlanHasTheChange_AdvisesIt()
    {
        var everyReplica = Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1", Sketch.Topic(3, 3));
        var placed = Sketch.Of(
            "a=a:1/2 b=b:1/1 c=c:1/1", Sketch.Topic(3, 2) with { Partitions = 1, Placement = [["k-a-1", "k-a-2", "k-b-1"]] });

        Assert.That(
            WithoutSite(everyReplica, "a").OfWrites()?.Advice,
            Is.EqualTo("Set min.insync.replicas to 2. Then an acknowledged record may be on only 2 brokers."));
        Assert.That(WithoutSite(placed, "a").OfWrites()?.Advice, Is.EqualTo(Remedies.SpreadReplicas));
    }

    [TestCase(true, "Spread 5 voters over 3 sites, and spread 4 brokers over 4 sites, and set replication to 4.")]
    [TestCase(false, "Spread 5 voters over 5 sites, and spread 4 brokers over 4 sites, and set replication to 4.")]
    public void OfWrites_TwoOfThreeVotersAndBrokersLost_AddsBoth(bool areSingledOut, string cure)
    {
        string[] lost = ["z-a-1", "k-a-1", "z-b-1", "k-b-1"];

        var search = Of(Sketch.Of("a=a:1/1 b=b:1/1 c=c:1/1", Sketch.Topic(3, 2)), lost, areSingledOut ? lost : []);

        Assert.That(search.OfWrites()?.Advice, Is.EqualTo(cure));
    }

    [TestCase(null, "Set min.insync.replicas to 2. Then the loss of one broker may stop writing.")]
    [TestCase(3, "Set replication to 3 and min.insync.replicas to 2.")]
    public void Advice_HigherMinimumBesideALoneVoter_SaysIfNoReplicaIsSpare(int? replicas, string advice)
    {
        var topology = Sketch.Of("a=a:1/1 b=b:0/1 c=c:0/1", Sketch.Topic(2, 1));

        Assert.That(new FixCosts(topology, new ReplicaCount(replicas, 2), Acks.All).Priced.Advice, Is.EqualTo(advice));
    }

    [Test]
    public void Merged_TwoSettingsWithOneSentence_KeepsBoth()
    {
        Change[] settings =
            [new BrokerSetting("num.io.threads", "9", "Tune it."), new BrokerSetting("num.network.threads", "9", "Tune it.")];

        Assert.That(Change.Merged(settings).Parts, Is.EqualTo(settings));
    }

    [Test]
    public void Merged_TwoNumbersOfReplicas_HasTheHigherOfEach()
    {
        var merged = Change.Merged(
            Change.Of(new ReplicaCount(null, 2), new AcksAll()), Change.Of(new AcksAll(), new ReplicaCount(4, 3)));

        Assert.That(merged.Remedy, Is.EqualTo("Set replication to 4 and min.insync.replicas to 3, and use acks=all."));
    }

    [Test]
    public void Plan_OffsetsHaveTwoOfFourReplicasInOneSite_LowersTheMinimumToWhatIsLeft()
    {
        var topology = Sketch.Of("a=a:1/2 b=b:1/1 c=c:1/1", Sketch.Topic(3, 2));

        var strict = Change.Of(BrokerSetting.OffsetReplicas(4), BrokerSetting.Of("min.insync.replicas", 3)).Apply(topology);

        Assert.That(strict.Plan().Advice, Is.EqualTo("To survive more, lower min.insync.replicas of the brokers to 2."));
    }

    private static ChangeSearch WithoutSite(Topology topology, string site) =>
        Of(topology, [.. topology.Nodes.Where(node => topology.DomainOf(node) == site).Select(node => node.Name)], []);

    private static ChangeSearch Of(Topology topology, string[] lost, string[] singledOut) =>
        new(topology, Acks.All, new LostNodes(topology, lost, singledOut));
}
