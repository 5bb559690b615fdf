using System.Diagnostics;
using System.Globalization;

namespace KafkaChaos.Runs;

/// <summary>What somebody does to a cluster while it is watched: a command, or anything until that is over.</summary>
/// <param name="command">Program and arguments; empty where nobody gave a command.</param>
/// <param name="say">Tells the user a line.</param>
internal sealed class WatchedChange(IReadOnlyList<string> command, Action<string> say)
{
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Whether it can begin: the cluster is under load.</summary>
    public bool HasBegun { get; private set; }

    /// <summary>Why the change may not be complete, in a sentence; null where nothing says so.</summary>
    public string? Failure { get; private set; }

    /// <summary>The user says that it is over. A command is never broken off: only who started the change knows whether it can be.</summary>
    public void End()
    {
        _over.TrySetResult();
        if (command.Count > 0)
        {
            say("KafkaChaos watches until the command ends; press Ctrl-C again to end without a verdict");
        }
    }

    /// <summary>Ends when the change is over.</summary>
    public async Task FollowAsync(RunStage stage, CancellationToken token)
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
            : new ProcessStartInfo("sh", ["-c", "exec \"$@\" 1>&2", "sh", .. command]);
        using var process = Process.Start(start)!;
        if (start.RedirectStandardOutput)
        {
            await process.StandardOutput.BaseStream.CopyToAsync(Console.OpenStandardError(), token);
        }

        await process.WaitForExitAsync(token);
        if (process.ExitCode != 0)
        {
            Failure = string.Create(CultureInfo.InvariantCulture, $"The command {command[0]} ended with exit code {process.ExitCode}.");
            say(Failure);
        }
    }
}
