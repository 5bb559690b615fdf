using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Importing;
using KafkaChaos.Scenarios;

namespace KafkaChaos.Runs;

/// <summary>Reads files to import with their answers, under the names that the options of <c>import</c> have.</summary>
internal sealed class OwnFilesReader : SectionReader<OwnFiles>
{
    private const int MostNodes = 999;

    private static readonly Field<IReadOnlyList<Placed<string>>> Files = new("import", new NamesReader("a file or a list of files"), "The files that describe your cluster, relative to this file.", Required: true);
    private static readonly Field<string> Name = new("name", Words.Text("a name"), "What results call this topology; left out, the name of the first file.");
    private static readonly Field<IReadOnlyList<string>> SameSite = new("same-site", new SitesReader(), "Zones that share a site: [a, b]. With its name: { east: [a, b] }. Several sites: [[a, b], [c, d]]. none: each zone is a site of its own.");
    private static readonly Field<IReadOnlyList<string>> Zones = new("zones", new ZonesReader(), "Zones over which nodes are spread whose zone the files don't say, or a map with the zone of single nodes.");
    private static readonly Field<string> OneCluster = new("cluster", Words.Text("the name of a cluster"), "Which of several clusters: its name, or that of a node.");
    private static readonly Field<int> Brokers = new("brokers", Units.Count(1, MostNodes), "How many brokers there are, where the files don't say.");
    private static readonly Field<int> ZooKeepers = new("zookeepers", Units.Count(1, MostNodes), "How many ZooKeepers there are, where the files don't say.");
    private static readonly Field<int> Controllers = new("controllers", Units.Count(1, MostNodes), "How many KRaft controllers without partitions there are, where the files don't say.");
    private static readonly Field<string> Version = new("version", Words.Text("a version"), "The release of Kafka, where the files don't say.");
    private static readonly Field<string> ZooKeeperVersion = new("zookeeper-version", Words.Text("a version"), "The release of ZooKeeper, where the files don't say.");
    private static readonly Field<IReadOnlyList<Placed<string>>> Topics = new("topics", new NamesReader("a topic such as orders:12:3:2, or a list of topics"), "Topics in place of those in the files, with partitions, replicas and min.insync.replicas.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Machines = new(
        "machines",
        new NamesReader("separate, or a list such as [kafka-1=m1, zk-1=m1]"),
        "Nodes that share a machine. With separate, each has its own.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Exclude = new(
        "exclude", new NamesReader("a path or a list of paths"), "Files and folders to leave out, from an imported folder.");

    private static readonly Field<IReadOnlyList<Placed<string>>> Confirm = new(
        "confirm",
        new NamesReader("a list such as [min.insync.replicas=2, voters]"),
        "Unconfirmed values that you have checked. Each holds until the text that it rests on changes.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        Files, Exclude, Name, SameSite, Zones, Machines, OneCluster, Brokers, ZooKeepers, Controllers, Version,
        ZooKeeperVersion, Topics, Confirm,
    ];

    /// <summary>Writes one line that this reads as the same.</summary>
    public static string Write(OwnFiles files) => YamlText.Map(EntriesOf(files));

    /// <summary>The keys of some answers that others lack or have otherwise, each with its value.</summary>
    public static List<string> Differences(ImportAnswers answers, ImportAnswers others) =>
    [
        .. EntriesOf(new([], "", answers)).Except(EntriesOf(new([], "", others))).Select(entry => $"{entry.Key}: {entry.Value}"),
    ];

    /// <summary>The key for an option, such as <c>--same-site</c>; null if it has none.</summary>
    public static string? KeyOf(string option) => AnswerKeys.FirstOrDefault(key => option == $"--{key}");

    public static bool Has(ImportAnswers answers, string key) => EntriesOf(new([], "", answers)).Any(entry => entry.Key == key);

    /// <summary>An import's advice for the line of a suite, whose commands refuse the options that it names.</summary>
    public static string WithKeys(string advice, string line = "this line") => OptionInText.Replace(advice, option =>
        option.Groups["value"].Success ? $"{NextStep.AsKey(option.Value)} in {line}" : $"the key {option.Value[2..]} in {line}");

    private static IEnumerable<string> AnswerKeys => new OwnFilesReader().Fields.Except([Files, Name]).Select(known => known.Name);

    // A value is one of two words, or else no word of the sentence: it has a digit, a capital, or a sign inside.
    private static Regex OptionInText => field ??= new(
        $@"--(?:{string.Join('|', AnswerKeys)})(?![\w-])(?: (?<value>(?:none|separate|\S*(?:[0-9A-Z]|[=,:]\w)\S*?))(?=[.;,]?(?:\s|$)))?");

