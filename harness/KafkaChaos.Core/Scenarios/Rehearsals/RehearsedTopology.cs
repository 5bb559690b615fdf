using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>Gives the rehearsal of an upgrade all of the team's settings that a container can have.</summary>
internal sealed class RehearsedTopology
{
    // The checks must find every record of the load, whatever the brokers do with the team's topics.
    private static readonly Dictionary<string, string> KeepsRecords = new()
    {
        ["cleanup.policy"] = "delete", ["retention.ms"] = "-1", ["retention.bytes"] = "-1",
    };

    private readonly Topology _topology;
    private readonly KafkaSoftware _kafka;
    private readonly OriginalSettings _stated;
    private readonly RehearsedLogin _login;
    private readonly StatedFiles _files;

    private RehearsedTopology(Topology topology)
    {
        (_topology, _kafka, _stated) = (topology, topology.Kafka!, OriginalSettings.Of(topology));
        _files = new(topology);
        _login = new(topology, _stated);
    }

    /// <param name="topology">With a Kafka.</param>
    public static Topology Of(Topology topology) => new RehearsedTopology(topology).Build();

    private Topology Build()
    {
        var shared = OriginalSettings.List(_kafka.Settings).Where(MayRun)
            .ToDictionary(setting => setting.Name, setting => setting.Value!);
        var rehearsed = _topology with
        {
            Kafka = _kafka with { Settings = shared },
            Nodes = [.. _topology.Nodes.Select(node => node.Kind == NodeKind.Kafka ? WithSettings(node, shared) : node)],
            Topics = [.. _topology.Topics.Select(ForLoad)],
            Security = _login.Security,
        };
        var applied = OriginalSettings.Of(rehearsed with { Original = null });
        var files = _topology.Deployment.IsRehearsed ? new RehearsedFiles(_topology, MayRun) : null;
        var samples = new SampleTopicChoice(_topology, _stated);
        var plugIns = applied.All.SelectMany(setting => setting.PlugIns).ToList();
        var missingPlugIns = _stated.All.SelectMany(setting => setting.PlugIns).Except(plugIns).ToList();
        return rehearsed with
        {
            Nodes = files is null ? rehearsed.Nodes : [.. rehearsed.Nodes.Select(node => WithFile(node, files))],
            Rehearsal = new()
            {
                SampleTopics = samples.Topics,
                StageChanges = [.. StageChanges(applied)],
                HasPlugIns = plugIns.Count > 0,
                MissingPlugIns = missingPlugIns,
                Missing =
                    [.. MissingCode(missingPlugIns), .. _login.Missing, .. files?.Missing ?? [], .. samples.Missing, .. Unread()],
            },
        };
    }

    private static TopicLayout ForLoad(TopicLayout topic) =>
        topic with { Settings = Defaults.Over(new(topic.Settings), KeepsRecords) };

    // A migration's controllers don't exist until its runbook installs them.
    private Node WithFile(Node node, RehearsedFiles files) => node switch
    {
        { Kind: NodeKind.ZooKeeper } => node,
        { IsController: true } when !_topology.IsKRaft => node with { IsSpare = true },
        _ => node with { Installation = new(files.Of(_topology.NodeNamed(node.Name))) },
    };

    private Node WithSettings(Node node, Dictionary<string, string> shared)
    {
        var settings = _files.Of(node).Where(CanApply)
            .Where(setting => shared.GetValueOrDefault(setting.Name) != setting.Value)
            .ToDictionary(setting => setting.Name, setting => setting.Value!);
        foreach (var own in OriginalSettings.List(node.Settings).Where(setting => !RunLimits.ReachesOut(setting.Name)))
        {
            settings[own.Name] = own.Value!;
        }

        foreach (var (name, value) in _login.Authorization().Where(setting => !shared.ContainsKey(setting.Name)))
        {
            settings.TryAdd(name, value);
        }

        return node with { Settings = settings };
    }

    private bool MayRun(StatedSetting setting) =>
        !RunLimits.ReachesOut(setting.Name)
        && (_kafka.TeamImage is { HasEveryRelease: true } || !setting.PlugIns.Any());

    private bool CanApply(StatedSetting setting) =>
        MayRun(setting) && RunLimits.FitsNodes(setting, _topology) && !RunLimits.IsShared(setting.Name);

    private IEnumerable<string> StageChanges(OriginalSettings applied)
    {
        string[] ofMigration =
            [MigrationSettings.Authorizer, MigrationSettings.SuperUsers, MigrationSettings.RegistrationTimeout];
        var obsolete = applied.All.Where(RemovedSettings.IsObsolete).Select(setting => setting.Name);
        return _topology.IsKRaft ? obsolete : obsolete.Union([.. ofMigration, MigrationSettings.ProtocolVersion]);
    }

    private IEnumerable<string> Unread()
    {
        var isInDoubt = _topology is { Original: not null, Unconfirmed.Count: > 0 }
            && _topology.UnconfirmedValues.HasAny(Deciding.Settings | Deciding.Topics | Deciding.FurtherTopics);
        return isInDoubt ? _stated.Unread.Append("what the import left unconfirmed") : _stated.Unread;
    }

    private IEnumerable<string> MissingCode(List<string> missingPlugIns)
    {
        foreach (var name in missingPlugIns)
        {
            yield return $"the plug-in {name}";
        }

        var unknown = _files.Shared.All.Where(setting => setting is { TakesClass: true, Value: null });
        foreach (var setting in unknown.DistinctBy(setting => setting.Name))
        {
            yield return $"the class in {setting.Name}";
        }

        if (_stated.Find("remote.log.storage.system.enable") is { Value: not "false" })
        {
            yield return "remote storage";
        }
    }
}
