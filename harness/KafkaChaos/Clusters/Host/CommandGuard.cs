using System.Diagnostics;
using System.Runtime.InteropServices;

namespace KafkaChaos.Clusters;

/// <summary>The process between KafkaChaos and a command on the host. It lets nothing of that command outlive either.</summary>
/// <remarks>It kills the command when its own input ends. A step's kill and the death of KafkaChaos both look like that.</remarks>
internal static partial class CommandGuard
{
    /// <summary>The first argument of the tool as such a process.</summary>
    public const string Argument = "guard-service";

    /// <summary>A line on its input, after which the command gets the time to shut down.</summary>
    public const string StopOrder = "stop";

    private const int SetChildSubreaper = 36;

    /// <param name="command">Program and arguments.</param>
    /// <returns>The command's exit code.</returns>
    public static async Task<int> RunAsync(IReadOnlyList<string> command)
    {
        // Ctrl-C is for KafkaChaos, which ends the run in order.
        Signals.LeaveSession();

        // Orphans then become children of this process, so they are found even if they have dropped their environment.
        _ = OperatingSystem.IsLinux() && ControlProcess(SetChildSubreaper, 1, 0, 0, 0) == 0;

        var family = new ProcessFamily(Environment.ProcessId, Environment.GetEnvironmentVariable(ProcessFamily.MarkVariable)!);
        var terminated = new TaskCompletionSource();
        using var handler = PosixSignalRegistration.Create(PosixSignal.SIGTERM, signal => signal.Cancel = terminated.TrySetResult());

        // A shell finds the program as the user's would. Its input stays open, because some services end with theirs.
        var start = new ProcessStartInfo("sh", ["-c", "exec \"$@\"", "sh", .. command]) { RedirectStandardInput = true };
        using var process = Process.Start(start)!;
        var order = Task.Run(Console.In.ReadLine);
        if (await Task.WhenAny(process.WaitForExitAsync(), order, terminated.Task) == order && await order == StopOrder)
        {
            await Task.WhenAny(family.StopAsync(), Task.Run(Console.In.ReadLine));
        }

        await family.KillAsync();

        // Only a process of another user is left, as after sudo.
        return process.WaitForExit(TimeSpan.FromSeconds(1)) ? process.ExitCode : 1;
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int ControlProcess(int option, nuint second, nuint third, nuint fourth, nuint fifth);
}
