using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Takes a run once more, alone, if it says nothing of KafkaChaos.</summary>
internal static partial class OnceMore
{
    // A run that a busy machine left in doubt can meet Kafka's hang the next time.
    private const int MostRepeats = 2;

    /// <param name="run">Runs it once.</param>
    /// <param name="expected">The exit code that needs no other run.</param>
    /// <param name="clear">Removes what the first run left to read.</param>
    public static async Task<(int Code, string Output)> IfInDoubtAsync(Func<Task<(int Code, string Output)>> run, int expected = ExitCode.Passed, Action? clear = null)
    {
        var ended = await run();
        for (var more = MostRepeats; more > 0 && ended.Code != expected; more--)
        {
            var objections = await ObjectionsAsync(ended.Output);
            if (!MayRepeat(ended.Code, objections))
            {
                break;
            }

            await ReportAsync(objections, ended.Output);
            clear?.Invoke();
            ended = await Lanes.AloneAsync(run);
        }

        return ended;
    }

    // A crashed check and leftovers are our own bugs, and no known defect explains lost records.
    internal static bool MayRepeat(int exitCode, IReadOnlyList<Finding> objections) =>
        !objections.Any(finding => finding
            is { ReasonCode: ReasonCodes.CheckerError }
            or { Property: "leftovers" }
            or { Property: "lost", Verdict: Verdict.Failed })
        && (exitCode == ExitCode.Inconclusive || objections.Any(finding => finding.ReasonCode == ReasonCodes.KnownDefect));

    private static async Task<List<Finding>> ObjectionsAsync(string output)
    {
        var files = ResultFolder().Matches(output).Select(folder => folder.Value).Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "verdict.json", SearchOption.AllDirectories))
            .Distinct();
        var verdicts = await Task.WhenAll(files.Select(file => VerdictFile.ReadAsync(file, CancellationToken.None)));
        return [.. verdicts.SelectMany(verdict => verdict.Findings).Where(finding => finding.Verdict != Verdict.Passed)];
    }

    // The output is shown now, so that the report of a failed test ends with the run that failed it.
    private static async Task ReportAsync(List<Finding> objections, string output)
    {
        var reasons = objections.Select(finding => finding.ReasonCode ?? finding.Property).Distinct();
        var line = $"repeated: {TestContext.CurrentContext.Test.Name} ({string.Join(", ", reasons)})\n";
        await TestContext.Progress.WriteLineAsync(line + output);

        // The launcher lists these above its sum.
        var results = Directory.CreateDirectory(Path.Combine(ToolProcess.Home, ".kafkachaos", "test-results"));
        await File.WriteAllTextAsync(Path.Combine(results.FullName, $"{Guid.NewGuid():N}.repeat"), line);
    }

    // The folder of a run, or that of a suite.
    [GeneratedRegex(@"/\S*/\d{8}T\d{6}Z-[^\s/]+|/\S+(?=/(suite|spread)\.html)")]
    private static partial Regex ResultFolder();
}
