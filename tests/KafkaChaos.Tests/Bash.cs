using System.Diagnostics;
using KafkaChaos.Model;
using NUnit.Framework;

namespace KafkaChaos.Tests;

/// <summary>Runs scripts of bash, which stop at their first failure.</summary>
internal static class Bash
{
    /// <returns>The exit code, and what it printed on both streams.</returns>
    public static async Task<(int Code, string Output)> TryAsync(
        string folder, string script, params (string Name, string Value)[] variables)
    {
        var start = new ProcessStartInfo("bash", ["-eo", "pipefail", "-c", script]) { WorkingDirectory = folder };
        foreach (var (name, value) in variables)
        {
            start.Environment[name] = value;
        }

        var ended = await ChildProcess.RunAsync(start, "", CancellationToken.None);
        return (ended.ExitStatus.ExitCode, ended.StandardOutput + ended.StandardError);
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
