using System.CommandLine;
using KafkaChaos.Checking;

namespace KafkaChaos.Tool;

/// <summary><c>compare RUN RUN...</c>: stored runs side by side, and what got worse.</summary>
internal static class CompareVerb
{
    public static Command Create()
    {
        var runs = new Argument<string[]>("runs") { Description = $"{StoredRunArgument.Meaning} The first is the baseline. Runs of the same scenario with the same software are repetitions of each other.", Arity = ArgumentArity.OneOrMore };
        var after = new Option<string[]>("--after")
        {
            Description = "Compare these runs with the ones before this option.",
            HelpName = "run folders",
            AllowMultipleArgumentsPerToken = true,
        };
        var folder = Home.RunsOption();
        var format = FormatOption.Create(ComparisonReport.Formats.Keys);
        var gate = new Option<bool>("--fail-on-regression") { Description = "End with exit code 1 if something got worse, and 2 if the runs prove nothing." };
        var verb = new Verb(
            "compare",
            "Show stored runs side by side, and what got worse.",
            "compare runs/before runs/after",
            "compare old-1 old-2 --after new-1 new-2 --fail-on-regression") { runs, after, folder, format, gate };
        verb.Validators.Add(given =>
        {
            if (given.GetValue(runs) is [_] && given.GetValue(after) is null or [])
            {
                given.AddError("compare: give two runs or more");
            }
        });
        verb.SetAction(async (parsed, token) =>
        {
            var (first, later) = (parsed.GetValue(runs)!, parsed.GetValue(after) ?? []);
            var read = await ReadAsync(await new KeptRuns(parsed.GetValue(folder)!).FindAllAsync([.. first, .. later], token), token);
            var comparison = Comparison.Of(later.Length == 0 ? RunGroup.Of(read) : RunGroup.Of([.. read.Take(first.Length)], [.. read.Skip(first.Length)]));
            ComparisonReport.Formats[parsed.GetValue(format)!](StandardOutput.Console(), comparison);
            return parsed.GetValue(gate) ? ExitCode.Of(comparison.Verdict) : ExitCode.Passed;
        });
        return verb;
    }

    // One after the other: a long history takes much memory, and little of it is compared.
    private static async Task<IReadOnlyList<ComparedRun>> ReadAsync(IEnumerable<string> paths, CancellationToken token)
    {
        var runs = new List<ComparedRun>();
        foreach (var path in paths)
        {
            var scenario = Spelling.Unify(await RunFiles.Of(path).ScenarioTextAsync(token));
            runs.Add(ComparedRun.Of(Path.GetFileName(path), await RecordedRun.ReadAsync(path, token), scenario));
        }

        return runs;
    }
}
