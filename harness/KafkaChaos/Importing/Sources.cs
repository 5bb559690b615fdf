using KafkaChaos.Model;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>Opens the files that a user names, and those of the folders.</summary>
internal static class Sources
{
    /// <summary>The standard input, so that <c>kubectl get … -o yaml</c> can be read as it comes.</summary>
    private const string Input = "-";

    private static readonly string[] Endings = [".yaml", ".yml", ".json", ".properties", ".cfg", ".ini", ".tf", ".tfvars"];

    // Settings can be in any text but prose, logs, old copies and the source code of programs.
    private static readonly string[] EndingsWithoutSettings =
    [
        ".md", ".rst", ".adoc", ".html", ".svg", ".log", ".out", ".bak", ".orig", ".example", ".sample", ".tfstate", ".backup",
        ".java", ".kt", ".scala", ".cs", ".go", ".js", ".ts", ".py", ".rs", ".c", ".cpp", ".h",
    ];

    public static IReadOnlyList<SourceFile> Read(IEnumerable<string> paths, Problems problems) =>
        [.. paths.SelectMany(path => Directory.Exists(path) ? Below(path, problems) : [path]).DistinctBy(Path.GetFullPath).Select(path => Open(path, problems)).OfType<SourceFile>()];

    /// <summary>A file; null where it cannot be read, and then a problem says why.</summary>
    public static SourceFile? Open(string path, Problems problems) =>
        SourceFile.Open(path == Input ? SavedText.StandardInput : path, Position.Whole(path), "", problems) is { } file
            ? file with { Text = file.Text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n') }
            : null;

    /// <summary>What a result calls a file or a folder.</summary>
    public static string NameOf(string path) =>
        path == Input ? "stdin" : Path.GetFileName(Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)));

    /// <summary>The scripts, templates and other text files in the folders among some paths.</summary>
    public static IEnumerable<string> OtherText(IEnumerable<string> paths) =>
        paths.Where(Directory.Exists).SelectMany(FilesIn)
        .Where(file => !Endings.Concat(EndingsWithoutSettings).Contains(Path.GetExtension(file)) && IsWorthOpening(file))
        .Order(StringComparer.Ordinal);

    private static IEnumerable<string> FilesIn(string folder) => Directory.EnumerateFiles(
        folder,
        "*",
        new EnumerationOptions
        {
            RecurseSubdirectories = true,
            AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint,
        });

    // A named pipe has no length, and would never end.
    private static bool IsWorthOpening(string file) =>
        new FileInfo(file).Length > 0 && !Path.GetFileName(file).StartsWith("README", StringComparison.OrdinalIgnoreCase);

    public static bool HasReader(string path) => Endings.Contains(Path.GetExtension(path))
        || (Path.GetExtension(path) is "" or ".txt" or ".out" && IsWorthOpening(path)
            && Open(path, new Problems()) is { } file && Formats.IsInventoryOrTopics(file));

    private static List<string> Below(string folder, Problems problems)
    {
        var files = FilesIn(folder)
            .Where(HasReader)
            // docker compose lays compose.override.yml over compose.yml, although its name sorts first.
            .OrderBy(file => Path.GetFileName(file).Contains(".override.", StringComparison.Ordinal))
            .ThenBy(file => file, StringComparer.Ordinal)
            .ToList();
        if (files.Count == 0)
        {
            problems.Error(Position.Whole(folder), "",
                $"holds no file that ends in {string.Join(", ", Endings)}; name the files. {Refusal.WaysOut}");
        }

        return files;
    }
}
