using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary><c>explain</c> as a user types it, on a real cluster.</summary>
[OnlyWithAll]
public sealed class ExplainTests : ClusterTest
{
    // The slow link does no harm. The kill leaves one replica, and acks=all needs two.
    private const string ScenarioText = """
        question: Does writing go on without a broker?
        topology:
          zones: { a: { zookeeper: 1, kafka: 1 }, b: { kafka: 1 }, c: { kafka: 1 } }
          zookeeper: { version: 3.9.4, settings: { tickTime: 500 } }
          kafka: { version: 3.9.2, metadata: zookeeper, settings: { zookeeper.session.timeout.ms: 4000 } }
          topics: { orders: { partitions: 3, replication: 2, min.insync.replicas: 2 } }
        load: { rate: 30/s }
        steps:
          - { after: 1s, as: far, slow: { node: kafka-c-1, delay: 5ms } }
          - { after: 2s, as: crash, kill: { node: kafka-b-1 } }
          - { after: 14s, start: { same-as: crash } }
          - { after: 0s, heal: { same-as: far } }
        """;

    [Test]
    public async Task Explain_OneOfTwoFaultsStopsWriting_ProvesWhichAndAFix()
    {
        var file = Path.Combine(Runs, "two-replicas.yaml");
        await File.WriteAllTextAsync(file, ScenarioText);
        await ToolProcess.RunAsync(["run", file, "--runs", Runs]);

        var (code, output) = await ToolProcess.RunAsync(["explain", "--runs", Runs]);

        Assert.That(code, Is.EqualTo(ExitCode.Passed), output);
        Assert.That(output, Does.Contain("The kill (step 2) alone causes the damage.\nWith replication 3, the damage is gone."));
        var fixedFile = Directory.GetFiles(Runs, "fixed.yaml", SearchOption.AllDirectories).Single();
        var (validated, problems) = await ToolProcess.RunAsync(["validate", fixedFile]);
        Assert.That(validated, Is.EqualTo(ExitCode.Passed), problems);
    }
}
