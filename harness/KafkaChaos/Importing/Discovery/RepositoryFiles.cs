using System.IO.Enumeration;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>The files of a repository that are in a format that can be imported.</summary>
/// <param name="Known">With paths from the current folder, in their order.</param>
/// <param name="Unreadable">Files that mention Kafka and can't be parsed, such as templates.</param>
internal sealed record RepositoryFiles(IReadOnlyList<Source> Known, IReadOnlyList<string> Unreadable)
{
    // Larger files are data.
    private const int MaxBytes = 4 * 1024 * 1024;

    private static readonly string[] GeneratedFolders = ["node_modules", "vendor", "venv", "bin", "obj", "target"];

    // A stored run and a checkout of KafkaChaos are full of clusters that aren't the team's.
    private static readonly string[] MarksOfOurFolders = ["history.jsonl", "KafkaChaos.sln"];

    /// <summary>Each Compose file, followed by its override file if it has one.</summary>
    public IEnumerable<IReadOnlyList<Source>> ComposeProjects => Known
        .Where(source => source.Format == Format.Compose)
        .GroupBy(source => Path.ChangeExtension(source.Path.Replace(".override.", ".", StringComparison.Ordinal), null))
        .Select(project => project.OrderBy(source => source.Path.Length).ToList());

    public static RepositoryFiles In(string folder) =>
        Of(Walk(folder).Select(path =>
            Path.GetRelativePath(".", path)).Where(Sources.HasReader).Order(StringComparer.Ordinal));

    public static RepositoryFiles Of(IEnumerable<string> paths)
    {
        var (known, unreadable) = (new List<Source>(), new List<string>());
        foreach (var file in paths.Select(path => Sources.Open(path, new Problems())).OfType<SourceFile>())
        {
            var problems = new Problems();
            var source = Formats.Recognize(file, problems);
            if (!problems.HasErrors && source.Format != Format.Unknown)
            {
                known.Add(source);
            }
            else if (problems.HasErrors && MentionsKafka(file.Text) && !ScenarioReader.IsTopology(file.Text))
            {
                unreadable.Add(file.Path);
            }
        }

        return new(known, unreadable);
    }

    public static bool MentionsKafka(string text) =>
        text.Contains("kafka", StringComparison.OrdinalIgnoreCase)
        || text.Contains("zookeeper", StringComparison.OrdinalIgnoreCase);

    // A named pipe has no length, and a link may lead in a circle.
    private static FileSystemEnumerable<string> Walk(string folder) => new(
        folder,
        (ref FileSystemEntry entry) => entry.ToFullPath(),
        new() { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.Hidden | FileAttributes.ReparsePoint })
    {
        ShouldIncludePredicate = (ref FileSystemEntry entry) => !entry.IsDirectory && entry.Length is > 0 and <= MaxBytes,
        ShouldRecursePredicate = (ref FileSystemEntry entry) => IsTheTeams(entry.ToFullPath()),
    };

    private static bool IsTheTeams(string folder) => !GeneratedFolders.Contains(Path.GetFileName(folder))
        && !MarksOfOurFolders.Any(mark => File.Exists(Path.Combine(folder, mark)));
}
