using System.Runtime.InteropServices;
using KafkaChaos.Clusters;

namespace KafkaChaos.Runs;

/// <summary>A process with all that it started, on Linux or macOS.</summary>
/// <param name="leader">The id of the process that made the group.</param>
internal sealed partial class ProcessGroup(int leader)
{
    public const int HangUp = 1;
    public const int Interrupt = 2;
    public const int Quit = 3;
    public const int Kill = 9;
    public const int Terminate = 15;

    /// <summary>How long processes get between SIGTERM and SIGKILL.</summary>
    public static TimeSpan Grace { get; } = TimeSpan.FromSeconds(5);

    /// <summary>The id of this process's parent, which changes when that dies.</summary>
    public static int Parent => GetParent();

    /// <summary>Makes this process the leader of a new group, outside of its terminal's.</summary>
    public static ProcessGroup Lead()
    {
        Signals.LeaveSession();
        return new(Environment.ProcessId);
    }

    /// <returns>Whether the group has a process.</returns>
    public bool Send(int signal) => Signals.Send(-leader, signal);

    /// <summary>Also reaches a leader that has yet to make its group. The leader must still run.</summary>
    public void SendWhileLed(int signal) => _ = Send(signal) || Signals.Send(leader, signal);

    /// <summary>Asks the processes to end, and kills those that don't.</summary>
    public async Task EndAsync()
    {
        using var grace = new CancellationTokenSource(Grace);
        for (var isLeft = Send(Terminate); isLeft && !grace.IsCancellationRequested; isLeft = Send(0))
        {
            await Task.Delay(TimeSpan.FromMilliseconds(20), CancellationToken.None);
        }

        if (grace.IsCancellationRequested)
        {
            Send(Kill);
        }
    }

    [LibraryImport("libc", EntryPoint = "getppid")]
    private static partial int GetParent();
}
