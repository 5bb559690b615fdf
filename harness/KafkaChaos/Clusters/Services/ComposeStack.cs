using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>A project that starts as a whole, as with <c>docker compose up</c>, except for its Kafka and ZooKeeper.</summary>
internal sealed partial class ComposeStack : ComposeProject
{
    /// <exception cref="EnvironmentException">A service needs a consent.</exception>
    public ComposeStack(JsonObject model, IReadOnlyList<string> files, IReadOnlyList<ServiceConsent> allowed)
        : base(model, files, allowed)
    {
        Replaced = [.. All.Where(entry => !IsJob(entry) && (entry.IsBroker || entry.IsZooKeeper || StartsKafka(entry)))];
        Started = [.. All.Except(Replaced).Where(entry => $"{entry.Map("deploy")["replicas"] ?? entry.Text("scale")}" != "0")];
        ServiceRisks.Require(this);
        FindSecrets();
    }

    public override string Subject => "the services of the Compose file";

    /// <summary>The ports at which the user's clients expect Kafka. Those that a broker advertises on localhost come first.</summary>
    public IEnumerable<PublishedPort> KafkaPorts => Replaced.Where(entry => !entry.IsZooKeeper)
        .SelectMany(PublishedPort.Of)
        .Where(port => port.IsTcp && IsForClients(port))
        .OrderBy(port => !ListenersOf(port.Service).Any(listener => listener.IsLocal && listener.Port == port.Number));

    public IEnumerable<PublishedPort> ZooKeeperPorts => Replaced.Where(entry => entry.IsZooKeeper)
        .SelectMany(PublishedPort.Of)
        .Where(port => $"{port.Target}" == (Variable(port.Service, "ZOOKEEPER_CLIENT_PORT") ?? $"{NodeConfiguration.ZooKeeperPort}"));

    public IEnumerable<PublishedPort> ServicePorts => Started.SelectMany(PublishedPort.Of);

    /// <summary>Whether a replaced broker has a listener with encryption or authentication.</summary>
    public bool HasSecureListener => Replaced.SelectMany(entry => entry.Settings)
        .Any(setting => setting.Name.Contains("LISTENER", StringComparison.OrdinalIgnoreCase) && Secure().IsMatch(setting.Value));

    /// <exception cref="EnvironmentException">Compose is missing or refuses the files, or a service needs a consent.</exception>
    public static async Task<ComposeStack> ReadAsync(
        IEnumerable<string> paths, IReadOnlyList<ServiceConsent> allowed, CancellationToken cancellationToken)
    {
        List<string> files = [.. paths.Select(Path.GetFullPath)];
        var stack = new ComposeStack(await ComposeProgram.ReadAsync(files, allProfiles: false, cancellationToken), files, allowed);
        foreach (var secret in LinkedMachine.Current is { } user ? await user.SecretsAsync(cancellationToken) : [])
        {
            stack.Secrets.Add(secret);
        }

        return stack;
    }

    /// <summary>Whether it runs Kafka's tools and then ends, as one that creates topics does.</summary>
    public static bool IsSetUp(ComposeEntry entry) => IsJob(entry) && !Endless().IsMatch(CommandOf(entry));

    // It has a broker's image, but only for the tools in it.
    private static bool IsJob(ComposeEntry entry) => entry is { IsBroker: true, HasBrokerSettings: false }
        && CommandOf(entry).Length > 0
        && !StartsKafka(entry)
        && !PublishedPort.Of(entry).Any(port => IsUsual(port.Target));

    private static bool StartsKafka(ComposeEntry entry) => ServerCommand().IsMatch(CommandOf(entry));

    private static string CommandOf(ComposeEntry entry) =>
        string.Join(' ', entry.Texts("entrypoint").Concat(entry.Texts("command")));

    private static string? Variable(ComposeEntry entry, string name) =>
        entry.Variables.FirstOrDefault(variable => variable.Name == name).Value;

    private static bool IsUsual(int port) => port % 10_000 == NodeConfiguration.KafkaPort;

    // A broker may also publish the ports of JMX, of its controller, or of a REST proxy.
    private static bool IsForClients(PublishedPort port)
    {
        var listeners = ListenersOf(port.Service)
            .Where(listener => listener.Port == port.Target || listener.Port == port.Number)
            .ToList();
        return listeners.Count == 0 ? IsUsual(port.Target) : listeners.Exists(listener => !listener.IsOfController);
    }

    private static IEnumerable<(int Port, bool IsLocal, bool IsOfController)> ListenersOf(ComposeEntry broker) =>
        from setting in broker.Settings
        let text = $"{setting.Name}={setting.Value}"
        where ListenerSetting().IsMatch(text)
        from Match listener in Listener().Matches(text)
        select (
            int.Parse(listener.Groups["port"].Value, CultureInfo.InvariantCulture),
            listener.Groups["host"].Value is "localhost" or "127.0.0.1",
            listener.Groups["name"].Value.Contains("CONTROLLER", StringComparison.OrdinalIgnoreCase));

    [GeneratedRegex(@"kafka-server-start|\bredpanda\s+start\b|/docker/run\b")]
    private static partial Regex ServerCommand();

    [GeneratedRegex(@"\bsleep (inf|\d{3})|\btail -[fF]|\bwhile (true|:)|console-consumer|connect-(distributed|standalone)|^\S*\b(ba)?sh$(?<!\.sh)")]
    private static partial Regex Endless();

    [GeneratedRegex("listeners=|kafka-addr[= ]", RegexOptions.IgnoreCase)]
    private static partial Regex ListenerSetting();

    [GeneratedRegex(@"(?<name>\w+)://(?<host>[^:,/\s]*):(?<port>[0-9]{1,5})\b")]
    private static partial Regex Listener();

    [GeneratedRegex(@"\b(SASL_PLAINTEXT|SASL_SSL)://|\bSSL://|\b(?!SSL:|SASL_)\w+:(SSL|SASL_)")]
    private static partial Regex Secure();
}
