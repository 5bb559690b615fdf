using KafkaChaos.Model;

namespace KafkaChaos.Tests.Importing;

/// <summary>One cluster, which can be written in several formats.</summary>
/// <param name="Brokers">How many it has.</param>
/// <param name="Name">With which the names of its nodes begin.</param>
internal sealed record ClusterInFormats(int Brokers, string Name)
{
    private const string ZoneLabel = "topology.kubernetes.io/zone";

    /// <summary>The role of its voters. If that is the combined one, the first brokers are the voters.</summary>
    public NodeRole Quorum { get; init; } = NodeRole.Combined;

    public int Voters { get; init; } = 3;

    /// <summary>The nodes of each role are dealt out to these.</summary>
    public IReadOnlyList<string> Zones { get; init; } = ["a", "b", "c"];

    public bool HasRacks { get; init; }

    public int Minimum { get; init; } = 2;

    public int OffsetReplicas { get; init; } = 3;

    public string Folder { get; init; } = "/data";

    public bool LosesDataAtRestart { get; init; }

    /// <summary>Whether the loss of data or the one volume shows only behind a mount that looks sound.</summary>
    public bool HidesStorage { get; init; }

    /// <summary>Whether all brokers have one volume.</summary>
    public bool SharesDataFolder { get; init; }

    public bool HasMisspelledVoter { get; init; }

    private bool IsKRaft => Quorum != NodeRole.Voter;

    private List<NodeSet> Sets => Quorum == NodeRole.Combined
        ? [new(Name, Quorum, 0, Voters), .. Brokers > Voters ? [new NodeSet($"{Name}-more", NodeRole.Broker, Voters, Brokers - Voters)] : Array.Empty<NodeSet>()]
        : [new(IsKRaft ? $"{Name}-quorum" : $"{Name}-zookeeper", Quorum, 0, Voters), new(Name, NodeRole.Broker, Voters, Brokers)];

    private IEnumerable<(NodeSet Set, int Index)> Nodes =>
        Sets.SelectMany(set => Enumerable.Range(0, set.Count).Select(index => (set, index)));

    private (string Name, string Value)[] Settings =>
    [
        ("min.insync.replicas", $"{Minimum}"),
        ("offsets.topic.replication.factor", $"{OffsetReplicas}"),
        ("default.replication.factor", "3"),
        ("unclean.leader.election.enable", "false"),
    ];

    private string SettingsAsMap => string.Join(", ", Settings.Select(setting => $"{setting.Name}: {setting.Value}"));

    /// <summary>The files of each format that can express it.</summary>
    public IEnumerable<(string Format, (string, string)[] Files)> Formats()
    {
        yield return ("Compose", [("compose.yaml", $"services:\n{string.Concat(Nodes.Select(Service))}{Volumes()}")]);

        // The pods of one set have the same variables, and so the same rack.
        if (!HasRacks)
        {
            yield return ("StatefulSet", [("pods.yaml", string.Join("\n---\n", Sets.Select(StatefulSet)))]);
        }

        // Only a container shows that two folders are one, and only a list of voters can have a wrong name.
        if (!SharesDataFolder)
        {
            yield return ("properties", [.. Nodes.Select(PropertiesFile)]);
        }

        if (!HasMisspelledVoter)
        {
            yield return ("Helm", [("kafka/values.yaml", Chart())]);
        }

        if (!SharesDataFolder && !HasMisspelledVoter)
        {
            yield return ("Strimzi", [("cluster.yaml", Strimzi())]);
            yield return ("Ansible", [("hosts.yml", Inventory())]);
        }
    }

    private static string Lines(string indent, IEnumerable<(string Name, string Value)> entries) =>
        string.Concat(entries.Select(entry => $"{indent}{entry.Name}: '{entry.Value}'\n"));

    private static string VariableOf(string setting) => $"KAFKA_{setting.Replace('.', '_').ToUpperInvariant()}";

    private string RackOf(NodeSet set, int index) =>
        Zones[(index + (Quorum == NodeRole.Combined ? set.FirstId : 0)) % Zones.Count];

    private IEnumerable<(int Id, string Host)> VotersAt(bool arePods) => Enumerable.Range(0, Voters).Select(index =>
        (index, $"{(HasMisspelledVoter && index == 1 ? "other" : Sets[0].Name)}-{index}{(arePods ? $".{Sets[0].Name}" : "")}"));

