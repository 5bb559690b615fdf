using System.Text.RegularExpressions;
using KafkaChaos.Importing;

namespace KafkaChaos.Tool;

/// <summary>A Compose service that is no node of a cluster.</summary>
/// <param name="Files">Its Compose file, and that file's override.</param>
/// <param name="Service">As they describe it.</param>
/// <param name="UsesKafka">Whether it looks like a team's own client of Kafka.</param>
internal sealed record ComposeApplication(IReadOnlyList<string> Files, ComposeService Service, bool UsesKafka)
{
    public string Name => Service.Name;

    /// <summary>The topic that a variable such as <c>INPUT_TOPIC</c> names.</summary>
    public string? LikelyInput => TopicOf("IN", "INPUT", "SOURCE", "CONSUMER");

    public string? LikelyOutput => TopicOf("OUT", "OUTPUT", "SINK", "TARGET", "PRODUCER");

    public static IReadOnlyList<ComposeApplication> In(RepositoryFiles repository) =>
        [.. repository.ComposeProjects.SelectMany(Of)];

    private static IEnumerable<ComposeApplication> Of(IReadOnlyList<Source> project)
    {
        var context = new ImportContext(new Problems());
        var services = ComposeReader.ServicesOf(project, Environment.GetEnvironmentVariable, context);
        var nodes = services
            .Where(service => new ContainerServers(context).Read(ServiceContainer.Of(service)) is not null).ToList();
        var hosts = nodes.SelectMany(node => node.Hosts).ToList();
        return services.Except(nodes).Select(service =>
            new ComposeApplication(
                [.. project.Select(file => file.Path)], service, IsClient(service, hosts) && !IsTool(service)));
    }

    private static bool IsClient(ComposeService service, List<string> hosts)
    {
        var dependsOn = service.At("depends_on");
        var dependencies = dependsOn.Entries().Select(entry => entry.Key.Value)
            .Concat(dependsOn.Items().Select(item => item.Text()));
        var texts = service.Environment.Select(variable => $"{variable.Key}={variable.Value}").Append(service.Command);
        return dependencies.Intersect(hosts).Any()
            || texts.Any(text =>
                ClientSetting.IsMatch(text) || hosts.Exists(host => text.Contains($"{host}:", StringComparison.Ordinal)));
    }

    private static bool IsTool(ComposeService service) =>
        service.At("build") is null && ThirdPartyImage.IsMatch(service.Image ?? "");

    private string? TopicOf(params string[] directions) => (
        from variable in Service.Environment
        let words = variable.Key.ToUpperInvariant().Split('_', '.', '-')
        where words.Contains("TOPIC") && words.Intersect(directions).Any() && Words.IsTopicName(variable.Value)
        select variable.Value).FirstOrDefault();

    private static Regex ClientSetting => field ??= new(
        @"kafka|bootstrap[._-]?servers?|:\d?9092\b", RegexOptions.IgnoreCase);

    private static Regex ThirdPartyImage => field ??= new(
        @"(^|/)(confluentinc|debezium|redpandadata|landoop|conduktor|prom|grafana)/"
        + @"|(^|/)(kafka|kafka-ui|kafka-manager|kafdrop|akhq|kowl|kcat|kafkacat|zoonavigator|schema-registry|[\w-]+exporter)([:@]|\z)");
}
