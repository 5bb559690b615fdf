using System.Globalization;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Extensions.Services;

/// <summary>The ports at which programs on the user's machine find the parts of a project.</summary>
internal sealed class PublishedPorts(ComposeProject project)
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

    /// <summary>The listener with SASL behind a port of the user's machine; null if its listener has none.</summary>
    public LoginListener? LoginAtPublished(int port, ClientLogins? logins) =>
        LoginOf(OfKafka.Where(published => published.Number == port).SelectMany(NamesBehind), logins);

    /// <summary>The same for a port at which containers expect Kafka.</summary>
    public LoginListener? LoginAtInner(int port, ClientLogins? logins)
    {
        var listeners = project.Replaced.SelectMany(ListenersOf).Where(listener => !listener.IsOfController);
        var names = listeners.Where(listener => listener.Port == port).OrderBy(listener => listener.IsLocal).ToList();
        return names.Count > 0 ? LoginOf([names[0].Name], logins) : LoginAtPublished(port, logins);
    }

    // A port that the files don't have, such as that of --port, stands for all published ones, and so asks if any does.
    private LoginListener? LoginOf(IEnumerable<string> names, ClientLogins? logins)
    {
        var published = OfKafka.SelectMany(port => NamesBehind(port).Take(1)).ToList();
        var meant = names.FirstOrDefault() is { } name ? [name] : published;
        return logins?.Listeners.FirstOrDefault(listener => meant.Count == 0 || meant.Contains(listener.Name));
    }

    // An address on localhost has the published number, and any other has the container's.
    private IEnumerable<string> NamesBehind(PublishedPort port) =>
        from listener in ListenersOf(port.Service)
        where listener.Port == port.Target || listener.Port == port.Number
        orderby listener.Port != (listener.IsLocal ? port.Number : port.Target)
        select listener.Name;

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

    private IEnumerable<(string Name, int Port, bool IsLocal, bool IsOfController)> ListenersOf(ComposeEntry broker) =>
        from setting in project.SettingsOf(broker)
        let text = $"{setting.Name}={setting.Value}"
        where ListenerSetting.IsMatch(text)
        from Match listener in Listener.Matches(text)
        select (
            BrokerListeners.NameOf(listener.Groups["name"].Value),
            int.Parse(listener.Groups["port"].Value, CultureInfo.InvariantCulture),
            listener.Groups["host"].Value is "localhost" or "127.0.0.1",
            listener.Groups["name"].Value.Contains("CONTROLLER", StringComparison.OrdinalIgnoreCase));

    private static Regex ListenerSetting => field ??= new("listeners=|kafka-addr[= ]", RegexOptions.IgnoreCase);

    private static Regex Listener => field ??= new(@"(?<name>\w[\w-]*)://(?<host>[^:,/\s]*):(?<port>[0-9]{1,5})\b");
}
