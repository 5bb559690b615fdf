using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Planning;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>A topology that knows from which files it was imported, and so can tell when they say something else.</summary>
/// <remarks>That is in a comment, so that no file which is derived from the topology inherits it.</remarks>
internal sealed class ImportSnapshot
{
    public const string UsualFolder = "resilience";

    private const int ChecksumLength = 12;
    private const string OpenKey = "open";
    private const string LooseKey = "not-spread";
    private const string PlacesKey = "settled-at";
    private const string ZonesKey = "zones-of-files";
    private const string InputsKey = "rendered-from";
    private const string ZonesFact = "The nodes' zones";
    private const string UnconfirmedFact = "Unconfirmed values";

    private readonly YamlNode _origin;

    private ImportSnapshot(SourceFile file, YamlNode origin, OwnFiles source) =>
        (File, _origin, Source) = (file, origin, source);

    public SourceFile File { get; }

    /// <summary>Its paths are relative to the snapshot.</summary>
    public OwnFiles Source { get; }

    /// <summary>Null if somebody has broken the file.</summary>
    public Topology? Saved => field ??= ScenarioReader.ReadOwnTopology(File.Text, File.Path).Topology;

    /// <summary>Whether its nodes, topics and settings are still those that the import found.</summary>
    public bool HasFactsAsWritten => Saved is not null && _origin.At("checksum")?.Said == ChecksumOf(Saved);

    /// <summary>What the files alone left unknown; null if the snapshot is too old to tell.</summary>
    public Deciding? Open =>
        _origin.At(OpenKey) is { } names ? names.Items().Select(name => ValueNamed(name.Text())).Union() : null;

    /// <summary>The sets of pods that no rule spread over zones.</summary>
    public IEnumerable<string> LooseSets => _origin.At(LooseKey).Items().Select(name => name.Text()).OfType<string>();

    /// <summary>The zones that the files gave to nodes. It has them only beside a stored answer about zones.</summary>
    public IReadOnlyDictionary<string, string> ZonesOfFiles => _origin.At(ZonesKey).Values();

    /// <summary>The end of a sentence, with the command that writes it again.</summary>
    public string HowToAccept
    {
        get
        {
            var folder = Path.GetRelativePath(".", Path.GetDirectoryName(Path.GetFullPath(File.Path))!);
            var arguments = folder == UsualFolder ? "init --accept" : $"init --accept --folder {UserCommand.Quoted(folder)}";

            // Only a CI job has this input. Its copy of the tool is gone when somebody reads its log.
            return Environment.GetEnvironmentVariable("KAFKACHAOS_MUST_SURVIVE") is { Length: > 0 }
                ? $"with your own copy of the tool: kafkachaos {arguments}"
                : $"with {UserCommand.Quoted(ToolName.InCurrentFolder)} {arguments}";
        }
    }

    private string Root => Path.GetFullPath(File.Path)[..^_origin.TextAt("path")!.Length];

    private string Folder => Path.GetDirectoryName(File.Path) ?? "";

    /// <param name="imported">With the answers of the source.</param>
    /// <param name="root">The repository's top folder.</param>
    /// <param name="path">Where it is saved.</param>
    /// <param name="source">Its paths are relative to that file.</param>
    public static string Write(ImportResult imported, string root, string path, OwnFiles source)
    {
        var bare = imported.TryWith(source.Answers.OnlyChoice());
        var open = bare?.Topology.UnknownValues ?? ~Deciding.None;
        var places = from origin in bare?.Origins.ToList() ?? []
                     where (Deciding.Nodes | Deciding.Machines).HasAny(origin.Key) && !open.HasAny(origin.Key)
                     where origin.Value.IsStated
                     select (origin.Key.Name(), YamlText.Word(origin.Value.Source));
        var folder = Path.GetDirectoryName(Path.GetFullPath(path))!;
        var inputs = RenderedCopy.InputsOf(imported.Files, root)
            .Select(input => (YamlText.Word(Path.GetRelativePath(folder, input.Key)), YamlText.InQuotes(input.Value))).ToList();
        var zones = imported.ZonesOfFiles.Where(node => node.Value is not null && source.Answers.Zones.Count > 0)
            .Select(node => (YamlText.Word(node.Key), YamlText.Word(node.Value!))).ToList();
        (string, string)[] entries =
        [
            ("path", YamlText.Word(Path.GetRelativePath(root, path))),
            ("checksum", ChecksumOf(imported.Topology)),
            ("of", OwnFilesReader.Write(source)),
            (OpenKey, YamlText.List(open.Names())),
            (PlacesKey, YamlText.Map(places)),
            .. zones.Count == 0 ? [] : new[] { (ZonesKey, YamlText.Map(zones)) },
            .. imported.LooseSets.Count == 0 ? [] : new[] { (LooseKey, YamlText.List(imported.LooseSets)) },
            .. inputs.Count == 0 ? [] : new[] { (InputsKey, YamlText.Map(inputs)) },
        ];
        const string Comment = "# By the next line, commands notice when your files have changed.";
        return $"{imported.Text}\n{Comment}\n# snapshot: {YamlText.Map(entries)}\n";
    }

    /// <returns>Null if it is no snapshot.</returns>
    public static ImportSnapshot? Of(SourceFile? file) =>
        file is not null && OriginOf(file) is { } origin && origin.At("of") is { } written
        && new OwnFilesReader().Read(written, "", new Reading(file.Path))?.Value is { } source
            ? new(file, origin, source with { At = PositionOfOrigin(file) })
            : null;

