using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;

namespace KafkaChaos.Tool;

/// <summary>What somebody does to a cluster while it is watched: a command, or anything until that is over.</summary>
/// <param name="command">Program and arguments; empty where nobody gave a command.</param>
/// <param name="say">Tells the user a line.</param>
internal sealed class WatchedChange(IReadOnlyList<string> command, Action<string> say) : IStepSource
{
    // Ctrl-C reaches all processes of the terminal. The command ignores it, and keeps the terminal for its questions.
    private const string Shielded = "trap '' INT; exec \"$@\" 1>&2";

    private const int Terminate = 15;

    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isInterrupted;

    /// <summary>Whether it can begin: the cluster is under load.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Why the change may not be complete, in a sentence; null where nothing says so.</summary>
    public string? Reservation { get; private set; }

    /// <summary>The user says that it is over. A command goes on: it may have stopped a broker just now.</summary>
    public void End()
    {
        _over.TrySetResult();
        if (command.Count > 0)
        {
            say("KafkaChaos watches until the command ends; press Ctrl-C again to stop it, without a verdict");
        }
    }

    /// <summary>The user wants the command stopped, too, when the run is cancelled.</summary>
    public void Interrupt() => _isInterrupted = true;

    /// <summary>Ends when the change is over.</summary>
    public async Task TakeAsync(RunStage stage, CancellationToken token)
    {
        await stage.TriedAsync(token);
        HasBegun = true;
        if (command.Count == 0)
        {
            say("change the cluster now; when you are done, press Ctrl-C for the verdict");
            await _over.Task.WaitAsync(token);
            return;
        }

        say($"running {command[0]}");

        // The standard output is for the verdict.
        var start = OperatingSystem.IsWindows()
            ? new ProcessStartInfo(command[0], command.Skip(1)) { RedirectStandardOutput = true }
            : new ProcessStartInfo("sh", ["-c", Shielded, "sh", .. command]);
        using var process = Process.Start(start)!;
        if (start.RedirectStandardOutput)
        {
            await process.StandardOutput.BaseStream.CopyToAsync(Console.OpenStandardError(), token);
        }

        try
        {
            await process.WaitForExitAsync(token);
        }
        catch (OperationCanceledException) when (!process.HasExited)
        {
            var isStopped = _isInterrupted && !OperatingSystem.IsWindows() && SendSignal(process.Id, Terminate) == 0;
            say(isStopped
                ? $"{command[0]} was told to stop; check whether it left a broker down"
                : $"{command[0]} may still run, as process {process.Id}");
            throw;
        }

        if (process.ExitCode != 0)
        {
            // A program may listen for Ctrl-C although it was started to ignore it.
            var when = _over.Task.IsCompleted ? " after Ctrl-C, which may have interrupted it" : "";
            Reservation = string.Create(
                CultureInfo.InvariantCulture, $"The command {command[0]} ended with exit code {process.ExitCode}{when}.");
            say(Reservation);
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int SendSignal(int process, int signal);
}
