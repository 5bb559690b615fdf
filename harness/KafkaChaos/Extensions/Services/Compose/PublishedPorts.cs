using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>The ports at which programs on the user's machine find the parts of a project.</summary>
internal sealed partial class PublishedPorts(ComposeProject project)
{
    /// <summary>The ports at which the user's clients expect Kafka. Those that a broker advertises on localhost come first.</summary>
    public IEnumerable<PublishedPort> OfKafka => project.Replaced.Where(entry => !entry.IsZooKeeper)
        .SelectMany(PublishedPort.Of)
        .Where(port => port.IsTcp && IsForClients(port))
        .OrderBy(port => !ListenersOf(port.Service).Any(listener => listener.IsLocal && listener.Port == port.Number));

    public IEnumerable<PublishedPort> OfZooKeeper => project.Replaced.Where(entry => entry.IsZooKeeper)
        .SelectMany(PublishedPort.Of)
        .Where(port => $"{port.Target}" == (Variable(port.Service, "ZOOKEEPER_CLIENT_PORT") ?? $"{NodeConfiguration.ZooKeeperPort}"));

    public IEnumerable<PublishedPort> OfServices => project.Started.SelectMany(PublishedPort.Of);

    public static bool IsUsual(int port) => port % 10_000 == NodeConfiguration.KafkaPort;

    private static string? Variable(ComposeEntry entry, string name) =>
        entry.Variables.FirstOrDefault(variable => variable.Name == name).Value;

    // A broker may also publish the ports of JMX, of its controller, or of a REST proxy.
    private bool IsForClients(PublishedPort port)
    {
        var listeners = ListenersOf(port.Service)
            .Where(listener => listener.Port == port.Target || listener.Port == port.Number)
            .ToList();
        return listeners.Count == 0 ? IsUsual(port.Target) : listeners.Exists(listener => !listener.IsOfController);
    }

    private IEnumerable<(int Port, bool IsLocal, bool IsOfController)> ListenersOf(ComposeEntry broker) =>
        from setting in project.SettingsOf(broker)
        let text = $"{setting.Name}={setting.Value}"
        where ListenerSetting().IsMatch(text)
        from Match listener in Listener().Matches(text)
        select (
            int.Parse(listener.Groups["port"].Value, CultureInfo.InvariantCulture),
            listener.Groups["host"].Value is "localhost" or "127.0.0.1",
            listener.Groups["name"].Value.Contains("CONTROLLER", StringComparison.OrdinalIgnoreCase));

    [GeneratedRegex("listeners=|kafka-addr[= ]", RegexOptions.IgnoreCase)]
    private static partial Regex ListenerSetting();

    [GeneratedRegex(@"(?<name>\w+)://(?<host>[^:,/\s]*):(?<port>[0-9]{1,5})\b")]
    private static partial Regex Listener();
}
