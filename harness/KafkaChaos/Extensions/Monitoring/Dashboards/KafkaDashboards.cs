namespace KafkaChaos.Extensions.Monitoring;

/// <summary>The dashboards that come with KafkaChaos. They work with the exporter rules beside them, and with Strimzi's.</summary>
internal static class KafkaDashboards
{
    private const string Count = "short";
    private const string Milliseconds = "ms";
    private const string PerSecond = "cps";
    private const string BytesPerSecond = "Bps";
    private const string Bytes = "bytes";
    private const string Share = "percentunit";
    private const string KafkaTargets = """(up{job="kafka"} or up{strimzi_io_component_type="kafka"})""";
    private const string ZooKeeperTargets = """(up{job="zookeeper-provider"} or up{strimzi_io_component_type="zookeeper"})""";

    private static readonly (string, IReadOnlyList<Panel>) Processes = ("Processes",
    [
        new("Heap in use", Share, "A heap that stays above 90% makes long garbage collections, and these end sessions.", ("""sum by (instance) (jvm_memory_used_bytes{area="heap"}) / sum by (instance) (jvm_memory_max_bytes{area="heap"})""", "{{instance}}")),
        new("Time in garbage collection", Share, "Share of time. A single long collection looks like a failed node to the others.", ("sum by (instance) (rate(jvm_gc_collection_seconds_sum[$__rate_interval]))", "{{instance}}")),
        new("CPU", Count, "Cores in use.", ("rate(process_cpu_seconds_total[$__rate_interval])", "{{instance}}")),
        new("Open files", Share, "Share of what the process may open. Each log segment and each connection is a file.", ("process_open_fds / process_max_fds", "{{instance}}")),
    ]);

