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
                FormatOption.WriteJson(runs.Select(KeptRunJson.Of));
            }
            else
            {
                TerminalRenderer.Write(StandardOutput.Console(), KeptRunsDocument.Of(runs, path));
            }

            return ExitCode.Passed;
        });
        return verb;
    }
}
