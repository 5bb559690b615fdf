using System.CommandLine;
using KafkaChaos.Checking;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary><c>show [run]</c>: prints a result again.</summary>
internal static class ShowVerb
{
    public static Command Create()
    {
        var run = new StoredRunArgument();
        var result = new ResultOptions();
        var verb = new Verb(
            "show",
            "Print the result of a stored run again.",
            "show",
            "show lose-the-controller --verbose",
            "show --format json");
        run.AddTo(verb);
        result.AddTo(verb);
        verb.SetAction(async (parsed, token) =>
        {
            var path = await run.FindAsync(parsed, token);
            var stored = RunFiles.Of(path).Verdict;
            if (Directory.Exists(path) && await new KeptRuns(path).ReadAsync(path, token) is { GoesOn: true })
            {
                throw Refusal.Of("run", "this run goes on, so it has no result yet; try again when it has ended", path);
            }

            // A run that died has none, and what it recorded still says something.
            var judgement = File.Exists(stored)
                ? await VerdictFile.ReadAsync(stored, token)
                : await DiedRun.JudgeAsync(path, token);
            var code = ExitCode.Of(judgement);
            result.Write(parsed, judgement, path, code);
            if (HealingNote(path, wasLeftUnhealed: !File.Exists(stored) || judgement.NodeDown is not null) is { } note)
            {
                await Console.Error.WriteLineAsync(SafeText.Lines(note), CancellationToken.None);
            }

            return code;
        });
        return verb;
    }

    // A result says how the run left a running cluster. Its journal says what happened since.
    private static string? HealingNote(string folder, bool wasLeftUnhealed)
    {
        if (!UndoJournal.ExistsIn(folder))
        {
            return null;
        }

        if (UnhealedRun.In(folder) is { } run)
        {
            var commands = Path.Combine(run.Folder, RunningPlatform.Cures);
            var byHand = run.Journal.Broken.IsEmpty ? "" : $"\n{commands} has the commands for each node.";
            return $"The cluster is not cleaned up. To heal it: {run.Command}{byHand}";
        }

        return UnhealedRun.IsBusy(folder) ? "The run goes on, or its watcher is healing the cluster."
            : wasLeftUnhealed ? "The cluster was healed after the run."
            : null;
    }
}
