using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using NUnit.Framework;

namespace KafkaChaos.Tests.Nemeses;

internal sealed class StartOrderTests : AgentFixture
{
    [TestCase(false, "kafka-a-1")]
    [TestCase(true, "kafka-a-1", "zookeeper-a-1", "zookeeper-b-1")]
    public async Task Start_OfABrokerWhileAllVotersAreDown_IsPossibleOnlyWithMostOfThem(bool isPossible, params string[] names)
    {
        var topology = Paper.Faults.Cluster.Topology;
        await DoAsync(Fault.Kill, ["kafka-a-1", .. topology.Voters.Select(voter => voter.Name)]);

        Assert.That(
            () => StartOrder.Require(topology, Paper.States, [.. names.Select(topology.NodeNamed)]),
            isPossible ? Throws.Nothing : Throws.TypeOf<FaultException>().With.Message.Contains("most voters are down"));
    }
}
