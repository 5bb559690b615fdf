using KafkaChaos.Checking;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Runs scenarios, each with a cluster of its own.</summary>
/// <param name="plan">What is run.</param>
/// <param name="run">Does one run. Its number, from 1, tells it from others that go on at the same time.</param>
/// <param name="time">Tells when, how long, and whether a known failure has expired.</param>
internal sealed class Batch(BatchPlan plan, Func<BatchItem, int, CancellationToken, Task<RunResult>> run, TimeProvider time)
{
    private const int MoreKills = 3;

    private readonly DateTimeOffset _started = time.GetUtcNow();
    private readonly IReadOnlyList<(int Round, BatchItem Item)> _order = plan.Order;

    // Of all that follows, which runs at the same time share.
    private readonly Lock _shared = new();
    private readonly List<(string Name, BatchRun Run)> _done = [];
    private int _begun;
    private bool _failed;

    /// <summary>Told before each run: its name, its number from 1, and how many there are. Never told of two things at once, and neither is <see cref="Ended"/>.</summary>
    public Action<string, int, int>? Starting { get; init; }

    /// <summary>Told after each run: its name, its number, what it came to, and the batch so far.</summary>
    public Action<string, int, BatchRun, BatchResult>? Ended { get; init; }

    /// <summary>Given the batch so far after a run and its repeats. The run that takes its place waits for it.</summary>
    public Func<BatchResult, Task>? BeforeNext { get; init; }

    /// <summary>Ends where the user cancels, too: with what ran.</summary>
    public async Task<BatchResult> RunAsync(CancellationToken token)
    {
        await Task.WhenAll(Enumerable.Range(0, plan.AtOnce).Select(_ => TakeTurnsAsync(token)));
        return SoFar(token.IsCancellationRequested);
    }

    /// <summary>The batch so far.</summary>
    public BatchResult Snapshot()
    {
        lock (_shared)
        {
            return SoFar(cancelled: false);
        }
    }

    private async Task TakeTurnsAsync(CancellationToken token)
    {
        while (Next(token) is var number && number > 0)
        {
            if (await RoundAsync(number, token))
            {
                lock (_shared)
                {
                    _failed = true;
                }
            }
            else if (BeforeNext is { } tell && !token.IsCancellationRequested)
            {
                await tell(Snapshot());
            }
        }
    }

    /// <returns>The number of the run whose turn it is; 0 where none is to begin.</returns>
    private int Next(CancellationToken token)
    {
        lock (_shared)
        {
            if (_begun == _order.Count || _failed || token.IsCancellationRequested)
            {
                return 0;
            }

            Starting?.Invoke(_order[_begun].Item.Name, _begun + 1, _order.Count);
            return ++_begun;
        }
    }

    /// <returns>Whether no run is to begin after it.</returns>
    private async Task<bool> RoundAsync(int number, CancellationToken token)
    {
        var (round, item) = _order[number - 1];

        // Only what proved nothing is tried again: a failure that passes the next time is still one.
        for (var repeats = 0; ; repeats++)
        {
            if (await TryAsync(item, round, number, token) is not { } ended)
            {
                return false;
            }

            if (ended.Outcome == BatchOutcome.Failed && item.BeforeUpgrade is { } before)
            {
                var old = await TryAsync(item with { Read = before }, round, number, token);
                ended = KnownFailures.BesideOldRelease(ended, old, item);
            }

            lock (_shared)
            {
                _done.Add((item.Name, ended));
                Ended?.Invoke(item.Name, number, ended, SoFar(cancelled: false));
            }

            if (plan.EndsAfter(ended))
            {
                return true;
            }

            if (ended.Judgement?.Verdict != Checking.Verdict.Inconclusive || repeats >= MoreTriesAfter(ended.Judgement))
            {
                return plan.FailFast && (ended.Outcome == BatchOutcome.Failed || ended.Judgement is null);
            }
        }
    }

    private int MoreTriesAfter(Judgement inconclusive) =>
        LeadFinding.Of(inconclusive)?.ReasonCode == ReasonCodes.LuckyKill ? Math.Max(plan.MoreTries, MoreKills) : plan.MoreTries;

