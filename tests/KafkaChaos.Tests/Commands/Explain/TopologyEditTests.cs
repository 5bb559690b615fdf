using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using KafkaChaos.Tool.Explain;
using NUnit.Framework;
using static KafkaChaos.Tests.Importing.TeamNameTests;

namespace KafkaChaos.Tests.Commands;

internal sealed class TopologyEditTests
{
    [Test]
    public void Edit_ThatMovesANode_KeepsItsNameAndTheStepsThatMeanIt()
    {
        var read = Read(Named, "kill: { node: kafka-ap-2a-1 }");
        var before = read.Required.Topology;
        var after = before with { Nodes = [.. before.Nodes.Select(node => node.Name == "team-k1" ? node with { Zone = "ap-2c" } : node)] };

        var edited = ScenarioVariant.Read(read, "moved", root => new TopologyEdit(before, after).Apply((YamlMap)root)).Required;

        Assert.That(edited.Topology.Nodes.Select(node => (node.Name, node.Zone)), Is.EquivalentTo(after.Nodes.Select(node => (node.Name, node.Zone))));
        Assert.That(((Target.Nodes)edited.Steps[0].Target!).Names, Is.EqualTo(["team-k1"]));
    }
}
