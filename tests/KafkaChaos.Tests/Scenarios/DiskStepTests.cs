using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.Tests.Scenarios;

internal sealed class DiskStepTests
{
    private const string Kill = "kill: { zone: a }";

    [TestCase("stall-disk: { zone: a, blocks: syncs }")]
    [TestCase("slow-disk: { zone: a, iops: 20 }")]
    [TestCase(Kill, "damage: { zone: a, only: zookeeper, file: snapshot, which: all-but-oldest, how: missing, outcome: refuses }")]
    [TestCase(Kill, "damage: { node: kafka-a-1, partition: orders/1, how: changed }")]
    [TestCase(Kill, "damage: { node: kafka-a-1, file: leader-epoch-checkpoint, partition: orders/1, how: torn }")]
    public void Options_WrittenAndReadAgain_AreTheSame(params string[] faults)
    {
        var steps = Read(Steps(faults)).Required.Steps;

        var again = Read(steps.Select(StepText.Of)).Required.Steps;

        Assert.That(steps[^1].Options, Is.Not.Null);
        Assert.That(again[^1].Options, Is.EqualTo(steps[^1].Options));
    }

    [TestCase("stall-disk: { zone: a }", "kill: { node: kafka-a-1 }", "release-disk: { zone: a }")]
    [TestCase(Kill, "damage: { zone: a, how: torn }", "damage: { zone: a, how: changed }", "start: { zone: a }", "repair: { zone: a }")]
    [TestCase("power-off: { zone: a }", "damage: { zone: a, how: torn }", "power-on: { zone: a }", "repair: { zone: a }")]
    public void Steps_UndoAfterAnotherStepMayHaveEndedTheFault_AreValid(params string[] faults) =>
        Assert.That(Read(Steps(faults)).Problems.Where(problem => problem.Severity == Severity.Error), Is.Empty);

    [TestCase("no earlier step killed, stopped or powered off", "damage: { zone: a, how: torn }")]
    [TestCase("no files of metadata on kafka-a-1", Kill, "damage: { zone: a, file: snapshot, how: torn }")]
    [TestCase("no files of partitions on zookeeper-a-1", Kill, "damage: { zone: a, partition: orders/0, how: torn }")]
    [TestCase("belongs to file: log", Kill, "damage: { node: kafka-a-1, file: snapshot, partition: orders/0, how: torn }")]
    [TestCase("no files of partitions on zookeeper-a-1", Kill, "damage: { zone: a, file: replication-offset-checkpoint, how: torn }")]
    [TestCase("only one such file", Kill, "damage: { node: kafka-a-1, file: leader-epoch-checkpoint, which: all, how: torn }")]
    [TestCase("is off", "power-off: { zone: a }", "damage: { zone: a, how: torn }", "repair: { zone: a }")]
    [TestCase("missing", Kill, "damage: { zone: a }")]
    [TestCase("has a stalled disk", "stall-disk: { zone: a }", "slow-disk: { zone: a }")]
    [TestCase("no earlier step stalled", "stall-disk: { zone: a }", "release-disk: { zone: a }", "release-disk: { zone: a }")]
    public void Steps_ThatCannotWork_AreRefused(string error, params string[] faults) => Assert.That(
        Read(Steps(faults)).Problems.Where(problem => problem.Severity == Severity.Error).Select(problem => problem.Message),
        Has.Some.Contains(error));

    [TestCase(DataFile.Log, FileChoice.Newest, DamageKind.Torn, StartOutcome.Starts)]
    [TestCase(DataFile.MetadataLog, FileChoice.Newest, DamageKind.Empty, StartOutcome.Starts)]
    [TestCase(DataFile.Log, FileChoice.Middle, DamageKind.Torn, StartOutcome.Either)]
    [TestCase(DataFile.Log, FileChoice.Newest, DamageKind.Changed, StartOutcome.Either)]
    [TestCase(DataFile.Snapshot, FileChoice.Newest, DamageKind.Empty, StartOutcome.Either)]
    [TestCase(DataFile.ReplicationOffsetCheckpoint, FileChoice.Newest, DamageKind.Torn, StartOutcome.Either)]
    public void Outcome_LeftOut_DemandsAStartOnlyAfterWhatACrashLeaves(DataFile file, FileChoice which, DamageKind how, StartOutcome outcome) =>
        Assert.That(new FaultOptions.FileDamage(file, which, how).RequiredOutcome, Is.EqualTo(outcome));

    private static IEnumerable<string> Steps(string[] faults) => faults.Select(fault => $"{{ after: 30s, {fault} }}");

    private static ReadResult Read(IEnumerable<string> steps) => ScenarioReader.ReadText(
        $$"""
        question: Are disk faults read?
        topology:
          zones: { a: &zone { zookeeper: 1, kafka: 1 }, b: *zone, c: *zone }
          zookeeper: { version: 3.9.4 }
          kafka: { version: 3.9.2, metadata: zookeeper }
          topics: { orders: { partitions: 3, replication: 3, min.insync.replicas: 2 } }
        load: { rate: 30/s }
        steps: [ {{string.Join(", ", steps)}} ]
        """,
        "disks.yaml");
}
