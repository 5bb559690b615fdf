using KafkaChaos.Checking;
using KafkaChaos.Histories;
using KafkaChaos.Workloads;

namespace KafkaChaos.Tool;

/// <summary>What the runs of a rehearsal measured. Only some of them may have been asked for.</summary>
/// <param name="runs">Those that have a history, by name.</param>
internal sealed class RehearsedRuns(IReadOnlyDictionary<string, RecordedRun> runs)
{
    /// <summary>Each run in a line, in their order.</summary>
    public List<UpgradeRun> Told { get; private init; } = [];

    public static async Task<RehearsedRuns> ReadAsync(BatchResult result, CancellationToken token)
    {
        var runs = new Dictionary<string, RecordedRun>();
        foreach (var entry in result.Entries)
        {
            if (entry.Decisive?.Judgement?.Folder is { } folder)
            {
                runs[entry.Name] = await RecordedRun.ReadAsync(folder, token);
            }
        }

        var told = result.Entries.Select(entry => new UpgradeRun(entry.Name, entry.Outcome, LostIn(entry), entry.Report));
        return new(runs) { Told = [.. told] };
    }

    /// <summary>An outage is no safe way, even if the planner expected it.</summary>
    public static bool IsUnsafe(BatchOutcome outcome) =>
        outcome is BatchOutcome.Failed or BatchOutcome.Known or BatchOutcome.Damaged;

    /// <summary>What some steps of a run took; null if it did not come so far.</summary>
    /// <param name="name">Of the run.</param>
    /// <param name="firstStep">Its index.</param>
    /// <param name="lastStep">Its index.</param>
    public StageTimes? TimesOf(string name, int firstStep, int lastStep)
    {
        if (runs.GetValueOrDefault(name) is not { } run
            || run.History.Of<FaultRequested>().FirstOrDefault(request => request.Step == firstStep)?.At is not { } began)
        {
            return null;
        }

        // A stage is only over when the wait after its last step is, so the run must have gone on or been completed.
        var next = run.History.Of<FaultRequested>().FirstOrDefault(request => request.Step > lastStep)?.At;
        if ((next is null && run.History.Of<RunEnded>().FirstOrDefault()?.How != RunEnd.Completed)
            || run.History.Of<StartRefused>().Any(refused => refused.Step <= lastStep)
            || run.History.Of<FaultApplied>().LastOrDefault(applied => applied.Step == lastStep)?.At is not { } to)
        {
            return StageTimes.Aborted;
        }

        // A pause belongs to the stage in which it began. It is counted from the last acknowledgment, a little earlier.
        var lead = (2 * run.Scenario.Load?.IntervalOn(run.Scenario.Topology)) ?? TimeSpan.FromSeconds(2.0 / IQuorumProbe.Rate);
        var pauses = from pause in PausesOf(run)
                     let since = pause.After + lead
                     where since >= began && !(since >= next)
                     select pause.Length;
        var work = run.History.Of<WorkDone>().Where(round => round.Began > began && round.At < to)
            .Aggregate(TimeSpan.Zero, (sum, round) => sum + (round.At - round.Began));
        return new StageTimes(to - began - work, pauses.DefaultIfEmpty().Max());
    }

    // An ensemble without brokers has no producers. There, the writes are those of the session that may use any server.
    private static IEnumerable<WriteGap> PausesOf(RecordedRun run)
    {
        var trial = run.Judge().Trial!;
        return run.Scenario.Load is null
            ? trial.QuorumSeries.Through(session: null).Gaps
            : trial.Writers.SelectMany(writer => writer.Gaps);
    }

    private static long? LostIn(BatchEntry entry) => (entry.Runs is [.., { Judgement: { } judgement }] ? judgement.Findings : [])
        .Where(finding => finding.Property == Checking.Lost.Property)
        .SelectMany(finding => finding.Figures)
        .Where(figure => figure.Id == FigureIds.LostRecords)
        .Select(figure => (long?)figure.Value)
        .FirstOrDefault();
}
