namespace KafkaChaos.Tests.Secrets;

/// <summary>Scenarios with a marker in every key that can hold a secret.</summary>
internal static class MarkedScenarios
{
    public const string Marker = "MARKER";

    public const string OfClients = """
        # Last year's: ssl.key.password=MARKER-comment
        question: Does MARKER-kafka work?
        topology:
          hosts:
            one: { engine: "ssh://one", address: 10.0.0.1, zones: [a, b] }
            two:
              engine: ssh://two
              address: 10.0.0.2
              zones: [c]
              power-off: ipmitool -U admin -P MARKER-off power off
              power-on: sh -c 'curl -u admin:MARKER-on http://bmc/on'
          zones:
            a: { zookeeper: 1, kafka: 1 }
            b: { zookeeper: 1, kafka: 1 }
            c:
              nodes:
                zk-c: { is: zookeeper, settings: { ssl.keyStore.password: MARKER-node } }
                broker-c: { is: kafka }
          zookeeper:
            version: 3.9.4
            settings: { ssl.trustStore.password: MARKER-zookeeper }
            image: { name: "team/zookeeper:{version}", env: { VENDOR_TOKEN: MARKER-zookeeper-env } }
          kafka:
            version: 3.9.2
            metadata: zookeeper
            settings: { password.encoder.secret: MARKER-kafka, plugin.copy: "again MARKER-kafka" }
            image: { name: "team/kafka:{version}", env: { KAFKA_OPTS: -Xss1m -Dvault.token=MARKER-kafka-env } }
          topics:
            orders: { partitions: 1, replication: 3, min.insync.replicas: 2 }
          deployment:
            nodes:
              zk-c: { stop: "zk stop --password MARKER-stop", start: "zk start --password MARKER-start" }
              broker-c: { replace: "deploy --password MARKER-replace", restart: "roll --password MARKER-restart" }
          original-settings:
            brokers: [{ name: ssl.key.password, value: MARKER-original }]
        load:
          producers:
            writer:
              rate: 10/s
              image: team/writer:1
              command: [write, --password, MARKER-producer word]
              env: { API_KEY: MARKER-producer-env }
              settings: { plugin.password: MARKER-producer-setting }
          consumers:
            reader:
              image: team/reader:1
              command: [sh, -c, "PGPASSWORD=MARKER-consumer read"]
              env: { DB: "postgres://app:MARKER-consumer-env@db/shop" }
              settings: { plugin.password: MARKER-consumer-setting }
        steps:
          - { after: 1s, upgrade: { node: zk-c, to: 3.9.5, settings: { ssl.keyStore.password: MARKER-step } } }
          - { when: { log: MARKER-kafka, until: MARKER-step, of: { node: zk-c } }, within: 30s, kill: { node: zk-c } }
        expect:
          accepted: [{ site: a, harm: outage, reason: nobody knows MARKER-kafka }]
        """;

    public const string OfContainerService = Cluster + """
        service:
          name: app
          image: team/app:1
          command: [serve, --token=MARKER-command]
          env: { DB_PASSWORD: MARKER-env }
          input: { topic: in, key: "{id}-MARKER-env", value: '{"id": "{id}", "password": "MARKER-value"}' }
          output: out
          output-command: mysql -uapp -pMARKER-output -e 'select id from shipped'
        """;

    public const string OfHostService = Cluster + """
        service:
          name: app
          host-command: [./serve, --api-key, MARKER-host]
          set-up: ./migrate --password 'MARKER-set up'
          input: { url: "http://localhost:8080/orders?token=MARKER-url", headers: { Authorization: Bearer MARKER-header } }
          output: out
        """;

    /// <summary>Its section is never stored, but it is read for secrets that others may repeat.</summary>
    public const string OfRunningCluster = """
        question: Does it survive?
        cluster:
          bootstrap: [staging-1:9093]
          client: { sasl.username: test, sasl.password: MARKER-client }
          nodes:
            staging-1: { zone: a }
          faults:
            kill: sshpass -p MARKER-kill ssh {host} kill
            stop: ssh {host} stop MARKER-client
            start: ssh {host} 'echo MARKER-start | sudo -S start'
            pause: curl -u admin:MARKER-pause http://{host}/pause
            resume: control --token MARKER-resume {host}
        load: { rate: 10/s }
        steps:
          - { after: 1s, kill: { zone: a } }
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
}
