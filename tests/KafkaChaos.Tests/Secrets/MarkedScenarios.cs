namespace KafkaChaos.Tests.Secrets;

/// <summary>Scenarios with a plain word in every key that takes a variable, a command, a template or an unknown setting.</summary>
internal static class MarkedScenarios
{
    /// <summary>Neither it nor a name beside it has any sign of a secret.</summary>
    public const string Marker = "zebra";

    public const string OfClients = """
        # Last year's: plugin.mode=zebra
        question: Does it work?
        topology:
          hosts:
            one: { engine: "ssh://zebra@one", address: 10.0.0.1, zones: [a, b] }
            two:
              engine: ssh://two
              address: 10.0.0.2
              zones: [c]
              power-off: ipmitool zebra power off
              power-on: "'/opt/our tools/on' zebra"
          zones:
            a: { zookeeper: 1, kafka: 1 }
            b: { zookeeper: 1, kafka: 1 }
            c:
              nodes:
                zk-c: { is: zookeeper, settings: { ssl.vendorMode: zebra } }
                broker-c: { is: kafka }
          zookeeper:
            version: 3.9.4
            settings: { ssl.trustStore.password: zebra, authProvider.1: zebra, tickTime: 500 }
            image: { name: "team/zookeeper:{version}", env: { VENDOR: zebra } }
          kafka:
            version: 3.9.2
            metadata: zookeeper
            settings:
              delegation.token.master.key: zebra
              plugin.mode: zebra
              listener.name.internal.plugin.mode: zebra
              sasl.oauthbearer.jwks.endpoint.url: https://zebra@login/keys
              num.io.threads: 4
            image: { name: "team/kafka:{version}", env: { KAFKA_OPTS: -Xss1m -Dmode=zebra } }
          topics:
            settings: { partitions: 1, replication: 3, min.insync.replicas: 2 }
          deployment:
            nodes:
              zk-c: { stop: zk stop zebra, start: MODE=zebra zk start }
              broker-c: { replace: deploy zebra, restart: roll zebra }
          original-settings:
            brokers: [{ name: audit.mode, value: zebra }]
        load:
          producers:
            writer:
              rate: 10/s
              image: team/writer:1
              command: [write, --mode, a zebra]
              env: { MODE: zebra }
              settings: { plugin.mode: zebra }
          consumers:
            env:
              image: team/reader:1
              command: [--mode=zebra]
              env: { DB: "postgres://db/zebra" }
              settings: { plugin.mode: zebra }
        steps:
          - { after: 1s, upgrade: { node: zk-c, to: 3.9.5, settings: { ssl.vendorMode: zebra } } }
          - { when: { log: LEADING, of: { node: zk-c } }, within: 30s, kill: { node: zk-c } }
        """;

    public const string OfContainerService = Cluster + """
        service:
          name: app
          image: team/app:1
          command: [serve, zebra]
          env: { MODE: zebra }
          input: { topic: in, key: "zebra-{id}", value: '{"id": "{id}", "mode": "zebra"}' }
          output: out
          output-command: |
            list zebra
            list more zebra
        """;

    public const string OfHostService = Cluster + """
        service:
          name: app
          host-command: [./serve, zebra]
          set-up: ./migrate zebra
          input: { url: "http://localhost:8080/zebra?mode=zebra", headers: { Mode: zebra } }
          output: out
        """;

    public const string OfRunningCluster = """
        question: Does it survive?
        cluster:
          bootstrap: [staging-1:9093]
          client: { sasl.username: zebra, sasl.password: zebra }
          nodes:
            staging-1: { zone: a }
          faults:
            kill: ssh {host} kill zebra
            stop: ssh {host} stop zebra
            start: ssh {host} start zebra
            pause: ssh {host} pause zebra
            resume: ssh {host} resume zebra
        load: { rate: 10/s }
        steps:
          - { after: 1s, kill: { zone: a } }
          - { after: 1s, start: { zone: a } }
        """;

    private const string Cluster = """
        question: Does the service lose anything?
        topology:
          zones: { a: { combined: 1 }, b: { combined: 1 }, c: { combined: 1 } }
          kafka: { version: 3.9.2, metadata: kraft }
          topics:
            in: { partitions: 1, replication: 3, min.insync.replicas: 2 }
            out: { partitions: 1, replication: 3, min.insync.replicas: 2 }
        steps:
          - { after: 1s, kill: { zone: a } }

        """;

    public static IReadOnlyList<string> All { get; } = [OfClients, OfContainerService, OfHostService, OfRunningCluster];
}
