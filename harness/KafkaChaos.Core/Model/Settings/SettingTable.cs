namespace KafkaChaos.Model;

/// <summary>What each of some releases declares, read from the software itself by offline/settings/update.</summary>
internal sealed class SettingTable
{
    private readonly ILookup<string, KnownSetting> _definitions;
    private readonly List<KnownSetting> _prefixes;
    private readonly NodeKind _software;

    /// <param name="list">The name of its file.</param>
    /// <param name="software">Whose versions it is asked for.</param>
    public SettingTable(string list, NodeKind software = NodeKind.Kafka)
    {
        using var text = new StreamReader(typeof(SettingTable).Assembly.GetManifestResourceStream($"settings/{list}")!);
        var isHeader =
            text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).ToLookup(line => line[0] == '#');
        var all = isHeader[false].Select(KnownSetting.Parse).ToList();
        Releases = [.. isHeader[true].SelectMany(line => line[2..].Split(' ')).Select(Version.Parse)];
        _definitions = all.ToLookup(known => known.Name, StringComparer.Ordinal);
        _prefixes = all.FindAll(known => known.IsPrefix);
        _software = software;
    }

    public static SettingTable Brokers { get; } = new("kafka");

    public static SettingTable Topics { get; } = new("topic");

    public static SettingTable Librdkafka => field ??= new("librdkafka");

    /// <summary>Kafka's own classes that a setting can name.</summary>
    public static SettingTable Classes { get; } = new("classes");

    /// <summary>Those that were read, the oldest first.</summary>
    public IReadOnlyList<Version> Releases { get; }

    /// <summary>Of every release.</summary>
    public IEnumerable<string> Names => _definitions.Select(same => same.Key).Where(name => !name.EndsWith('.'));

    /// <summary>As the newest release that has it declares it; null if none has it.</summary>
    public KnownSetting? Find(string name) =>
        _definitions[name].MaxBy(known => known.Only is [.., var last] && Releases.Count > 0 ? Version.Parse(last) : null)
        ?? _prefixes.Find(known => name.StartsWith(known.Name, StringComparison.Ordinal));

    /// <summary>As the release that stands for a version declares it; null if that has no such name.</summary>
    public KnownSetting? Find(string name, string version) => In(name, StandIn(version));

    /// <summary>The release that is asked for a version: one of its line, or else the next later one.</summary>
    /// <remarks>Releases mostly get stricter, so the later one errs on the safe side.</remarks>
    public Version StandIn(string version)
    {
        var asked = ProjectVersion.Of(_software, version);
        return Releases.FirstOrDefault(release => release >= new Version(asked.Major, asked.Minor)) ?? Releases[^1];
    }

    /// <summary>Whether a version may have the setting. Between two releases, either may be right.</summary>
    public bool IsIn(string name, string version) => Find(name) is not { } known || Around(known.Name, version).Any();

    public IEnumerable<Version> ReleasesWith(string name) => Releases.Where(release => In(name, release) is not null);

    /// <summary>What is expected in place of a value that neither a version nor the newest release takes.</summary>
    /// <param name="name">Of the setting.</param>
    /// <param name="value">As it is written.</param>
    /// <param name="version">Null for any.</param>
    public string? Expected(string name, string value, string? version)
    {
        var possible = version is null ? _definitions[name] : Around(name, version);
        return possible.Any(known => known.Expected(value) is null) ? null : Find(name)?.Expected(value);
    }

    private KnownSetting? In(string name, Version release) =>
        _definitions[name].FirstOrDefault(known => known.Only.Count == 0 || known.Only.Contains(release.ToString()));

    private IEnumerable<KnownSetting> Around(string name, string version)
    {
        var asked = ProjectVersion.Of(_software, version);
        Version?[] neighbors =
            [Releases.LastOrDefault(release => release <= asked), Releases.FirstOrDefault(release => release >= asked)];
        return neighbors.OfType<Version>().Select(release => In(name, release)).OfType<KnownSetting>();
    }
}
