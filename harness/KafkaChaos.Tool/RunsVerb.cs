using System.CommandLine;
using KafkaChaos.Reports;
using KafkaChaos.Runs;

namespace KafkaChaos.Tool;

/// <summary><c>runs</c>: the stored runs, the latest first.</summary>
internal static class RunsVerb
{
    public static Command Create()
    {
        var folder = Home.RunsOption();
        var verb = new Verb("runs", "List the stored runs with their results, the latest first.", "runs") { folder };
        verb.SetAction(async (parsed, token) =>
        {
            var runs = parsed.GetValue(folder)!;
            KeptRunsConsole.Write(StandardOutput.Console(), await new KeptRuns(runs).AllAsync(token), runs);
            return ExitCode.Passed;
        });
        return verb;
    }
}
