using System.Runtime.CompilerServices;

namespace KafkaChaos.Tests;

/// <summary>The checkout that the tests were built from.</summary>
internal static class Repository
{
    public static string Root { get; } = Path.GetFullPath(Path.Combine(Path.GetDirectoryName(Here())!, "..", ".."));

    /// <summary>The C# files of the library and the tool.</summary>
    public static IEnumerable<string> LibraryAndTool =>
        ((string[])["KafkaChaos", "KafkaChaos.Tool"]).SelectMany(name => SourcesBelow(Path.Combine(Root, "harness", name)));

    /// <summary>C# files, without what a build makes.</summary>
    public static IEnumerable<string> SourcesBelow(string folder) =>
        Directory.EnumerateFiles(folder, "*.cs", SearchOption.AllDirectories)
            .Where(path => !path.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj" or ".kafkachaos"));

    private static string Here([CallerFilePath] string path = "") => path;
}
