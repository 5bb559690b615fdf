using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Extensions.Monitoring;
using KafkaChaos.Histories;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using KafkaChaos.Scenarios;
using KafkaChaos.Tool;

namespace KafkaChaos.Benchmarks;

/// <summary>Which metrics and alerts tell of a fault, and how late: runs built-in scenarios in both metadata modes, and writes docs/signals.md.</summary>
internal static class SignalsBenchmark
{
    private static readonly (string Scenario, string Fault)[] Faults =
    [
        ("lose-the-controller", "The controller dies"),
        ("lose-two-of-three-brokers", "Two of three brokers die"),
        ("lose-both-replicas-in-one-zone", "All replicas of a partition die"),
        ("lose-the-majority-of-the-voters", "The quorum is lost"),
        ("freeze-the-controllers-zone", "A zone hangs"),
        ("fill-the-disk-of-a-leader", "A disk is full"),
        ("slow-down-the-link-between-sites", "The network is slow"),
        ("lose-what-only-the-leader-has", "A leader dies with records that no other broker has"),
    ];

    /// <summary>Where the runs are kept, so that one that was broken off need not begin anew.</summary>
    public static string DefaultRuns => Path.Combine(Home.DefaultRuns, "signals");

    /// <param name="runs">Runs that are there and passed are used.</param>
    /// <param name="token">Ends it.</param>
    public static async Task<int> RunAsync(string runs, CancellationToken token)
    {
        var measured = new List<SignalRun>();
        foreach (var (scenario, fault) in Faults)
        {
            var file = BuiltIns.Find(scenario);
            foreach (var read in ScenarioReader.ReadModes(await File.ReadAllTextAsync(file, token), file))
            {
                measured.Add(SignalRun.Of(fault, await KeptAsync(runs, read.Required.Name, token) ?? await MeasureAsync(read, runs, token)));
            }
        }

        var page = Path.Combine(Home.Files, "docs", "signals.md");
        WholeFile.Write(page, SignalsPage.Of(measured, [.. AlertRules.Own.Groups.SelectMany(group => group.Rules)]));
        Console.Out.WriteLine($"{page} shows {measured.Count} runs of {Path.GetFullPath(runs)}. To measure them again, remove that folder.");
        return ExitCode.Passed;
    }

    private static async Task<RecordedRun?> KeptAsync(string runs, string scenario, CancellationToken token)
    {
        foreach (var kept in (await new KeptRuns(runs).AllAsync(token)).Where(kept => kept.Verdict == Verdict.Passed && kept.Name.EndsWith($"-{scenario}", StringComparison.Ordinal)))
        {
            var run = await RecordedRun.ReadAsync(kept.Path, token);
            if (run.Scenario.Name == scenario && IsWatched(run))
            {
                return run;
            }
        }

        return null;
    }

    private static async Task<RecordedRun> MeasureAsync(ReadResult read, string runs, CancellationToken token)
    {
        var options = Home.Options(runs, keep: false, agent: true);
        using var view = ProgressView.Create();
        var monitored = options.Extensions with { Monitoring = new(AlertRules.Own, options.Extensions.Exporter) };
        var result = await Run.ExecuteAsync(read, options with { Extensions = monitored }, view, token);
        var run = await RecordedRun.ReadAsync(result.Folder.Path, token);
        return result.Judgement.Verdict == Verdict.Passed && IsWatched(run) ? run
            : throw new EnvironmentException("A run that was to be measured did not pass.", result.Folder.Path, $"{result.Judgement.Verdict}", "a run that passed and was watched", "repeat the command: it goes on with this run");
    }

    private static bool IsWatched(RecordedRun run) => run.History.Of<AlertsEvaluated>().Any();
}
