using System.Security.Cryptography;
using System.Text;

namespace KafkaChaos.Importing;

/// <summary>Finds the files of a repository from which <c>helm template</c> has made a saved text.</summary>
internal static class RenderedCopy
{
    private const int ChecksumLength = 12;

    /// <param name="rendered">The texts of a cluster's files.</param>
    /// <param name="root">The repository's top folder.</param>
    /// <returns>The paths of values and of folders of templates. The charts of others have only values here.</returns>
    public static List<string> InputsOf(IEnumerable<Source> rendered, string root)
    {
        var charts = rendered.SelectMany(ChartTemplates.SourcesOf).Select(path => path.Split('/')[0]).ToHashSet();
        var files = charts.Count == 0 ? [] : FolderWalk.Files(root).ConvertAll(file => Path.GetFullPath(file.Path));
        var folders = files.Where(path => Path.GetFileName(path) == ChartTemplates.ChartFile).Select(PathWords.FolderOf)
            .ToLookup(folder => charts.Contains(ChartTemplates.NameOfChart(folder)));

        // A chart that only wraps another one has its values, and chooses its release.
        var own = folders[true]
            .Union(folders[false].Where(folder => charts.Any(name => Names(ChartOf(folder), name)))).ToList();
        var values =
            from path in files
            where Path.GetFileName(path).Contains("values", StringComparison.Ordinal)
            where Path.GetExtension(path) is ".yaml" or ".yml"
            let chart = PathWords.WithFolders(path).FirstOrDefault(folders.SelectMany(some => some).Contains)
            where chart is null ? MayBeFor(path, charts) : own.Contains(chart)
            select path;
        var dependencies = own.Select(ChartOf).Where(path => Names(path, "dependencies:"));
        return [.. values, .. dependencies, .. own.Select(folder => Path.Combine(folder, "templates")).Where(Directory.Exists)];
    }

    /// <summary>Of a file, or of all files of a folder. Comments and the ends of lines don't count.</summary>
    public static string ChecksumOf(string path)
    {
        var files = Directory.Exists(path) ? FolderWalk.Files(path).Select(file => file.Path) : [path];
        var lines = files.SelectMany(file => (ImportContext.TextOf(file) ?? "").Split('\n'))
            .Select(line => line.TrimEnd())
            .Where(line => line.TrimStart() is not ("" or ['#', ..]));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..ChecksumLength];
    }

    private static string ChartOf(string folder) => Path.Combine(folder, ChartTemplates.ChartFile);

    private static bool Names(string path, string word) =>
        ImportContext.TextOf(path)?.Contains(word, StringComparison.Ordinal) == true;

    // Values outside a chart may be for any, unless their name and their text are about something else.
    private static bool MayBeFor(string path, HashSet<string> charts) =>
        Path.GetFileName(path).StartsWith("values", StringComparison.Ordinal)
        || charts.Any(name => Path.GetFileName(path).Contains(name, StringComparison.OrdinalIgnoreCase))
        || FileTriage.MentionsKafka(ImportContext.TextOf(path) ?? "");
}
