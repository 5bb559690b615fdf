using System.Diagnostics;
using KafkaChaos.Model;
using KafkaChaos.Tests;

namespace KafkaChaos.Mutation;

/// <summary>The checkout that this program was built from.</summary>
internal static class Checkout
{
    public static string Root => Repository.Root;

    public static string NameOf(string path) => Path.GetRelativePath(Root, path).Replace('\\', '/');

    /// <returns>The standard output.</returns>
    public static async Task<string> RunAsync(string program, string[] arguments, CancellationToken cancellationToken)
    {
        var start = new ProcessStartInfo(program, arguments) { WorkingDirectory = Root };
        var ended = await ChildProcess.RunAsync(start, "", cancellationToken);
        var printed = ended.StandardOutput + ended.StandardError;
        return ended.ExitStatus.ExitCode == 0
            ? ended.StandardOutput
            : throw new MutationException($"{program} {string.Join(' ', arguments)} failed:\n{printed}".Trim());
    }

    /// <summary>Builds as the launcher does, so that neither has to compile again what the other built.</summary>
    public static Task<string> BuildAsync(string project, string[] options, CancellationToken cancellationToken)
    {
        string[] arguments = ["build", project, "-c", "Release", "-p:RunAnalyzers=false", "-p:NuGetAudit=false"];
        return RunAsync("dotnet", [.. arguments, .. options], cancellationToken);
    }
}
