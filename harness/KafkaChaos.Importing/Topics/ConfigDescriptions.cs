using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Importing;

/// <summary>The settings that a cluster itself has told. Their values may still be secrets.</summary>
internal sealed class DescribedConfigs
{
    public List<StatedSetting> Settings { get; } = [];

    /// <summary>The topics whose settings are known, even if they have none.</summary>
    public HashSet<string> Topics { get; } = [];

    /// <summary>The same of brokers, as in <see cref="StatedSetting.DynamicFor"/>.</summary>
    public HashSet<string> Brokers { get; } = [];
}

/// <summary>Reads the lines of <c>kafka-configs --describe</c>. It keeps nothing of users, clients or groups.</summary>
internal sealed class ConfigDescriptions(DescribedConfigs found)
{
    private Heading? _heading;

    public static bool IsMeant(string text) =>
        Header.IsMatch(text) || text.Contains(" sensitive=false synonyms={", StringComparison.Ordinal);

    /// <returns>The line's deciding values, as the last pass reads them; null if it is no line of this tool.</returns>
    public string? Read(string line, string place)
    {
        if ((OfHeader(Header.Match(line)) ?? OfEntry(Entry.Match(line))) is not { } settings)
        {
            return null;
        }

        found.Settings.AddRange(settings.Select(setting => setting with { Place = place }));

        // The first synonym is the one in effect.
        var deciding = settings.DistinctBy(setting => setting.Name)
            .Where(setting => Mention.Settings.Contains(setting.Name))
            .Select(setting => setting.Topic is null ? setting.Line : $"--topic {setting.Topic} {setting.Line}");
        return string.Join(' ', deciding);
    }

    // With --zookeeper, the settings follow in the same line.
    private List<StatedSetting>? OfHeader(Match header)
    {
        if (!header.Success)
        {
            return null;
        }

        var (topic, id) = (header.Groups["topic"], header.Groups["id"]);
        var broker = id.Success ? id.Value : header.Groups["default"].Success ? StatedSetting.AllBrokers : null;
        _heading = new(topic.Success ? topic.Value : null, broker, header.Groups["all"].Success);
        if (topic.Success)
        {
            found.Topics.Add(topic.Value);
        }
        else if (broker is not null)
        {
            found.Brokers.UnionWith(_heading.HasAll ? [broker, StatedSetting.AllBrokers] : [broker]);
        }

        var list = header.Groups["list"].Value.Trim();
        if (_heading.IsOfOthers || list.Length == 0)
        {
            return [];
        }

        var pairs = Separator.Split(list).Select(pair => pair.Split('=', 2)).ToList();
        return pairs.TrueForAll(pair => pair.Length == 2) && !list.EndsWith(',')
            ? pairs.ConvertAll(pair => _heading.Own(pair[0], pair[1]))
            : null;
    }

    private List<StatedSetting>? OfEntry(Match entry)
    {
        if (!entry.Success || _heading is not { } heading)
        {
            return null;
        }

        if (heading.IsOfOthers)
        {
            return [];
        }

        var synonyms = Synonym.Matches(entry.Groups["synonyms"].Value);
        return synonyms.Count == 0 && !heading.HasAll
            ? [SettingOf(entry)]
            : [.. synonyms.Select(OfSynonym).OfType<StatedSetting>()];

        StatedSetting SettingOf(Match pair) => heading.Own(
            pair.Groups["name"].Value,
            entry.Groups["secret"].Success ? Expressions.Unknown : pair.Groups["value"].Value);

        StatedSetting? OfSynonym(Match synonym)
        {
            var setting = SettingOf(synonym);
            var ofBrokers = setting with { Topic = null, DynamicFor = null };
            return synonym.Groups["source"].Value switch
            {
                "DEFAULT" => null,
                "DYNAMIC_DEFAULT_BROKER" => ofBrokers with { DynamicFor = StatedSetting.AllBrokers },

                // The description of a topic doesn't say which broker has answered.
                "DYNAMIC_BROKER" => ofBrokers with { DynamicFor = heading.Broker ?? "ID" },

                // A broker reports both ids, whichever its file has.
                "STATIC_BROKER" => setting.Name is "broker.id" or "node.id" ? null : ofBrokers,
                _ => setting,
            };
        }
    }

    private static Regex Header => field ??= new(
        """
        ^[ \t]*((?<all>All\ )|(Dynamic|Default|Quota|SCRAM\ credential)\ )?[Cc]onfigs?\ for[ ]
        (topics?[ :]'?(?<topic>[\w.-]+)'?
        |brokers?[ :]'?(?<id>[0-9]+)'?
        |(?<default>default\ brokers|brokers\ in\ the\ cluster|brokers?\ '?<default>'?)
        |(the\ )?(default\ )?(user|client|ip|group|broker-logger).*?)
        \ are\b:?(?<list>.*)
        """,
        RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture);

    // The lookahead refuses two lines that have become one.
    private static Regex Entry => field ??= new(
        @"^(?!.* sensitive=.* sensitive=)(?<name>[^\s=]+)=(?<value>.*) sensitive=(false|(?<secret>true)) "
        + @"synonyms=\{(?<synonyms>([A-Z_]+_CONFIG:.*)?)\}$");

    private static Regex Synonym => field ??= new(
        @"(?<source>[A-Z_]+)_CONFIG:(?<name>[^\s=]+)=(?<value>.*?)(, ?(?=[A-Z_]+_CONFIG:)|$)");

    private static Regex Separator => field ??= new(@", ?(?=[a-z][\w.-]*=)");

    private sealed record Heading(string? Topic, string? Broker, bool HasAll)
    {
        public bool IsOfOthers => Topic is null && Broker is null;

        public StatedSetting Own(string name, string value) => new(name, value) { Topic = Topic, DynamicFor = Broker };
    }
}
