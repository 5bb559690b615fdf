using System.Runtime.InteropServices;

namespace KafkaChaos.Clusters;

/// <summary>What <c>Process</c> has no call for: signals to process groups and by their number, and leaving a session.</summary>
internal static class Signals
{
    public const int SigKill = 9;
    public const int SigTerm = 15;

    /// <param name="process">Its id, or the negative id of a process group.</param>
    /// <param name="signal">Its number; 0 only asks whether there is such a process.</param>
    /// <returns>Whether there was one.</returns>
    public static bool Send(int process, int signal) => Kill(process, signal) == 0;

    /// <summary>Takes this process out of the session of who started it: it does not end with that one's terminal.</summary>
    /// <remarks><c>StartDetached</c> does that, too, but also takes the terminal's input and output away.</remarks>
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
