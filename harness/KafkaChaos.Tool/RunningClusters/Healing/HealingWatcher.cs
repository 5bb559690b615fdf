using System.Text.Json;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Both sides of the <see cref="WatcherProcess"/> that heals a running cluster.</summary>
internal static class HealingWatcher
{
    private const string Ready = "ready";

    /// <summary>Returns once the watcher no longer depends on this process or its terminal.</summary>
    /// <param name="command">Program and arguments that end in a call of <see cref="WaitForRunAsync"/>.</param>
    /// <param name="folder">The run's folder.</param>
    /// <param name="file">The text of the run's file. It may have passwords, so it only goes through the pipe.</param>
    /// <exception cref="EnvironmentException">It did not start.</exception>
    public static async Task<WatcherProcess> StartAsync(IReadOnlyList<string> command, string folder, string file)
    {
        var watcher = WatcherProcess.Start([.. command, folder]);
        var process = watcher.Process;
        if (await process.StandardOutput.ReadLineAsync() == Ready)
        {
            await process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(file));
            return watcher;
        }

        await using (watcher)
        {
            process.StandardInput.Close();
            throw new EnvironmentException(
                "The watcher that heals the cluster if KafkaChaos is killed did not start.",
                UserCommand.Text(command),
                (await process.StandardError.ReadToEndAsync()).Trim(),
                "a second process of this program",
                "check that this machine has memory for it, and run this again")
            { MayPass = true };
        }
    }

    /// <summary>The watcher's side: waits until the run's process is done or gone.</summary>
    /// <returns>The text of the run's file; null if there is nothing to heal.</returns>
    public static async Task<string?> WaitForRunAsync(TextReader input, TextWriter output)
    {
        await output.WriteLineAsync(Ready);
        await output.FlushAsync();
        var file = await input.ReadLineAsync();
        var isDone = await input.ReadLineAsync() == WatcherProcess.Done;
        return file is null || isDone ? null : JsonSerializer.Deserialize<string>(file);
    }
}
