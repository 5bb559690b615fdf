using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using KafkaChaos.Runs;

namespace KafkaChaos.Tool;

/// <summary>Runs the command of <c>up</c>, so that neither it nor its children outlive this program.</summary>
/// <remarks>A second process of this program leads their process group, and ends it if the first is killed.</remarks>
internal static class UpCommand
{
    /// <summary>The first argument of that second process.</summary>
    public const string GuardName = "guard-command";

    // Shells have this exit code for a command that can't be executed.
    private const int NotExecutable = 126;

    private static readonly (PosixSignal Signal, int Number)[] Forwarded =
    [
        (PosixSignal.SIGINT, ProcessGroup.Interrupt),
        (PosixSignal.SIGTERM, ProcessGroup.Terminate),
        (PosixSignal.SIGHUP, ProcessGroup.HangUp),
        (PosixSignal.SIGQUIT, ProcessGroup.Quit),
    ];

    /// <summary>Runs it with this program's input and output, and passes on the signals that this program gets.</summary>
    /// <param name="command">Program and arguments.</param>
    /// <param name="variables">Added to its environment.</param>
    /// <param name="stop">Ends it, by SIGTERM and then SIGKILL.</param>
    /// <returns>Its exit code.</returns>
    public static async Task<int> RunAsync(
        IReadOnlyList<string> command, IReadOnlyDictionary<string, string> variables, CancellationToken stop)
    {
        var owner = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        IReadOnlyList<string> words = OperatingSystem.IsWindows() ? command : [.. Home.CommandGuard, owner, .. command];
        var start = new ProcessStartInfo(words[0], words.Skip(1));
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        using var process = Process.Start(start)!;
        if (OperatingSystem.IsWindows())
        {
            await using var killing = stop.Register(() => process.Kill(entireProcessTree: true));
            await process.WaitForExitAsync(CancellationToken.None);
            return process.ExitCode;
        }

        var group = new ProcessGroup(process.Id);
        var forwards = OnSignals(group.SendWhileLed);
        await process.WaitForExitAsync(stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        forwards.ForEach(forward => forward.Dispose());
        await group.EndAsync();

        // The guard may not have had its group yet.
        process.Kill();
        await process.WaitForExitAsync(CancellationToken.None);
        await group.EndAsync();
        return process.ExitCode;
    }

    /// <summary>The life of the second process.</summary>
    /// <param name="owner">The process id of the first.</param>
    /// <param name="command">Program and arguments.</param>
    /// <returns>The command's exit code.</returns>
    public static async Task<int> GuardAsync(string owner, string[] command)
    {
        var group = ProcessGroup.Lead();
        Process process;
        try
        {
            process = Process.Start(command[0], command[1..]);
        }
        catch (Win32Exception refused)
        {
            await Console.Error.WriteLineAsync(refused.Message);
            return NotExecutable;
        }

        // The group's signals are meant for the command.
        var ignored = OnSignals(_ => { });
        var exit = process.WaitForExitAsync();
        while (await Task.WhenAny(exit, Task.Delay(TimeSpan.FromMilliseconds(100))) != exit)
        {
            if (ProcessGroup.Parent != int.Parse(owner, CultureInfo.InvariantCulture))
            {
                group.Send(ProcessGroup.Terminate);
                await Task.WhenAny(exit, Task.Delay(ProcessGroup.Grace));
                group.Send(ProcessGroup.Kill);
            }
        }

        GC.KeepAlive(ignored);
        return process.ExitCode;
    }

    private static List<PosixSignalRegistration> OnSignals(Action<int> handle) =>
    [
        .. Forwarded.Select(forwarded => PosixSignalRegistration.Create(forwarded.Signal, context =>
        {
            context.Cancel = true;
            handle(forwarded.Number);
        })),
    ];
}