    private IEnumerable<string> ServerLines(bool arePods) =>
        VotersAt(arePods).Select(voter => $"server.{voter.Id + 1}={voter.Host}:2888:3888;2181");

    private List<(string Name, string Value)> SettingsOf(NodeSet set, int? index, string folder)
    {
        var voters = VotersAt(arePods: index is null).ToList();
        List<(string, string)> settings = [.. Settings, ("log.dirs", folder), ("listeners", set.Listeners)];
        if (index is { } place)
        {
            settings.Add((IsKRaft ? "node.id" : "broker.id", $"{set.FirstId + place}"));
            settings.AddRange(HasRacks && set.AreBrokers ? [("broker.rack", RackOf(set, place))] : []);
        }

        // A broker needs only some of the ZooKeepers, so the wrong name is in their own list alone.
        var keepers = (this with { HasMisspelledVoter = false }).VotersAt(arePods: index is null);
        settings.AddRange(IsKRaft
            ?
            [
                ("process.roles", set.Roles),
                ("controller.listener.names", "CONTROLLER"),
                ("controller.quorum.voters", string.Join(',', voters.Select(voter => $"{voter.Id}@{voter.Host}:9093"))),
            ]
            : [("zookeeper.connect", string.Join(',', keepers.Select(voter => $"{voter.Host}:2181")))]);
        return settings;
    }

    private (string Image, string Folder, List<(string Name, string Value)> Variables) ContainerOf(NodeSet set, int? index)
    {
        if (set.Role != NodeRole.Voter)
        {
            return ("apache/kafka:3.8.1", Folder, SettingsOf(set, index, Folder).ConvertAll(line => (VariableOf(line.Name), line.Value)));
        }

        (string, string)[] id = index is null ? [] : [("ZOO_MY_ID", $"{index + 1}")];
        var servers = string.Join(' ', ServerLines(arePods: index is null));
        return ("zookeeper:3.8.4", "/data", [.. id, ("ZOO_SERVERS", servers), ("ZOO_DATA_LOG_DIR", "/data")]);
    }

    private string Service((NodeSet Set, int Index) node)
    {
        var (set, index) = node;
        var (image, folder, variables) = ContainerOf(set, index);
        var volume = SharesDataFolder && set.AreBrokers && !HidesStorage ? "data" : $"{set.Name}-{index}";
        var storage = LosesDataAtRestart && set.AreBrokers && !HidesStorage ? $"tmpfs: [{folder}]" : $"volumes: ['{volume}:{folder}']";
        return $"  {set.Name}-{index}:\n    image: {image}\n    {storage}\n    environment:\n{Lines("      ", variables)}";
    }

    private string Volumes()
    {
        var definition = SharesDataFolder ? "{ name: data }" : "{ driver_opts: { type: tmpfs, device: tmpfs } }";
        var volumes = Nodes.Where(node => node.Set.AreBrokers).Select(node => $"  {node.Set.Name}-{node.Index}: {definition}\n");
        return HidesStorage ? $"volumes:\n{string.Concat(volumes)}" : "";
    }

    private (string, string) PropertiesFile((NodeSet Set, int Index) node)
    {
        var (set, index) = node;
        var host = $"{set.Name}-{index}";
        if (set.Role == NodeRole.Voter)
        {
            return ($"{host}/zoo.cfg", $"dataDir=/data\nclientPortAddress={host}\n{string.Join('\n', ServerLines(arePods: false))}\n");
        }

        var address = set.AreBrokers ? $"PLAINTEXT://{host}:9092" : $"CONTROLLER://{host}:9093";
        var settings = SettingsOf(set, index, FolderOnMachine(set)).Append((Name: "advertised.listeners", Value: address));
        return ($"{host}/server.properties", string.Concat(settings.Select(line => $"{line.Name}={line.Value}\n")));
    }

    private string FolderOnMachine(NodeSet set) => LosesDataAtRestart && set.AreBrokers ? "/dev/shm/kafka" : Folder;

