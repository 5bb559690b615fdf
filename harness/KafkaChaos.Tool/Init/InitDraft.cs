namespace KafkaChaos.Tool;

/// <summary>The files that <c>init</c> will write, and what it will tell about them.</summary>
/// <param name="folder">For the topology and the suite.</param>
internal sealed class InitDraft(string folder)
{
    private const string SuiteName = "nightly.yaml";
    private const string LayoutName = "my-cluster";

    private readonly List<(string Path, string Text)> _files = [];

    public string Folder { get; } = Path.GetRelativePath(".", Path.Combine(".", folder));

    public string TopologyPath => Path.Combine(Folder, $"{LayoutName}.yaml");

    public string SuitePath { get => field ?? Path.Combine(Folder, SuiteName); init; }

    /// <summary>The repository's top folder; without Git, the current one.</summary>
    public string Root { get; } = RootOf(new DirectoryInfo(".")) ?? ".";

    /// <summary>The files that the suite imports each night; null if it has only the topology.</summary>
    public OwnFiles? Source { get; set; }

    /// <summary>The same as the suite will import them.</summary>
    public Layout? OwnLayout => field ??= Source?.Read(default, Folder, new Problems());

    /// <summary>The team's clients in a new suite.</summary>
    public IReadOnlyList<SuiteClient> Clients { get; set; } = [];

    /// <summary>The same as that suite names them.</summary>
    public string ClientLines { get; set; } = "";

    /// <summary>What the cluster must be able to lose, <c>zone</c> or <c>site</c>; null if the team has none.</summary>
    public string? MustSurvive { get; set; }

    /// <summary>What a new suite accepts.</summary>
    public IReadOnlyList<AcceptedLine> Accepted { get; set; } = [];

    /// <summary>The existing suite with the harms that the user has now accepted; null if it stays.</summary>
    public TeamFile? AmendedSuite { get; set; }

    /// <summary>What the user must know or do.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>Those of the import, for the standard error.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>What needs no action, and the reasons of the notes. It takes <c>--verbose</c>.</summary>
    public List<string> Explanations { get; } = [];

    /// <summary>Which cluster a search has chosen; null if the user named its files.</summary>
    public string? Cluster { get; set; }

    /// <summary>Prints what a user must know to answer the next question. If nobody can answer, it is an explanation.</summary>
    public void Explain(params IEnumerable<string> notes)
    {
        if (Prompt.IsPossible)
        {
            notes.SelectMany(note => note.Split('\n')).ToList().ForEach(Prompt.Tell);
        }
        else
        {
            Explanations.AddRange(notes);
        }
    }

    /// <summary>A command that works in the current folder, where <c>./kafkachaos</c> usually doesn't.</summary>
    public static string CommandLine(params IEnumerable<string> arguments) =>
        string.Join(' ', arguments.Prepend(ToolName.InCurrentFolder).Select(ShellText.Quoted));

    /// <summary>Whether <c>init</c> writes the snapshot of a suite.</summary>
    public static bool IsItsSuite(string path, OwnFiles files) => Path.GetFileName(path) == SuiteName && files.Name == LayoutName;

    public void Add(string path, string text) => _files.Add((Path.GetRelativePath(".", path), text));

    /// <summary>Whether CI will have these files, so that the suite can import them. It notes what that misses.</summary>
    public bool CanFollow(IReadOnlyList<string> paths)
    {
        if (paths.FirstOrDefault(path => path == "-" || IsOutside(path)) is { } outside)
        {
            Notes.Add($"{outside} is not in this repository, so the suite tests a snapshot, and misses later changes.");
            return false;
        }

        if (paths.All(path => Path.GetRelativePath(Root, path) != "."))
        {
            var read = Planning.Names.Some([.. paths.Select(path => Path.GetRelativePath(Root, path))]);
            Notes.Add($"The suite and the gate read only {read}, so they miss a new topic in any other file. "
                + $"To read the whole repository, set import to {Path.GetRelativePath(Folder, Root)} in {SuitePath}.");
        }

        return true;
    }

    public bool IsOutside(string path) => Path.GetRelativePath(Root, path).Split(Path.DirectorySeparatorChar)[0] == "..";

    /// <summary>Whether a file exists and lacks a text, which the user must then add.</summary>
    public static bool IsKeptWithout(string path, string text) =>
        File.Exists(path) && !File.ReadAllText(path).Contains(text, StringComparison.Ordinal);

    /// <summary>Writes the files that don't exist yet, and adds to a suite what the user has accepted.</summary>
    /// <returns>What was done, and then what the user must know.</returns>
    public Document Save()
    {
        var missing = _files.Where(file => !Path.Exists(file.Path)).Select(file => TeamFile.New(file.Path, file.Text)).ToList();
        TeamFolder.Write(AmendedSuite is null ? missing : [.. missing, AmendedSuite]);
        var outcomes = _files.Select(file => file.Path).Select(path =>
            AmendedSuite is not null && path == Path.GetRelativePath(".", SuitePath) ? $"Added the accepted lines to {path}"
            : missing.Exists(file => file.Path == path) ? $"Wrote {path}"
            : $"Kept  {path}, which exists already");
        return new Document()
            .Heading(Cluster is null ? "" : $"Set up a nightly test of {Cluster}.")
            .Verbatim([.. outcomes])
            .Append(DocumentOf(Notes))
            .Details("more about the suite", DocumentOf(Explanations));
    }

    // The lines after a note's first are to be typed or pasted.
    private static Document DocumentOf(IEnumerable<string> notes) => notes.Select(note => note.Split('\n'))
        .Aggregate(new Document(), (document, lines) => document.Paragraph(lines[0]).Verbatim(lines[1..]));

    private static string? RootOf(DirectoryInfo? folder) =>
        folder is null || Path.Exists(Path.Combine(folder.FullName, ".git")) ? folder?.FullName : RootOf(folder.Parent);
}
