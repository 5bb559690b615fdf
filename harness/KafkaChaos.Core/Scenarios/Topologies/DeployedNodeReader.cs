using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What is known of a node in a team's own cluster.</summary>
internal sealed record DeployedNode(int? Id, NodeAddress Address)
{
    public DeployedResources Resources { get; init; } = new();
}

/// <summary>Reads and writes one node of <c>deployment:</c>.</summary>
internal sealed class DeployedNodeReader : SectionReader<DeployedNode>
{
    // Neither a shell nor a tool can take it for anything else, such as an option or a second address.
    private static readonly Regex HostPattern = new(
        @"^([A-Za-z0-9][A-Za-z0-9._-]*|([0-9A-Fa-f]*:){2,7}[0-9A-Fa-f]+)\z", RegexOptions.CultureInvariant);

    private static readonly Regex LinePattern = new(@"^[^\p{C}\s-]\P{C}*\z", RegexOptions.CultureInvariant);

    private static readonly Reader<string> Line = Words.Matching("one line of text", LinePattern);
    private static readonly Reader<string> HostName = Words.Matching("a host name or an IP address", HostPattern);
    private static readonly Reader<int> PortNumber = Units.Count(1, ushort.MaxValue);
    private static readonly Reader<long> Size = Units.Capacity(1, DeployedResources.MostMebibytes);

    private static readonly Field<int> Id = new("id", Units.Count(0, int.MaxValue), "Its myid, broker.id or node.id.");

    private static readonly Field<string> Host = new(
        "host", HostName, "A voter's host as the other voters know it, or the one that a broker advertises.");

    private static readonly Field<int> Port = new("port", PortNumber, "The port for clients, of a broker or a ZooKeeper.");

    private static readonly Field<int> QuorumPort = new(
        "quorum-port", PortNumber, "A controller's port, or the first one in a ZooKeeper's server line.");

    private static readonly Field<int> ElectionPort = new(
        "election-port", PortNumber, "The second port in a ZooKeeper's server line.");

    private static readonly Field<string> ClientHost = new(
        "client-host", HostName, "The only address at which a ZooKeeper or a combined node takes clients.");

    private static readonly Field<string> AdvertisedHost = new(
        "advertised-host", HostName, "What a controller advertises, if that is not its host.");

    private static readonly Field<string> Unit = new("unit", Line, "Its systemd unit, by which a runbook stops and starts it.");
    private static readonly Field<string> ConfigFile = new("config-file", Line, "The path of its zoo.cfg or properties file.");
    private static readonly Field<string> Stop = new("stop", Line, "The command that stops it, if it has no unit.");
    private static readonly Field<string> Start = new("start", Line, "The command that starts it, if it has no unit.");
    private static readonly Field<string> Restart = new("restart", Line, "The command that restarts it, if it is a pod.");

    private static readonly Field<string> Replace = new(
        "replace", Line, "The command that installs the release of your files. For a pod, it turns automatic updates off.");

    private static readonly Field<long> Heap = new("heap", Size, "A ZooKeeper's heap, for advice. No run uses it.");
    private static readonly Field<long> Memory = new("memory", Size, "A ZooKeeper's memory limit, for advice. No run uses it.");
    private static readonly Field<long> Disk = new("disk-size", Size, "The size of a ZooKeeper's disk, for advice. No run uses it.");

    private static readonly Field<string> LogLevel = new(
        "log-level",
        Words.Choice([.. DeployedResources.LogLevels.Select(level => (level, level))]),
        "A ZooKeeper's root log level, for advice. No run uses it.");

    internal override IReadOnlyList<Field> Fields { get; } =
    [
        Id, Host, Port, QuorumPort, ElectionPort, ClientHost, AdvertisedHost, Unit, ConfigFile, Stop, Replace, Start, Restart,
        Heap, Memory, Disk, LogLevel,
    ];

    public static bool IsHost(string text) => HostPattern.IsMatch(text);

    public static IEnumerable<(string Key, string Value)> Write(DeployedNode node)
    {
        var (address, resources, service) = (node.Address, node.Resources, node.Address.Service);
        (Field Field, object? Value)[] values =
        [
            (Id, node.Id), (Host, address.Host), (Port, address.Port), (QuorumPort, address.QuorumPort),
            (ElectionPort, address.ElectionPort), (ClientHost, address.ClientHost), (AdvertisedHost, address.AdvertisedHost),
            (Unit, service.Unit), (ConfigFile, service.ConfigFile), (Stop, service.Stop), (Replace, service.Replace),
            (Start, service.Start), (Restart, service.Restart),
            (Heap, SizeText(resources.Heap)), (Memory, SizeText(resources.Memory)), (Disk, SizeText(resources.Disk)),
            (LogLevel, resources.LogLevel),
        ];
        return values.Where(entry => LinePattern.IsMatch($"{entry.Value}"))
            .Select(entry => (entry.Field.Name, YamlText.Word($"{entry.Value}")));
    }

    protected override DeployedNode Build(Section section) => new(
        section.Get(Id)?.Value,
        new()
        {
            Host = section.Get(Host)?.Value,
            Port = section.Get(Port)?.Value,
            QuorumPort = section.Get(QuorumPort)?.Value,
            ElectionPort = section.Get(ElectionPort)?.Value,
            ClientHost = section.Get(ClientHost)?.Value,
            AdvertisedHost = section.Get(AdvertisedHost)?.Value,
            Service = new(
                section.Get(Unit)?.Value,
                section.Get(ConfigFile)?.Value,
                section.Get(Stop)?.Value,
                section.Get(Replace)?.Value,
                section.Get(Start)?.Value,
                section.Get(Restart)?.Value),
        })
    {
        Resources = new(section.Get(Heap)?.Value, section.Get(Memory)?.Value, section.Get(Disk)?.Value, section.Get(LogLevel)?.Value),
    };

    private static string? SizeText(long? bytes) => bytes switch
    {
        null => null,
        _ when bytes % (1 << 30) == 0 => $"{bytes >> 30}GiB",
        _ when bytes % 1_000_000 == 0 => $"{bytes / 1_000_000}MB",
        _ => $"{bytes >> 20}MiB",
    };
}
