using System.Collections.Immutable;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>The configuration of a Kafka, whether its metadata is in ZooKeeper or in KRaft's controllers.</summary>
internal static class KafkaConfiguration
{
    // 16 bytes in base64, as Kafka wants it; runs have networks of their own, so one for all of them will do.
    public const string ClusterId = "a2Fma2FjaGFvcy1jbHVzdA";

    public const string File = $"{NodeConfiguration.Folder}/server.properties";

    /// <summary>Of the listener that advertises <see cref="Topology.LocalhostPorts"/>.</summary>
    public const int LocalhostPort = 9095;

    /// <summary>Of the listener that advertises <see cref="Topology.SeparatePorts"/>.</summary>
    public const int SeparatePort = 9096;

    /// <inheritdoc cref="NodeConfiguration.Of"/>
    public static NodeConfiguration Of(Node node, Topology topology, NodeImage image, string address, ClusterLogins? logins)
    {
        var version = image.Version ?? topology.Kafka!.Version;
        var security = SecurityConfiguration.Of(topology, logins, version);
        var listener = topology.Security?.Protocol ?? ClusterSecurity.None;
        var lines = NodeConfiguration.SettingsOf(node, topology);
        var data = DataOf(node);
        // Who a node is, on its disk.
        var identity = $"{data}/meta.properties";
        lines["log.dirs"] = data;
        if (topology.Kafka is { Racks: true } && node.IsBroker)
        {
            lines["broker.rack"] = topology.RackOf(node);
        }

        if (node.IsBroker)
        {
            lines["advertised.listeners"] = $"{listener}://{address}:{NodeConfiguration.KafkaPort}";
        }

        var kraft = MigrationConfiguration.RunsAsKRaft(node, topology);
        var hasGeneratedId = topology.Deployment.IsRehearsed && node.Id > Deployment.HighestBrokerId(topology);
        if (kraft)
        {
            lines["node.id"] = NodeConfiguration.Text(node.Id);
            lines["process.roles"] = Roles(node);
        }
        else if (!hasGeneratedId)
        {
            lines["broker.id"] = NodeConfiguration.Text(node.Id);
        }

        lines["listeners"] = Listeners(node, listener);
        if (kraft || node.Migration == MigrationStage.Bridge)
        {
            Join(lines, node, topology, listener);
        }

        if (MigrationConfiguration.KnowsZooKeeper(node, topology))
        {
            lines["zookeeper.connect"] = ZooKeeperConnect(topology.KnownTo(node)) + topology.Deployment.ChrootOfRun;
        }

        MigrationConfiguration.Add(lines, node, topology);
        security?.Add(lines, node, topology);
        if (topology.LocalhostPorts?.TryGetValue(node.Name, out var localhostPort) == true)
        {
            AddListener(lines, "LOCALHOST", listener, LocalhostPort, $"localhost:{localhostPort}");
        }

        if (node.IsBroker && topology.SeparatePorts?.TryGetValue(node.Name, out var separatePort) == true)
        {
            AddListener(lines, "SEPARATE", listener, SeparatePort, $"localhost:{separatePort}");
        }

        var sasl = node.IsBroker && topology.ClientLogins is { } ofTeam ? new SaslListeners(ofTeam) : null;
        sasl?.Add(lines, node.Name, address, topology.LocalhostPorts);

        var files = FilesWith(node.Installation is { } installed ? WithListeners(installed, lines) : lines);
        string[] users = [.. security?.NewUsersOf(topology) ?? []];
        string[] joining = !NodeConfiguration.IsDynamic(node, topology) ? []
            : node.Quorum is null ? ["--initial-controllers", Founders(topology, NodeConfiguration.ControllerPort)]
            : ["--no-initial-controllers"];
        var features = Features(topology, version);

        // Kafka's tool costs a second of processor time, so it runs only where it writes more than an identity and the default metadata version.
        var needsFeatures = VersionRule.FeaturesFromFormatting.Holds(version) || joining.Length > 0;
        var formatted = node.IsController && (MigrationConfiguration.IsFor(topology) || users.Length > 0 || needsFeatures);
        if ((kraft && !formatted) || hasGeneratedId)
        {
            // A disk that is replaced in the middle of a migration keeps the old form: with the new one there is no way back to ZooKeeper.
            files[identity] = hasGeneratedId ? $"version=0\nbroker.id={NodeConfiguration.Text(node.Id)}\n"
                : MigrationConfiguration.IsFor(topology)
                ? $"version=0\ncluster.id={ClusterId}\nbroker.id={NodeConfiguration.Text(node.Id)}\n"
                : $"version=1\ncluster.id={ClusterId}\nnode.id={NodeConfiguration.Text(node.Id)}\n";
        }

        var heap = NodeConfiguration.Heap(node, topology);
        var loginFlags = sasl is null ? security?.FlagsOf(node, topology) ?? [] : SecurityConfiguration.LoginFlags;
        var java = NodeConfiguration.Java(image, heap, [LogConfiguration.Log4JFlag, LogConfiguration.Log4J2Flag, .. loginFlags]);
        return new NodeConfiguration(files, [.. java, "kafka.Kafka", File])
        {
            Then = ForgetVoters(node, version),
            Secrets = security?.SecretsOf(node, topology) ?? sasl?.Secrets ?? ImmutableDictionary<string, string>.Empty,
            First = formatted ? new(identity, [.. Format(image, version, heap, MigrationConfiguration.IsFor(topology) ? MigrationConfiguration.LevelOf(node, topology) : null), .. users, .. joining, .. features])
                : !kraft && MigrationConfiguration.IsFor(topology) ? MigrationConfiguration.GiveId(image, topology, ClusterId, identity)
                : null,
        }.WithIdentityBy(node.Installation, identity);
    }

