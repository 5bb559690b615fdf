using KafkaChaos.Model;
using KafkaChaos.Planning;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>The few sentences with which a plan begins.</summary>
public sealed class PlanAnswerTests
{
    private const string ThreeSites = "a=east:1/1 b=west:1/1 c=north:1/1";

    [TestCase("spread-over-a-and-b",
        "You can lose any one node or zone b.",
        "You can't lose site east (a, b): everything stops.",
        "You can't lose zone a: the quorum is lost, and writes stop.",
        "Acknowledged records can be lost if zone a or site east (a, b) loses power.",
        "To survive more, add a third site; move zookeeper-a-2 from zone a and kafka-b-1 from zone b to zone c; "
        + "move kafka-a-2 from zone a and zookeeper-b-1 from zone b to the third site; reassign all partitions.")]
    [TestCase("spread-over-a-c-and-a-witness",
        "You can lose any one node or site elsewhere (w).",
        "You can't lose site east (a, b) or site west (c, d): payments can't be written.",
        "Acknowledged records can be lost if site east (a, b) or site west (c, d) loses power.",
        "To survive more, move kafka-a-2 from zone a to zone w; give orders and payments replication 3 and min.insync.replicas 2 "
        + "(without the other steps, that makes losing site east (a, b) or site west (c, d) worse); reassign all partitions.")]
    public void ItSaysWhatYouCanLoseWhatYouCannotAndWhatToChange(string file, params string[] answer) =>
        Assert.That(PlanTests.PlanOf(file).Answer, Is.EqualTo(answer));

    [Test]
    public void WhatSurvivesEveryLossSaysSoInOneSentenceAndItsCondition() =>
        Assert.That(Sketch.Of(ThreeSites, Sketch.Topic(3, 2)).Plan().Answer, Is.EqualTo(
            (string[])["You can lose any one node, zone or site. If all replicas are in sync, reading and writing go on, and no acknowledged record is lost."]));

    [Test]
    public void PairsAreCountedWhereTheyDoMoreHarm()
    {
        Assert.That(Sketch.Of(ThreeSites, Sketch.Topic(3, 2)).Plan(pairs: true).Answer, Has.Some.EqualTo(
            "Two losses at once can do more damage than each alone: 6 of 15 pairs of nodes, 3 of 3 pairs of zones and 3 of 3 pairs of sites."));
        Assert.That(Sketch.Of("a=east:2/0 b=west:2/0 c=north:1/0").Plan(pairs: true).Answer[0], Is.EqualTo("You can lose any one node, any one zone, any one site or any two nodes at once."));
    }

    [Test]
    public void TransactionsThatEndAreSaidWhereAllElseGoesOn() =>
        Assert.That(Sketch.Of(ThreeSites, Sketch.Topic(3, 2)).With(("transaction.state.log.min.isr", "3")).Plan().Answer, Has.Some.EqualTo("Transactions can stop without any one broker, zone or site."));

    [Test]
    public void WithFewerAcksTheAdviceIsToAskForAll() =>
        Assert.That(Sketch.Of(ThreeSites, Sketch.Topic(3, 2)).Plan(Acks.Leader).Answer[^1], Is.EqualTo("To survive more, use acks=all."));
}
