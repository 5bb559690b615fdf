using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using KafkaChaos.Clusters;

namespace KafkaChaos.Extensions.Services;

/// <summary>The names and ports at which a project expects Kafka and ZooKeeper. The run's cluster answers there.</summary>
internal sealed class ExpectedAddresses
{
    private const string UsualName = "kafka";
    private const int UsualKafkaPort = 9092;
    private const int UsualZooKeeperPort = 2181;

    public ExpectedAddresses(ComposeProject project)
    {
        var brokers = project.Replaced.Where(entry => !entry.IsZooKeeper).ToList();
        var brokerNames = brokers.SelectMany(project.HostNamesOf).Append(UsualName).ToList();
        var zooKeeperNames = project.Replaced.Except(brokers).SelectMany(project.HostNamesOf).ToList();
        var taken = project.Started.SelectMany(project.HostNamesOf).ToList();
        var used = project.Started.SelectMany(entry => entry.Settings).SelectMany(Find)
            .Where(address => !taken.Contains(address.Host))
            .ToList();
        List<Address> kafka =
        [
            .. brokers
            .SelectMany(project.SettingsOf)
            .Where(setting => Advertised.IsMatch(setting.Name))
            .SelectMany(Find),
            .. used.Where(address => !zooKeeperNames.Contains(address.Host)
                && (brokerNames.Contains(address.Host) || IsOfKafka(address))),
            .. project.Brokers.SelectMany(broker => Find(("", broker))),
        ];
        var zooKeeperPorts = used.Where(address => zooKeeperNames.Contains(address.Host)).Select(address => address.Port)
            .Concat(ForImage(project.Ports.OfZooKeeper));

        Hosts = [.. brokerNames.Concat(zooKeeperNames).Concat(kafka.Select(address => address.Host))
            .Except(taken).Where(NeedsEntry)];
        KafkaPorts = [.. kafka.Select(address => address.Port).Union([UsualKafkaPort, .. ForImage(project.Ports.OfKafka)])];
        ZooKeeperPorts = zooKeeperNames.Count == 0 ? [] : [.. zooKeeperPorts.Append(UsualZooKeeperPort).Except(KafkaPorts)];

        // An image outside the files knows only the ports that they publish.
        IEnumerable<int> ForImage(IEnumerable<PublishedPort> ports) =>
            ports.Select(port => port.Number).Where(number => number > 0 && project is ServiceProject { Service.Image: not null });
    }

    public IReadOnlyList<string> Hosts { get; }

    public IReadOnlyList<int> KafkaPorts { get; }

    public IReadOnlyList<int> ZooKeeperPorts { get; }

    private static bool NeedsEntry(string host) => host != "localhost" && !IPAddress.TryParse(host, out _);

    // Services pass the address under many names, so its port counts, too, unless they may listen there themselves.
    private static bool IsOfKafka(Address address) =>
        BootstrapKey.IsMatch(address.Setting)
            || (NeedsEntry(address.Host) && address.Port % 10_000 is >= 9092 and <= 9099);

    private static IEnumerable<Address> Find((string Name, string Value) setting) =>
        from Match found in HostAndPort.Matches(setting.Value)
        let port = int.Parse(found.Groups["port"].Value, CultureInfo.InvariantCulture)
        where port is > 0 and <= IPEndPoint.MaxPort
        select new Address(setting.Name, found.Groups["host"].Value, port);

    private static Regex HostAndPort => field ??= new(
        @"(?<![\w.-]|https?://)(?<host>[A-Za-z0-9][A-Za-z0-9._-]*):(?<port>[0-9]{1,5})\b");

    private static Regex Advertised => field ??= new("advertised.listeners|advertise-kafka", RegexOptions.IgnoreCase);

    private static Regex BootstrapKey => field ??= new(
        "bootstrap|brokers|kafka.{0,2}(broker|server|host|addr|ur[il])", RegexOptions.IgnoreCase);

    private sealed record Address(string Setting, string Host, int Port);
}