    internal static Dictionary<string, string> FilesWith(IReadOnlyDictionary<string, string> lines) => new()
    {
        [File] = NodeConfiguration.Properties(lines),
        [$"{NodeConfiguration.Folder}/log4j.properties"] = LogConfiguration.Log4J,
        [$"{NodeConfiguration.Folder}/log4j2.properties"] = LogConfiguration.Log4J2,
    };

    internal static string[] Features(Topology topology, string version) =>
        topology.Kafka!.EligibleLeaders is { } isOn && VersionRule.EligibleLeaders.Holds(version)
            ? ["--feature", $"eligible.leader.replicas.version={(isOn ? 1 : 0)}"]
            : [];

    /// <summary>Gives a broker a further listener for clients.</summary>
    internal static void AddListener(Dictionary<string, string> lines, string name, string protocol, int port, string advertised)
    {
        var first = BrokerListeners.NameOf(lines["listeners"]);
        lines.TryAdd(BrokerListeners.ProtocolMap, $"{first}:{first}");
        lines[BrokerListeners.ProtocolMap] += $",{name}:{protocol}";
        lines["listeners"] += $",{name}://0.0.0.0:{port}";
        lines["advertised.listeners"] += $",{name}://{advertised}";
    }

    // A runbook leaves these two to the operator.
    private static Dictionary<string, string> WithListeners(Installation installed, Dictionary<string, string> own)
    {
        string[] keys = ["listeners", "advertised.listeners"];
        var others = installed.Settings.Where(line => !keys.Contains(line.Key));
        return others.Concat(own.Where(line => keys.Contains(line.Key))).ToDictionary();
    }

    // A directory id is any 16 bytes in base64.
    internal static string Founders(Topology topology, int port) => string.Join(
        ',', topology.AtLaunch.Controllers.Select(voter => $"{voter.Id}@{voter.HostName}:{port}:kafkachaos-{voter.Id:D10}A"));

    private static string AddressOf(Node controller) => $"{controller.HostName}:{NodeConfiguration.ControllerPort}";

