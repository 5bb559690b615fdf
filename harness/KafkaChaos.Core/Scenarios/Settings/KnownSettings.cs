using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Checks a scenario's settings against those that their software has.</summary>
internal sealed class KnownSettings
{
    // Of plug-ins that come with Kafka, or are as common, and of the client around librdkafka.
    private static readonly string[] OfPlugins =
    [
        "super.users", "confluent.", "cruise.control.", "kafka.", "metrics.", "rsm.config.", "rlmm.config.",
        "config.providers.", "dotnet.",
    ];

    private readonly string _software;
    private readonly NodeKind? _kind;
    private readonly string _consequence;
    private readonly SettingTable _table;

    /// <param name="table">What it declares.</param>
    /// <param name="software">As a sentence names it; clients by <c>producer</c> and <c>consumer</c>.</param>
    /// <param name="kind">Null for clients.</param>
    /// <param name="consequence">What it does with a name that it does not know.</param>
    private KnownSettings(SettingTable table, string software, NodeKind? kind, string consequence) =>
        (_table, _software, _kind, _consequence) = (table, software, kind, consequence);

    public static KnownSettings Kafka { get; } =
        new(SettingTable.Brokers, "Kafka", NodeKind.Kafka, "it would only log that");

    public static KnownSettings ZooKeeper { get; } =
        new(ZooKeeperKeys.Table, "ZooKeeper", NodeKind.ZooKeeper, "it would say nothing");

    public static KnownSettings Producer { get; } = new(SettingTable.Librdkafka, "a producer", null, "it would not start");

    public static KnownSettings Consumer { get; } = new(Producer._table, "a consumer", null, "it would not start");

    /// <summary>Of every release.</summary>
    public IEnumerable<string> Names => _table.Names;

    /// <summary>Reports names that the software does not know, and values that it would refuse.</summary>
    /// <param name="settings">As read; those that are wrong for another reason are not in it.</param>
    /// <param name="key">The path of the settings.</param>
    /// <param name="version">As the topology calls it; null where it is not known.</param>
    /// <param name="problems">Gets them.</param>
    public void Check(Placed<IReadOnlyDictionary<string, string>> settings, string key, string? version, Problems problems)
    {
        foreach (var (name, value) in ((YamlMap)settings.Node).Entries.Where(entry => settings.Value.ContainsKey(entry.Key.Value)))
        {
            var path = $"{key}.{name.Value}";
            if (Find(name.Value) is not { } known)
            {
                Unknown(name, path, version, problems);
            }
            else if (_table.Expected(name.Value, settings.Value[name.Value], version) is { } expected)
            {
                problems.Error(value.At, path, $"{_software} would refuse this; expected {expected}", settings.Value[name.Value]);
            }
            else if (known.Only.Count > 0 && _kind is null && known.Only[0] != (this == Producer ? "P" : "C"))
            {
                problems.Warning(name.At, path, $"{_software} ignores this setting of {(this == Producer ? "consumers" : "producers")}; leave it out");
            }
            // The plan of an upgrade asks for fips-mode ahead of the release that has it.
            else if (version is not null && !IsIn(name.Value, version) && name.Value != ZooKeeperKeys.FipsMode)
            {
                var release = ProjectVersion.Name(_kind!.Value, version);
                var others = string.Join(", ", _table.ReleasesWith(known.Name));
                problems.Warning(
                    name.At, path, $"{release} has no such setting, only others have ({others}); leave it out");
            }
        }
    }

    private void Unknown(YamlScalar name, string path, string? version, Problems problems)
    {
        if (Array.Exists(OfPlugins, plugin => plugin == name.Value || (plugin.EndsWith('.') && name.Value.StartsWith(plugin, StringComparison.Ordinal))))
        {
            return;
        }

        // A new setting may well look like a misspelled old one.
        if (version is not null && _kind == NodeKind.Kafka && SupportedReleases.IsNewerKafka(version))
        {
            problems.Warning(
                name.At, path, $"Kafka {_table.Releases[^1]} has no such setting; right only if {version} added it");
            return;
        }

        var meant = NearMiss.Of(name.Value, [.. Names]);
        if (meant is not null || _kind is null)
        {
            problems.Misspelled(name.At, path, $"{_software} has no such setting, and {_consequence}", name.Value, meant);
        }
        else
        {
            problems.Warning(name.At, path, $"{_software} itself has no such setting; right only if a plug-in reads it");
        }
    }

    /// <summary>As its software declares it; null where it has no such setting.</summary>
    /// <remarks>A listener may have settings of its own: <c>listener.name.internal.ssl.keystore.location</c>.</remarks>
    public KnownSetting? Find(string name) =>
        _kind == NodeKind.Kafka && name.StartsWith("listener.name.", StringComparison.Ordinal)
            ? new KnownSetting(name, "string", "", [])
            : _table.Find(name);

    /// <inheritdoc cref="SettingTable.IsIn"/>
    public bool IsIn(string name, string version) => _table.IsIn(name, version);
}
