using System.Diagnostics;
using System.Runtime.InteropServices;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Histories;

namespace KafkaChaos.Tool.Explore;

/// <summary>Runs each scenario in a process of its own: one that crashes is a find, and a night of them needs no more memory than one.</summary>
/// <param name="run">Program and arguments that run the scenario file behind them.</param>
/// <param name="folder">Gets the run folders.</param>
internal sealed class ScenarioProcess(IReadOnlyList<string> run, string folder)
{
    private const int MostSaid = 300;

    /// <summary>Gets the run's latest line of progress now and then, which tells what it waits for.</summary>
    public Action<string> Progress { get; init; } = _ => { };

    /// <summary>The time between two such lines.</summary>
    public TimeSpan ProgressInterval { get; init; } = TimeSpan.FromSeconds(20);

    /// <param name="scenario">Its file.</param>
    /// <param name="token">Ctrl-C has reached the run by itself; it is waited for all the same.</param>
    public async Task<Attempt> RunAsync(string scenario, CancellationToken token)
    {
        var (began, before) = (Stopwatch.GetTimestamp(), Folders(scenario));
        using var process = Process.Start(new ProcessStartInfo(run[0], [.. run.Skip(1), scenario, "--quiet", "--runs", folder]) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true })!;
        process.StandardInput.Close();
        await using var cancelled = token.Register(() => process.Signal(PosixSignal.SIGTERM));
        var verdict = process.StandardOutput.ReadToEndAsync(CancellationToken.None);
        var last = await FollowAsync(process.StandardError);
        await Task.WhenAll(verdict, process.WaitForExitAsync(CancellationToken.None));
        var made = Folders(scenario).Except(before).SingleOrDefault();
        var took = Stopwatch.GetElapsedTime(began);
        var isJudged = made is not null && File.Exists(RunFiles.In(made).Verdict);
        try
        {
            return Attempt.Of(process.ExitCode, took, last, made, isJudged ? await RecordedRun.ReadAsync(made!, CancellationToken.None) : null);
        }
        catch (HistoryFormatException wrong)
        {
            return new(process.ExitCode, took, wrong.Message, made, new(Find.Error, $"KafkaChaos can't read what it recorded: {wrong.Message}"));
        }
    }

    /// <returns>The end of what the run printed.</returns>
    private async Task<string> FollowAsync(StreamReader lines)
    {
        var (end, toldAt) = ("", Stopwatch.GetTimestamp());
        while (await lines.ReadLineAsync() is { } line)
        {
            end = $"{end}\n{line}";
            end = end.Length > MostSaid ? end[^MostSaid..] : end;
            if (Stopwatch.GetElapsedTime(toldAt) >= ProgressInterval)
            {
                Progress(line);
                toldAt = Stopwatch.GetTimestamp();
            }
        }

        return end.Trim();
    }

    private string[] Folders(string scenario) => Directory.Exists(folder) ? Directory.GetDirectories(folder, $"*-{Path.GetFileNameWithoutExtension(scenario)}") : [];
}
