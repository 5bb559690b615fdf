using System.ComponentModel;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A program of this machine, run to its end.</summary>
internal static class Command
{
    // A daemon that a killed program has left behind may hold its output open.
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(10);

    /// <summary>A program that waits in vain must fail its test, and not hold up the whole shard.</summary>
    /// <remarks>The longest, a whole rehearsal, takes more than half of this.</remarks>
    public static TimeSpan Limit { get; } = TimeSpan.FromHours(1);

    /// <param name="input">Its standard input; it ends there.</param>
    /// <param name="folder">Where it runs.</param>
    /// <param name="program">Found in PATH.</param>
    /// <param name="arguments">One each.</param>
    /// <returns>Its exit code, and what it printed on either stream; 127, as a shell says, where there is no such program.</returns>
    public static async Task<(int Code, string Output)> TryAsync(string input, string folder, string program, params string[] arguments)
    {
        try
        {
            using var process = ChildProcess.Start(new(program, arguments) { WorkingDirectory = folder }, input);
            var reading = process.ReadAllTextAsync();
            try
            {
                await Task.WhenAll(reading, process.WaitForExitAsync()).WaitAsync(Limit);
            }
            catch (TimeoutException)
            {
                process.Kill(entireProcessTree: true);
                await ((Task)reading).WaitAsync(LastWords).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                var printed = reading.IsCompletedSuccessfully ? $"{await reading}" : "";
                throw new TimeoutException($"{program} {string.Join(' ', arguments)} did not end within {Limit}.\n{printed}");
            }

            var (output, errors) = await reading;
            return (process.ExitCode, output + errors);
        }
        catch (Win32Exception missing)
        {
            return (127, missing.Message);
        }
    }

    /// <summary>Runs the command line of Docker, and fails the test where it fails.</summary>
    /// <returns>What it printed.</returns>
    public static async Task<string> DockerAsync(string input, params string[] arguments)
    {
        var (code, output) = await TryAsync(input, Path.GetTempPath(), "docker", arguments);
        Assert.That(code, Is.Zero, $"docker {string.Join(' ', arguments)}\n{output}");
        return output;
    }
}
