using KafkaChaos.Checking;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Clusters that must lose records or znodes: a run that finds none of it is a failing test.</summary>
/// <remarks>Losses of records by power or with acks=1 have scenarios of their own.</remarks>
public sealed class NegativeControlTests : ClusterTest
{
    private const string UncleanElection = """
        question: A test's own.
        topology:
          zones:
            a: { zookeeper: 1, kafka: 1 }
            b: { kafka: 1 }
          zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
          kafka:
            version: 3.9.2
            metadata: zookeeper
            settings: { zookeeper.session.timeout.ms: 6000, unclean.leader.election.enable: "true" }
          topics: { orders: { partitions: 2, replication: 2, min.insync.replicas: 1 } }
        expect: { producer: { lost: { at-least: 1 } }, may-stop: { topics: [orders] } }
        load: { rate: 30/s, acks: all }
        steps:
          # Beyond its session, so that the leader is the whole in-sync set.
          - { after: 3s, as: cut, isolate: { node: kafka-b-1, from: [peers, zookeeper] } }
          - { after: 15s, as: crash, kill: { node: kafka-a-1 } }
          - { after: 1s, heal: { same-as: cut } }
          - { after: 12s, start: { same-as: crash } }
        """;

    [Test]
    public async Task Broker_StartedLongBeforeZooKeeperWithoutASupervisor_StaysDown()
    {
        var (code, output) = await RunAsync(Scenario("""
            question: A test's own.
            supervisor: none
            topology:
              zones: { a: { zookeeper: 1, kafka: 1 } }
              zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
              kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 4000 } }
              topics: { orders: { partitions: 1, replication: 1, min.insync.replicas: 1 } }
            load: { rate: 10/s, settings: { message.timeout.ms: 10000 } }
            steps:
              - { after: 1s, stop: { node: kafka-a-1 } }
              - { after: 0s, stop: { node: zookeeper-a-1 } }
              - { after: 0s, start: { node: kafka-a-1, wait: nothing } }
              - { after: 15s, start: { node: zookeeper-a-1 } }
            expect: { recovered-within: 15s }
            """));

        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        var recovery = verdict.Findings.Where(finding => finding.Property == "recovery");
        Assert.That(recovery, Has.Some.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Failed), output);
        Assert.That(output, Does.Contain("ZooKeeperClientTimeoutException"));
        Assert.That(code, Is.EqualTo(1), output);
    }

    [Test]
    [OnlyWithAll]
    public async Task AnUncleanElectionLosesWhatItsLeaderDoesNotHave()
    {
        var output = await PassesAsync(Scenario(UncleanElection));

        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        var lost = verdict.Findings.Single(finding => finding.Property == "lost");
        Assert.That(lost.Figures.Single(figure => figure.Name == "lost").Value, Is.Positive, output);
        Assert.That(verdict.Findings, Has.Some.Property(nameof(Finding.Property)).EqualTo("lost-on-disk"), output);
    }

    [Test]
    [OnlyWithAll]
    public async Task AnEnsembleThatDoesNotSyncItsLogLosesZnodesWhenAllOfItLosesPower()
    {
        var text = await File.ReadAllTextAsync(Path.Combine(ToolProcess.Home, "scenarios", "lose-power-of-every-voter-zookeeper-only.yaml"));
        var unsynced = text.Replace("tickTime: 500", "tickTime: 500, forceSync: no", StringComparison.Ordinal)
            .Replace("when: writes-as-predicted, within: 60s", "after: 2s", StringComparison.Ordinal);
        var (code, output) = await RunAsync(Scenario(unsynced));
        var verdict = await VerdictFile.ReadAsync(Path.Combine(RunFolder, "verdict.json"), CancellationToken.None);
        var lost = verdict.Findings.Where(finding => finding.Property == "znode-loss").ToList();
        Assert.That(lost, Is.Not.Empty.And.All.Property(nameof(Finding.Verdict)).EqualTo(Verdict.Failed), output);
        Assert.That(code, Is.EqualTo(1), output);
    }
}
