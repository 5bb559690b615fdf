using System.Text.RegularExpressions;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Importing;

/// <summary>The plays, roles and templates of the project that an inventory belongs to.</summary>
internal sealed class Playbook
{
    // An inventory may be as deep as inventories/prod/eu/hosts below its playbook.
    private const int MaxFoldersUp = 4;
    private const int LargestFile = 1 << 20;

    private static readonly string[] MarksOfRoot = ["roles", "playbooks/roles", "ansible.cfg"];

    private readonly Dictionary<string, YamlNode?> _variables = new(StringComparer.Ordinal);
    private readonly Dictionary<string, VariableFolder[]> _folders = new(StringComparer.Ordinal);
    private readonly List<string> _paths = [];

    private Playbook()
    {
    }

    private Playbook(string root, Func<string, VariableFolder> variablesIn)
    {
        Root = root;
        _paths = [.. FolderWalk.Files(root).Where(file => !file.IsHidden && file.Length <= LargestFile)
            .Select(file => Path.GetFullPath(file.Path))
            .Where(path => !PathWords.Parts(Path.GetRelativePath(root, path)).Any(part => part is "molecule" or "tests"))];
        foreach (var path in _paths.Where(IsYaml))
        {
            if (TasksIn(path) is { } tasks)
            {
                TaskFiles[path] = tasks;
            }
        }

        Roles = [.. _paths.Select(RoleOf).OfType<string>().Distinct()];
        Plays = [.. TaskFiles.Values.SelectMany(file => file.Items()).Where(IsPlay)];
        _folders = Plays.Select(FolderOf).Distinct().ToDictionary(folder => folder, folder => new[] { variablesIn(folder) });
        Folders = [.. _folders.Values.SelectMany(folders => folders)];
        MergesMaps = Merging.IsMatch(ImportContext.TextOf(Path.Combine(root, "ansible.cfg")) ?? "");
        Templates = _paths.Where(IsTemplate)
            .ToDictionary(path => path, path => new RoleTemplate(path, ImportContext.TextOf(path) ?? ""));

        // Confluent's playbooks are known, also where a repository has a copy of them.
        if (!Templates.Values.Any(template => template.IsOfConfluent))
        {
            KafkaTemplates = [.. Templates.Values.Where(template => template.IsOfKafka)];
            ZooKeeperTemplates = [.. Templates.Values.Where(template => template.IsOfZooKeeper)];
        }

        // Charts have a folder of that name, too.
        bool IsTemplate(string path) => PathWords.Parts(Path.GetRelativePath(root, path)).Contains("templates")
            && (RoleOf(path) is not null || path.EndsWith(".j2", StringComparison.Ordinal));
    }

    public static Playbook None => new();

    /// <summary>The project's folder.</summary>
    public string Root { get; } = "";

    /// <summary>Each playbook and each list of tasks, by its full path.</summary>
    public Dictionary<string, YamlNode> TaskFiles { get; } = new(StringComparer.Ordinal);

    public IReadOnlyList<YamlNode> Plays { get; } = [];

    /// <summary>The full paths of their folders.</summary>
    public IReadOnlyList<string> Roles { get; } = [];

    /// <summary>By their full paths.</summary>
    public Dictionary<string, RoleTemplate> Templates { get; } = [];

    /// <summary>The team's own templates of <c>server.properties</c>.</summary>
    public IReadOnlyList<RoleTemplate> KafkaTemplates { get; } = [];

    /// <summary>The same of <c>zoo.cfg</c>.</summary>
    public IReadOnlyList<RoleTemplate> ZooKeeperTemplates { get; } = [];

    /// <summary>The variables beside all playbooks.</summary>
    public IReadOnlyList<VariableFolder> Folders { get; } = [];

    /// <summary>Whether a later map adds to an earlier one, as with <c>hash_behaviour=merge</c>.</summary>
    public bool MergesMaps { get; }

    /// <summary>Whether tasks put hosts into groups.</summary>
    public bool AddsGroups => SetByTasks.ContainsKey("groups");

    /// <summary>The variables that a task may set, each with an unknown value. They replace nearly all others.</summary>
    public Dictionary<string, YamlNode> SetByTasks => field ??= Unknowns(TaskFiles.Values
        .SelectMany(file => file.WithAllBelow()).OfType<YamlMap>().SelectMany(NamesSetBy));

    /// <param name="inventory">The path of its file.</param>
    /// <param name="variablesIn">Reads the variables of a folder.</param>
    public static Playbook Near(string inventory, Func<string, VariableFolder> variablesIn)
    {
        var folders = new List<string>();
        for (var folder = new FileInfo(inventory).Directory; folder is not null && folders.Count <= MaxFoldersUp; folder = folder.Parent)
        {
            folders.Add(folder.FullName);
            if (Path.Exists(Path.Combine(folder.FullName, ".git")))
            {
                break;
            }
        }

        var roots = MarksOfRoot.SelectMany(mark => folders.Where(folder => Path.Exists(Path.Combine(folder, mark))));
        return roots.FirstOrDefault() is { } root ? new(root, variablesIn) : None;
    }

