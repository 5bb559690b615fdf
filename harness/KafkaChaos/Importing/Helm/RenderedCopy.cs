using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaChaos.Importing;

/// <summary>Finds the files of a repository from which <c>helm template</c> has made a saved text.</summary>
internal static class RenderedCopy
{
    private const int ChecksumLength = 12;
    private const int LargestScript = 256 * 1024;

    /// <param name="rendered">The texts of a cluster's files.</param>
    /// <param name="root">The repository's top folder.</param>
    /// <returns>
    /// A checksum for the full path of each file of values, each folder of templates, and each script that calls Helm.
    /// </returns>
    public static Dictionary<string, string> InputsOf(IEnumerable<Source> rendered, string root)
    {
        var charts = rendered.SelectMany(ChartTemplates.SourcesOf).Select(path => path.Split('/')[0]).ToHashSet();
        var walked = charts.Count == 0 ? [] : FolderWalk.Files(root);
        var files = walked.ConvertAll(file => Path.GetFullPath(file.Path));
        var folders = files.Where(path => Path.GetFileName(path) == ChartTemplates.ChartFile).Select(PathWords.FolderOf).ToList();

        // A chart that only wraps another one has its values, and chooses its release.
        var own = folders.FindAll(folder =>
            charts.Contains(ChartTemplates.NameOfChart(folder)) || charts.Any(name => Names(ChartOf(folder), name)));
        var commands = CommandsIn(walked, [.. charts, .. own.Select(folder => Path.GetFileName(folder))]);
        var keys = own.SelectMany(folder => KeysOf(Path.Combine(folder, "values.yaml"))).ToHashSet();
        var values = files.Where(path => Path.GetExtension(path) is ".yaml" or ".yml" && AreValues(path));
        var dependencies = own.Select(ChartOf).Where(path => Names(path, "dependencies:"));
        var templates = own.Select(folder => Path.Combine(folder, "templates")).Where(Directory.Exists);
        var inputs = values.Union(dependencies).Union(templates).ToDictionary(path => path, path => ChecksumOf(LinesOf(path)));
        foreach (var script in commands)
        {
            inputs.TryAdd(script.Key, ChecksumOf(script));
        }

        return inputs;

        bool AreValues(string path)
        {
            var name = Path.GetFileName(path);
            var isCalledSo = name.Contains("values", StringComparison.Ordinal);
            var isGiven = commands.SelectMany(script => script).Any(command => GivesValues(command, name));
            return PathWords.WithFolders(path).FirstOrDefault(folders.Contains) is { } chart
                ? own.Contains(chart) && (isCalledSo || isGiven)
                : isGiven || (isCalledSo && MayBeFor(path, charts)) || HasMostly(keys, path);
        }
    }

    // Only these lines of a script count, so that its other targets may change.
    private static ILookup<string, string> CommandsIn(List<WalkedFile> files, string[] charts) => (
        from file in files
        where file.Length <= LargestScript && Path.GetExtension(file.Path) != ".md"
        let text = (ImportContext.TextOf(file.Path) ?? "").Replace("\\\n", " ", StringComparison.Ordinal)
        from command in HelmCommand.Matches(text).Select(match => match.Value)
        where charts.Any(chart => command.Contains(chart, StringComparison.Ordinal))
        select (Path: Path.GetFullPath(file.Path), command)).ToLookup(found => found.Path, found => found.command);

    private static bool GivesValues(string command, string fileName) =>
        Regex.IsMatch(command, $@"(-f|--values)[ =]+(\S*[/""'])?{Regex.Escape(fileName)}");

    private static bool HasMostly(HashSet<string> keys, string path) =>
        keys.Count > 0 && KeysOf(path) is [_, ..] own && 2 * own.Count(keys.Contains) >= own.Count;

    private static List<string> KeysOf(string path) =>
        [.. TopKey.Matches(ImportContext.TextOf(path) ?? "").Select(key => key.Value)];

    private static IEnumerable<string> LinesOf(string path)
    {
        var files = Directory.Exists(path) ? FolderWalk.Files(path).Select(file => file.Path) : [path];
        return files.SelectMany(file => (ImportContext.TextOf(file) ?? "").Split('\n'));
    }

    // Comments and the ends of lines don't count.
    private static string ChecksumOf(IEnumerable<string> lines)
    {
        var code = lines.Select(line => line.TrimEnd()).Where(line => line.TrimStart() is not ("" or ['#', ..]));
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', code))))[..ChecksumLength];
    }

    private static string ChartOf(string folder) => Path.Combine(folder, ChartTemplates.ChartFile);

    private static bool Names(string path, string word) =>
        ImportContext.TextOf(path)?.Contains(word, StringComparison.Ordinal) == true;

    // Values outside a chart may be for any, unless their name and their text are about something else.
    private static bool MayBeFor(string path, HashSet<string> charts) =>
        Path.GetFileName(path).StartsWith("values", StringComparison.Ordinal)
        || charts.Any(name => Path.GetFileName(path).Contains(name, StringComparison.OrdinalIgnoreCase))
        || FileTriage.MentionsKafka(ImportContext.TextOf(path) ?? "");

    private static Regex HelmCommand => field ??= new(@"\bhelm +(install|upgrade|template) .*");

    private static Regex TopKey => field ??= new(@"^[\w-]+(?=:)", RegexOptions.Multiline);
}
