using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Where nobody has said which zones share a building, no plan claims that the loss of one is survived.</summary>
internal sealed class UnknownPlacesTests
{
    private const string ThreeZones = "a=a:1/1 b=b:1/1 c=c:1/1";

    private static Topology Safe { get; } = Sketch.Of(ThreeZones, Sketch.Topic(3, 2));

    [Test]
    public void Plan_SitesUnknown_AnswersForTheZonesAndSaysSo()
    {
        var plan = (Safe with { Unknown = [Unit.Domain] }).Plan();
        Assert.That(plan.Answer, Is.EqualTo((string[])
        [
            "You can lose any one node or zone. If all replicas are in sync, reading and writing go on, and no acknowledged record is lost.",
            "If any two of the zones a, b and c are one site, you can't lose it.",
            "The topology doesn't say which zones share a site, so this doesn't tell whether you can lose one.",
        ]));
        Assert.That(plan.Rows.Select(row => row.Unit), Has.None.EqualTo(Unit.Domain));
        Assert.That(string.Join(' ', [.. plan.Notes, .. plan.Meaning]), Does.Not.Contain("site a"));
    }

    [Test]
    public void Advice_SitesUnknown_SaysSoAfterItsAnswer()
    {
        Assert.That(AnswerFor(Safe with { Unknown = [Unit.Domain] })[^1], Is.EqualTo(UnknownPlaces.ForAdvice));
        Assert.That(AnswerFor(Safe), Has.None.EqualTo(UnknownPlaces.ForAdvice));

        static IReadOnlyList<string> AnswerFor(Topology topology) => Advice.Of(topology, new(topology, new(Acks.All)), null, 1).Answer;
    }

    [TestCase("", Unit.Zone, Answer.Yes)]
    [TestCase("", Unit.Domain, Answer.Yes)]
    [TestCase("Domain", Unit.Zone, Answer.Yes)]
    [TestCase("Domain", Unit.Domain, Answer.Conditional)]
    [TestCase("Zone", Unit.Zone, Answer.Conditional)]
    [TestCase("Zone Domain", Unit.Domain, Answer.Conditional)]
    public void WhatIsNotKnownIsNeverSurvived(string unknown, Unit unit, Answer answer) =>
        Assert.That(Demand(Safe, unknown, unit).Answer, Is.EqualTo(answer));

    [TestCase("a=a:3/1 b=b:0/1 c=c:0/1", "Domain", Unit.Domain, "You can't lose zone a: the quorum is lost")]
    [TestCase("a=a:1/3", "Zone Domain", Unit.Zone, "You can't lose z-a-1: the quorum is lost")]
    [TestCase("a=x:1/1 b=x:1/1 c=c:1/1", "", Unit.Domain, "You can't lose site x (a, b): the quorum is lost")]
    public void WhatDoesHarmAnywhereIsNotSurvived(string zones, string unknown, Unit unit, string reason)
    {
        var demand = Demand(Sketch.Of(zones, Sketch.Topic(3, 2)), unknown, unit);
        Assert.That(demand.Answer, Is.EqualTo(Answer.No));
        Assert.That(demand.Reasons[0], Does.StartWith(reason));
    }

    [Test]
    public void MustSurvive_HarmOnlyInAssumedZones_DoesNotTell() => Assert.That(
        Demand(Sketch.Of("a=x:1/1 b=x:1/1 c=c:1/1", Sketch.Topic(3, 2)), "Zone", Unit.Domain).Answer, Is.EqualTo(Answer.Conditional));

    [Test]
    public void ALayoutWithoutNodesSurvivesNothing() =>
        Assert.That(Demand(Sketch.Of("a=a:0/0") with { Kafka = null, ZooKeeper = null }, "", Unit.Zone).Answer, Is.EqualTo(Answer.Conditional));

    private static SurvivalDemand Demand(Topology topology, string unknown, Unit unit)
    {
        var asked = topology with { Unknown = [.. unknown.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Enum.Parse<Unit>)] };
        return SurvivalDemand.Of(asked, asked.Plan(), unit);
    }
}
