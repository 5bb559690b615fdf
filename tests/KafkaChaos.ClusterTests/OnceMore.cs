using System.Text.RegularExpressions;
using KafkaChaos.Checking;
using KafkaChaos.Reports;
using KafkaChaos.Runs;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Takes a run once more, alone, if all that is wrong with it is a busy machine or a known defect of Kafka.</summary>
internal static partial class OnceMore
{
    // A run that a busy machine left in doubt can meet Kafka's hang the next time.
    private const int MostRepeats = 2;

    /// <param name="run">Runs it once.</param>
    /// <param name="expected">The exit code that needs no other run.</param>
    /// <param name="clear">Moves away what the first run left to read.</param>
    public static async Task<(int Code, string Output)> IfInDoubtAsync(
        Func<Task<(int Code, string Output)>> run, int expected = ExitCode.Passed, Action? clear = null)
    {
        var ended = await run();
        for (var repeat = 1; repeat <= MostRepeats && ended.Code != expected; repeat++)
        {
            var objections = await ObjectionsAsync(ended.Output);
            if (!MayRepeat(objections))
            {
                break;
            }

            // The launcher lists these lines above its sum.
            var codes = string.Join(", ", objections.Select(finding => finding.ReasonCode).Distinct());
            var test = TestContext.CurrentContext.Test.Name;
            await TestContext.Out.WriteLineAsync($"repeated: {test} ({codes}), try {repeat + 1}\n{ended.Output}");
            clear?.Invoke();
            ended = await Lanes.AloneAsync(run);
        }

        return ended;
    }

    // Any other objection may be our own bug, which a second try would hide.
    internal static bool MayRepeat(IReadOnlyList<Finding> objections) =>
        objections.Count > 0
        && objections.All(finding => finding.ReasonCode == ReasonCodes.HostOverloaded || IsKafkasDefect(finding));

    // A duplicate's known defect is librdkafka's, and users can't repeat their runs for it either.
    // A bug with a name is what its test is about.
    private static bool IsKafkasDefect(Finding finding) =>
        finding is { ReasonCode: ReasonCodes.KnownDefect, Property: not "duplicated", KnownBugs: null };

    private static async Task<List<Finding>> ObjectionsAsync(string output)
    {
        var files = ResultFolder().Matches(output).Select(folder => folder.Value).Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "verdict.json", SearchOption.AllDirectories))
            .Distinct();
        var verdicts = await Task.WhenAll(files.Select(file => VerdictFile.ReadAsync(file, CancellationToken.None)));
        return [.. verdicts.SelectMany(verdict => verdict.Findings).Where(finding => finding.Verdict != Verdict.Passed)];
    }

    // The folder of a run, or that of a batch.
    [GeneratedRegex(@"/\S*/\d{8}T\d{6}Z-[^\s/]+|/\S+(?=/(suite|spread|upgrade|move)\.html)")]
    private static partial Regex ResultFolder();
}
