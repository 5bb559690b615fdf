using System.CommandLine;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary><c>heal [RUN or FILE]</c>: undoes what a run that died left in a running cluster.</summary>
internal static class HealVerb
{
    public static Command Create()
    {
        var what = new Argument<string?>("run or file")
        {
            Description = "A run, or the scenario file if the run's folder is lost. [default: every run that left something]",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var runs = Home.RunsOption();
        var yes = new Option<bool>("--yes") { Description = "Heal by a scenario file without asking first." };
        var verb = new Verb(
            "heal",
            "Undo what an interrupted run left in a running cluster.",
            "heal",
            "heal my-scenario.yaml")
        {
            what, runs, yes,
        };
        verb.SetAction(async (parsed, token) =>
        {
            var (given, folder) = (parsed.GetValue(what), Path.GetFullPath(parsed.GetValue(runs)!));
            if (File.Exists(given))
            {
                return await HealByFileAsync(ClusterSection.Open(Path.GetFullPath(given)), folder, parsed.GetValue(yes), token);
            }

            var folders = given is null
                ? UnhealedRun.AllIn(folder, Say).Select(run => run.Folder).Concat(BusyIn(folder))
                : [Path.GetFullPath(await new KeptRuns(folder).FindAsync(given, token))];
            return await HealRunsAsync([.. folders.Where(UndoJournal.ExistsIn)], null, token);
        });
        return verb;
    }

    private static IEnumerable<string> BusyIn(string runs) =>
        Directory.Exists(runs) ? Directory.GetDirectories(runs).Where(IsBusy) : [];

    private static bool IsBusy(string folder)
    {
        try
        {
            return UnhealedRun.IsBusy(folder);
        }
        catch (Exception unreadable) when (unreadable is EnvironmentException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static async Task<int> HealByFileAsync(SourceFile file, string runs, bool isAgreed, CancellationToken token)
    {
        var bootstrap = ClusterSection.Read(file).Bootstrap;
        var known = UnhealedRun.AllIn(runs, Say)
            .Where(run => run.Journal.Header.Bootstrap.Split(',').Intersect(bootstrap).Any())
            .ToList();
        if (known.Count > 0)
        {
            return await HealRunsAsync([.. known.Select(run => run.Folder)], file, token);
        }

        var result = await new LostJournal(file, Say) { ShowsCommands = Agreement.AsksPerson(isAgreed) }.HealAsync(
            warning => Agreement.GivenAsync(warning, isAgreed, Console.In, Console.Error, token), token);
        return result is null ? ExitCode.Cancelled : Report(result);
    }

    /// <param name="folders">Of runs that have a journal.</param>
    /// <param name="file">Describes their cluster; null for the file that each was started with.</param>
    /// <param name="token">Ends it.</param>
    private static async Task<int> HealRunsAsync(List<string> folders, SourceFile? file, CancellationToken token)
    {
        if (folders.Count == 0)
        {
            Console.Out.WriteLine("No journal here has anything to heal.");
            Console.Out.WriteLine($"If the run was on another machine: {ToolName.Here} heal FILE");
        }

        var code = ExitCode.Passed;
        foreach (var folder in folders)
        {
            try
            {
                code = Math.Max(code, await HealRunAsync(folder, file, token));
            }
            catch (Exception problem) when (problem is EnvironmentException or ScenarioException)
            {
                // The other runs may have broken other clusters.
                Say(problem.Message);
                code = Math.Max(code, problem is ScenarioException ? ExitCode.BadInput : ExitCode.Environment);
            }
        }

        return code;
    }

    private static async Task<int> HealRunAsync(string folder, SourceFile? file, CancellationToken token)
    {
        using var journal = await Healing.OpenAsync(folder, token);
        var header = journal.Header;
        if (journal.State.IsClosed)
        {
            Console.Out.WriteLine(SafeText.Line($"Run {header.Run} left nothing in the cluster at {header.Bootstrap}."));
            return ExitCode.Passed;
        }

        file ??= File.Exists(header.File) ? ClusterSection.Open(header.File) : throw new EnvironmentException(
            $"The file of run {header.Run} is gone, and only it says how to log in and how to heal nodes.",
            header.File,
            "no such file",
            "the file that the run was started with",
            $"give a copy of it: {ToolName.Here} heal FILE. Or run the commands in {Path.Combine(folder, RunningPlatform.Cures)}");

        // The user's commands may name programs and files relative to where the run was started.
        if (Directory.Exists(header.Directory))
        {
            Environment.CurrentDirectory = header.Directory;
        }

        Say($"healing the cluster at {header.Bootstrap} after run {header.Run}");
        return Report(await new Healing(file, Say).HealLaterAsync(journal, token));
    }

    private static int Report(HealingResult result)
    {
        Console.Out.WriteLine(SafeText.Lines(string.Join('\n', result.Lines)));
        return result.IsHealed ? ExitCode.Passed : ExitCode.Environment;
    }

    private static void Say(string text) => Console.Error.WriteLine(SafeText.Lines(text));
}