    private static IEnumerable<(string Key, string Value)> EntriesOf(OwnFiles files)
    {
        var answers = files.Answers;
        (Field Field, string? Value)[] entries =
        [
            (Files, ListOf(files.Paths)),
            (Exclude, ListOf(answers.Excluded)),
            (Name, WordOf(files.Name)),
            (Zones, ListOf(answers.Zones)),
            (SameSite, SitesReader.Write(answers.SameSite)),
            (Machines, ListOf(answers.Machines)),
            (OneCluster, WordOf(answers.Cluster)),
            (Brokers, WordOf(answers.Brokers)),
            (ZooKeepers, WordOf(answers.ZooKeepers)),
            (Controllers, WordOf(answers.Controllers)),
            (Version, WordOf(answers.Version)),
            (ZooKeeperVersion, WordOf(answers.ZooKeeperVersion)),
            (Topics, ListOf(answers.Topics)),
            (Confirm, ListOf([.. answers.Confirmed.Order(StringComparer.Ordinal)])),
        ];
        return entries.Where(entry => entry.Value is not null).Select(entry => (entry.Field.Name, entry.Value!));

        static string? WordOf(object? value) => value is null ? null : YamlText.Word($"{value}");

        static string? ListOf(IReadOnlyList<string> words) =>
            words.Count == 0 ? null : YamlText.List(words.Where(word => word.Length > 0).Distinct().Select(YamlText.Word));
    }

    protected override OwnFiles? Build(Section section)
    {
        var files = section.Get(Files);
        var name = section.Get(Name);
        var answers = new ImportAnswers
        {
            SameSite = section.Get(SameSite)?.Value ?? [],
            Zones = section.Get(Zones)?.Value ?? [],
            Machines = [.. (section.Get(Machines)?.Value ?? []).Select(machine => machine.Value)],
            Excluded = [.. (section.Get(Exclude)?.Value ?? []).Select(path => path.Value)],
            Cluster = section.Get(OneCluster)?.Value,
            Brokers = section.Get(Brokers)?.Value,
            ZooKeepers = section.Get(ZooKeepers)?.Value,
            Controllers = section.Get(Controllers)?.Value,
            Version = section.Get(Version)?.Value,
            ZooKeeperVersion = section.Get(ZooKeeperVersion)?.Value,
            Confirmed = [.. (section.Get(Confirm)?.Value ?? []).Select(answer => answer.Value)],
            Topics = [.. (section.Get(Topics)?.Value ?? []).Select(topic => topic.Value)],
        };
        return files is null ? null : new OwnFiles([.. files.Value.Select(file => file.Value)], name?.Value ?? Path.GetFileNameWithoutExtension(Path.TrimEndingDirectorySeparator(files.Value[0].Value)), answers);
    }
}

/// <summary>Reads which zones share a building.</summary>
internal sealed class SitesReader() : Reader<IReadOnlyList<string>>
{
    private static readonly NamesReader One = new("none, or the zones of a site");
    private static readonly ListReader<IReadOnlyList<Placed<string>>> Several = new("the zones of each site", One);
    private static readonly NamedReader<IReadOnlyList<Placed<string>>> Named = new("the zones of each site", Words.PlaceName, One);

    internal override string Expected => $"{One.Expected}, {Several.Expected}, or {Named.Expected}";

    /// <returns>Null if there are none.</returns>
    public static string? Write(IReadOnlyList<string> values)
    {
        var sites = SiteAnswers.Parse(values).FindAll(site => site.Zones.Count > 0);
        var lists = sites.ConvertAll(site => YamlText.List(site.Zones.Select(YamlText.Word)));
        return sites.TrueForAll(site => site.Name is null) ? lists.Count > 1 ? YamlText.List(lists) : lists.SingleOrDefault()
            : sites.TrueForAll(site => site.Name is not null) ? YamlText.Map(sites.Select(site => site.Name!).Zip(lists))
            : YamlText.List(sites.Select(site => YamlText.Word($"{site.Name}={string.Join(',', site.Zones)}".TrimStart('='))));
    }

    internal override JsonObject Schema(Definitions definitions) =>
        Shape.AnyOf(One.Schema(definitions), Several.Schema(definitions), Named.Schema(definitions));

    internal override Placed<IReadOnlyList<string>>? Read(YamlNode node, string key, Reading reading)
    {
        if (node is YamlMap)
        {
            var named = Named.Read(node, key, reading)?.Value.Where(site => site.Value is not null);
            return new([.. named!.Select(site => $"{site.Name.Value}={string.Join(',', WordsOf(site.Value!))}")], node);
        }

        if (node is YamlList { Items: [YamlList, ..] })
        {
            var sites = Several.Read(node, key, reading)?.Value;
            return sites is null ? null : new([.. sites.Select(site => string.Join(',', WordsOf(site)))], node);
        }

        return One.Read(node, key, reading) is { } list ? new(SitesIn(WordsOf(list)), node) : null;
    }

    private static List<string> WordsOf(Placed<IReadOnlyList<Placed<string>>> list) => [.. list.Value.Select(word => word.Value)];

    // Words with commas are written as the option's values, each of which is a site.
    private static List<string> SitesIn(List<string> words) =>
        words.Exists(word => word.Contains(',', StringComparison.Ordinal)) ? words : [string.Join(',', words)];
}

/// <summary>Reads in which zones nodes are.</summary>
internal sealed class ZonesReader() : EitherReader<IReadOnlyList<string>>(All, Single)
{
    private static readonly NamesReader All = new("a list of zones");
    private static readonly NamedReader<string> Single = new("zones", Words.Text("the name of a node"), Words.Text("a zone"));

    internal override Placed<IReadOnlyList<string>>? Read(YamlNode node, string key, Reading reading)
    {
        var words = node is YamlMap ? Single.Read(node, key, reading)?.Value.Select(one => $"{one.Name.Value}={one.Value?.Value}") : All.Read(node, key, reading)?.Value.Select(zone => zone.Value);
        return words is null ? null : new([.. words], node);
    }
}
