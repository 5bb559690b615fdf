using System.Diagnostics;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>Runs the command of <c>up</c> below a <see cref="CommandGuard"/>, so that nothing of it outlives this program.</summary>
internal static class UpCommand
{
    /// <summary>Runs it with this program's input and output, and passes on the signals that this program gets.</summary>
    /// <param name="command">Program and arguments.</param>
    /// <param name="variables">Added to its environment.</param>
    /// <param name="started">Gets the id of the guard, which lives as long as any process of the command.</param>
    /// <param name="stop">Ends it, by SIGTERM and then SIGKILL.</param>
    /// <returns>Its exit code.</returns>
    public static async Task<int> RunAsync(
        IReadOnlyList<string> command, IReadOnlyDictionary<string, string> variables, Action<int> started, CancellationToken stop)
    {
        var start = new ProcessStartInfo(command[0], command.Skip(1));
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        if (OperatingSystem.IsWindows())
        {
            using var process = Process.Start(start)!;
            await using var killing = stop.Register(() => process.Kill(entireProcessTree: true));
            await process.WaitForExitAsync(CancellationToken.None);
            return process.ExitCode;
        }

        using var guard = new GuardHandle(Home.CommandGuard, start, GuardOrder.Stop);
        started(guard.Process.Id);
        await using var stopping = stop.Register(() => guard.Send(GuardOrder.Stop));
        var forwards = GuardHandle.OnSignals(guard.Send);
        await guard.WaitForEndAsync();
        forwards.ForEach(forward => forward.Dispose());
        return guard.Process.ExitCode;
    }
}
