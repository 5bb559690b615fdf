using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Observing;
using KafkaChaos.Reports;

namespace KafkaChaos.Runs;

/// <summary>A run whose program was killed before it could judge what it had recorded.</summary>
internal static class DiedRun
{
    public const string NothingRecorded = "The run ended before it recorded anything.";

    /// <summary>Keeps the nodes' logs, as the run's own ending would have.</summary>
    /// <param name="folder">That of the run. A benchmark's has no scenario, and gets no logs.</param>
    /// <param name="outputs">Finds what the nodes printed.</param>
    /// <param name="secrets">Those of the run.</param>
    /// <param name="token">Ends the copying. What was copied until then stays.</param>
    public static async Task KeepLogsAsync(
        string folder, Func<CancellationToken, Task<IReadOnlyList<INodeOutput>>> outputs, KnownSecrets secrets, CancellationToken token)
    {
        var run = new RunFolder(folder);
        if (!run.HasScenario)
        {
            return;
        }

        var copies = Directory.CreateDirectory($"{run.Logs}.unfinished");
        try
        {
            await new LogFiles(secrets).WriteAsync(await outputs(token), copies.FullName, token);
        }
        finally
        {
            MoveLonger(copies, run.Logs);
        }
    }

    /// <summary>Writes the reports of such a run, as far as it got; does nothing where a run has its verdict.</summary>
    public static async Task ReportAsync(string folder)
    {
        var files = RunFiles.Of(folder);
        if (File.Exists(files.Verdict) || files.Missing(scenario: null) is not null)
        {
            return;
        }

        try
        {
            var run = await RecordedRun.ReadAsync(folder, CancellationToken.None);
            await FolderReports.KeepAsync(folder, run.Scenario, run.History, Judge(run, folder));
        }
        catch (Exception unreadable) when (unreadable is HistoryFormatException or IOException or UnauthorizedAccessException)
        {
            // The page of the run's beginning stays, which says that there is no verdict.
        }
    }

    /// <summary>Judges what it recorded. Of a running cluster, only the journal knows what is left.</summary>
    public static Judgement Judge(RecordedRun run, string folder) => UnhealedRun.In(folder)?.AddTo(run.Judge()) ?? run.Judge();

    /// <summary>The same of a folder, also if the run was killed before its first event.</summary>
    public static async Task<Judgement> JudgeAsync(string folder, CancellationToken token)
    {
        var files = RunFiles.Of(folder);
        if (!Directory.Exists(folder) || !File.Exists(files.Scenario) || new FileInfo(files.History) is { Exists: true, Length: > 0 })
        {
            return Judge(await RecordedRun.ReadAsync(folder, token), folder);
        }

        var finding = FindingText.Inconclusive(Completed.Property, NothingRecorded) with { Remedy = "Run the scenario again." };
        return new(Verdict.Inconclusive, "", new DirectoryInfo(folder).Name, "", [finding]);
    }

    // A run that died in its clean-up may have kept the logs of containers that are gone by now.
    private static void MoveLonger(DirectoryInfo copies, string logs)
    {
        Directory.CreateDirectory(logs);
        foreach (var copy in copies.GetFiles())
        {
            var kept = new FileInfo(Path.Combine(logs, copy.Name));
            if (!kept.Exists || kept.Length < copy.Length)
            {
                copy.MoveTo(kept.FullName, overwrite: true);
            }
        }

        copies.Delete(recursive: true);
    }
}