    /// <summary>Whether a playbook lies right in a folder.</summary>
    public static bool IsIn(string folder) => Directory.GetFiles(folder).Where(IsYaml).Any(path => TasksIn(path).Items().Any(IsPlay));

    public static Dictionary<string, YamlNode> Unknowns(IEnumerable<string> names) =>
        names.Distinct().ToDictionary(name => name, _ => JinjaYaml.Unknown);

    /// <summary>The folder of the role that a file is a part of; null if there is none.</summary>
    public static string? RoleOf(string path) =>
        RolePart.Match(path.Replace('\\', '/')) is { Success: true } part ? path[..part.Groups[1].Length] : null;

    public static string FolderOf(YamlNode node) => Path.GetDirectoryName(node.At.File)!;

    public IReadOnlyList<VariableFolder> FoldersOf(YamlNode? play) => play is null ? Folders : _folders[FolderOf(play)];

    /// <summary>The variables of a file; null if it is missing, encrypted or broken.</summary>
    public YamlNode? Variables(string path)
    {
        if (!_variables.TryGetValue(path, out var root))
        {
            var problems = new Problems();
            var documents = ImportContext.TextOf(path) is { } text ? YamlDocument.ParseForeign(text, path, problems) : null;
            _variables[path] = root = documents switch
            {
                [YamlMap map] => map,
                [] or [YamlScalar { IsNothing: true }] when !problems.HasErrors => YamlScalar.Of(""),
                _ => null,
            };
        }

        return root;
    }

    /// <summary>What a role has in <c>defaults</c>, <c>vars</c> or <c>meta</c>; null for each file that can't be read.</summary>
    public IEnumerable<YamlNode?> Main(string role, string kind) => PathsByPart[Path.Combine(role, kind, "main")].Select(Variables);

    private ILookup<string, string> PathsByPart => field ??= _paths.Where(IsYaml).ToLookup(path =>
        Path.GetFileName(Path.GetDirectoryName(path)) == "main" ? Path.GetDirectoryName(path)! : Path.ChangeExtension(path, null));

    private static bool IsYaml(string path) => Path.GetExtension(path) is ".yml" or ".yaml";

    private static bool IsPlay(YamlNode item) => item.At("hosts") is not null && RoleOf(item.At.File) is null;

    private static YamlList? TasksIn(string path) =>
        ImportContext.TextOf(path) is { } text && ListStart.IsMatch(text)
        && YamlDocument.ParseForeign(text, path, new Problems()) is [YamlList list, ..]
            ? list
            : null;

    private IEnumerable<string> NamesSetBy(YamlMap task)
    {
        var facts = task.Module("set_fact");
        var isFollowed = (task.Module("include_role") ?? task.Module("import_role") ?? task.Module("import_playbook")) is null
            && !JinjaYaml.IsTemplate(task.IncludedTasks() ?? "");
        string?[] names =
        [
            task.TextAt("register"),
            (task.Module("group_by") ?? task.Module("add_host")) is null ? null : "groups",
            isFollowed ? null : task.TextAt("loop_control", "loop_var"),
            .. KeysOf(isFollowed ? null : task.At("vars")),
            .. KeysOf(facts),
            .. KeysOf(task.Module("add_host")).Except(["name", "groups"]),
            .. (facts.Text() ?? "").Split(' ').Select(word => word.Split('=')).Where(pair => pair.Length > 1).Select(pair => pair[0]),
            .. task.At("vars_prompt").Items().Select(prompt => prompt.TextAt("name")),
            .. task.Module("include_vars") is { } included ? NamesIncludedBy(included) : [],
        ];
        return names.OfType<string>();
    }

    // A name with an expression may be that of any further file of variables.
    private IEnumerable<string?> NamesIncludedBy(YamlNode module)
    {
        var (role, name) = (RoleOf(module.At.File), Expressions.Literal(module.Argument("file") ?? module.Text()));
        var files = _paths.Where(IsYaml).Where(path => name is null
            ? PathWords.Parts(path).Contains("vars") && Path.GetFileNameWithoutExtension(path) != "main" && (RoleOf(path) ?? role) == role
            : Path.GetFileName(path) == Path.GetFileName(name));
        return files.SelectMany(path => KeysOf(Variables(path))).Append(module.Argument("name"));
    }

    private static IEnumerable<string> KeysOf(YamlNode? map) => map.Entries().Select(entry => entry.Key.Value);

    private static Regex RolePart => field ??= new(
        "^(.*/roles/(?>[^/]+)(/[^/]+)??)/(tasks|templates|defaults|vars|meta|handlers)/");

    private static Regex ListStart => field ??= new(@"\A(?>\s+|#.*|---)*-\s");

    private static Regex Merging => field ??= new(@"^hash_behaviour *[=:] *merge", RegexOptions.Multiline);
}
