using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>Namespaces of the kernel that a process makes for itself.</summary>
internal static class Namespaces
{
    // Who enters them too early stays where this machine's own engine is.
    private const string Await = """
        until there=$(readlink "/proc/$1/ns/$2") && [ "$there" != "$(readlink "/proc/self/ns/${2%_for_children}")" ]; do
          [ -e "/proc/$1" ] || exit 1
          sleep 0.1
        done
        shift 2
        exec "$@"
        """;

    /// <summary>Arguments of <c>sh</c> that run the command behind them once a process is in one of its own.</summary>
    /// <param name="process">Its number.</param>
    /// <param name="kind">As <c>/proc/PROCESS/ns</c> calls it.</param>
    public static IReadOnlyList<string> Once(string process, string kind) => ["-c", Await, "sh", process, kind];

    /// <summary>Opens a port in the network namespace of a process.</summary>
    public static Task<TcpListener> ListenAsync(string process, IPEndPoint address)
    {
        // Only the thread changes its namespace, and it ends here. A socket stays where it was made.
        return Task.Factory.StartNew(Listen, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

        TcpListener Listen()
        {
            using var network = File.OpenHandle($"/proc/{process}/ns/net");
            Assert.That(SetNamespace((int)network.DangerousGetHandle(), 0), Is.Zero);
            var listener = new TcpListener(address);
            listener.Start();
            return listener;
        }
    }

    [DllImport("libc", EntryPoint = "setns")]
    private static extern int SetNamespace(int file, int kind);
}
