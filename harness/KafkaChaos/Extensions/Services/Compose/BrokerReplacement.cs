using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Importing;
using KafkaChaos.Model;
using KafkaChaos.Scenarios;
using static KafkaChaos.Scenarios.YamlEdit;

namespace KafkaChaos.Extensions.Services;

/// <summary>Gives a layout the settings and ids of the brokers that it replaces, and names what differs.</summary>
internal sealed class BrokerReplacement
{
    public const string SuperUsers = "super.users";

    private const string Anonymous = "User:ANONYMOUS";
    private const string Unnamed = "clients of plaintext listeners";
    private const string AutoCreation = "auto.create.topics.enable";
    private const int MaxReplicas = 3;

    private readonly ComposeProject _project;
    private readonly ReplacedBroker _broker;
    private readonly Topology _topology;
    private readonly bool _isOwnLayout;
    private readonly Dictionary<string, string> _applied = [];
    private readonly List<(string Name, string Why)> _leftOut = [];

    /// <param name="project">Has the brokers.</param>
    /// <param name="broker">What was read of them.</param>
    /// <param name="topology">The layout as it would run without them.</param>
    /// <param name="isOwnLayout">Whether the user chose the layout, which then takes precedence.</param>
    public BrokerReplacement(ComposeProject project, ReplacedBroker broker, Topology topology, bool isOwnLayout)
    {
        (_project, _broker, _topology, _isOwnLayout) = (project, broker, topology, isOwnLayout);
        foreach (var setting in broker.Settings.OfBrokers.DistinctBy(setting => setting.Name).Where(setting => !IsReplaced(setting)))
        {
            var adapted = Adapt(setting);
            if (Objection(adapted) is { } why)
            {
                _leftOut.Add((setting.Name, why));
            }
            else
            {
                _applied[setting.Name] = adapted.Value!;
            }
        }

        // The nodes and our own clients connect in plaintext, where nobody has a name.
        if (_applied.ContainsKey(MigrationSettings.Authorizer))
        {
            var named = $"{broker.Settings.Find(SuperUsers)?.Value};{topology.Kafka!.Settings.GetValueOrDefault(SuperUsers)}";
            _applied[SuperUsers] = string.Join(';', named.Split(';', StringSplitOptions.RemoveEmptyEntries).Union([Anonymous]));
        }
    }

    /// <summary>What the user should know, a sentence each.</summary>
    public IEnumerable<string> Notes
    {
        get
        {
            var isKept = _applied.ToLookup(setting =>
                setting.Value.Equals(_broker.Settings.Find(setting.Key)?.Value, StringComparison.OrdinalIgnoreCase));
            var leftOut = _leftOut.GroupBy(setting => setting.Why, setting => setting.Name)
                .SelectMany(names => SettingRules.LeftOut(Part.Kafka, names.Key, names), (_, remark) => remark.Text);
            return
            [
                .. Line("Kept from the file's broker", isKept[true].Select(setting => setting.Key)),
                .. Line("Broker ids kept", Ids.Select(id => $"{id}")),
                .. Line("Changed", isKept[false].Select(setting => $"{setting.Key}={setting.Value}")),
                .. Line("The run's own, where the file has none", OwnSettings()),
                .. leftOut,
                .. Line("Broker ids left out", _broker.Ids.Except(Ids).Select(id => $"{id}")),
                .. Line("Variables without effect", IdleVariables),
                .. Line("No settings were taken from", _broker.Unread),
                .. LoginNotes(),
                .. Line("The authorizer lets these do anything", _applied.ContainsKey(SuperUsers) ? [Unnamed] : []),
                .. _broker.Doubts,
            ];
        }
    }

    private string Version => _topology.Kafka!.QualifiedVersion;

    private int Brokers => _topology.AtLaunch.Brokers.Count();

    private ClientLogins? Logins => _project.Logins?.On(_topology with { Security = null });

    private List<int> Ids
    {
        get
        {
            var settings = Defaults.Over(new(_topology.Kafka!.Settings), _applied);
            var highest = Deployment.HighestBrokerId(_topology with { Kafka = _topology.Kafka with { Settings = settings } });
            return [.. _broker.Ids.Where(id => id <= highest).Take(Brokers)];
        }
    }

    // The topics that the file's broker creates at its start must come from somewhere.
    private bool NeedsAutoCreation =>
        _project is ServiceProject || ProjectTopics.Of(_project) is { OfBrokers.Count: > 0 } or { HasUnread: true };

    // An image's entry point reads these, so they are not among the settings.
    private IEnumerable<string> IdleVariables => _project.Replaced.Where(entry => !entry.IsZooKeeper)
        .SelectMany(entry => entry.Variables, (_, variable) => variable.Name)
        .Where(name => OfEntryPoint.IsMatch(name));

    public Layout Apply(Layout layout)
    {
        var topology = _applied.Aggregate(layout.Topology, (written, setting) => Set(written, "kafka", kafka =>
            Set(Map(kafka), "settings", settings => Set(Map(settings), setting.Key, _ => Name(setting.Value)))));
        if (Ids.Except(_topology.AtLaunch.Brokers.Select(broker => broker.Id)).Any())
        {
            topology = Set(topology, BrokerIds.Field.Name, _ => List(Ids.Select(id => Name($"{id}"))));
        }

        return layout with { Topology = topology };
    }

