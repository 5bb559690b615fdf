namespace KafkaChaos.Tests.Importing;

/// <summary>The inventory of a team with its own playbook, whose brokers are in three zones.</summary>
internal static class TeamInventory
{
    public const string Hosts = """
        [kafka]
        k1 ansible_host=192.0.2.11 kafka_rack=x
        k2 ansible_host=192.0.2.12 kafka_rack=y
        k3 ansible_host=192.0.2.13 kafka_rack=z
        [zookeeper]
        zk1
        zk2
        zk3
        """;

    public static (string Name, string Text) Variables => ("group_vars/all.yml", """
        kafka_version: 3.9.2
        zookeeper_version: 3.9.4
        kafka_default_replication_factor: 3
        kafka_min_insync_replicas: 2
        kafka_offsets_topic_replication_factor: 3
        kafka_transaction_state_log_replication_factor: 3
        kafka_transaction_state_log_min_isr: 2
        kafka_unclean_leader_election_enable: false

        """);
}
