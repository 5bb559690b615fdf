namespace KafkaChaos.Tool;

/// <summary>What the rehearsal of a move runs, and what its runs showed.</summary>
/// <param name="Runbook">What it follows.</param>
/// <param name="Items">The whole way with the loss of the sites, the way with losses, and perhaps that with rollbacks.</param>
/// <param name="Alone">The rows of the first.</param>
/// <param name="WithLoss">Those of the second.</param>
internal sealed record MoveRehearsal(
    Runbook Runbook, IReadOnlyList<BatchItem> Items, IReadOnlyList<MoveRow> Alone, IReadOnlyList<MoveRow> WithLoss) : IRehearsal
{
    public const string WithRollbacks = "with-each-stage-rolled-back";

    public string Name => MoveBatch.Name;

    private bool TriesRollbacks => Items.Any(item => item.Name == WithRollbacks);

    public async Task<UpgradeTable> ReadAsync(BatchResult result, CancellationToken token)
    {
        var runs = await RehearsedRuns.ReadAsync(result, token);
        var rows = Alone.Select((row, index) =>
        {
            var lossy = WithLoss.ElementAtOrDefault(index);
            var withLoss = lossy?.LostZone is null ? null : runs.TimesOf(Items[1].Name, lossy.First, lossy.Last);
            var alone = runs.TimesOf(Items[0].Name, row.First, row.Last);
            var back = Runbook.Stages.ElementAtOrDefault(index)?.RollbackStep is null ? null : "As in the runbook.";
            return new UpgradeRow(row.Title, back, alone, withLoss)
            {
                LostZone = lossy?.LostZone,
                BackOutcome = runs.Told.Find(run => run.Name == WithRollbacks)?.Outcome,
            };
        });
        return new UpgradeTable(HeadlineOf(runs.Told), [.. rows], runs.Told)
        {
            IsUnsafe = IsUnsafe(runs.Told),
            IsIncomplete = !IsUnsafe(runs.Told) && Unpassed(runs.Told).Count > 0,
            Columns = TriesRollbacks ? [RehearsalColumn.LostZone, RehearsalColumn.Rollback] : [RehearsalColumn.LostZone],
            NotChecked = Items[0].Read.Required.NotChecked,
        };
    }

    private static bool IsUnsafe(IReadOnlyList<UpgradeRun> runs) => runs.Any(run => RehearsedRuns.IsUnsafe(run.Outcome));

    private List<(string Name, BatchOutcome Outcome)> Unpassed(IReadOnlyList<UpgradeRun> runs)
    {
        var due = WithLoss.Any(row => row.LostZone is not null) ? Items : Items.Where((_, index) => index != 1);
        var ended = runs.ToDictionary(run => run.Name, run => run.Outcome);
        var outcomes = due.Select(item => (item.Name, Outcome: ended.GetValueOrDefault(item.Name, BatchOutcome.NotRun)));
        return [.. outcomes.Where(run => run.Outcome != BatchOutcome.Passed)];
    }

    private string HeadlineOf(IReadOnlyList<UpgradeRun> runs)
    {
        var way = $"from {Runbook.From} to {Runbook.To}";
        var outcomes = Unpassed(runs);
        var told = Names.And(outcomes.Select(run => $"{run.Name} {BatchOutcomes.Told(run.Outcome, 1)}"));

        if (IsUnsafe(runs))
        {
            return $"The move {way} is not safe: {told}.";
        }

        return outcomes.Count > 0
            ? $"This doesn't tell whether the cluster can move {way}: {told}."
            : string.Join(' ', [$"The cluster can move {way} while it is written.", Losses(), .. Sites(), Rollbacks()]);
    }

    private string Rollbacks() =>
        TriesRollbacks ? "Each rollback of the runbook worked." : "The rollbacks were not tried; --rollbacks does that.";

    private string Losses()
    {
        var tried = WithLoss.Count(row => row.LostZone is not null);
        return tried == WithLoss.Count
            ? "It lost a zone in each stage, one that the runbook says it can lose."
            : $"It lost a zone in {tried} of {WithLoss.Count} stages. The others can lose none.";
    }

    private IEnumerable<string> Sites()
    {
        var sites = Runbook.Sites.ToLookup(site => site.IsExpendable, site => site.Name);
        if (sites[true].Any())
        {
            var lost = sites[false].Any() ? $"site {Names.And(sites[true])}" : "each site";
            yield return $"Afterward it kept writing through a power loss of {lost}.";
        }

        if (sites[false].Any())
        {
            yield return $"It still can't lose site {Names.Or(sites[false])}, as plan shows.";
        }
    }
}
