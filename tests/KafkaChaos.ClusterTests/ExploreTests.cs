using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Weaknesses that random scenarios have to find.</summary>
[OnlyWithAll]
public sealed class ExploreTests : ClusterTest
{
    private const string Kafka = "kafka: { version: 3.9.2, metadata: kraft, settings: { broker.session.timeout.ms: 6000, broker.heartbeat.interval.ms: 1000 } }";

    // Two replicas of some partitions are in the east, and one that is in sync is enough to write.
    private const string TwoReplicas = $$"""
        domains: { east: [a, b], west: [c] }
        zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
        {{Kafka}}
        topics: { orders: { partitions: 6, replication: 2, min.insync.replicas: 1 } }
        """;

    // Over such distances, a replica needs longer to catch up than its broker to restart.
    private const string ThreeReplicas = $$"""
        domains: { east: [a], middle: [b], west: [c] }
        distance: { east-middle: 60ms, middle-west: 60ms, east-west: 60ms }
        zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
        {{Kafka}}
        topics: { orders: { partitions: 6, replication: 3, min.insync.replicas: 2 } }
        """;

    // The seeds begin with what is to be found, among other things: with any others, it takes longer.
    [Test]
    public async Task TheLossOfASiteIsFoundAndShrunk()
    {
        var (smallest, output) = await ExploreAsync("lost", TwoReplicas, "--within", "site", "--seed", "179");
        Assert.That(output, Does.Contain("acknowledged records were lost"));
        Assert.That(smallest.Steps.Select(step => step.Fault), Is.EqualTo(new[] { Fault.PowerOff, Fault.PowerOn }), output);
    }

    [Test]
    public async Task AnUncleanElectionIsFoundAndShrunk()
    {
        var (smallest, output) = await ExploreAsync("lost", TwoReplicas.Replace("settings: { ", "settings: { unclean.leader.election.enable: true, ", StringComparison.Ordinal), "--seed", "23578");
        Assert.That(output, Does.Contain("acknowledged records were lost").And.Contain("became the leader of"));
        Assert.That(smallest.Steps, Has.Count.AtMost(3), output);
    }

    [Test]
    public async Task TheUpgradeThatDoesNotWaitIsFoundAndShrunk()
    {
        var (smallest, output) = await ExploreAsync("restarts", ThreeReplicas, "--to", "4.3.1", "--seed", "1340");
        Assert.That(output, Does.Contain("because too few brokers were there"));
        Assert.That(smallest.Steps.Select(step => (step.Fault, ((FaultOptions.Replacement)step.Options!).WaitForInSync)), Is.EqualTo(new[] { (Fault.Upgrade, false) }), output);
    }

    // The same faults may show something else first, such as a duplicate of the client.
    private async Task<(Scenario Smallest, string Output)> ExploreAsync(string kind, string text, params string[] options)
    {
        var layout = Path.Combine(Runs, "planted.yaml");
        await File.WriteAllTextAsync(layout, text);
        var (code, output) = await ToolProcess.RunAsync(["explore", layout, "--for", "30m", "--fail-fast", "--runs", Runs, .. options]);
        Assert.That(code, Is.EqualTo(ExitCode.Failed), output);
        var folder = Path.Combine(Runs, "explore-planted");
        var find = ExplorationLog.Open(folder).Seeds.Select(seed => seed.Find).FirstOrDefault(find => find?.Kind == kind);
        Assert.That(find, Is.Not.Null, output);
        return (ScenarioReader.Read(Path.Combine(folder, find!.File)).Required, output);
    }
}
