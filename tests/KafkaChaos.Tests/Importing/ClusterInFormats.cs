namespace KafkaChaos.Tests.Importing;

/// <summary>One cluster of combined nodes, which can be written in several formats.</summary>
/// <param name="Nodes">How many it has.</param>
/// <param name="Name">With which the names of its nodes begin.</param>
internal sealed record ClusterInFormats(int Nodes, string Name)
{
    public int Minimum { get; init; } = 2;

    public int OffsetReplicas { get; init; } = 3;

    public bool LosesDataAtRestart { get; init; }

    public bool SharesDataFolder { get; init; }

    public bool HasMisspelledVoter { get; init; }

    private IEnumerable<int> Ids => Enumerable.Range(0, Nodes);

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
        yield return ("Compose", [("compose.yaml", "services:\n" + string.Concat(Ids.Select(Service)))]);
        yield return ("StatefulSet", [("pods.yaml", StatefulSet())]);
        if (SharesDataFolder)
        {
            yield break;
        }

        yield return ("properties", [.. Ids.Select(id => ($"{Name}-{id}/server.properties", Properties(id)))]);
        if (HasMisspelledVoter)
        {
            yield break;
        }

        yield return ("Strimzi", [("cluster.yaml", Strimzi())]);
        yield return ("Helm", [("kafka/values.yaml", Chart())]);
        yield return ("Ansible", [("hosts.yml", Inventory())]);
    }

    private static string VariableOf(string setting) => $"KAFKA_{setting.Replace('.', '_').ToUpperInvariant()}";

    private IEnumerable<(string Name, string Value)> SettingsOfNode(string domain, string folder) =>
    [
        .. Settings,
        ("process.roles", "broker,controller"),
        ("controller.listener.names", "CONTROLLER"),
        ("listeners", "PLAINTEXT://:9092,CONTROLLER://:9093"),
        ("log.dirs", folder),
        ("controller.quorum.voters", string.Join(',', Ids.Select(id =>
            $"{id}@{(HasMisspelledVoter && id == 1 ? "other" : Name)}-{id}{domain}:9093"))),
    ];

    private string Service(int id) => $$"""
          {{Name}}-{{id}}:
            image: apache/kafka:3.8.1
            {{(LosesDataAtRestart ? "tmpfs: [/data]" : $"volumes: ['data-{(SharesDataFolder ? id / 2 : id)}:/data']")}}
            environment:
              KAFKA_NODE_ID: {{id}}
              KAFKA_BROKER_RACK: {{"abc"[id % 3]}}
        {{string.Concat(SettingsOfNode("", "/data").Select(setting => $"      {VariableOf(setting.Name)}: '{setting.Value}'\n"))}}
        """;

    private string Properties(int id) =>
        $"node.id={id}\nbroker.rack={"abc"[id % 3]}\nadvertised.listeners=PLAINTEXT://{Name}-{id}:9092\n"
        + string.Concat(SettingsOfNode("", LosesDataAtRestart ? "/dev/shm/kafka" : "/data")
            .Select(setting => $"{setting.Name}={setting.Value}\n"));

    private string StatefulSet()
    {
        var variables = SettingsOfNode($".{Name}", "/data")
            .Select(setting => $"{{ name: {VariableOf(setting.Name)}, value: '{setting.Value}' }}");
        var volume = LosesDataAtRestart ? "{ name: data, emptyDir: {} }"
            : SharesDataFolder ? "{ name: data, persistentVolumeClaim: { claimName: data } }"
            : null;
        return $$"""
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: { name: {{Name}} }
            spec:
              serviceName: {{Name}}
              replicas: {{Nodes}}
              volumeClaimTemplates: [{{(volume is null ? "{ metadata: { name: data } }" : "")}}]
              template:
                spec:
                  volumes: [{{volume}}]
                  containers:
                    - name: kafka
                      image: apache/kafka:3.8.1
                      volumeMounts: [{ name: data, mountPath: /data }]
                      env: [{{string.Join(", ", variables)}}]
            """;
    }

    private string Strimzi() => $$"""
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: { name: {{Name}}, annotations: { strimzi.io/node-pools: enabled, strimzi.io/kraft: enabled } }
        spec:
          kafka: { version: 3.8.1, config: { {{SettingsAsMap}} } }
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: { name: all, labels: { strimzi.io/cluster: {{Name}} } }
        spec:
          replicas: {{Nodes}}
          roles: [broker, controller]
          storage: { type: {{(LosesDataAtRestart ? "ephemeral" : "persistent-claim")}} }
        """;

    private string Chart() => $$"""
        image: { repository: bitnami/kafka, tag: 3.8.1 }
        controller: { replicaCount: {{Nodes}}, persistence: { enabled: {{(LosesDataAtRestart ? "false" : "true")}} } }
        listeners: { client: { protocol: PLAINTEXT } }
        extraConfigYaml: { {{SettingsAsMap}} }
        """;

    private string Inventory() => $$"""
        kafka_broker:
          vars:
            kafka_version: 3.8.1
            kafka_broker_custom_properties:
              { {{SettingsAsMap}}, process.roles: "broker,controller", log.dirs: {{(LosesDataAtRestart ? "/dev/shm" : "/data")}} }
          hosts:
        {{string.Concat(Ids.Select(id => $"    {Name}-{id}: {{ broker_id: {id} }}\n"))}}
        """;
}
