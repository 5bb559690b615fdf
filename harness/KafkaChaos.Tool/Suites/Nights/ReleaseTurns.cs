using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Lets the tests of a release take turns, as long as they passed on the same software.</summary>
/// <param name="nights">The earlier ones of the suite, the oldest first.</param>
/// <param name="imagesOf">Gets a scenario's images, and tells what is in each.</param>
/// <param name="today">In UTC.</param>
internal sealed class ReleaseTurns(
    IReadOnlyList<Night> nights, Func<Scenario, Task<IReadOnlyList<string>>> imagesOf, DateOnly today)
{
    private readonly Dictionary<string, ScenarioNights> _earlier = ScenarioNights.In(nights).ToDictionary(row => row.Name);

    /// <summary>Only those with a built-in name do. A team may have its reasons to run one of its own every night.</summary>
    public static bool TakesTurns(BatchItem item) =>
        item is { Skipped: null, Read.Scenario.TestsRelease: true } && ReleaseVariant.Names.Contains(ScenarioOf(item));

    /// <returns>The plan with the fingerprints of these tests, and with those skipped that need not run tonight.</returns>
    public async Task<BatchPlan> ApplyAsync(BatchPlan plan)
    {
        // The nights alone decide whose turn it is, so that all shards agree.
        var turn = plan.TakingTurns.Where(item => LastSuccessOf(item) is not null).MinBy(LastSuccessOf);
        var items = new List<BatchItem>();
        foreach (var item in plan.Items)
        {
            if (item.Skipped is not null || !plan.TakingTurns.Any(other => other.Name == item.Name))
            {
                items.Add(item);
                continue;
            }

            var known = item with { Fingerprint = await FingerprintAsync(item) };
            var hasTurn = turn is not null && ScenarioOf(turn) == ScenarioOf(item);
            items.Add(hasTurn ? known : SkipIfUnchanged(known));
        }

        return plan with { Items = items };
    }

    private static string ScenarioOf(BatchItem item) => LayoutVariant.NameOf(item.Read);

    private BatchItem SkipIfUnchanged(BatchItem item)
    {
        if (item.Fingerprint is null || LastSuccessOf(item) is not { } night)
        {
            return item;
        }

        var run = _earlier[item.Name].Runs[night]!;
        var result = $"It last ran on {NightNews.DayOf(nights[night])}, and {BatchOutcomes.Told(run.Outcome, 1)}.";
        return run.Fingerprint == item.Fingerprint
            ? item with { Skipped = $"{result} It waits for its turn, or for another release or image.", IsRotating = true }
            : item;
    }

    /// <returns>The index of the last night in which it was due, if it passed or its failure was accepted.</returns>
    private int? LastSuccessOf(BatchItem item) =>
        _earlier.GetValueOrDefault(item.Name) is { LastDue: { } night } row
        && row.Runs[night]!.Outcome is BatchOutcome.Passed or BatchOutcome.Damaged or BatchOutcome.Known
            ? night
            : null;

    /// <returns>Null if an image can't be had. The scenario then runs, and says why.</returns>
    private async Task<string?> FingerprintAsync(BatchItem item)
    {
        IReadOnlyList<string> images;
        try
        {
            images = await imagesOf(item.Read.Required);
        }
        catch (EnvironmentException)
        {
            return null;
        }

        // A failure that is no longer accepted must show at once.
        var accepted = item.Known.Where(known => today <= known.Until).SelectMany(known => known.Checks)
            .Concat(item.AllowedBugs.Select(bug => bug.Id));
        return SuiteFingerprint.Of([.. item.HiddenTexts, .. images, .. accepted]);
    }
}
