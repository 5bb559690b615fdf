using KafkaChaos.Model;

namespace KafkaChaos.Tool;

/// <summary>The files that <c>init</c> will write, and what it will tell about them.</summary>
/// <param name="folder">For the topology and the suite.</param>
internal sealed class InitDraft(string folder)
{
    private readonly List<(string Path, string Text)> _files = [];

    public string Folder { get; } = Path.GetRelativePath(".", Path.Combine(".", folder));

    public string TopologyPath => Path.Combine(Folder, "my-cluster.yaml");

    public string SuitePath => Path.Combine(Folder, "nightly.yaml");

    /// <summary>What the user must know or do.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>A command that works in the current folder, where <c>./kafkachaos</c> usually doesn't.</summary>
    public static string CommandLine(params IEnumerable<string> arguments)
    {
        var program = Home.Path is { } home && Path.GetRelativePath(".", home) != "."
            ? Path.Combine(home, "kafkachaos")
            : ToolName.Here;
        return string.Join(' ', arguments.Prepend(program).Select(BuiltIns.Quoted));
    }

    public void Add(string path, string text) => _files.Add((Path.GetRelativePath(".", path), text));

    /// <summary>Whether a file exists and lacks a text, which the user must then add.</summary>
    public static bool IsKeptWithout(string path, string text) =>
        File.Exists(path) && !File.ReadAllText(path).Contains(text, StringComparison.Ordinal);

    /// <summary>Writes the files that don't exist yet.</summary>
    public void Save(Action<string> say)
    {
        foreach (var (path, text) in _files)
        {
            if (Path.Exists(path))
            {
                say($"Kept  {path}, which exists already");
                continue;
            }

            Create(path, text);
            say($"Wrote {path}");
        }

        Notes.ForEach(note => say($"\n{note}"));
    }

    // Half a file must not stay, because the next init would keep it.
    private static void Create(string path, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);
        var unfinished = $"{path}.{Path.GetRandomFileName()}";
        try
        {
            File.WriteAllText(unfinished, text);
            File.Move(unfinished, path, overwrite: false);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }
}