    private string StatefulSet(NodeSet set)
    {
        var (image, folder, variables) = ContainerOf(set, null);
        var volume = !set.AreBrokers ? null
            : LosesDataAtRestart && HidesStorage ? "{ name: data, hostPath: { path: /dev/shm/kafka } }"
            : LosesDataAtRestart ? "{ name: data, emptyDir: {} }"
            : SharesDataFolder ? "{ name: data, persistentVolumeClaim: { claimName: data } }"
            : null;
        return $$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: {{set.Name}} }
            spec:
              serviceName: {{set.Name}}
              replicas: {{set.Count}}
              volumeClaimTemplates: [{{(volume is null ? "{ metadata: { name: data } }" : "")}}]
              template:
                spec:
                  volumes: [{{volume}}]
                  containers:
                    - name: server
                      image: {{image}}
                      volumeMounts: [{ name: data, mountPath: {{folder}} }]
                      env: [{{string.Join(", ", variables.Select(line => $"{{ name: {line.Name}, value: '{line.Value}' }}"))}}]
            """;
    }

    private string Strimzi()
    {
        var pools = Sets.Where(set => set.Role != NodeRole.Voter).Select(set => $$"""
            apiVersion: kafka.strimzi.io/v1beta2
            kind: KafkaNodePool
            metadata: { name: {{set.Name}}, labels: { strimzi.io/cluster: {{Name}} } }
            spec:
              replicas: {{set.Count}}
              roles: [{{set.Roles}}]
              storage: { type: {{(LosesDataAtRestart && set.AreBrokers ? "ephemeral" : "persistent-claim")}} }
            """);
        var kafka = $$"""
            apiVersion: kafka.strimzi.io/v1beta2
            kind: Kafka
            metadata:
              name: {{Name}}
              annotations: { strimzi.io/node-pools: enabled, strimzi.io/kraft: {{(IsKRaft ? "enabled" : "disabled")}} }
            spec:
              kafka: { version: 3.8.1, config: { {{SettingsAsMap}} }{{(HasRacks ? $", rack: {{ topologyKey: {ZoneLabel} }}" : "")}} }
              {{(IsKRaft ? "" : $"zookeeper: {{ replicas: {Voters}, storage: {{ type: persistent-claim }} }}")}}
            """;
        return string.Join("\n---\n", pools.Prepend(kafka));
    }

    private string Chart()
    {
        var parts = Sets.Select(set =>
        {
            var persistence = !set.AreBrokers ? "enabled: true"
                : SharesDataFolder ? "existingClaim: data"
                : $"enabled: {(LosesDataAtRestart && !HidesStorage ? "false" : "true")}";
            var folder = LosesDataAtRestart && HidesStorage && set.AreBrokers ? " extraConfig: log.dirs=/tmp/kafka-logs," : "";
            var start = set.Role switch
            {
                NodeRole.Voter => "kraft: { enabled: false }\ncontroller: { replicaCount: 0 }\nzookeeper: { enabled: true,",
                NodeRole.Controller => "controller: { controllerOnly: true,",
                NodeRole.Combined => "controller: {",
                _ => "broker: {",
            };
            return $"{start}{folder} replicaCount: {set.Count}, persistence: {{ {persistence} }} }}\n";
        });
        return $$"""
            image: { repository: bitnami/kafka, tag: 3.8.1 }
            listeners: { client: { protocol: PLAINTEXT } }
            extraConfigYaml: { {{SettingsAsMap}} }
            {{string.Concat(parts)}}{{(HasRacks ? "brokerRackAssignment: aws-az" : "")}}
            """;
    }

    private string Inventory()
    {
        var groups = Nodes.GroupBy(
            node => node.Set.AreBrokers ? "kafka_broker" : IsKRaft ? "kafka_controller" : "zookeeper",
            (group, nodes) => $"{group}:\n  hosts:\n{string.Concat(nodes.Select(node => HostOf(group, node.Set, node.Index)))}");
        return $"all: {{ vars: {{ kafka_version: 3.8.1 }} }}\n{string.Concat(groups)}";

        string HostOf(string group, NodeSet set, int index)
        {
            var own = SettingsOf(set, index, FolderOnMachine(set))
                .Where(line => line.Name is not ("controller.quorum.voters" or "zookeeper.connect"));
            var variables = set.Role == NodeRole.Voter ? "" : $"      {group}_custom_properties:\n{Lines("        ", own)}";
            return $"    {set.Name}-{index}:\n{variables}";
        }
    }

    private sealed record NodeSet(string Name, NodeRole Role, int FirstId, int Count)
    {
        public bool AreBrokers => Role is NodeRole.Broker or NodeRole.Combined;

        public string Roles => Role switch { NodeRole.Broker => "broker", NodeRole.Controller => "controller", _ => "broker,controller" };

        public string Listeners => Role switch
        {
            NodeRole.Broker => "PLAINTEXT://:9092",
            NodeRole.Controller => "CONTROLLER://:9093",
            _ => "PLAINTEXT://:9092,CONTROLLER://:9093",
        };
    }
}