    public static IReadOnlyList<Dashboard> All { get; } =
    [
        new("kafka", "Kafka", "kafka_server_replicamanager_leadercount",
        [
            ("Can everybody write and read?",
            [
                new("Nodes that don't answer", Count, "Nodes whose metrics Prometheus can't get.",
                    ($"count({KafkaTargets} == 0) or vector(0)", "")) { Red = 1 },
                new("Partitions without a leader", Count, "Nobody can write or read them.", ("max(kafka_controller_kafkacontroller_offlinepartitionscount)", "")) { Red = 1 },
                new("Partitions that refuse writes", Count, "Fewer replicas are in sync than min.insync.replicas asks for, so acks=all fails.", ("sum(kafka_server_replicamanager_underminisrpartitioncount)", "")) { Red = 1 },
                new("Partitions one failure from that", Count, "They have exactly min.insync.replicas in sync. During a rolling restart, wait until this is 0.", ("sum(kafka_server_replicamanager_atminisrpartitioncount)", "")) { Red = 1 },
                new("Under-replicated partitions", Count, "A replica is not in sync.", ("sum(kafka_server_replicamanager_underreplicatedpartitions)", "")) { Red = 1 },
                new("Active controllers", Count, "Must be 1. A failover takes seconds.",
                    ("sum(kafka_controller_kafkacontroller_activecontrollercount) or vector(0)", "")) { Red = -1 },
            ]),
            ("By zone",
            [
                ByZone("Nodes that answer", Count, "A zone at 0 is down, or cut off from Prometheus.",
                    KafkaTargets),
                ByZone("Partitions led by zone", Count, "These need a new leader if the zone fails.",
                    "kafka_server_replicamanager_leadercount"),
                ByZone("Records written by zone", PerSecond, "The other zones must take these if the zone fails.",
                    RateOfAllTopics("messagesin")),
                ByZone("Under-replicated partitions by zone", Count, "Counted in the leader's zone, and not in the one that lags.",
                    "kafka_server_replicamanager_underreplicatedpartitions"),
            ]),
            ("Producers and consumers",
            [
                new("Records written", PerSecond, "Per broker.",
                    ($"sum by (instance) ({RateOfAllTopics("messagesin")})", "{{instance}}")),
                new("Time of a write (99%)", Milliseconds, "As the broker sees it. During an outage nothing is counted, so it rises only afterwards.", ("""kafka_network_requestmetrics_totaltimems{request="Produce",quantile="0.99"}""", "{{instance}}")),
                new("Writes that failed", PerSecond, "Refused by the broker. What never reached it isn't counted.",
                    ($"sum by (instance) ({RateOfAllTopics("failedproducerequests")})", "{{instance}}")),
                new("Consumer lag", Count, "Records that a group has not committed.", ("sum by (consumergroup) (kafka_consumergroup_lag)", "{{consumergroup}}")),
                new("Bytes in and out", BytesPerSecond, "Without replication.",
                    ($"sum({RateOfAllTopics("bytesin")})", "in"), ($"sum({RateOfAllTopics("bytesout")})", "out")),
                new("Requests that Kafka 4 refuses", Count, "Since the broker's start, by client. Must stay 0 before you upgrade to Kafka 4. Kafka counts them from 3.9 on.",
                    ("sum by (client, client_version, clientSoftwareVersion) (kafka_network_requestmetrics_deprecatedrequests_total)", "{{client}} {{client_version}}{{clientSoftwareVersion}}")),
                new("Time of a read (99%)", Milliseconds, "Includes the time that a consumer waits for new records.", ("""kafka_network_requestmetrics_totaltimems{request="FetchConsumer",quantile="0.99"}""", "{{instance}}")),
            ]),
            ("Replication",
            [
                new("Under-replicated partitions by broker", Count, "Counted by the leader, so the broker that is missing isn't in the list.", ("kafka_server_replicamanager_underreplicatedpartitions", "{{instance}}")),
                new("Partitions led", Count, "After a failure, the survivors lead more until the preferred leaders return.", ("kafka_server_replicamanager_leadercount", "{{instance}}")),
                new("Replicas back in sync", PerSecond, "Replicas that leave because their broker died are not counted as shrinking.",
                    ("sum(rate(kafka_server_replicamanager_isrexpands_total[$__rate_interval]))", "back"), ("sum(rate(kafka_server_replicamanager_isrshrinks_total[$__rate_interval]))", "fallen behind")),
                new("Unclean elections", PerSecond, "A replica that lacked records became leader, so acknowledged records can be lost. KRaft also counts the return of a replica that is the only one.", ("sum(rate(kafka_controller_controllerstats_uncleanleaderelections_total[$__rate_interval]))", "elections")),
                new("Failed disks", Count, "Log directories that are offline.", ("kafka_log_logmanager_offlinelogdirectorycount", "{{instance}}")),
                new("Idle request handlers", Share, "Below 30%, requests wait.", ("kafka_server_kafkarequesthandlerpool_requesthandleravgidle_percent", "{{instance}}")),
            ]),
            Processes,
        ]),
        new("kafka-kraft", "Kafka: KRaft controllers", "kafka_server_raftmetrics_current_epoch",
        [
            ("Does the quorum work?",
            [
                new("Voters without a leader", Count, "Nodes that know no leader of the quorum.",
                    ("sum(kafka_server_raftmetrics_current_leader < bool 0)", "")) { Red = 1 },
                new("Fenced brokers", Count, "Brokers that the controller has lost.", ("max(kafka_controller_kafkacontroller_fencedbrokercount)", "")) { Red = 1 },
                new("Metadata errors", Count, "Records of the metadata log that a node could not apply. Such a node must be restarted.", ("sum(kafka_controller_kafkacontroller_metadataerrorcount) + sum(kafka_server_brokermetadatametrics_metadata_apply_error_count)", "")) { Red = 1 },
            ]),
            ("By zone",
            [
                ByZone("Controllers that answer", Count, "A dead zone's line ends. The quorum needs more than half of them.",
                    "kafka_controller_kafkacontroller_activecontrollercount >= bool 0"),
                ByZone("Active controller", Count, "The loss of the zone at 1 also needs an election.",
                    "kafka_controller_kafkacontroller_activecontrollercount"),
            ]),
            ("The metadata log",
            [
                new("Leader", Count, "The id of the node that each one follows.", ("kafka_server_raftmetrics_current_leader", "{{instance}}")),
                new("Epoch", Count, "Rises with each election.", ("kafka_server_raftmetrics_current_epoch", "{{instance}}")),
                new("Delay of brokers", Milliseconds, "How far a broker is behind the metadata. One that has just started and has none is left out.", ("kafka_server_brokermetadatametrics_last_applied_record_lag_ms < 1e9", "{{instance}}")),
                new("Longest commit", Milliseconds, "Until a majority of voters has written a change. It shows a slow disk or network.",
                    ("kafka_server_raftmetrics_commit_latency_max or kafka_server_raftmetrics_commit_latency_max_total", "{{instance}}")),
            ]),
        ]),
        new("kafka-zookeeper", "Kafka: ZooKeeper", """{__name__=~"quorum_size|zookeeper_quorumsize"}""",
        [
            ("Does the ensemble work?",
            [
                new("Members that serve", Count, "Without a quorum none does, and Kafka can't replace a broker that fails. Producers don't notice it.",
                    ("count(quorum_size) or count(zookeeper_numaliveconnections) or vector(0)", "")) { Red = -1 },
                new("Followers in sync", Count, "As the leader counts them; it is one of the members itself.",
                    ("""max(synced_followers) or count(zookeeper_numaliveconnections{memberType="Follower"}) or vector(0)""", "")) { Red = -1 },
                new("Brokers without a session", Count, "Until their session returns, they can't change anything in the cluster.",
                    ($"count({ConditionOf("KafkaZooKeeperSessionLost")}) or vector(0)", "")) { Red = 1 },
            ]),
            ("By zone",
            [
                ByZone("Members that answer", Count, "The quorum doesn't survive the loss of a zone that has half of the voters.",
                    ZooKeeperTargets),
                ByZone("Connections by zone", Count, "These clients must connect again if the zone fails.",
                    OrJmx("num_alive_connections", "zookeeper_numaliveconnections")),
            ]),
            ("Speed",
            [
                new("Time of a request", Milliseconds, "Average.",
                    (OrJmx("avg_latency", "zookeeper_avgrequestlatency"), "{{instance}}")),
                new("Waiting requests", Count, "More than 10 for long: the ensemble is too slow.",
                    (OrJmx("outstanding_requests", "zookeeper_outstandingrequests"), "{{instance}}")),
                new("Time of an fsync", Milliseconds, "Average. ZooKeeper writes each change to disk before it answers, so a slow disk slows down all of Kafka's metadata.", ("rate(fsynctime_sum[$__rate_interval]) / rate(fsynctime_count[$__rate_interval])", "{{instance}}")),
                new("Elections", Count, "How often each member has looked for a leader.", ("looking_count", "{{instance}}")),
                new("Size of the data", Bytes, "What a member that returns must copy.", ("approximate_data_size", "{{instance}}")),
                new("Connections", Count, "Clients of each member.",
                    (OrJmx("num_alive_connections", "zookeeper_numaliveconnections"), "{{instance}}")),
            ]),
        ]),
    ];

    // Strimzi's rules export each topic beside their sum.
    private static string RateOfAllTopics(string meter) =>
        $$"""rate(kafka_server_brokertopicmetrics_{{meter}}_total{topic=""}[$__rate_interval])""";

    // Strimzi has only the JMX exporter. An ensemble that has both must not be counted twice.
    private static string OrJmx(string ofProvider, string ofJmx) => $"{ofProvider} or on() {ofJmx}";

    private static string ConditionOf(string alert) =>
        AlertRules.Own.Groups.SelectMany(group => group.Rules).Single(rule => rule.Name == alert).Expression;

    private static Panel ByZone(string title, string unit, string meaning, string ofEachNode) =>
        new(title, unit, meaning, ($"sum by (zone) ({ofEachNode})", "{{zone}}"));
}