    /// <returns>Null where the user ended it before it had proved a failure.</returns>
    private async Task<BatchRun?> TryAsync(BatchItem item, int round, int number, CancellationToken token)
    {
        var began = time.GetTimestamp();
        try
        {
            var result = item.Obstacle is { } obstacle ? throw obstacle : await run(item, number, token);
            var today = DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
            var (outcome, summary) = KnownFailures.Weigh(result.Judgement, item.Known, today, item.AllowedBugs);

            // A batch keeps every verdict to its end, and must not keep every history with it.
            var ended = new BatchRun(round, outcome, summary, time.GetElapsedTime(began), result.Judgement.WithoutTrial())
            {
                Metrics = await MeasureAsync(result),
                IsRotating = item.IsRotating,
                Fingerprint = item.Fingerprint,
            };
            return outcome != BatchOutcome.Failed && WasCutShort(result) ? null : ended;
        }
        catch (Exception) when (token.IsCancellationRequested)
        {
            return null;
        }
        catch (EnvironmentException problem)
        {
            var ended = NotStarted(new RunSummary(problem.What, Hide($"{problem.Where}: {problem.Seen}"), problem.Remedy));
            return problem.HadRunBegun ? ended with { Outcome = BatchOutcome.Inconclusive } : ended;
        }
        catch (Exception problem)
        {
            // The others are still worth running.
            var failure = $"KafkaChaos {RunEnvironment.ToolVersion} failed: {problem.Message}";
            return NotStarted(new RunSummary(Hide(failure), null, Hide($"Please report it with this:\n{problem}")));
        }

        // Docker's own errors may quote a container's command.
        string Hide(string text) => item.Read.Secrets.Hide(text);

        BatchRun NotStarted(RunSummary summary) =>
            new(round, BatchOutcome.NotStarted, summary, time.GetElapsedTime(began), null) { IsRotating = item.IsRotating };
    }

    private static async Task<RunMetrics?> MeasureAsync(RunResult result) => result.Judgement.Folder is { } folder
        ? RunMetrics.Of(result.Judgement, await RecordedRun.EnvironmentAsync(RunFiles.In(folder).Environment, default))
        : null;

    // A signal that comes while the cluster is removed must not take a finished run out of the suite.
    private static bool WasCutShort(RunResult result) => result.Cancelled
        && !result.Judgement.Findings.Any(finding => finding is { Property: Completed.Property, Verdict: Verdict.Passed });

    // Another job's checkout may delete the folder of runs, and a pass that nobody can check again is none.
    private static BatchRun WithEvidence(BatchRun run)
    {
        if (run is not { Outcome: < BatchOutcome.Inconclusive, Judgement.Folder: { } folder } || File.Exists(RunFiles.In(folder).History))
        {
            return run;
        }

        var summary = new RunSummary("The run's evidence was deleted.", $"{folder} has no history.", "Give each job its own --runs.");
        return new(run.Round, BatchOutcome.Inconclusive, summary, run.Took, null) { IsRotating = run.IsRotating };
    }

    private static BatchRun WithoutRun(BatchItem item, string why)
    {
        var outcome = item.IsRequired ? BatchOutcome.Inconclusive : BatchOutcome.Skipped;
        var remedy = item.IsRequired ? "Nothing ran on this release. Add a scenario that fits it, or leave it out." : null;
        return new(1, outcome, new RunSummary(why, null, remedy), TimeSpan.Zero, null) { IsRotating = item.IsRotating };
    }

    private BatchResult SoFar(bool cancelled)
    {
        // Those of the same time end in any order.
        var runs = _done.OrderBy(one => one.Run.Round).ToLookup(one => one.Name, one => WithEvidence(one.Run));
        return new BatchResult(plan.Name, _started, time.GetUtcNow() - _started, [.. plan.Items.Select(item => new BatchEntry(item.Name, item.Skipped is { } why
            ? [WithoutRun(item, why)]
            : [.. runs[item.Name]]))], cancelled)
        {
            Runs = (_order.Count, _done.DistinctBy(one => (one.Name, one.Run.Round)).Count()),
            Accepted = plan.Accepted,
        };
    }
}
