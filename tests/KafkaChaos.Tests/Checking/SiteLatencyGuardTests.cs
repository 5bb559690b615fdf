using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>The latency between two sites must be measured for as long as both have nodes and no fault is in the way.</summary>
internal sealed class SiteLatencyGuardTests
{
    private const string First = "kafka-d-1";
    private const string Second = "kafka-d-2";

    [TestCase(5, Verdict.Passed)]
    [TestCase(15, Verdict.Inconclusive)]
    public void RoundTrip_IsTooFast_CountsOnlyDuringTheLoad(double at, Verdict verdict)
    {
        var story = Quiet().KeepApart();
        story.Add(new RoundTripMeasured(A, C, S(at), S(0.0001)) { At = S(at + 0.1) });

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    // Nothing is measured from 15 s to 35 s.
    [TestCase(18, 30, Verdict.Passed)]
    [TestCase(16, 20, Verdict.Inconclusive)]
    [TestCase(28, 33, Verdict.Inconclusive)]
    public void Measurements_PauseAroundAFault_MayMissTenSecondsOnEachSide(double from, double until, Verdict verdict)
    {
        var story = Quiet().KeepApart().Freeze(from, until, C);
        story.Remove<RoundTripMeasured>(trip => trip.Measured > S(15) && trip.Measured < S(35));

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    [TestCase(29.5, Verdict.Passed)]
    [TestCase(31.5, Verdict.Inconclusive)]
    public void RoundTrips_AreTooSlowDuringTwoFaults_AreInDoubtOnlyIfOneFellBetweenThem(double second, Verdict verdict)
    {
        var story = Quiet().KeepApart().Do(10.5, Fault.Slow, A).Do(second, Fault.Slow, C).Do(30.5, Fault.Heal, A);
        story.Change<RoundTripMeasured>(_ => true, trip => trip with { Took = S(0.1) });

        Assert.That(FactOf(story).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void Clients_HaveNoNodes_AreDueForTheWholeLoad()
    {
        var story = Quiet().KeepApart();
        var topology = story.Scenario.Topology;
        SiteDistance ofClients = topology.Distances[0] with { One = SiteDistance.Clients };
        story.Scenario = story.Scenario with { Topology = topology with { Distances = [ofClients] } };

        Assert.That(FactOf(story).Links.Select(link => link.Due), Is.EqualTo([new Span(S(10), S(50))]));
    }

    [TestCase(31, Verdict.Passed)]
    [TestCase(46, Verdict.Inconclusive)]
    public void Site_GetsItsFirstNodeLate_IsDueFromThen(int firstTrip, Verdict verdict)
    {
        var story = WithSiteD(isSpare: true, firstTrip, lastTrip: 49).Do(30, Fault.AddBroker, First).Freeze(32, 33, A);
        ChangeMembers(story, 15);
        ChangeMembers(story, 30, First);

        var fact = FactOf(story);

        Assert.That((fact.Verdict, fact.Links.Single().Due), Is.EqualTo((verdict, new Span(S(30), S(50)))));
    }

    [Test]
    public void Site_NeverGetsANode_NeedsNoMeasurement()
    {
        var story = WithSiteD(isSpare: true, firstTrip: 11, lastTrip: 10);

        Assert.That(FactOf(story).Links, Is.Empty);
    }

    [TestCase(24, Verdict.Passed)]
    [TestCase(14, Verdict.Inconclusive)]
    public void Site_LosesItsNodesForGood_IsDueUntilTheLastWentDown(int lastTrip, Verdict verdict)
    {
        var story = WithSiteD(isSpare: false, firstTrip: 11, lastTrip)
            .Do(15, Fault.Kill, First).Do(25, Fault.Kill, Second).Do(40, Fault.RemoveBroker, First, Second);
        ChangeMembers(story, 40);

        var fact = FactOf(story);

        Assert.That((fact.Verdict, fact.Links.Single().Due), Is.EqualTo((verdict, new Span(S(10), S(25)))));
    }

    /// <summary>A fourth site with two brokers is 2 ms from site a, which is measured once a second.</summary>
    private static Story WithSiteD(bool isSpare, int firstTrip, int lastTrip)
    {
        var story = Quiet();
        var topology = story.Scenario.Topology;
        var first = new Node(First, NodeKind.Kafka, 4, "d") { IsSpare = isSpare };
        story.Scenario = story.Scenario with
        {
            Topology = topology with
            {
                Zones = [.. topology.Zones, new("d", "site-d")],
                Nodes = [.. topology.Nodes, first, first with { Name = Second, Id = 5 }],
                Distances = [new("site-d", "site-a", S(0.002))],
            },
        };
        story.Events.AddRange(Enumerable.Range(firstTrip, lastTrip - firstTrip + 1).Select(second =>
            new RoundTripMeasured(A, isSpare ? First : Second, S(second), S(0.0023)) { At = S(second + 0.5) }));
        return story;
    }

    private static void ChangeMembers(Story story, double at, params string[] ofSiteD)
    {
        var topology = story.Scenario.Topology;
        var others = topology.Nodes.Where(node => node.Zone != "d").Select(node => node.Name);
        story.Add(new MembersChanged([.. others, .. ofSiteD], [.. topology.Ensemble.Select(node => node.Name)]) { At = S(at) });
    }

    private static DistancesFact FactOf(Story story) => Distances.Check(story.Trial).Single();
}
