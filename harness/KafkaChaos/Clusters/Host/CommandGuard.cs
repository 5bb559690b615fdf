using System.Diagnostics;
using System.IO.Pipes;
using System.Runtime.InteropServices;

namespace KafkaChaos.Clusters;

/// <summary>The process between KafkaChaos and a command on the host. It lets nothing of that command outlive either.</summary>
/// <remarks>Its orders come from a <see cref="GuardHandle"/> through a pipe, which ends when KafkaChaos dies.</remarks>
internal static class CommandGuard
{
    /// <summary>The first argument of the tool as such a process.</summary>
    public const string Argument = "guard-command";

    private const int SetChildSubreaper = 36;
    private const int DontBlock = 1;

    /// <param name="pipe">The descriptor from which it reads a <see cref="GuardOrder"/> in each byte.</param>
    /// <param name="lastOrder">What it does to the processes that are left when the command or KafkaChaos has ended.</param>
    /// <param name="command">Program and arguments. It gets the guard's input and output.</param>
    /// <returns>The command's exit code.</returns>
    public static async Task<int> RunAsync(string pipe, GuardOrder lastOrder, string[] command)
    {
        // Ctrl-C is for KafkaChaos, which ends the run in order. Signals to the new process group are for the command.
        Signals.LeaveSession();
        var ignored = GuardHandle.OnSignals(_ => { });

        // Orphans then become children of this process, so they are found even if they have dropped their environment.
        var adoptsOrphans = ProcessTable.UsesProc && ControlProcess(SetChildSubreaper, 1, 0, 0, 0) == 0;
        using var process = Start(command);
        using var reaper = adoptsOrphans ? ReapOrphans(process.Id) : null;

        // This is not disposed, because a thread may still wait in it.
        var orders = new AnonymousPipeClientStream(PipeDirection.In, pipe);
        var stop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var kill = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await Task.WhenAny(process.WaitForExitAsync(), Task.Run(() => Obey(orders, stop, kill)), stop.Task, kill.Task);

        var family = new ProcessFamily(Environment.ProcessId, Environment.GetEnvironmentVariable(ProcessFamily.MarkVariable)!);
        if (!kill.Task.IsCompleted && (stop.Task.IsCompleted || lastOrder == GuardOrder.Stop))
        {
            await Task.WhenAny(family.StopAsync(), kill.Task);
        }

        await family.KillAsync();
        GC.KeepAlive(ignored);

        // Only a process of another user is left, as after sudo.
        return process.WaitForExit(TimeSpan.FromSeconds(1)) ? process.ExitCode : 1;
    }

    // env finds the program as a shell would, and keeps variables such as a.b, which dash drops. It can't start a path with "=".
    private static Process Start(string[] command) => command[0].Contains('=', StringComparison.Ordinal)
        ? Process.Start(command[0], command[1..])
        : Process.Start("/usr/bin/env", ["--", .. command]);

    private static void Obey(Stream orders, TaskCompletionSource stop, TaskCompletionSource kill)
    {
        while (orders.ReadByte() is >= 0 and var order)
        {
            _ = (GuardOrder)order switch
            {
                GuardOrder.Stop => stop.TrySetResult(),
                GuardOrder.Kill => kill.TrySetResult(),
                _ => Signals.Send(-Environment.ProcessId, order),
            };
        }
    }

    // .NET collects only the children that it started. A script that waits for the end of its daemon would wait forever.
    private static PosixSignalRegistration? ReapOrphans(int command)
    {
        var registration = OperatingSystem.IsLinux() ? PosixSignalRegistration.Create(PosixSignal.SIGCHLD, _ => Reap()) : null;
        Reap();
        return registration;

        void Reap()
        {
            foreach (var id in ProcessTable.Ids().Where(id => id != command))
            {
                _ = WaitForChild(id, 0, DontBlock);
            }
        }
    }

    [DllImport("libc", EntryPoint = "prctl")]
    private static extern int ControlProcess(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [DllImport("libc", EntryPoint = "waitpid")]
    private static extern int WaitForChild(int process, nint status, int options);
}
