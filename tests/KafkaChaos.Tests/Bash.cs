using CliWrap;
using CliWrap.Buffered;
using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Runs scripts of bash, which stop at their first failure.</summary>
internal static class Bash
{
    /// <returns>The exit code, and what it printed on both streams.</returns>
    public static async Task<(int Code, string Output)> TryAsync(
        string folder, string script, params (string Name, string Value)[] variables)
    {
        var ended = await Cli.Wrap("bash").WithArguments(["-eo", "pipefail", "-c", script])
            .WithWorkingDirectory(folder)
            .WithEnvironmentVariables(variables.ToDictionary(pair => pair.Name, string? (pair) => pair.Value))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return (ended.ExitCode, ended.StandardOutput + ended.StandardError);
    }

    /// <summary>The same for a script that must succeed.</summary>
    public static async Task<string> RunAsync(
        string folder, string script, params (string Name, string Value)[] variables)
    {
        var (code, output) = await TryAsync(folder, script, variables);
        Assert.That(code, Is.Zero, $"{script}\n{output}");
        return output.Trim();
    }
}
