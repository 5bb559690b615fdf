using System.Runtime.InteropServices;

namespace KafkaChaos.Clusters;

/// <summary>What neither .NET nor CliWrap has a call for: they send SIGINT, which a program that was started in a shell's background ignores.</summary>
internal static class Signals
{
    public const int SigKill = 9;
    public const int SigTerm = 15;

    /// <summary>Asks a process to end, so that it can clean up after itself.</summary>
    public static void Terminate(int process)
    {
        // It fails only where the process is gone already.
        _ = Kill(process, SigTerm);
    }

    /// <param name="process">Its id, or the negative id of a process group.</param>
    /// <param name="signal">Its number; 0 only asks whether there is such a process.</param>
    /// <returns>Whether there was one.</returns>
    public static bool Send(int process, int signal) => Kill(process, signal) == 0;

    /// <summary>Takes this process out of the session of who started it: it does not end with that one's terminal.</summary>
    public static void LeaveSession()
    {
        // It fails only where this process leads a session of its own already.
        _ = SetSession();
    }

    [DllImport("libc", EntryPoint = "kill")]
    private static extern int Kill(int process, int signal);

    [DllImport("libc", EntryPoint = "setsid")]
    private static extern int SetSession();
}
