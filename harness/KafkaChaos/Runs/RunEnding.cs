using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Reports;

namespace KafkaChaos.Runs;

/// <summary>The end of a run, however it came: logs are kept, everything is removed, and what remains is recorded.</summary>
internal sealed class RunEnding(Scenario scenario, IPlatform platform, Recorder recorder, RunFolder folder, Action<string> say)
{
    private bool _wasDiskFull;

    // All of it is the platform's work; this only keeps a wedged engine from holding a run for ever. Each part has its own time.
    private static TimeSpan Deadline { get; } = TimeSpan.FromMinutes(2);

    public RunExtensions Extensions { get; init; } = new([]);

    /// <summary>What a user can do with a cluster that was kept.</summary>
    public IReadOnlyList<NextStep> NextSteps =>
        [.. Extensions.SelectMany(extension => extension.NextSteps), .. platform.NextSteps];

    public NodeLogs Logs => field ??= new(platform.OutputsAsync, scenario.Topology, recorder);

    /// <summary>Writes a page that says that there is no verdict yet. It stays where the machine dies with the run.</summary>
    public Task BeginReportsAsync() => KeepReportsAsync(recorder.Snapshot(), new Judgement(Verdict.Inconclusive, platform.Run, scenario.Name, scenario.Question,
    [
        FindingText.Inconclusive(Completed.Property, "The run has not ended, or its machine went down.") with { Remedy = "If it does not run any more, run the scenario again." },
    ]));

    /// <param name="keep">Whether the cluster shall stay if there is something to look at, as after a failure.</param>
    public async Task CleanUpAsync(bool keep)
    {
        // What they hold outside the cluster ends last, also if the cleanup fails.
        await using var extensions = Extensions;
        recorder.Record(new PhaseBegan(Phase.CleaningUp) { At = recorder.Now });
        await WithinDeadlineAsync(platform.EndFaultsAsync);
        await KeepLogsAsync();
        await extensions.EachAsync(extension => WithinDeadlineAsync(limit => extension.CollectAsync(folder, limit)));

        var isWorthKeeping = extensions.Any(extension => extension.IsWorthKeeping);
        var kept = keep && (isWorthKeeping || Judged(Audited()).Verdict != Verdict.Passed);
        await extensions.EachAsync(extension => WithinDeadlineAsync(limit => extension.CloseAsync(kept, limit)));

        using var rest = new CancellationTokenSource(Deadline);
        var left = await platform.CloseAsync(kept, rest.Token);
        var unhealed = platform.Unhealed.Count > 0 ? platform.Unhealed : null;
        recorder.Record(new LeftoverAudit(left, kept) { At = recorder.Now, Unhealed = unhealed });
    }

    /// <summary>Ends the history, judges it and writes the verdict.</summary>
    /// <exception cref="EnvironmentException">The disk refused the verdict, or something of the history before: a verdict that could not be judged again is none.</exception>
    public async Task<Judgement> JudgeAsync()
    {
        try
        {
            var history = await recorder.CompleteAsync();
            var judgement = Judged(history);
            if (judgement.Verdict == Verdict.Passed && !File.Exists(folder.History))
            {
                throw new FileNotFoundException("Its history was deleted while it ran.");
            }

            await VerdictFile.WriteAsync(folder.Verdict, judgement, CancellationToken.None);
            await KeepReportsAsync(history, judgement);
            return judgement with { Folder = folder.Path };
        }
        catch (IOException refused)
        {
            NoteFullDisk(refused);
            throw new EnvironmentException(
                "The run could not be recorded to its end, so there is no verdict.",
                folder.Path,
                refused.Message,
                "a disk that takes the history and the verdict",
                File.Exists(folder.History) ? "free space there, or choose another folder with --runs" : "give each job its own --runs",
                refused)
            { HadRunBegun = true };
        }
    }

    // The user's token is spent if the user cancelled, and the cleanup must be done all the same.
    private static async Task WithinDeadlineAsync(Func<CancellationToken, Task> part)
    {
        using var limit = new CancellationTokenSource(Deadline);
        await part(limit.Token);
    }

    // Who reads them can make them again from the rest: a mistake in a page must not cost the verdict.
    private async Task KeepReportsAsync(History history, Judgement judgement)
    {
        try
        {
            await FolderReports.KeepAsync(folder.Path, scenario, history, judgement);
        }
        catch (Exception problem)
        {
            say($"the page of the run could not be written: {problem.Message}");
        }
    }

    // A log that cannot be kept must not hide the verdict, nor keep anything from being removed.
    private async Task KeepLogsAsync()
    {
        using var limit = new CancellationTokenSource(Deadline);
        try
        {
            await Logs.KeepAsync(folder.Logs, limit.Token);
            await Logs.RecordSignsAsync(folder.Logs, limit.Token);
        }
        catch (Exception problem) when (problem is IOException or OperationCanceledException or EnvironmentException)
        {
            NoteFullDisk(problem);
            say($"the nodes' logs could not be kept in {folder.Logs}: {problem.Message}");
        }
    }

    // The history can't say it any more, but an empty file needs no space.
    private void NoteFullDisk(Exception problem)
    {
        const int NoSpace = 28, QuotaExceeded = 122;
        if (problem is not IOException { HResult: NoSpace or QuotaExceeded })
        {
            return;
        }

        _wasDiskFull = true;
        try
        {
            File.WriteAllBytes(RunFiles.In(folder.Path).DiskFull, []);
        }
        catch (IOException)
        {
            // Then only the run's own message names the disk.
        }
    }

    private Judgement Judged(History history) =>
        new RecordedRun(scenario, history, new Dictionary<string, string>()) { WasDiskFull = _wasDiskFull }.Judge();

    // Whether to keep is decided by all but the leftovers, which are not audited yet.
    private History Audited() => recorder.Snapshot().EndedBy(new LeftoverAudit([], Kept: true) { At = recorder.Now });
}
