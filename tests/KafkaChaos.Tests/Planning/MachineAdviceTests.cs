using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests.Outages;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

/// <summary>Against the loss of a machine, more machines are enough.</summary>
internal sealed class MachineAdviceTests
{
    private const string Run = "killed-voters-pass";

    [TestCase("kafka-a-1, kafka-a-2", 3, "2 brokers on 2 machines")]
    [TestCase("kafka-a-1, kafka-a-2", 2, "2 brokers on 2 machines and replication 3")]
    [TestCase("zookeeper-a-1, zookeeper-a-2, kafka-a-1", 3, "2 voters on 2 machines")]
    [TestCase(
        "zookeeper-a-1, zookeeper-a-2, kafka-a-1, kafka-a-2", 3, "2 voters on 2 machines and 2 brokers on 2 machines")]
    public void ForWrites_MachineIsLost_SpreadsWhatSharedIt(string nodes, int replicas, string label)
    {
        var text = $$"""
            zones: { a: { zookeeper: 3, kafka: 3 } }
            machines: { m1: [{{nodes}}] }
            zookeeper: { version: 3.9.4 }
            kafka: { version: 3.9.2, metadata: zookeeper }
            topics: { orders: { partitions: 6, replication: {{replicas}}, min.insync.replicas: 2 } }
            """;
        var (topology, lost) = (ScenarioReader.ReadOwnTopology(text, "own.yaml").Topology!, nodes.Split(", "));

        var fix = new ChangeSearch(topology, Acks.All, new(topology, lost, lost, lost)).ForWrites();

        Assert.That(fix?.Label, Is.EqualTo(label));
    }

    [Test]
    public async Task Plan_MachineIsAllOfItsSite_NamesTheMachine()
    {
        var plan = (await StoredOutages.ReadAsync(Run)).Scenario.Topology.Plan();

        Assert.That(plan.Answer, Has.Some.StartWith("You can't lose machine worker-7"));
        Assert.That(new TargetLayout(plan.Target.Today, new(Acks.All) { Unit = Unit.Machine }).Sentence, Does.Contain("worker-7 over 3 machines"));
    }
}
