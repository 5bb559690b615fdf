using System.Text.RegularExpressions;

namespace KafkaChaos.Extensions.Services;

/// <summary>Tells what each service of a project is for.</summary>
/// <param name="all">Its services.</param>
internal sealed class ComposeRoles(IReadOnlyList<ComposeEntry> all)
{
    /// <summary>Whether it only shows things to a person.</summary>
    public static bool IsDashboard(ComposeEntry entry) => DashboardImage.IsMatch(entry.Image ?? "");

    /// <summary>Whether its command goes on when its work is done.</summary>
    public static bool IsEndless(ComposeEntry entry) => Endless.IsMatch(entry.CommandLine);

    /// <summary>Whether it is a broker or ZooKeeper, which the run's cluster replaces.</summary>
    public bool IsServer(ComposeEntry entry) => entry.IsZooKeeper || IsEvidentBroker(entry)
        // Other services get a broker's settings by sharing its env_file.
        || (entry is { HasBrokerSettings: true, HasBrokerImage: false } && !all.Any(IsEvidentBroker));

    /// <summary>Whether it sets Kafka up, as a job that creates topics does.</summary>
    public bool IsTopicJob(ComposeEntry entry) => !IsServer(entry)
        && (TopicCreation.IsMatch(entry.CommandLine)
            || (entry.HasBrokerImage && !IsEndless(entry))
            || (TopicJobName.IsMatch(entry.Name) && !entry.Items("ports").Any()));

    /// <summary>Whether it is meant to end, as a migration is.</summary>
    public bool IsJob(ComposeEntry entry) => IsTopicJob(entry) || all.Any(other =>
        (string?)other.Map("depends_on")[entry.Name]?["condition"] == "service_completed_successfully");

    /// <summary>Whether it is a well-known product or a job, and so not the team's own service.</summary>
    public bool IsInfrastructure(ComposeEntry entry) => IsServer(entry) || IsJob(entry) || IsDashboard(entry)
        || entry.HasBrokerImage || ProductImage.IsMatch(entry.Image ?? "") || ProductImage.IsMatch(entry.Name);

    /// <summary>Whether it is one of the team's own programs, and uses Kafka.</summary>
    public bool IsApplication(ComposeEntry entry) => !IsInfrastructure(entry)
        && (entry.Settings.Any(setting => KafkaSetting.IsMatch(setting.Name))
            || all.Where(IsServer).Any(server => entry.Dependencies.Contains(server.Name) || server.HostNames.Any(entry.Addresses)));

    private static bool HasKafkaAddressOf(ComposeEntry broker, ComposeEntry user) => user.Settings
        .SelectMany(setting => KafkaAddress.Matches(setting.Value))
        .Any(address => broker.HostNames.Contains(address.Groups["host"].Value));

    private bool IsEvidentBroker(ComposeEntry entry)
    {
        // All of Confluent's images, also that of Kafka Connect, have a script of this name.
        var runsImage = entry.CommandLine.Contains("/docker/run", StringComparison.Ordinal);
        if (ServerCommand.IsMatch(entry.CommandLine) || (runsImage && entry.HasBrokerImage))
        {
            return true;
        }

        if (!entry.HasBrokerImage)
        {
            return entry.HasBrokerSettings && (BrokerName.IsMatch(entry.Name) || IsAddressed(entry));
        }

        return entry.CommandLine.Length == 0
            || (entry.HasBrokerSettings && !TopicCreation.IsMatch(entry.CommandLine))
            || PublishedPort.Of(entry).Any(port => PublishedPorts.IsUsual(port.Target))
            || IsAddressed(entry);
    }

    private bool IsAddressed(ComposeEntry entry) => all.Any(user => HasKafkaAddressOf(entry, user));

    private static Regex ServerCommand => field ??= new(
        @"kafka-server-start|start-kafka\.sh|/kafka/run\.sh|\bredpanda\s+start\b");

    private static Regex BrokerName => field ??= new(@"^(kafka|broker)[-_]?\d*$", RegexOptions.IgnoreCase);

    private static Regex KafkaAddress => field ??= new(@"(?<![\w.-]|https?://)(?<host>[\w.-]+):\d?909[2-4]\b");

    private static Regex KafkaSetting => field ??= new("kafka|bootstrap.?servers", RegexOptions.IgnoreCase);

    private static Regex TopicCreation => field ??= new(
        @"kafka-topics.*\s--create\b|\btopic create\b", RegexOptions.Singleline);

    private static Regex TopicJobName => field ??= new(
        "(creat|init|setup).*topic|topics?.?(creat|init|setup)|kafka.?(init|setup)$|(init|setup).?kafka$", RegexOptions.IgnoreCase);

    private static Regex Endless => field ??= new(
        @"\bsleep (inf|\d{3})|\btail -[fF]|\bwhile (true|:)|console-consumer|connect-(distributed|standalone)|"
        + "ConsoleConsumer|verifiable-consumer|VerifiableConsumer|MessageCopier|mirror-maker|MirrorMaker|"
        + @"^\S*\b(ba)?sh$(?<!\.sh)");

    private static Regex DashboardImage => field ??= new(
        "(^|/)(kafka-?ui|kafdrop|akhq|kafkahq|kowl|kouncil|cmak|kafka-manager|kafka-?magic|kpow(-ce)?|zoonavigator|"
        + "(kafka-topics|kafka-connect|schema-registry|debezium)-ui|cp-enterprise-control-center[a-z-]*|conduktor-(console|platform)|"
        + "(redpandadata|vectorized)/console|pgadmin4?|pgweb|adminer|phpmyadmin|cloudbeaver|"
        + "mongo-express|redis-commander|redisinsight|"
        + "grafana(-oss|-enterprise)?|kibana(-oss)?|opensearch-dashboards|prometheus|[a-z]+-exporter|cadvisor|dozzle|portainer(-ce)?)"
        + "([:@][^/]*)?$");

    private static Regex ProductImage => field ??= new(
        "(^|/)(db|database|postgres(ql)?|postgis|timescaledb|pgvector|mysql(-server)?|mariadb|mongo(db)?|"
        + "redis(-stack(-server)?)?|valkey|"
        + "cassandra|scylla|elasticsearch|opensearch|logstash|clickhouse-server|mssql/server|neo4j|influxdb|memcached|rabbitmq|minio|"
        + "localstack|keycloak|mailhog|mailpit|maildev|zipkin|all-in-one|loki|tempo|opentelemetry-collector(-contrib)?|"
        + "busybox|alpine|(kafka-?)?connect|debezium|apicurio-[a-z-]+|karapace|"
        + "(cp-)?schema-registry|(cp-)?ksqldb-[a-z]+|cp-[a-z-]+|debezium/[a-z-]+)([:@][^/]*)?$");
}
