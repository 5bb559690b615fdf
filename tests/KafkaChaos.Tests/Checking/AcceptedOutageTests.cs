using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using NUnit.Framework;
using static KafkaChaos.Tests.Checking.ClaimStory;
using static KafkaChaos.Tests.Checking.FaultStory;
using static KafkaChaos.Tests.Checking.Moment;

namespace KafkaChaos.Tests.Checking;

/// <summary>An accepted outage excuses the pause that its own place caused, and no other.</summary>
/// <remarks>Writing needs two of three brokers, and site main has two.</remarks>
internal sealed class AcceptedOutageTests
{
    private static readonly string[] Main = [VoterA, A, VoterC, C];
    private static readonly string[] Annex = [VoterB, B];

    [TestCase(Unit.Domain, "main", Verdict.Passed)]
    [TestCase(Unit.Domain, "annex", Verdict.Failed)]
    [TestCase(Unit.Zone, "a", Verdict.Failed)]
    [TestCase(Unit.Node, A, Verdict.Failed)]
    public void Pause_WhileASiteIsDown_IsExcusedOnlyByThatSitesLine(Unit unit, string place, Verdict verdict) =>
        Assert.That(Availability(Down(Main, 12, 22).HoldRecords(12, 23), new(unit, place, PlaceHarm.Outage)), Is.EqualTo(verdict));

    [Test]
    public void Pause_OnlyAPossibleLossIsAccepted_Fails() => Assert.That(
        Availability(Down(Main, 12, 22).HoldRecords(12, 23), new(Unit.Domain, "main", PlaceHarm.RecordLoss)),
        Is.EqualTo(Verdict.Failed));

    [Test]
    public void Pause_OnlyAPartOfTheSiteIsDown_Fails() =>
        Assert.That(Availability(Down([A, C], 12, 22).HoldRecords(12, 23)), Is.EqualTo(Verdict.Failed));

    [Test]
    public void Pause_MoreThanTheSiteIsDown_Fails() =>
        Assert.That(Availability(Down([.. Main, B], 12, 22).HoldRecords(12, 23)), Is.EqualTo(Verdict.Failed));

    [Test]
    public void Pause_AnotherFaultLastsMeanwhile_Fails()
    {
        var story = Healthy().Do(12, Fault.Kill, Main).Do(21, Fault.Kill, B).Do(22, Fault.Start, [.. Main, B]);

        Assert.That(Availability(story.HoldRecords(12, 23)), Is.EqualTo(Verdict.Failed));
    }

    [TestCase(18, 34, Verdict.Passed)]
    [TestCase(18, 36, Verdict.Failed)]
    [TestCase(16, 33, Verdict.Failed)]
    public void Pause_BeginsBeforeOrEndsAfterTheOutage_HasItsLimitThere(double from, double until, Verdict verdict) =>
        Assert.That(Availability(Down(Main, 20, 32).HoldRecords(from, until)), Is.EqualTo(verdict));

    [Test]
    public void Pause_AtTheNextSite_Fails()
    {
        var story = Down(Main, 12, 22).HoldRecords(12, 23).Do(30, Fault.Kill, Annex).Do(40, Fault.Start, Annex);

        Assert.That(Availability(story.HoldRecords(30, 35)), Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void Pause_ThePlanPredictsNoOutageForTheAcceptedPlace_Fails() => Assert.That(
        Availability(Down(Annex, 12, 22).HoldRecords(12, 23), new(Unit.Domain, "annex", PlaceHarm.Outage)),
        Is.EqualTo(Verdict.Failed));

    [Test, Slow]
    public void Pause_ANodeOfTheSiteNeverComesBack_Fails()
    {
        var story = Down(Main, 12, 22).HoldRecords(12, 23);
        story.Remove<FaultApplied>(applied => applied is { Fault: Fault.Start, Node: C });

        Assert.That(Availability(story), Is.EqualTo(Verdict.Failed));
    }

    [Test]
    public void Pause_NeverEnds_DoesNotPass()
    {
        var story = Down(Main, 12, 49);
        story.Change<SendOperation>(send => send.At > S(12), send => send with { Outcome = Outcome.Unknown, Offset = null, At = S(50) });

        Assert.That(Availability(story), Is.Not.EqualTo(Verdict.Passed));
    }

    private static Story Down(string[] nodes, double from, double until) =>
        Healthy().Do(from, Fault.Kill, nodes).Do(until, Fault.Start, nodes);

    private static Verdict Availability(Story story, AcceptedHarm? line = null)
    {
        var topology = story.Scenario.Topology;
        story.Scenario = story.Scenario with
        {
            Topology = topology with { Zones = [new("a", "main"), new("b", "annex"), new("c", "main")] },
            Expect = new(UnavailableAtMost: S(3)) { Accepted = [line ?? new(Unit.Domain, "main", PlaceHarm.Outage)] },
        };
        return Checks.Run("availability", story.Trial).Max(finding => finding.Verdict);
    }
}
