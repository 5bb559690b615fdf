using KafkaChaos.Model;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool.Explore;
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
        var seed = SeedOf(TwoReplicas, withinSite: true, null, idea => idea.Moves is [{ Fault: Fault.PowerOff, Aim.Kind: "site" }, _]);
        var (smallest, output) = await ExploreAsync("lost", TwoReplicas, "--within", "site", "--seed", seed);
        Assert.That(output, Does.Contain("acknowledged records were lost"));
        Assert.That(smallest.Steps.Select(step => step.Fault), Is.EqualTo(new[] { Fault.PowerOff, Fault.PowerOn }), output);
    }

    [Test]
    public async Task AnUncleanElectionIsFoundAndShrunk()
    {
        // The node that fell behind is the first to come back.
        var seed = SeedOf(TwoReplicas, withinSite: false, null, idea =>
            idea.Moves.All(move => move is { Fault: Fault.Kill or Fault.Stop, Aim.Kind: "node" or "zone" })
            && idea.Turns is [_, { Move: 1, After: 12 }, { Move: 0 }, { After: 12 }]);
        var (smallest, output) = await ExploreAsync("lost", TwoReplicas.Replace("settings: { ", "settings: { unclean.leader.election.enable: true, ", StringComparison.Ordinal), "--seed", seed);
        Assert.That(output, Does.Contain("acknowledged records were lost").And.Contain("became the leader of"));
        Assert.That(smallest.Steps, Has.Count.AtMost(3), output);
    }

    [Test]
    public async Task TheUpgradeThatDoesNotWaitIsFoundAndShrunk()
    {
        var seed = SeedOf(ThreeReplicas, withinSite: false, "4.3.1", idea =>
            idea.Moves is [{ Fault: Fault.Upgrade, Aim.Site: null, Aim.IsChosen: false } upgrade, { Fault: Fault.Kill or Fault.PowerOff }]
            && upgrade.How.EndsWith(Move.Hurry, StringComparison.Ordinal)
            && idea.Load.Contains("record:", StringComparison.Ordinal));
        var (smallest, output) = await ExploreAsync("restarts", ThreeReplicas, "--to", "4.3.1", "--seed", seed);
        Assert.That(output, Does.Contain("because too few brokers were there"));
        Assert.That(smallest.Steps.Select(step => (step.Fault, ((FaultOptions.Replacement)step.Options!).WaitForInSync)), Is.EqualTo(new[] { (Fault.Upgrade, false) }), output);
    }

    private static string SeedOf(string text, bool withinSite, string? release, Func<Idea, bool> isWanted)
    {
        var layout = new Layout("planted", null, (YamlMap)YamlDocument.Parse(text, "", new Problems())!);
        return $"{Enumerable.Range(1, 200_000).Select(new IdeaMaker(layout, withinSite, release).Of).First(isWanted).Seed}";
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
        var unwrapped = string.Join(' ', output.Split('\n', StringSplitOptions.TrimEntries));
        return (ScenarioReader.Read(Path.Combine(folder, find!.File)).Required, unwrapped);
    }
}
