using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Tests.Planning;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Importing;

/// <summary>What real clusters have beyond nodes in zones: shared machines, racks of their own, observers, and voters that somebody else runs.</summary>
public sealed class RealClusterTests
{
    private static string Samples { get; } = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", "Importing", "Samples");

    [Test]
    public void HostsInTwoGroupsAreMachines()
    {
        var topology = Sample("ansible-confluent-shared-hosts", "hosts.yml");
        Assert.That(topology.Nodes.GroupBy(node => node.Machine).Select(machine => (machine.Key is not null, machine.Count())), Is.EqualTo(Enumerable.Repeat((true, 2), 3)));
        Assert.That(Plans.Of("it", topology, Acks.All, new PlanScope(false, false)).Rows.Count(row => row.Unit == Unit.Machine), Is.EqualTo(3));
    }

    [Test]
    public void ObserversAreKeptAndCountForNothing()
    {
        var topology = Sample("compose-regions", "docker-compose.yml");
        var topic = topology.Topics.Single();
        Assert.That((string.Join(' ', topic.Placement![0]), string.Join(' ', topic.Observers[0]), topic.Replication), Is.EqualTo(("broker-west-1 broker-west-2", "broker-east-3 broker-east-4", 2)));
        var plan = Plans.Of("it", topology, Acks.All, new PlanScope(false, false));
        Assert.That(plan.Notes, Has.One.Contains("has observers on broker-east-3 and broker-east-4. They don't count for acks=all"));
        Assert.That(plan.Rows.Single(row => row.Name == "zone west").Topics.Single().Readable.Answer, Is.EqualTo(Answer.No), "every replica that counts is lost");
        Assert.That(ObserverReplicas.LeftOut(topology).Single(), Does.Contain("left out"));
    }

    [Test]
    public void NothingIsClaimedOfVotersThatNobodySees()
    {
        var topology = Sample("msk-terraform", "msk.tf", "none").With(("unclean.leader.election.enable", "false")) with { HasUnknownTopics = false };
        var plan = Plans.Of("it", topology, Acks.All, new PlanScope(false, false));
        Assert.That(plan.Answer, Has.One.StartsWith("Somebody else runs the voters"));
        Assert.That(plan.Rows.Select(row => row.Quorum), Is.All.Null);
        Assert.That(plan.Rows.SelectMany(row => row.Nodes).Distinct(), Is.EquivalentTo(topology.Brokers.Select(broker => broker.Name)), "the stand-ins can't be lost");
        Assert.That(plan.Notes, Has.None.Contains("majority is"));
        Assert.That(SurvivalDemand.Of(topology, plan, Unit.Zone).Caveats, Has.One.Contains("Amazon"));
        Assert.That(SurvivalDemand.Of(topology with { Deployment = new() }, plan, Unit.Zone).Answer,
            Is.EqualTo(Answer.Conditional));
        Assert.That(plan.Rows.Where(row => row.Unit == Unit.Zone).All(LossEffect.IsHarmless), "what can be seen survives");
    }

    [Test]
    public void AZoneThatTakesTooManyBrokersIsNoBetterForUnseenVoters()
    {
        var topology = Sample("msk-terraform", "msk.tf", "az1,az2")
            .With(("unclean.leader.election.enable", "false")) with { HasUnknownTopics = false };
        Assert.That(SurvivalDemand.Of(topology, Plans.Of("it", topology, Acks.All, new PlanScope(false, false)), Unit.Domain).Answer, Is.EqualTo(Answer.No));
    }

    [Test]
    public void ServicesThatRunOnEachMachineShareIt()
    {
        const string Everywhere = "deploy: { mode: global, placement: { constraints: [node.labels.kafka == true] } }";
        var found = Imported.Of(new ImportAnswers { Brokers = 3, ZooKeepers = 3 }, ("docker-compose.yml", $$"""
            services:
              zookeeper: { image: "zookeeper:3.9.4", {{Everywhere}} }
              kafka: { image: "wurstmeister/kafka:2.13-2.8.1", environment: { KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181" }, {{Everywhere}} }
            """));
        Assert.That(found.Topology.Nodes.GroupBy(node => node.Machine).Select(machine => string.Join(' ', machine.Select(node => node.Role).Order())), Is.EqualTo(Enumerable.Repeat("Voter Broker", 3)));
    }

    [Test]
    public void ARackThatIsNotAZoneIsKept()
    {
        var found = Imported.Of(("hosts.ini", """
            [kafka]
            k1 rack=r1 zone=east
            k2 rack=r2 zone=east
            k3 rack=r1 zone=west
            [zookeeper]
            k1
            """));
        Assert.That(found.Topology.Brokers.Select(broker => $"{broker.Zone} {found.Topology.RackOf(broker)}"), Is.EquivalentTo((string[])["east r1", "east r2", "west r1"]));
    }

    private static Topology Sample(string name, string file, params string[] sameSite) =>
        KafkaChaos.Scenarios.ScenarioReader.ReadOwnTopology(Import.Read([Path.Combine(Samples, name, file)], new ImportAnswers { SameSite = sameSite }, _ => null).Text, "imported.yaml").Topology!;
}
