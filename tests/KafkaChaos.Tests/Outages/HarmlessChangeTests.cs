using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Reports;
using NUnit.Framework;

namespace KafkaChaos.Tests.Outages;

/// <summary>No verdict of a stored run depends on what can't matter.</summary>
internal sealed class HarmlessChangeTests
{
    /// <returns>Null if the change doesn't apply to this run.</returns>
    private delegate Task<ChangedRun?> Change(RecordedRun run, string history, Random random);

    [Seeded(1)]
    [Slow]
    public Task Verdicts_WithADelayOfOneMillisecond_StayTheSame(int seed) =>
        AssertSameVerdictsAsync(seed, RandomCases.Of(400), (run, _, random) => Task.FromResult(AddDelay(run, random)));

    // The first begins while a quorum write hangs. The second lasts while two controllers exit.
    [TestCase("others/host-exit-beside-a-stall", "zookeeper-b-1", 28, 34)]
    [TestCase("../Defects/controllers-halt", "combined-b-1", 36.5, 51.5)]
    public async Task Verdicts_WithATinyDelayDuringAnOutage_StayTheSame(string name, string node, double from, double to)
    {
        var run = await StoredOutages.ReadAsync(name);

        var delayed = HarmlessChanges.WithDelay(run, node, new(TimeSpan.FromSeconds(from), TimeSpan.FromSeconds(to)));

        Assert.That(VerdictsOf(delayed), Is.EqualTo(VerdictsOf(run)));
    }

    [Seeded(2)]
    public Task Verdicts_WithOneUndoForEachNode_StayTheSame(int seed) =>
        AssertSameVerdictsAsync(seed, RandomCases.Of(160), (run, _, random) => Task.FromResult(SplitUndo(run, random)));

    [Seeded(3)]
    [Slow]
    public Task Verdicts_WithOtherNamesOfNodesAndZones_StayTheSame(int seed) => AssertSameVerdictsAsync(
        seed,
        RandomCases.Of(120),
        async (run, history, random) =>
            new(await HarmlessChanges.RenamedAsync(history, run.Scenario.Topology, random), "other names"));

    private static ChangedRun? AddDelay(RecordedRun run, Random random)
    {
        // The first fault of a scenario does matter, because it decides which checks apply.
        var timeline = run.Judge().Trial!.Timeline;
        if (!run.Scenario.Steps.Any(step => step.Fault.HasNodes()) || timeline is not { Began: { } began, FirstFault: not null })
        {
            return null;
        }

        var (first, second) = (AnyMoment(), AnyMoment());
        var time = new Span(Span.Earlier(first, second), Span.Later(first, second));
        var node = Pick(timeline.Modes.TopologyAt(time.From).Nodes, random).Name;
        return HarmlessChanges.HasNetworkFault(run.History, node, time)
            ? null
            : new(HarmlessChanges.WithDelay(run, node, time), $"a delay on {node} from {time.From} to {time.To}");

        TimeSpan AnyMoment() => began + (random.NextDouble() * (timeline.Recovering - began));
    }

    private static ChangedRun? SplitUndo(RecordedRun run, Random random)
    {
        var undos = run.History.Of<FaultRequested>().Where(undo => undo.Fault.IsUndo() && undo.Nodes.Count > 1).ToList();
        if (undos.Count == 0)
        {
            return null;
        }

        var chosen = Pick(undos, random);
        return new(HarmlessChanges.WithSplitUndo(run, chosen), $"the undo at {chosen.At} split");
    }

    private static async Task AssertSameVerdictsAsync(int seed, int cases, Change change)
    {
        var random = new Random(seed);
        var histories = EveryStoredRunTests.Histories.ToArray();
        random.Shuffle(histories);

        var compared = new List<(string Case, string Before, string After)>();
        foreach (var history in Enumerable.Range(0, cases).Select(index => histories[index % histories.Length]))
        {
            var path = Path.Combine(Repository.Root, "tests", "KafkaChaos.Tests", history);
            var run = await StoredOutages.ReadFileAsync(path);
            if (await change(run, path, random) is { } changed)
            {
                compared.Add(($"{history} with {changed.How}", VerdictsOf(run), VerdictsOf(changed.Run)));
            }
        }

        var differing = compared.Where(result => result.Before != result.After).ToList();
        Assert.That(compared, Is.Not.Empty);
        Assert.That(differing, Is.Empty, $"Seed {seed}, {compared.Count} cases:\n{string.Join('\n', differing)}");
    }

    private static string VerdictsOf(RecordedRun run)
    {
        var objections = run.Judge().Findings
            .Where(finding => finding.Verdict != Verdict.Passed)
            .Select(finding => $" {finding.Property}={finding.Verdict}");
        return BatchOutcomes.Of(run.Judge()) + string.Concat(objections.Distinct());
    }

    private static T Pick<T>(IReadOnlyList<T> choices, Random random) => choices[random.Next(choices.Count)];

    private sealed record ChangedRun(RecordedRun Run, string How);
}
