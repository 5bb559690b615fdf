using System.Diagnostics;
using System.Threading.Channels;
using KafkaChaos.Clusters;

namespace KafkaChaos;

/// <summary>Runs a <see cref="Worker"/> beside the test's process, so that it neither stops nor dies with that.</summary>
internal static class WorkerProcess
{
    // Test runners kill a whole tree of processes. The shell ends at once, which takes the worker out of that tree.
    private const string Detach = """exec 3<&0; "$@" <&3 3<&- &""";

    // Debuggers and profilers are meant for the test, and may hold a new process until somebody attaches to it.
    private static readonly string[] OfDebuggers =
        ["DOTNET_STARTUP_HOOKS", "DOTNET_DiagnosticPorts", "DOTNET_DefaultDiagnosticPortSuspend", "CORECLR_ENABLE_PROFILING"];

    /// <summary>Returns when the worker has ended.</summary>
    /// <param name="program">Starts it.</param>
    /// <param name="input">Its lines. Their end aborts it.</param>
    /// <param name="takeLine">Gets each line of its output.</param>
    public static async Task RunAsync(LibraryProgram program, ChannelReader<string> input, Action<string> takeLine)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", Detach, "sh", .. program.Command, WorkerProgram.WorkArgument])
        {
            StartDetached = true,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = System.Text.Encoding.ASCII,

            // These are the tool's settings, whose project explains them. The runtime reads the numbers as hexadecimal.
            Environment =
            {
                ["DOTNET_TieredPGO"] = "0",
                ["DOTNET_TC_CallCountThreshold"] = "2710",
                ["DOTNET_ThreadPool_UnfairSemaphoreSpinLimit"] = "0",
            },
        };
        Array.ForEach(OfDebuggers, variable => start.Environment.Remove(variable));
        using var shell = Process.Start(start)!;
        _ = WriteAsync(input, shell.StandardInput);
        await Task.WhenAll(ReadAsync(shell.StandardOutput, takeLine), ReadAsync(shell.StandardError, takeLine));
    }

    private static async Task WriteAsync(ChannelReader<string> lines, StreamWriter pipe)
    {
        try
        {
            await using var closing = pipe;
            await foreach (var line in lines.ReadAllAsync())
            {
                await pipe.WriteLineAsync(line);
            }
        }
        catch (IOException)
        {
            // The worker has ended, and its output says why.
        }
    }

    private static async Task ReadAsync(StreamReader pipe, Action<string> takeLine)
    {
        using var closing = pipe;
        while (await pipe.ReadLineAsync() is { } line)
        {
            takeLine(line);
        }
    }
}
