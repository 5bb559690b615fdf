using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Starts a Kafka node with the team's file, as an upgrade's runbook has edited it.</summary>
/// <remarks>
/// Only <see cref="ReplacedSettings"/> get other values. Our own clients get a listener beside the team's, and all
/// rights. So a line that the runbook forgets is missing here, too.
/// </remarks>
internal sealed class RehearsedKafka
{
    /// <summary>Of the team's first controller listener. Our pollers have the usual port.</summary>
    public const int QuorumPort = 9094;

    public const string OwnListener = "KAFKACHAOS";

    private const int FirstFurtherPort = 9100;
    private const string OwnControllerListener = "KAFKACHAOS_POLLER";
    private const string Identity = $"{NodeConfiguration.Data}/meta.properties";

    private readonly Node _node;
    private readonly Topology _topology;
    private readonly Installation _installed;
    private readonly BrokerListeners _listeners;

    public RehearsedKafka(Node node, Topology topology)
    {
        // A new controller has no file until the runbook gives it one.
        (_node, _topology, _installed) = (node, topology, node.Installation ?? new(new Dictionary<string, string>()));
        _listeners = BrokerListeners.In(_installed.Settings);
    }

    public NodeConfiguration Configure(NodeImage image, string address, ClusterLogins? logins)
    {
        var version = image.Version ?? _topology.Kafka!.Version;
        var lines = _installed.Settings.Where(line => line.Value != "" || !ReplacedSettings.Has(line.Key)).ToDictionary();
        var access = new RehearsedAccess(_node, _topology, logins, version);
        AddPlaces(lines);
        AddListeners(lines, address);
        if (lines.ContainsKey("process.roles") && _topology.Rehearsal?.Replaces(NodeKind.Kafka) == true)
        {
            lines.TryAdd(ReplacedSettings.KRaftSnapshots, "4096");
        }

        access.Add(lines, _installed.Settings);

        var heap = NodeConfiguration.Heap(_node, _topology);
        string[] flags = [LogConfiguration.Log4JFlag, LogConfiguration.Log4J2Flag, .. access.Flags];
        string[] command = [.. NodeConfiguration.Java(image, heap, flags), "kafka.Kafka", KafkaConfiguration.File];
        return new(KafkaConfiguration.FilesWith(lines), command)
        {
            Secrets = access.Secrets,
            First = _topology.IsKRaft ? new(Identity, FirstFormat(image, version, heap, access)) : null,
            Then = string.Concat(_installed.Commands.Select(Once)),
        };
    }

    // The mark is on the disk, which outlives the container.
    private static string Once(IReadOnlyList<string> command, int number)
    {
        var mark = $"{NodeConfiguration.Disk}/runbook-command-{number}";
        return $"[ -e {mark} ] || {{ {string.Join(' ', command.Select(ShellText.Quoted))}; : >{mark}; }}; ";
    }

    // A cluster that is on KRaft today was formatted long before the runbook.
    private string[] FirstFormat(NodeImage image, string version, IReadOnlyList<string> heap, RehearsedAccess access)
    {
        var isFounder = _node.IsController && _topology.Deployment.IsDynamic == true;
        string[] founders = isFounder ? ["--initial-controllers", KafkaConfiguration.Founders(_topology, QuorumPort)] : [];
        return
        [
            .. KafkaConfiguration.Format(image, version, heap, level: null),
            .. access.NewUsers,
            .. founders,
            .. KafkaConfiguration.Features(_topology, version),
        ];
    }

    private void AddPlaces(Dictionary<string, string> lines)
    {
        var controllers = _topology.Controllers.Select(voter => (voter.Id, Address: $"{voter.HostName}:{QuorumPort}")).ToList();
        (string Key, string Value)[] addresses =
        [
            (MigrationSettings.Connect, KafkaConfiguration.ZooKeeperConnect(_topology) + _topology.Deployment.ChrootOfRun),
            (MigrationSettings.Voters, string.Join(',', controllers.Select(voter => $"{voter.Id}@{voter.Address}"))),
            (MigrationSettings.BootstrapServers, string.Join(',', controllers.Select(voter => voter.Address))),
        ];
        foreach (var (key, value) in addresses.Where(line => _installed.Settings.ContainsKey(line.Key) && line.Value != ""))
        {
            lines.TryAdd(key, value);
        }

        lines["log.dirs"] = NodeConfiguration.Data;
        lines[ReplacedSettings.Memory] = Defaults.Kafka.Single(known => known.Name == ReplacedSettings.Memory).Ours;
        if (_topology.Kafka!.Racks && _node.IsBroker)
        {
            lines["broker.rack"] = _topology.RackOf(_node);
        }
    }

    private void AddListeners(Dictionary<string, string> lines, string address)
    {
        var stated = lines.GetValueOrDefault("listeners", "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        var ofControllers = _listeners.OfControllers.ToList();
        var ports = stated.Select(BrokerListeners.NameOf).Index().ToDictionary(
            listener => listener.Item,
            listener => ofControllers.IndexOf(listener.Item) == 0 ? QuorumPort : FirstFurtherPort + listener.Index);
        var protocols = ProtocolsOfTeam(lines, ports.Keys);
        if (_node.IsBroker)
        {
            ports[OwnListener] = NodeConfiguration.KafkaPort;
            protocols[OwnListener] = _topology.Security?.Protocol ?? ClusterSecurity.None;
        }

        if (_node.IsController)
        {
            ports[OwnControllerListener] = NodeConfiguration.ControllerPort;
            protocols[OwnControllerListener] = ClusterSecurity.None;
            ofControllers.Add(OwnControllerListener);
            lines[BrokerListeners.ControllerNames] = string.Join(',', ofControllers);
        }

        // A listener that names its host advertises that, too. Voters know each other by name.
        var endpoints = ports.Select(port =>
            $"{port.Key}://{(ofControllers.Contains(port.Key) ? _node.HostName : address)}:{port.Value}");
        lines["listeners"] = string.Join(',', endpoints);
        lines[BrokerListeners.ProtocolMap] = string.Join(',', protocols.Select(entry => $"{entry.Key}:{entry.Value}"));
    }

    // A map of our own ends Kafka's defaults, so it has them all. What a run can't have is named as missing.
    private Dictionary<string, string> ProtocolsOfTeam(Dictionary<string, string> lines, IEnumerable<string> bound)
    {
        var names = _listeners.Mapped.Any() ? _listeners.Mapped : BrokerListeners.AllProtocols;
        var ofToday = _topology.IsKRaft ? _listeners.OfControllers : [];
        var protocols = names.Union(_node.IsBroker ? bound : []).Union(ofToday).ToDictionary(name => name, Runnable);
        if (lines.GetValueOrDefault(BrokerListeners.InterBrokerProtocol) is { } protocol && Runnable(protocol) != protocol)
        {
            lines.Remove(BrokerListeners.InterBrokerProtocol);
            lines[BrokerListeners.InterBrokerName] = protocol;
        }

        return protocols;

        string Runnable(string name)
        {
            var wanted = _listeners.ProtocolOf(name);
            return !_listeners.InUse.Contains(name) ? wanted : BrokerListeners.ProtocolWith(
                BrokerListeners.IsSasl(wanted) && _topology.Security is not null,
                BrokerListeners.IsEncrypted(wanted) && _topology.Security is { Encrypts: true });
        }
    }
}
