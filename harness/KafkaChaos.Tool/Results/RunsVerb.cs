using System.CommandLine;

namespace KafkaChaos.Tool;

/// <summary><c>runs</c>: the stored runs, the latest first.</summary>
internal static class RunsVerb
{
    public static Command Create()
    {
        var (folder, format) = (Home.RunsOption(), FormatOption.ForListings());
        var verb = new Verb("runs", "List the stored runs with their results, the latest first.", "runs") { folder, format };
        verb.SetAction(async (parsed, token) =>
        {
            var path = parsed.GetValue(folder)!;
            var runs = await new KeptRuns(path).AllAsync(token);
            if (parsed.GetValue(format) == FormatOption.Json)
            {
                FormatOption.WriteJson(runs.Select(JsonOf));
            }
            else
            {
                KeptRunsConsole.Write(StandardOutput.Console(), runs, path);
            }

            return ExitCode.Passed;
        });
        return verb;
    }

    // These keys are a promise, so they are all written out.
    private static object JsonOf(KeptRun run) => new
    {
        run.Name,
        Folder = run.Path,
        run.Id,
        run.Started,
        run.Verdict,
        ExpectedDamage = run.HasExpectedDamage,
        Running = run.GoesOn,
        run.Sentence,
    };
}