    // Without a log configuration, for it would log every setting at every start on a new disk.
    internal static string[] Format(NodeImage image, string version, IReadOnlyList<string> heap, string? level) =>
    [
        .. StorageTool.Command(NodeConfiguration.Java(image, heap), version),
        "format", "--ignore-formatted", "--cluster-id", ClusterId, "--config", File,
        .. level is null ? [] : (string[])["--release-version", level],
    ];

    /// <summary>How nodes find the ensemble.</summary>
    internal static string ZooKeeperConnect(Topology topology)
    {
        // Only the nodes of a runbook get the settings for ZooKeeper's TLS.
        var port = topology.FollowsUpgradeRunbook
            ? ZooKeeperClientConfiguration.Of(topology).Port
            : NodeConfiguration.ZooKeeperPort;
        return string.Join(',', topology.Ensemble.Select(member => $"{member.HostName}:{port}"));
    }

    private static string Roles(Node node) => node.Role switch
    {
        NodeRole.Combined => "broker,controller",
        NodeRole.Controller => "controller",
        _ => "broker",
    };

    private static string Listeners(Node node, string listener) => string.Join(',', new[]
    {
        node.IsBroker ? $"{listener}://0.0.0.0:{NodeConfiguration.KafkaPort}" : null,
        // No host means all addresses, too. Kafka 3.9.0 refuses 0.0.0.0 here (KAFKA-18281).
        node.IsController ? $"CONTROLLER://:{NodeConfiguration.ControllerPort}" : null,
    }.OfType<string>());

    private static void Join(Dictionary<string, string> lines, Node node, Topology topology, string listener)
    {
        lines["controller.listener.names"] = "CONTROLLER";
        lines["listener.security.protocol.map"] = $"{listener}:{listener},CONTROLLER:PLAINTEXT";
        var voters = topology.KnownTo(node).Controllers;
        var isDynamic = NodeConfiguration.IsDynamic(node, topology);
        lines[isDynamic ? "controller.quorum.bootstrap.servers" : "controller.quorum.voters"] =
            string.Join(',', voters.Select(voter => isDynamic ? AddressOf(voter) : $"{voter.Id}@{AddressOf(voter)}"));
        var mayBecomeDynamic = topology is { Deployment.IsRehearsed: true, Security: not { Encrypts: true } }
            && VersionRule.StaticQuorumBecomesDynamic.Holds(topology.Kafka!.Version);
        if (node.IsController && (isDynamic || mayBecomeDynamic))
        {
            // Without it, add-controller tells the others that this one is at localhost.
            var ofBroker = lines.TryGetValue("advertised.listeners", out var advertised) ? $"{advertised}," : "";
            lines["advertised.listeners"] = $"{ofBroker}CONTROLLER://{AddressOf(node)}";
        }
    }

    private static string ForgetVoters(Node node, string version)
    {
        var log = $"{DataOf(node)}/__cluster_metadata-0";
        return node.Quorum switch
        {
            { ErasesMetadata: true } => NodeConfiguration.EraseOnce(log),
            { IsForced: true } when !VersionRule.QuorumStateWithoutVoters.Holds(version) =>
                NodeConfiguration.DeleteOnce($"{log}/quorum-state"),
            _ => "",
        };
    }

    /// <summary>Kafka refuses a controller that a static list of voters leaves out, so such a node is only a broker.</summary>
    internal static Node InItsRole(Node node) =>
        node is { Role: NodeRole.Combined, Quorum: { IsDynamic: false } quorum } && !quorum.Voters.Contains(node.Name)
            ? node with { Role = NodeRole.Broker }
            : node;

    /// <summary>Where a node keeps its data.</summary>
    /// <remarks>A controller whose migration was undone begins anew: what it had would be taken for a finished copy.</remarks>
    internal static string DataOf(Node node) =>
        node.Attempt == 0 ? NodeConfiguration.Data : $"{NodeConfiguration.Data}-{NodeConfiguration.Text(node.Attempt)}";
}
