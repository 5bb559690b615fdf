using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Monitoring;
using KafkaChaos.Observing;
using KafkaChaos.Reports;

namespace KafkaChaos.Runs;

/// <summary>The end of a run, however it came: logs are kept, everything is removed, and what remains is recorded.</summary>
internal sealed class RunEnding(Scenario scenario, IPlatform platform, Recorder recorder, RunFolder folder, Action<string> say)
{
    // All of it is the platform's work; this only keeps a wedged engine from holding a run for ever. Each part has its own time.
    private static TimeSpan Deadline { get; } = TimeSpan.FromMinutes(2);

    public NodeLogs Logs => new(platform.OutputsAsync, scenario.Topology, recorder);

    /// <summary>Writes a page that says that there is no verdict yet. It stays where the machine dies with the run.</summary>
    public Task BeginReportsAsync() => KeepReportsAsync(recorder.Snapshot(), new Judgement(Verdict.Inconclusive, platform.Run, scenario.Name, scenario.Question,
    [
        FindingText.Inconclusive(Completed.Property, "The run has not ended, or its machine went down.") with { Remedy = "If it does not run any more, run the scenario again." },
    ]));

    /// <param name="keep">Whether the cluster shall stay if the run did not pass, or was watched: then there is something to look at.</param>
    /// <param name="monitor">Null where nobody watched.</param>
    public async Task CleanUpAsync(bool keep, RunMonitor? monitor = null)
    {
        recorder.Record(new PhaseBegan(Phase.CleaningUp) { At = recorder.Now });
        // The user's token is spent where the user cancelled, and the clean-up must be done all the same.
        using (var limit = new CancellationTokenSource(Deadline))
        {
            await platform.EndFaultsAsync(limit.Token);
        }

        await KeepLogsAsync();
        if (monitor is not null)
        {
            using var limit = new CancellationTokenSource(Deadline);
            await monitor.EndAsync(folder.Path, limit.Token);
        }

        var kept = keep && (monitor is not null || Judged(Audited()).Verdict != Verdict.Passed);
        if (kept)
        {
            monitor?.Keep();
        }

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
            await VerdictFile.WriteAsync(folder.Verdict, judgement, CancellationToken.None);
            await KeepReportsAsync(history, judgement);
            return judgement with { Folder = folder.Path };
        }
        catch (IOException refused)
        {
            throw new EnvironmentException(
                "The run could not be recorded to its end, so there is no verdict.", folder.Path, refused.Message, "a disk that takes the history and the verdict", "free space there, or choose another folder with --runs", refused);
        }
    }

    // Who reads them can make them again from the rest: a mistake in a page must not cost the verdict.
    private async Task KeepReportsAsync(History history, Judgement judgement)
    {
        try
        {
            await RunReport.KeepAsync(folder.Path, scenario, history, judgement);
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
            say($"the nodes' logs could not be kept in {folder.Logs}: {problem.Message}");
        }
    }

    private Judgement Judged(History history) => new RecordedRun(scenario, history, new Dictionary<string, string>()).Judge();

    // Whether to keep is decided by all but the leftovers, which are not audited yet.
    private History Audited() => recorder.Snapshot().EndedBy(new LeftoverAudit([], Kept: true) { At = recorder.Now });
}
