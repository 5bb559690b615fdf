using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

internal sealed class RebuildOutlookTests
{
    private const string Even = "a: { combined: 2 }, b: { combined: 2 }";
    private const string Odd = "a: { combined: 2 }, b: { combined: 1, kafka: 1 }";
    private const string Witness = "a: { combined: 1, kafka: 1 }, b: { combined: 1, kafka: 1 }, c: { controllers: 1 }";

    [TestCase(Even, "static", "a or b, the quorum can be rebuilt by hand, and loses no metadata if")]
    [TestCase(Odd, "static", "a, the quorum can be rebuilt by hand, which may lose acknowledged metadata.")]
    [TestCase(Odd, "dynamic", "a, the quorum can't be rebuilt with Apache's tools")]
    [TestCase("a: { combined: 3 }, b: { kafka: 1 }", "static", "a, the quorum can't be rebuilt, because no voter")]
    public void Plan_ASiteTakesTheQuorum_SaysWhatARebuildCosts(string zones, string quorum, string expected) =>
        Assert.That(PlanOf(zones, quorum).Notes, Has.One.StartsWith($"Without site {expected}"));

    [Test]
    public void Plan_OfAnEvenSplit_NamesThePriceOfAnOddNumber() =>
        Assert.That(PlanOf(Even).Warnings, Has.One.EndsWith($"use 3 or 5. But {EvenSplit.PriceOfOddNumber}."));

    [Test]
    public void Plan_OfTwoSitesAndAWitness_NeedsNoRebuildButABrokerBesideTheWitness()
    {
        var plan = PlanOf(Witness);

        Assert.That(plan.Notes, Has.None.Contains("rebuilt"));
        Assert.That(plan.Advice, Does.Contain("to zone c").And.Not.Contain("third site"));
    }

    private static Plan PlanOf(string zones, string quorum = "static")
    {
        var text = $$"""
            zones: { {{zones}} }
            kafka:
              version: 4.3.1
              metadata: kraft
              settings: { min.insync.replicas: 2, offsets.topic.replication.factor: 3 }
            deployment: { quorum: {{quorum}} }
            topics: { orders: { partitions: 4, replication: 4, min.insync.replicas: 2 } }
            """;
        return Plans.Of("sites", ScenarioReader.ReadTopologyText(text, "sites.yaml").Topology!, Acks.All, new(false, false));
    }
}
