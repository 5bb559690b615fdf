using System.Text;
using CliWrap;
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
        var output = new StringBuilder();
        var errors = new StringBuilder();
        var result = await Cli.Wrap(program)
            .WithArguments(arguments)
            .WithWorkingDirectory(Root)
            .WithValidation(CommandResultValidation.None)
            .WithStandardOutputPipe(PipeTarget.ToStringBuilder(output))
            .WithStandardErrorPipe(PipeTarget.ToStringBuilder(errors))
            .ExecuteAsync(cancellationToken);
        return result.IsSuccess
            ? output.ToString()
            : throw new MutationException($"{program} {string.Join(' ', arguments)} failed:\n{output}{errors}".Trim());
    }

    /// <summary>Builds as the launcher does, so that neither has to compile again what the other built.</summary>
    public static Task<string> BuildAsync(string project, string[] options, CancellationToken cancellationToken)
    {
        string[] arguments = ["build", project, "-c", "Release", "-p:RunAnalyzers=false", "-p:NuGetAudit=false"];
        return RunAsync("dotnet", [.. arguments, .. options], cancellationToken);
    }
}
