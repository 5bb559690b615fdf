using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

/// <summary>A stage that can't come next is refused before anything starts.</summary>
public sealed class MigrationTests
{
    private const string ThroughKRaft = "- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, migrate: { to: kraft } }\n  - { after: 1s, migrate: { to: done } }";

    [Test]
    public void BrokersChangeFirstAndControllersEndIt()
    {
        var steps = Read(ThroughKRaft).Scenario!.Steps;
        Assert.That(steps.Select(step => string.Join(' ', ((Target.Nodes)step.Target).Names)), Is.EqualTo((string[])["kafka-a-1", "kafka-a-1", "controller-a-1"]));
        Assert.That(steps.Select(step => ((FaultOptions.Migration)step.Options!).To), Is.EqualTo((MigrationStage[])[MigrationStage.Bridge, MigrationStage.KRaft, MigrationStage.Done]));
    }

    [TestCase("- { after: 1s, migrate: { to: kraft } }", "the stage by then is zookeeper, and from there it goes to bridge")]
    [TestCase("- { after: 1s, migrate: { to: zookeeper } }", "the cluster is at this stage by then")]
    [TestCase(ThroughKRaft + "\n  - { after: 1s, migrate: { to: kraft } }", "the migration is over by then, and Kafka can't roll back")]
    [TestCase("- { after: 1s, migrate: { to: bridge, forget: migration } }", "only the rollback to zookeeper removes that znode")]
    [TestCase("- { after: 1s, migrate: { to: zookeeper, crash: controller } }", "the metadata is copied only on the way from zookeeper to bridge")]
    [TestCase("- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, migrate: { to: kraft } }\n  - { after: 1s, migrate: { to: bridge, crash: controller } }", "the metadata is copied only on the way from zookeeper to bridge")]
    [TestCase("- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, upgrade: { zone: a, only: kafka, to: 4.3.1 } }", "Kafka 4.3.1 has no ZooKeeper mode")]
    [TestCase("- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, finalize: { metadata: \"3.9\" } }", "the cluster keeps its metadata in ZooKeeper by then")]
    [TestCase(ThroughKRaft + "\n  - { after: 1s, finalize: { metadata: \"4.3\" } }", "runs 3.9.2 by then, which can't read it; upgrade it first")]
    [TestCase(ThroughKRaft + "\n  - { after: 1s, upgrade: { zone: a, only: kafka, to: 4.3.1 } }\n  - { after: 1s, finalize: { metadata: \"4.3\" } }\n  - { after: 1s, downgrade: { zone: a, only: kafka, to: 3.9.2 } }", "the cluster's metadata is that of Kafka 4.3 by then, which Kafka 3.9.2 can't read")]
    [TestCase("- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, migrate: { to: kraft, hang: restart } }", "the metadata is copied only on the way from zookeeper to bridge")]
    [TestCase("- { after: 1s, migrate: { to: bridge } }\n  - { after: 1s, migrate: { to: kraft, takeover: full-in-sync } }", "the metadata is copied only on the way from zookeeper to bridge")]
    [TestCase("- { after: 1s, migrate: { to: bridge, takeover: full-in-sync, crash: controller } }", "leave one out")]
    public void WhatCannotComeNextIsRefused(string steps, string message) =>
        Assert.That(Read(steps).Problems.Select(problem => problem.Message), Has.Some.Contains(message));

    [Test]
    public void AfterTheMigrationTheWayIsOpen() =>
        Assert.That(Read(ThroughKRaft + "\n  - { after: 1s, upgrade: { zone: a, only: kafka, to: 4.3.1 } }\n  - { after: 1s, finalize: { metadata: \"4.3\" } }").Scenario, Is.Not.Null);

    [Test]
    public void ControllersWaitBesideZooKeeperOnlyForAMigration() =>
        Assert.That(Read("- { after: 1s, kill: { zone: a } }").Problems.Select(problem => problem.Message), Has.Some.Contains("KRaft controllers need metadata: kraft"));

    [TestCase("2.8.2", ThroughKRaft, "controllers of Kafka 2.8.2 can't migrate a cluster; give controller-version: 3.9.2")]
    [TestCase("3.9.2, controller-version: 4.3.1", ThroughKRaft, "give a release of Kafka 3.4 to 3.9")]
    [TestCase("3.6.0, controller-version: 3.9.2", "- { after: 1s, kill: { zone: a } }", "only for a cluster on ZooKeeper that a step migrates")]
    [TestCase("3.6.0, controller-version: 3.9.2", "- { after: 1s, upgrade: { zone: a, only: kafka, to: 3.9.2 } }\n  " + ThroughKRaft, "controller-a-1 runs 3.9.2 by then")]
    public void ControllerVersion_ThatCannotWork_IsReported(string version, string steps, string message) =>
        Assert.That(Read(steps, version).Problems.Select(problem => problem.Message), Has.Some.Contains(message));

    // As a test writes its steps.
    [Test]
    public void WhatIsWrittenIsReadAgain()
    {
        var steps = Read("- { after: 1s, migrate: { to: bridge, rolling: zone, wait: nothing, crash: controller } }\n  - { after: 1s, migrate: { to: zookeeper, forget: migration } }\n  - { after: 1s, migrate: { to: bridge, takeover: full-in-sync, hang: restart } }").Scenario!.Steps;
        Assert.That(Read(string.Join("\n  ", steps.Select(step => $"- {StepText.Of(step)}"))).Scenario!.Steps.Select(step => step.Options), Is.EqualTo(steps.Select(step => step.Options)));
        Assert.That(StepText.Of(new Step(null, TimeSpan.Zero, Fault.Finalize, Target.Node("controller-a-1")) { Options = new FaultOptions.Finalization("4.3") }), Does.Contain("finalize: { metadata: 4.3 }"));
    }

    private static ReadResult Read(string steps, string version = "3.9.2") => ScenarioReader.ReadText($$"""
        question: Q?
        topology:
          zones: { a: { zookeeper: 1, controllers: 1, kafka: 1 } }
          zookeeper: { version: 3.9.4 }
          kafka: { version: {{version}}, metadata: zookeeper }
          topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
        load: { rate: 10/s, acks: all }
        steps:
          {{steps}}
        """, "migration.yaml");
}
