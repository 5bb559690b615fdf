using System.ComponentModel;
using System.Text;
using CliWrap;
using NUnit.Framework;

namespace KafkaChaos.ClusterTests;

/// <summary>A program of this machine, run to its end.</summary>
internal static class Command
{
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
        var (output, errors) = (new StringBuilder(), new StringBuilder());
        using var limit = new CancellationTokenSource(Limit);
        try
        {
            var ended = await Cli.Wrap(program)
                .WithArguments(arguments)
                .WithWorkingDirectory(folder)
                .WithStandardInputPipe(PipeSource.FromString(input))
                .WithStandardOutputPipe(PipeTarget.ToStringBuilder(output))
                .WithStandardErrorPipe(PipeTarget.ToStringBuilder(errors))
                .WithValidation(CommandResultValidation.None)
                .ExecuteAsync(limit.Token);
            return (ended.ExitCode, $"{output}{errors}");
        }
        catch (OperationCanceledException)
        {
            throw new TimeoutException($"{program} {string.Join(' ', arguments)} did not end within {Limit}.\n{output}{errors}");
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