    private static IEnumerable<string> Line(string label, IEnumerable<string> items) =>
        Remark.List(items) is { Length: > 0 } list ? [$"{label}: {list}."] : [];

    private IEnumerable<string> OwnSettings()
    {
        var effective = Defaults.Effective(_topology with { Exists = false }, NodeKind.Kafka);
        return
            from stock in Defaults.Kafka
            where stock.Name != AutoCreation && _broker.Settings.Find(stock.Name) is null
            let value = effective.GetValueOrDefault(stock.Name)
            where value is not null && value != stock.In(Version).Theirs
            select $"{stock.Name}={value}";
    }

    // The cluster has these in its own form, so no client misses them.
    private bool IsReplaced(StatedSetting setting) => setting.Name switch
    {
        "broker.rack" => false,
        SuperUsers => true,
        "log.cleanup.policy" => setting.Value == "delete",
        "sasl.mechanism.inter.broker.protocol" or "sasl.mechanism.controller.protocol" => true,
        _ when setting.Name.EndsWith("sasl.jaas.config", StringComparison.Ordinal) => Logins is not null,
        _ => RunLimits.IsOfPlace(setting) || setting.BaseName == BrokerListeners.MechanismsKey,
    };

    private StatedSetting Adapt(StatedSetting setting) => setting with
    {
        Value = setting switch
        {
            { Name: MigrationSettings.Authorizer, Value: not "" } => MigrationSettings.AuthorizerOf(_topology),
            { Name: AutoCreation } when NeedsAutoCreation => "true",
            { Known.Kind: "boolean" } => setting.Value?.ToLowerInvariant(),
            _ when setting.Name.EndsWith(".replication.factor", StringComparison.Ordinal)
                && Numbers.Count(setting.Value) is { } count => $"{Math.Min(count == 1 ? MaxReplicas : count, Brokers)}",
            _ => setting.Value,
        },
    };

    /// <returns>Null if the cluster gets the setting.</returns>
    private string? Objection(StatedSetting setting) => setting switch
    {
        _ when IsUpToLayout(setting.Name) => "the topology decides them",
        _ when !IsInRelease(setting) => $"{ProjectVersion.Name(NodeKind.Kafka, Version)} doesn't have them",
        _ when setting.Name == "log.cleanup.policy" || RunLimits.DeletesEarly(setting.Name, setting.Value ?? "") =>
            SettingRules.Deleting,
        _ when setting.Name is MigrationSettings.ProtocolVersion or "log.message.format.version"
            || setting.Value is "" || setting.PlugIns.Any() || !RunLimits.FitsNodes(setting, _topology) =>
            "a run can't have their values, files or plug-ins",
        _ => null,
    };

    // A developer's broker must not change what a layout of production survives.
    private bool IsUpToLayout(string name) => name == "broker.rack"
        || (_topology.Security is not null && ClusterSecurityReader.Owned.IsMatch(name))
        || (_isOwnLayout && (_topology.Kafka!.Settings.ContainsKey(name) || RunLimits.IsShared(name) || SettingRules.Decides(name)));

    private bool IsInRelease(StatedSetting setting) => setting.Known is not null
        && setting.Table.IsIn(setting.BaseName, Version)
        && (setting.Value is null || setting.Table.Expected(setting.BaseName, setting.Value, Version) is null)
        && setting.Classes.All(name => SettingTable.Classes.IsIn(name, Version))
        && (setting.Name != MigrationSettings.Authorizer || VersionRule.AclAuthorizer.Holds(Version));

    private IEnumerable<string> LoginNotes()
    {
        var lacking = (_project.Logins?.Mechanisms ?? []).Except(Logins?.Mechanisms ?? []).Select(name => $"SASL {name}");
        var encrypts = new BrokerListeners(_broker.Settings).Encrypts;
        var notes = Line("The file's broker has what this cluster lacks", encrypts ? lacking.Append("TLS") : lacking);
        var closed = (_project.Logins?.Listeners ?? []).Select(listener => listener.Name)
            .Except((Logins?.Listeners ?? []).Select(listener => listener.Name));
        notes = notes.Concat(Line("This cluster can't check the logins of these listeners, so they refuse every client", closed));
        if (Logins is not { } logins)
        {
            return notes;
        }

        var listeners =
            from listener in logins.Listeners
            let users = Remark.List(logins.UsersOf(listener))
            let known = users.Length > 0 ? $"Users: {users}." : "No user was found in the files."
            select $"The listener {listener.Name} takes only SASL {Remark.List(listener.Mechanisms)}. {known}";
        return listeners.Concat(notes);
    }

    private static Regex OfEntryPoint => field ??= new("CLUSTER_ID$|JMX|HEAP|_SSL_.*(PASSWORD|FILENAME|CREDENTIALS)$");
}
