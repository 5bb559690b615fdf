using System.Diagnostics;

namespace KafkaChaos.Clusters;

/// <summary>Starts commands outside the terminal's session, because Ctrl-C there would end the command that heals.</summary>
internal static class OwnSession
{
    /// <summary>The first argument with which the tool does what <c>setsid</c> does.</summary>
    public const string Argument = "own-session";

    // It starts far faster than a second .NET process, and a fault waits for it.
    private const string Setsid = "setsid";

    /// <summary>Program and arguments that end in <see cref="RunAsync"/>, for systems without <c>setsid</c>, such as macOS.</summary>
    public static Func<IReadOnlyList<string>>? Substitute { get; set; }

    /// <summary>Program and arguments that run the command behind them.</summary>
    public static IReadOnlyList<string> Starter => Substitute is null || UserCommand.IsProgram(Setsid) ? [Setsid] : Substitute();

    /// <summary>The life of the substitute. The command has its input and output.</summary>
    /// <returns>The command's exit code.</returns>
    public static async Task<int> RunAsync(string[] command)
    {
        Signals.LeaveSession();
        using var process = Process.Start(command[0], command[1..]);
        await process.WaitForExitAsync();
        return process.ExitCode;
    }
}
