using System.Globalization;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>The arguments and files of Java's verifiable producers and consumer, as each release wants them.</summary>
internal static class JavaTools
{
    /// <summary>The class that takes the place of VerifiableProducer, which has no transactions.</summary>
    public const string Transactional = "TransactionalProducer";

    private const string Log4J = $"{ClientLaunches.Folder}/log4j.properties";
    private const string Log4J2 = $"{ClientLaunches.Folder}/log4j2.properties";

    // Without these, a client that can't connect would say nothing.
    private const string Log4JText = """
        log4j.rootLogger=WARN, errors
        log4j.appender.errors=org.apache.log4j.ConsoleAppender
        log4j.appender.errors.Target=System.err
        log4j.appender.errors.layout=org.apache.log4j.PatternLayout
        log4j.appender.errors.layout.ConversionPattern=%p %m%n
        """;

    private const string Log4J2Text = """
        appender.errors.type=Console
        appender.errors.name=errors
        appender.errors.target=SYSTEM_ERR
        appender.errors.layout.type=PatternLayout
        appender.errors.layout.pattern=%p %m%n
        rootLogger.level=WARN
        rootLogger.appenderRef.errors.ref=errors
        """;

    public static IReadOnlyList<string> LogFlags =>
        [$"-Dlog4j.configuration=file:{Log4J}", $"-Dlog4j2.configurationFile=file:{Log4J2}"];

    public static Dictionary<string, string> LogFiles => new() { [Log4J] = Log4JText, [Log4J2] = Log4J2Text };

    /// <summary>What follows the class path.</summary>
    public static IReadOnlyList<string> Command(ClientTask task) =>
    [
        .. LogFlags,
        .. task.WritesTransactions ? OfTransactions(task) : OfKafkasTool(task, task.Program.JavaRelease!),
    ];

    public static Dictionary<string, string> Files(ClientTask task) =>
        new(LogFiles) { [ClientLaunches.PropertiesFile] = Properties(task) };

    /// <summary>The client's settings and its login, by Java's names.</summary>
    public static string Properties(ClientTask task)
    {
        var settings = task.Implied;
        settings["client.id"] = task.Id;
        if (task.Producer is not null)
        {
            // The tool would turn off the retries that the library has by itself.
            settings["retries"] = Text(int.MaxValue);
        }

        if (task.WritesTransactions)
        {
            settings["transactional.id"] = task.Id;
        }

        var lines = Defaults.Over(settings, task.Settings)
            .Select(setting => $"{setting.Key}={setting.Value.Replace(@"\", @"\\", StringComparison.Ordinal)}\n");
        return string.Concat(lines) + JavaLogin.Text(task.Access.Security);
    }

    private static List<string> OfKafkasTool(ClientTask task, string release) =>
    [
        $"org.apache.kafka.tools.Verifiable{(task.Producer is null ? "Consumer" : "Producer")}",
        VersionRule.ToolsTakeBootstrapServer.Holds(release) ? "--bootstrap-server" : "--broker-list", task.Access.Bootstrap,
        "--topic", task.Topic.Name,
        .. task.Producer is null ? OfConsumer(task, release) : OfProducer(task),
    ];

    private static List<string> OfTransactions(ClientTask task) =>
    [
        Transactional, ClientLaunches.PropertiesFile, task.Access.Bootstrap, task.Topic.Name, task.Prefix,
        Text(task.Rate),
        Text(JavaKeys.Count(task.Topic.Partitions)),
        Text(task.Producer!.TransactionRecords),
        Text(task.Producer.AbortsEvery ?? 0),
    ];

    private static List<string> OfProducer(ClientTask task) =>
    [
        "--throughput", Text(task.Rate),
        "--acks", Text(task.Acks),
        "--producer.config", ClientLaunches.PropertiesFile,
        "--value-prefix", task.Prefix,
        "--repeating-keys", Text(JavaKeys.Count(task.Topic.Partitions)),
    ];

    // The tool overwrites these settings with its options, whose defaults are not the library's.
    private static List<string> OfConsumer(ClientTask task, string release)
    {
        List<string> arguments =
            ["--group-id", task.Consumer!.Group!, "--consumer.config", ClientLaunches.PropertiesFile, "--verbose", "--enable-autocommit"];
        if (VersionRule.VerifiableConsumerNeedsInstanceId.Holds(release))
        {
            arguments.AddRange(["--group-instance-id", "None"]);
        }

        if (GroupProtocol.IsConsumer(task.Settings))
        {
            return [.. arguments, "--group-protocol", "consumer"];
        }

        var stockSession = VersionRule.StrongClientDefaults.Holds(release) ? "45000" : "10000";
        arguments.AddRange(["--session-timeout", task.Settings.GetValueOrDefault("session.timeout.ms", stockSession)]);
        if (task.Settings.TryGetValue("partition.assignment.strategy", out var strategy))
        {
            arguments.AddRange(["--assignment-strategy", strategy]);
        }

        return arguments;
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);
}
