using System.Text.RegularExpressions;
using KafkaChaos.Model;

namespace KafkaChaos.Scenarios;

/// <summary>What is known of a node in a team's own cluster.</summary>
internal sealed record DeployedNode(int? Id, NodeAddress Address);

/// <summary>Reads and writes one node of <c>deployment:</c>.</summary>
internal sealed partial class DeployedNodeReader : SectionReader<DeployedNode>
{
    private static readonly Reader<string> HostName = Words.Matching("a host name or an IP address", HostPattern());
    private static readonly Reader<int> PortNumber = Units.Count(1, ushort.MaxValue);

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

    internal override IReadOnlyList<Field> Fields { get; } =
        [Id, Host, Port, QuorumPort, ElectionPort, ClientHost, AdvertisedHost];

    public static bool IsHost(string text) => HostPattern().IsMatch(text);

    public static IEnumerable<(string Key, string Value)> Write(DeployedNode node)
    {
        var address = node.Address;
        (Field Field, object? Value)[] values =
        [
            (Id, node.Id), (Host, address.Host), (Port, address.Port), (QuorumPort, address.QuorumPort),
            (ElectionPort, address.ElectionPort), (ClientHost, address.ClientHost), (AdvertisedHost, address.AdvertisedHost),
        ];
        return values.Where(entry => entry.Value is not null).Select(entry => (entry.Field.Name, YamlText.Word($"{entry.Value}")));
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
        });

    // Neither a shell nor a tool can take it for anything else, such as an option or a second address.
    [GeneratedRegex(@"^([A-Za-z0-9][A-Za-z0-9._-]*|([0-9A-Fa-f]*:){2,7}[0-9A-Fa-f]+)\z", RegexOptions.CultureInvariant)]
    private static partial Regex HostPattern();
}