    private static Position PositionOfOrigin(SourceFile file)
    {
        var index = Array.FindLastIndex(file.Text.Split('\n'), line => line.StartsWith("# snapshot:", StringComparison.Ordinal));
        return new(file.Path, index + 1, 1);
    }

    /// <summary>That of a suite's files, which has their name; null if there is none.</summary>
    public static ImportSnapshot? Beside(string suite, OwnFiles files)
    {
        var path = Path.Combine(Path.GetDirectoryName(suite) ?? "", $"{files.Name}.yaml");
        return ImportContext.TextOf(path) is { } text ? Of(new(path, text)) : null;
    }

    /// <returns>One if it is a snapshot whose files have changed, and otherwise none.</returns>
    public static IEnumerable<Problem> Warnings(SourceFile? file)
    {
        if (Of(file) is not { } snapshot || snapshot.DescribeChange() is not { } change)
        {
            return [];
        }

        var message = $"this snapshot is outdated. {change} Write it again {snapshot.HowToAccept}";
        return [Problem.Of(file!.Path, message) with { Severity = Severity.Warning }];
    }

    /// <summary>Writes that warning to standard error.</summary>
    public static void Warn(SourceFile? file) => Warnings(file).ToList().ForEach(Console.Error.WriteLine);

    /// <summary>Imports its files as they are today; null if that fails.</summary>
    public ImportResult? Import(Problems? problems = null) => Source.Import(Folder, problems ?? new());

    /// <summary>A sentence for each value that differs in today's import.</summary>
    /// <param name="today">Of its files.</param>
    /// <param name="onlyDeciding">Whether to leave out what can't decide whether a loss is survived, such as a timeout.</param>
    public List<string> ChangesIn(Topology today, bool onlyDeciding = false)
    {
        // People correct a snapshot's guesses by hand, and that is no change of their files.
        if (_origin.At("checksum")?.Said == ChecksumOf(today) || Saved is null)
        {
            return [];
        }

        return LayoutFacts.Changes(Compared(Saved), Compared(today), LayoutFacts.PlacesOf(today));

        Dictionary<string, string> Compared(Topology topology) =>
            FactsOf(topology).Where(fact => !onlyDeciding || Decides(fact.Key)).ToDictionary();
    }

    /// <summary>The files and lines that settled some values when it was written.</summary>
    public List<string> PlacesOf(Deciding values) =>
        [.. values.Names().Select(name => _origin.TextAt(PlacesKey, name)).OfType<string>().Distinct()];

    /// <summary>What has changed, come or gone of the files from which a chart was rendered for this snapshot.</summary>
    public List<string> ChangedInputs(ImportResult today)
    {
        var before = _origin.At(InputsKey).Values()
            .Select(input => KeyValuePair.Create(Path.GetFullPath(Path.Combine(Folder, input.Key)), input.Value)).ToHashSet();
        before.SymmetricExceptWith(RenderedCopy.InputsOf(today.Files, Root));
        return [.. before.Select(input => Path.GetRelativePath(".", input.Key)).Distinct()];
    }

    private static Deciding ValueNamed(string? name) => DecidingNames.All.FirstOrDefault(named => named.Name == name).Value;

    private static bool Decides(string fact) => ValueNamed(fact) != Deciding.None
        || fact is ZonesFact or UnconfirmedFact || LayoutFacts.IsOfShape(fact);

    // From a copy in another place, the paths would lead to any folder at all.
    private static YamlNode? OriginOf(SourceFile file)
    {
        var line = Origin.Match(file.Text);
        var origin = line.Success ? YamlDocument.Parse(line.Groups[1].Value, file.Path, new Problems()) : null;
        return YamlEdit.ValueOf(origin, "path") is YamlScalar path
            && Path.GetFullPath(file.Path).EndsWith(Path.DirectorySeparatorChar + path.Value, StringComparison.Ordinal)
                ? origin
                : null;
    }

    // A weaker rule for pods may leave all numbers as they are, and only make them a guess.
    private static Dictionary<string, string> FactsOf(Topology topology)
    {
        var facts = LayoutFacts.WithTopics(topology);
        facts[ZonesFact] = topology.Unknown.Contains(Unit.Zone) ? "a guess" : "known";
        facts[UnconfirmedFact] = Plurals.Count(topology.Unconfirmed.Count);
        var stated = OriginalSettings.Of(topology);
        foreach (var setting in stated.All.Concat(stated.OfZooKeeper).Where(setting => setting.Topic is null))
        {
            facts.TryAdd(setting.Name, setting.Value ?? "a hidden value");
        }

        return facts;
    }

    private static string ChecksumOf(Topology topology)
    {
        var lines = FactsOf(topology).Select(fact => $"{fact.Key}={fact.Value}").Order(StringComparer.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))))[..ChecksumLength];
    }

    private string? DescribeChange()
    {
        var problems = new Problems();
        if (Import(problems) is not { } today)
        {
            var error = problems.InOrder().FirstOrDefault(problem => problem.Severity == Severity.Error);
            return $"Its files can no longer be imported ({error}).";
        }

        return ChangesIn(today.Topology) is [_, ..] changes ? LayoutFacts.Tell(changes) : null;
    }

    private static Regex Origin => field ??= new(@"^# snapshot: (\{.*)$", RegexOptions.Multiline);
}
