using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;
using NUnit.Framework;

namespace KafkaChaos.Tests.Planning;

internal sealed class MachineTests
{
    private const string Apart = "m1: [zookeeper-a-1, kafka-a-1], m2: [zookeeper-a-2, kafka-a-2], m3: [zookeeper-a-3, kafka-a-3]";
    private const string Crowded = "m1: [zookeeper-a-1, zookeeper-a-2], m2: [zookeeper-a-3, kafka-a-1]";

    [TestCase(Apart, "You can lose any one node, any one machine or site b.", Answer.Yes)]
    [TestCase(Crowded, "You can't lose machine m1: the quorum is lost, and writes stop at the next failure.", Answer.No)]
    public void WhatSharesAMachineFailsTogether(string machines, string sentence, Answer survives)
    {
        var topology = Read(machines).Topology!;
        var plan = Plans.Of("own", topology, Acks.All, new PlanScope(Pairs: true, Transient: true));
        Assert.That(plan.Answer, Has.Some.EqualTo(sentence));
        Assert.That(SurvivalDemand.Of(topology, plan, Unit.Machine).Answer, Is.EqualTo(survives));
    }

    [Test]
    public void ANodeThatCannotBeLostIsAMachineToo()
    {
        var topology = Read("m1: kafka-a-1", "replication: 3, min.insync.replicas: 3").Topology!;
        Assert.That(SurvivalDemand.Of(topology, Plans.Of("own", topology, Acks.All, new PlanScope(false, false)), Unit.Machine).Answer, Is.EqualTo(Answer.No));
    }

    [TestCase("m1: [kafka-a-1, kafka-a-9]", "unknown node")]
    [TestCase("m1: kafka-a-1, m2: kafka-a-1", "a node is on one machine, and this one is on m1")]
    [TestCase("m1: [kafka-a-1, kafka-b-1]", "a machine is in one zone")]
    [TestCase("kafka-a-1: kafka-a-2", "a node that is elsewhere has this name")]
    public void AMistakeIsShown(string machines, string words) => Assert.That(Read(machines).Problems.Select(problem => problem.Message), Has.Some.Contains(words));

    [TestCase("kill: { node: kafka-a-1 }", "kafka-a-1")]
    [TestCase("kill: { machine: m1 }", "zookeeper-a-1 kafka-a-1")]
    [TestCase("kill: { machine: kafka-b-1 }", "kafka-b-1", Description = "one that has no name")]
    [TestCase("kill: { machine-of: { node: kafka-a-1 }, only: zookeeper }", "zookeeper-a-1")]
    [TestCase("power-off: { node: kafka-a-1 }", "zookeeper-a-1 kafka-a-1", Description = "power fails for all of a machine")]
    [TestCase("power-off: { zone: b }", "kafka-b-1")]
    public void AFaultHitsWhatItsTargetMeans(string fault, string nodes)
    {
        var step = Steps($"[{{ after: 1s, {fault} }}]").Single();
        Assert.That(string.Join(' ', new StepTargets(Read(Apart).Topology!).Take(step).Single().Select(node => node.Name)), Is.EqualTo(nodes));
        var text = StepText.Of(step);
        Assert.That(Steps($"[{text}]").Single().Target.ToString(), Is.EqualTo(step.Target.ToString()), $"{text} is read as the same");
    }

    [Test]
    public void ARoundForEachMachineHitsEveryNodeOnce()
    {
        var steps = Steps("[{ repeat: each-machine, steps: [{ after: 1s, restart: { each: machine } }] }]");
        var hit = steps.SelectMany(step => new StepTargets(Read(Apart).Topology!).Take(step).Single()).Select(node => node.Name).ToList();
        Assert.That((steps.Count, hit.Count, hit.Distinct().Count()), Is.EqualTo((4, 7, 7)), "three machines, and the one of kafka-b-1");
    }

    private static IReadOnlyList<Step> Steps(string steps)
    {
        var read = ScenarioReader.ReadText($"question: Why?\ntopology: {{ {Zones(Apart).ReplaceLineEndings(", ").TrimEnd(',', ' ')} }}\nload: {{ rate: 10/s }}\nsteps: {steps}\n", "own.yaml");
        Assert.That(read.Problems.Where(problem => problem.Severity == Severity.Error), Is.Empty);
        return read.Scenario!.Steps;
    }

    private static (Topology? Topology, IReadOnlyList<Problem> Problems) Read(string machines, string topic = "replication: 3, min.insync.replicas: 2")
    {
        var read = ScenarioReader.ReadOwnTopology(Zones(machines, topic), "own.yaml");
        return (read.Topology, read.Problems);
    }

    private static string Zones(string machines, string topic = "replication: 3, min.insync.replicas: 2") => $$"""
        zones: { a: { zookeeper: 3, kafka: 3 }, b: { kafka: 1 } }
        machines: { {{machines}} }
        zookeeper: { version: 3.9.4 }
        kafka: { version: 3.9.2, metadata: zookeeper }
        topics: { orders: { partitions: 6, {{topic}} } }

        """;
}
