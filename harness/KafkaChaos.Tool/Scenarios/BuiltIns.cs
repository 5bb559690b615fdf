using System.Text.RegularExpressions;
using KafkaChaos.Clusters;

namespace KafkaChaos.Tool;

/// <summary>The scenarios and layouts that come with the tool. Each verb that takes a file takes their names, too.</summary>
internal static class BuiltIns
{
    private const string Ending = ".yaml";
    private const string FolderName = "scenarios";

    /// <summary>What <c>run</c> and <c>doctor</c> take where nothing is named.</summary>
    public const string Default = "lose-one-zone-of-three";

    public const string DefaultLayoutName = "three-zones";

    public static IReadOnlyList<string> Scenarios { get; } = FilesOf("");

    /// <summary>Scenarios that fail on their own release, and pass on one with the fix.</summary>
    public static IReadOnlyList<string> KnownBugs { get; } = FilesOf(KnownBug.Folder);

    /// <summary>Topologies of their own, for <c>plan</c> and <c>advise</c>.</summary>
    public static IReadOnlyList<string> Layouts { get; } = FilesOf("topologies");

    /// <summary>Batches, for <c>run</c>.</summary>
    public static IReadOnlyList<string> Batches { get; } = FilesOf("batches");

    public static string[] ScenarioNames => [.. Scenarios.Concat(KnownBugs).Select(NameOf)];

    public static string[] LayoutNames => [.. Layouts.Select(NameOf)];

    // Built-in files name each other, so the tool's own copies stand in if its home has none.
    private static string Folder => Path.Combine(Home.Files, FolderName) is var inHome && Directory.Exists(inHome)
        ? inHome
        : Path.Combine(AppContext.BaseDirectory, FolderName);

    private static IReadOnlyList<string> All => [.. Scenarios, .. KnownBugs, .. Layouts, .. Batches];

    public static Layout DefaultLayout() => Layout.Read(Named(DefaultLayoutName)!, out _)!;

    /// <summary>The built-in layout with three zones, in the metadata mode that fits.</summary>
    /// <param name="releases">Those that are asked for.</param>
    /// <param name="mode">Null for KRaft, unless the releases need ZooKeeper.</param>
    public static Layout ThreeZones(IReadOnlyList<Release> releases, MetadataMode? mode)
    {
        var needsZooKeeper = releases.Any(release =>
            release.Kind == NodeKind.ZooKeeper || !VersionRule.KRaft.Holds(release.QualifiedVersion));
        var isKRaft = mode is null ? !needsZooKeeper : mode == MetadataMode.KRaft;
        return Layout.Read(BuiltInScenarios.OpenTopology(isKRaft ? "three-zones-kraft" : "three-zones"), out _)!;
    }

    public static string NameOf(string file) => Path.GetFileNameWithoutExtension(file);

    /// <summary>The file that is meant.</summary>
    /// <param name="given">A path, or the name of a built-in file. What is there under that path goes first.</param>
    /// <exception cref="ScenarioException">It is neither.</exception>
    public static string Find(string given) => Look(given) ?? throw new ScenarioException([Unknown(given)]);

    /// <summary>The same of several, with every word that is neither.</summary>
    /// <exception cref="ScenarioException">One is neither.</exception>
    public static IReadOnlyList<string> FindAll(IReadOnlyList<string> given) => FindAll(given, Unknown);

    /// <summary>As <see cref="Find"/>, where the user means a topology. A scenario stands for its own.</summary>
    public static string FindTopology(string given) => FindTopologies([given])[0];

    /// <inheritdoc cref="FindTopology"/>
    public static IReadOnlyList<string> FindTopologies(IReadOnlyList<string> given) => FindAll(given, UnknownTopology);

    /// <returns>Null for a word that can only be a name, and is none. A path that leads nowhere is for its reader to refuse.</returns>
    public static string? Look(string given) =>
        Path.Exists(given) || Path.GetFileName(given) != given || Path.HasExtension(given) ? given
        : Named(given);

    /// <summary>A built-in file by its name, or the folder of all scenarios; null where there is none.</summary>
    public static string? Named(string name) =>
        name == FolderName ? Folder : All.FirstOrDefault(file => NameOf(file) == name);

    /// <summary>A command that runs a scenario, to be pasted into a shell.</summary>
    /// <param name="arguments">Behind <c>run</c>. Of a built-in file, its name is shown.</param>
    public static string CommandOf(IEnumerable<string> arguments) =>
        $"{ToolName.Here} run {string.Join(' ', arguments.Select(one => All.Contains(one) ? NameOf(one) : ShellText.Quoted(one)))}";

    /// <summary>Whether a shell takes a word as it is.</summary>
    public static bool IsPlain(string word) => Plain.IsMatch(word);

    public static Problem Unknown(string given) =>
        new("scenario", 0, 0, "", $"there is no such file, and no built-in scenario has that name; {ToolName.Here} list shows them", given, [])
        {
            Meant = NearMiss.Of(given, [.. All.Select(NameOf)]) ?? SubcommandLike(given),
        };

    private static Problem UnknownTopology(string given)
    {
        var message = $"there is no such file, and no built-in topology has that name; {ToolName.Here} list shows them";
        return new("topology", 0, 0, "", message, given, [])
        {
            Meant = NearMiss.Of(given, LayoutNames) ?? NearMiss.Of(given, ScenarioNames),
        };
    }

    private static List<string> FindAll(IReadOnlyList<string> given, Func<string, Problem> describeUnknown)
    {
        var unknown = given.Where(word => Look(word) is null).Select(describeUnknown).ToList();
        return unknown.Count > 0 ? throw new ScenarioException(unknown) : [.. given.Select(word => Look(word)!)];
    }

    private static string? SubcommandLike(string given)
    {
        var names = RunVerb.CreateSubcommands().Select(subcommand => subcommand.Name).ToList();
        var name = names.Contains(given) ? given : NearMiss.Of(given, names);
        return name is null ? null : $"{RunVerb.Name} {name}";
    }

    private static IReadOnlyList<string> FilesOf(string subfolder)
    {
        var folder = Path.Combine(Folder, subfolder);
        return Directory.Exists(folder) ? [.. Directory.EnumerateFiles(folder, $"*{Ending}").Order(StringComparer.Ordinal)] : [];
    }

    // What no shell takes for anything else.
    private static Regex Plain => field ??= new(@"^[\w./:@%+,-]+\z");
}
