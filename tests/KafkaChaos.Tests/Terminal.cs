using System.Diagnostics;
using System.Text;
using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Runs a script of bash on a pseudo-terminal, and answers its questions as a person would.</summary>
internal static class Terminal
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5);

    /// <param name="folder">Where the script runs.</param>
    /// <param name="script">Stops at its first failure.</param>
    /// <param name="dialog">In order: a part of each question, and the line to type once it has appeared.</param>
    /// <param name="variables">For the script.</param>
    /// <returns>The exit code, and all that the terminal showed. A further question meets the end of the input.</returns>
    public static async Task<(int Code, string Screen)> RunAsync(
        string folder, string script, IEnumerable<(string Question, string Answer)> dialog,
        params (string Name, string Value)[] variables)
    {
        string[] arguments = ["--quiet", "--return", "--command", "bash -eo pipefail -c \"$typed_script\"", "/dev/null"];
        var start = new ProcessStartInfo("script", arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        foreach (var (name, value) in variables.Concat([("typed_script", script), ("SHELL", "/bin/sh"), ("TERM", "dumb")]))
        {
            start.Environment[name] = value;
        }

        using var process = Process.Start(start)!;
        using var timeout = new CancellationTokenSource(Limit);
        var (screen, buffer) = (new StringBuilder(), new char[4096]);
        try
        {
            foreach (var (question, answer) in dialog)
            {
                var seen = screen.Length;
                while (screen.Length == seen || !IsWaiting(screen))
                {
                    Assert.That(await ReadAsync(), Is.True, $"Nothing asked \"{question}\".\n{screen}");
                }

                Assert.That(screen.ToString(seen, screen.Length - seen), Does.Contain(question), $"{screen}");
                await process.StandardInput.WriteAsync($"{answer}\n");
            }

            process.StandardInput.Close();
            screen.Append(await process.StandardOutput.ReadToEndAsync(timeout.Token));
            await process.WaitForExitAsync(timeout.Token);
            return (process.ExitCode, screen.Replace("\r", "").ToString());
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"The script did not end within {Limit}.\n{screen}");
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }

        async Task<bool> ReadAsync()
        {
            var length = await process.StandardOutput.ReadAsync(buffer, timeout.Token);
            screen.Append(buffer, 0, length);
            return length > 0;
        }
    }

    // A question leaves the cursor behind its last sign and a blank.
    private static bool IsWaiting(StringBuilder screen) => screen is [.., ']' or '?' or '.', ' '] or [.., 'i', 'n', ':', ' '];
}
