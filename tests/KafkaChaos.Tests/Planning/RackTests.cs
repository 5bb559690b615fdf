using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Kafka spreads replicas over racks, and what fails together is a zone or a site.</summary>
internal sealed class RackTests
{
    private const string Sites = "{ east: [kafka-a-1, kafka-b-1], west: [kafka-c-1, kafka-d-1] }";

    [TestCase("true", Answer.Yes, Description = "both replicas may be in zones a and b")]
    [TestCase(Sites, Answer.No, Description = "one is in each rack, so in each site")]
    public void ReplicasArePlacedByRackAndLostBySite(string racks, Answer lost)
    {
        var topology = Read(racks).Topology!;
        var plan = Plans.Of("own", topology, Acks.All, new PlanScope(false, false));
        var east = plan.Rows.Single(row => row.Name.StartsWith("site east", StringComparison.Ordinal));
        Assert.That(east.Topics.Single().LostByPowerLoss.Answer == Answer.No, Is.EqualTo(lost == Answer.No));
        Assert.That(plan.Notes.Any(note => note.Contains("only look spread", StringComparison.Ordinal)), Is.EqualTo(lost == Answer.Yes));
        Assert.That(ZoneTraffic.Of(topology)!.Copies, Is.EqualTo(1), "either way, the other copy is in another zone");
    }

    [Test]
    public void ABrokerGetsItsRackAndElseItsZone()
    {
        var topology = Read("{ r1: [kafka-a-1, kafka-b-1] }").Topology!;
        Assert.That(string.Join(" ", topology.Brokers.Select(topology.RackOf)), Is.EqualTo("r1 r1 c d"));
    }

    [TestCase("{ r1: [kafka-a-9] }", "unknown broker")]
    [TestCase("{ r1: [zookeeper-a-1] }", "unknown broker")]
    [TestCase("{ r1: kafka-a-1, r2: kafka-a-1 }", "a broker is in one rack, and this one is in r1")]
    [TestCase("maybe", "true")]
    public void AMistakeIsShown(string racks, string words) => Assert.That(Read(racks).Problems.Select(problem => problem.ToString()), Has.Some.Contains(words));

    private static (Topology? Topology, IReadOnlyList<Problem> Problems) Read(string racks)
    {
        var read = ScenarioReader.ReadOwnTopology($$"""
            domains: { east: [a, b], west: [c, d] }
            zones: { a: { zookeeper: 1, kafka: 1 }, b: { kafka: 1 }, c: { zookeeper: 1, kafka: 1 }, d: { zookeeper: 1, kafka: 1 } }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper, racks: {{racks}} }
            topics: { orders: { partitions: 6, replication: 2, min.insync.replicas: 2 } }

            """, "own.yaml");
        return (read.Topology, read.Problems);
    }
}
