using System.Diagnostics;

namespace KafkaChaos.Clusters;

/// <summary>A second process of this program that takes over if the run's own process dies.</summary>
/// <remarks>It reads from a pipe. If that ends without <see cref="Done"/>, the run died, however it died.</remarks>
internal sealed class WatcherProcess : IAsyncDisposable
{
    public const string Done = "done";

    private WatcherProcess(Process process) => Process = process;

    public Process Process { get; }

    /// <summary>Whether the run did all that can be done, so that the watcher has nothing to do.</summary>
    public bool IsReleased { get; set; }

    /// <param name="command">Program and arguments.</param>
    /// <param name="configure">Changes its folder or environment.</param>
    public static WatcherProcess Start(IReadOnlyList<string> command, Action<ProcessStartInfo>? configure = null)
    {
        // It gets none of this program's own descriptors, because a CI system waits for the last holder of its pipes.
        var start = new ProcessStartInfo(command[0], command.Skip(1))
        {
            // What ends the run, such as its terminal or a signal to its process group, must not end the watcher.
            StartDetached = true,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        configure?.Invoke(start);
        return new(Process.Start(start)!);
    }

    /// <summary>Waits for the watcher to end. Unless it <see cref="IsReleased"/>, it does its work first.</summary>
    public async ValueTask DisposeAsync()
    {
        try
        {
            if (IsReleased)
            {
                await Process.StandardInput.WriteLineAsync(Done);
            }

            Process.StandardInput.Close();
            await Process.WaitForExitAsync();
        }
        catch (IOException)
        {
            // Somebody killed it before the run ended.
        }

        Process.Dispose();
    }
}
