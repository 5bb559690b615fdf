using System.Security.Cryptography;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using KafkaChaos.Tests;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Where an import says that pods are kept apart, the real scheduler refuses to put two of them together.</summary>
[OnlyWithAll]
public sealed class SchedulerTests
{
    private const int Cases = 250;

    [Seeded(20261231)]
    public async Task Import_RandomRules_KeepsApartOnlyWhatTheSchedulerDoes(int seed)
    {
        var random = new Random(seed);
        var cases = Enumerable.Range(0, Cases).Select(index => new PlacementCase($"case{index}", random)).ToList();
        var machines = await ScheduleAsync(cases);
        var outcomes = (
            from placement in cases
            let topology = TopologyOf(placement)
            from place in new[] { Deciding.Machines, Deciding.Zones }
            let ours = topology.Nodes.Select(node => place == Deciding.Zones ? node.Zone : node.Machine ?? node.Name)
            let real = machines[placement.Name].Select(machine =>
                place == Deciding.Zones ? placement.ZoneOfMachine[machine] : machine)
            let isPromised = !topology.UnknownValues.HasAny(place) && !HasRepeats(ours)
            select (Case: placement, Place: place, IsPromised: isPromised, IsTogether: HasRepeats(real))).ToList();
        var counts = outcomes.CountBy(outcome => new { outcome.Place, outcome.IsPromised, outcome.IsTogether }).ToList();
        await TestContext.Out.WriteLineAsync($"seed {seed}\n{string.Join('\n', counts)}");

        var wrong = outcomes.Where(outcome => outcome is { IsPromised: true, IsTogether: true });
        Assert.That(wrong.Select(outcome => $"{outcome.Place}:\n{outcome.Case.Manifests}"), Is.Empty, $"seed {seed}");
        Assert.That(counts.Where(count => count.Key.IsPromised != count.Key.IsTogether).Select(count => count.Value),
            Has.Exactly(4).GreaterThan(1), "The cases must have both outcomes, for machines and for zones.");
    }

    private static bool HasRepeats(IEnumerable<string> places) =>
        places.CountBy(place => place).Any(same => same.Value > 1);

    private static Topology TopologyOf(PlacementCase placement)
    {
        var files = RepositoryFiles.In(["kafka.yaml"], [new SourceFile("kafka.yaml", placement.Manifests)]);
        var imported = Import.Of(new ClusterSearch(files, _ => null), new ImportAnswers());
        return ScenarioReader.ReadOwnTopology(imported.Text, placement.Name).Topology!;
    }

    // Returns the machines of the pods of Kafka that got one, by case.
    private static async Task<ILookup<string, string>> ScheduleAsync(List<PlacementCase> cases)
    {
        Assert.That(Environment.IsPrivilegedProcess, Is.True, "Only root can start Kubernetes.");
        var path = await KubernetesPrograms.FindAsync();
        var folder = Directory.CreateTempSubdirectory("scheduler-of-a-test-").FullName;
        var objects = string.Join("\n---\n", cases.SelectMany(placement => placement.Objects));
        using var key = RSA.Create(2048);
        await File.WriteAllTextAsync(Path.Combine(folder, "key"), key.ExportRSAPrivateKeyPem());
        await File.WriteAllTextAsync(Path.Combine(folder, "objects.yaml"), objects);
        var script = Path.Combine(ToolProcess.Home, "tests", "KafkaChaos.ClusterTests", "Kubernetes", "schedule");
        var (code, output) = await Command.TryAsync("", folder, "env", $"PATH={path}",
            "timeout", "--signal", "KILL", "4m", "unshare", "--net", "--pid", "--fork", "--kill-child", "sh", script);
        Assert.That(code, Is.Zero, $"The logs are in {folder}.\n{output}");
        Directory.Delete(folder, recursive: true);
        return output.Split('\n').Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .Where(pod => pod is [_, var name, _, "True"] && name.StartsWith("kafka-", StringComparison.Ordinal))
            .ToLookup(pod => pod[0], pod => pod[2]);
    }
}
