using System.CommandLine;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary><c>guard-cluster</c>: what a run on a running cluster starts for itself (see <see cref="HealingWatcher"/>).</summary>
internal static class GuardClusterVerb
{
    public const string Name = "guard-cluster";

    public static Command Create()
    {
        var run = new Argument<string>("folder");
        var verb = new Command(Name, "Heal a running cluster when the run's program is gone. Started by run and watch.") { run };
        verb.Hidden = true;

        // It ignores the token: the signal that ends the run must not end its watcher.
        verb.SetAction(async (parsed, _) =>
        {
            var file = await HealingWatcher.WaitForRunAsync(Console.In, Console.Out);
            var isHealed = file is null || await HealAsync(new RunFolder(parsed.GetValue(run)!), file);
            return isHealed ? ExitCode.Passed : ExitCode.Environment;
        });
        return verb;
    }

    private static async Task<bool> HealAsync(RunFolder folder, string file)
    {
        var logging = new Lock();
        var isHealed = false;
        try
        {
            using var journal = await Healing.OpenAsync(folder.Path, CancellationToken.None);
            Log("the run's process was gone");
            var healing = new Healing(new SourceFile(journal.Header.File, file), Log);
            var result = await healing.HealAsync(journal, CancellationToken.None);
            result.Lines.ToList().ForEach(Log);
            isHealed = result.IsHealed;
        }
        catch (Exception problem) when (problem is EnvironmentException or ScenarioException)
        {
            Log(problem.Message);
        }

        await DiedRun.ReportAsync(folder.Path);
        return isHealed;

        void Log(string line)
        {
            try
            {
                lock (logging)
                {
                    File.AppendAllText(folder.WatcherLog, $"{DateTimeOffset.UtcNow:O} {line}\n");
                }
            }
            catch (IOException)
            {
                // A full disk must not stop the healing.
            }
        }
    }
}
