using System.CommandLine;
using System.CommandLine.Parsing;

namespace KafkaChaos.Tool;

/// <summary>System.CommandLine takes every argument that begins with <c>@</c> for a file of more arguments.</summary>
internal static class ResponseFiles
{
    private static readonly TryReplaceToken Read = new ParserConfiguration().ResponseFileTokenReplacer!;

    /// <summary>Leaves such an argument as it is unless there is that file, so that a template may begin with it.</summary>
    public static ParserConfiguration IfTheyExist => new() { ResponseFileTokenReplacer = TryRead };

    private static bool TryRead(string path, out IReadOnlyList<string>? arguments, out string? error)
    {
        (arguments, error) = (null, null);
        return File.Exists(path) && Read(path, out arguments, out error);
    }
}
