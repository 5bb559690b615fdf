using System.Diagnostics;
using System.Text;

namespace KafkaChaos.Model;

/// <summary>Runs a program of this machine, and captures its output.</summary>
/// <remarks>
/// <c>Process.RunAndCaptureTextAsync</c> can't feed a program, and would give it our own input, which may be a scenario
/// or the answer to a question. It also kills only the program itself, and not what that has started.
/// </remarks>
internal static class ChildProcess
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>Runs a program with an empty input.</summary>
    public static Task<ProcessTextOutput> RunAsync(string program, IEnumerable<string> arguments, CancellationToken token) =>
        RunAsync(new(program, arguments), "", token);

    /// <param name="start">Its streams are redirected here.</param>
    /// <param name="input">All of its input.</param>
    /// <param name="token">Kills the program and its children.</param>
    /// <exception cref="System.ComponentModel.Win32Exception">The program can't be started.</exception>
    public static async Task<ProcessTextOutput> RunAsync(ProcessStartInfo start, string input, CancellationToken token)
    {
        token.ThrowIfCancellationRequested();
        using var process = Start(start, input);
        try
        {
            var (output, errors) = await process.ReadAllTextAsync(token);
            return new(await process.WaitForExitStatusAsync(token), output, errors, process.Id);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            await process.WaitForExitAsync(CancellationToken.None);
            throw;
        }
    }

    /// <summary>Starts a program for a caller who reads its output, and decides how it ends.</summary>
    public static Process Start(ProcessStartInfo start, string input)
    {
        start.RedirectStandardInput = start.RedirectStandardOutput = start.RedirectStandardError = true;
        start.StandardInputEncoding = start.StandardOutputEncoding = start.StandardErrorEncoding = Utf8;
        var process = Process.Start(start)!;
        _ = FeedAsync(process.StandardInput, input);
        return process;
    }

    private static async Task FeedAsync(StreamWriter pipe, string input)
    {
        try
        {
            await using var closing = pipe;
            await pipe.WriteAsync(input);
        }
        catch (IOException)
        {
            // The program has ended without reading it all. Its exit code tells whether that is a failure.
        }
    }
}
