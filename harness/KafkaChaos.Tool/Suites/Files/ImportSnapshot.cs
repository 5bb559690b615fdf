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
    private const string DefaultsKey = "defaults-of-topics";
    private const string BasesKey = "confirmed-on";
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

    /// <summary>Null if the snapshot is too old to have them.</summary>
    public List<Fingerprint>? Fingerprints => _origin.At(BasesKey) is null ? null : Fingerprint.ReadAll(File.Text);

    /// <summary>The <see cref="WatchedParts.BasisOf"/> each confirmed value, from the day on which it was confirmed.</summary>
    public IReadOnlyDictionary<string, string> Bases => _origin.At(BasesKey).Values();

    /// <summary>The brokers' defaults from the day on which the stored topics were given or confirmed.</summary>
    public Dictionary<string, string>? DefaultsOfTopics =>
        _origin.At(DefaultsKey)?.Values() ?? (Saved is null ? null : DefaultsOf(Saved));

    /// <summary>The repository's top folder.</summary>
    public string Root => Path.GetFullPath(File.Path)[..^_origin.TextAt("path")!.Length];

    /// <summary>The end of a sentence, with the command that writes it again.</summary>
    public string HowToAccept => HowToWrite(File.Path);

    private string Folder => Path.GetDirectoryName(File.Path) ?? "";

    /// <summary>The end of a sentence, with the command that writes a snapshot.</summary>
    public static string HowToWrite(string path)
    {
        var folder = Path.GetRelativePath(".", Path.GetDirectoryName(Path.GetFullPath(path))!);
        var arguments = folder == UsualFolder ? "init --accept" : $"init --accept --folder {ShellText.Quoted(folder)}";

        // Only a CI job has this input. Its copy of the tool is gone when somebody reads its log.
        return Environment.GetEnvironmentVariable("KAFKACHAOS_MUST_SURVIVE") is { Length: > 0 }
            ? $"with your own copy of the tool: kafkachaos {arguments}"
            : $"with {ShellText.Quoted(ToolName.InCurrentFolder)} {arguments}";
    }

    /// <summary>What a topic inherits, as far as it decides a plan.</summary>
    public static Dictionary<string, string> DefaultsOf(Topology topology)
    {
        var stated = topology.Kafka?.Settings ?? new Dictionary<string, string>();
        var ofControllers = topology.Kafka is { HasEligibleLeaders: true, ControllerMinimum: { } own } ? $"{own}" : null;
        return new()
        {
            [Mention.Minimum] = ofControllers ?? stated.GetValueOrDefault(Mention.Minimum, "1"),
            [Mention.DefaultReplication] = stated.GetValueOrDefault(Mention.DefaultReplication, "1"),
            [Mention.Unclean] = stated.GetValueOrDefault(Mention.Unclean, "false"),
        };
    }

    /// <param name="imported">With the answers of the source.</param>
    /// <param name="root">The repository's top folder.</param>
    /// <param name="path">Where it is saved.</param>
    /// <param name="source">Its paths are relative to that file.</param>
    /// <param name="old">The snapshot that it replaces. To accept an edit is not to confirm a value again.</param>
    /// <param name="renewed">The values that the user confirms now.</param>
    public static string Write(
        ImportResult imported, string root, string path, OwnFiles source, ImportSnapshot? old, IReadOnlyList<string> renewed)
    {
        var watched = imported.Watch!(root);
        var kept = old?.Bases.Where(basis => source.Answers.Confirmed.Except(renewed).Contains(basis.Key)).ToDictionary() ?? [];
        var bases = source.Answers.Confirmed
            .Select(answer => (answer, kept.GetValueOrDefault(answer) ?? watched.BasisOf(answer) ?? "none"));
        var areOwn = source.Answers.Confirmed.Except(kept.Keys).Contains(ConfirmedValues.TopicSettings);
        var hadTopics = old?.Saved?.Topics.Any(topic => imported.CopiedTopics.Contains(topic.Name)) == true;
        var defaults = (hadTopics && !areOwn ? old!.DefaultsOfTopics : null) ?? DefaultsOf(imported.Topology);
        (string, string)[] entries =
        [
            ("path", YamlText.Word(Path.GetRelativePath(root, path))),
            ("checksum", ChecksumOf(imported.Topology)),
            ("of", OwnFilesReader.Write(source)),
            (DefaultsKey, YamlText.Map(defaults.Select(setting => (setting.Key, YamlText.Word(setting.Value))))),
            (BasesKey, YamlText.Map(bases)),
        ];
        const string Comment = "# By the next lines, commands notice when your files have changed. They hold no secret.";
        var fingerprints = Fingerprint.Write(watched.All.Select(part => part.Print));
        return $"{imported.Text}\n{Comment}\n{fingerprints}# snapshot: {YamlText.Map(entries)}\n";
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
    public static ImportSnapshot? Beside(string suite, OwnFiles files) =>
        PathBeside(suite, files) is var path && ImportContext.TextOf(path) is { } text ? Of(new(path, text)) : null;

    public static string PathBeside(string suite, OwnFiles files) =>
        Path.Combine(Path.GetDirectoryName(suite) ?? "", $"{files.Name}.yaml");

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

        var saved = WithSites(Saved, site => today.Resolve(Unit.Domain, LongNameIn(Saved, site)));
        return LayoutFacts.Changes(Compared(saved), Compared(today), LayoutFacts.PlacesOf(today));

        Dictionary<string, string> Compared(Topology topology) =>
            FactsOf(topology).Where(fact => !onlyDeciding || Decides(fact.Key)).ToDictionary();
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

    // A site's name is no fact of the files, so sites are compared by their zones.
    private static string LongNameIn(Topology topology, string site) =>
        topology.SiteAliases.FirstOrDefault(alias => alias.Site == site)?.Word ?? site;

    private static Topology WithSites(Topology topology, Func<string, string> rename) =>
        topology with { Zones = [.. topology.Zones.Select(zone => zone with { Domain = rename(zone.Domain) })] };

    private static string ChecksumOf(Topology topology)
    {
        var lines = FactsOf(WithSites(topology, site => LongNameIn(topology, site))).Select(fact => $"{fact.Key}={fact.Value}").Order(StringComparer.Ordinal);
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
