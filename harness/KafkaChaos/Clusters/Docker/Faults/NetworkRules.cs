using System.Globalization;
using KafkaChaos.Agents;
using KafkaChaos.Model;

namespace KafkaChaos.Clusters;

/// <summary>Which packets a fault of the network drops, loses or delays, in iptables' words.</summary>
internal static class NetworkRules
{
    public const string Drop = "-j DROP";

    // Linux gives a connection that a node opens one of these ports, and no node listens on any of them.
    // Connection tracking would not do: it can't tell who opened a connection that is older than the rules.
    private static readonly string[] SparedByFirewall = ["! -p tcp -j RETURN", "-p tcp --dport 32768:65535 -j RETURN"];

    /// <param name="cluster">Where the others are.</param>
    /// <param name="node">Whose rules they are.</param>
    /// <param name="together">The nodes of the same target, which go on hearing each other.</param>
    /// <param name="isolation">From whom, and which way.</param>
    public static SandboxRules Of(Cluster cluster, ClusterNode node, IReadOnlyCollection<ClusterNode> together, FaultOptions.Isolation isolation) =>
        Of(cluster.Nodes, cluster.ClientAddress, node, together, isolation);

    internal static SandboxRules Of(IReadOnlyList<ClusterNode> all, string clients, ClusterNode node, IReadOnlyCollection<ClusterNode> together, FaultOptions.Isolation isolation)
    {
        IReadOnlyList<string> Rules(string side, string device) => isolation.From == Peers.All
            // Whoever it is, those included that have no node here.
            ? [.. Spared(node, together, side, device), Drop]
            : [.. Addresses(all, clients, node, together, isolation).Select(address => $"{side} {address} {Drop}")];

        return Directed(node.SandboxGroup, isolation.Direction, Rules("-s", "-i"), Rules("-d", "-o"));
    }

    /// <summary>The rules of a node or client at one end of a partial partition.</summary>
    public static SandboxRules Between(ISandbox place, IReadOnlyList<ISandbox> otherEnd, Direction direction) => Directed(
        place.SandboxGroup,
        direction,
        [.. otherEnd.Select(other => $"-s {other.Address} {Drop}")],
        [.. otherEnd.Select(other => $"-d {other.Address} {Drop}")]);

    /// <summary>Keeps the rules for the direction that an isolation blocks.</summary>
    public static SandboxRules Directed(string sandbox, Direction direction, IReadOnlyList<string> incoming, IReadOnlyList<string> outgoing) =>
        direction switch
        {
            Direction.In => new(sandbox, incoming, []),
            Direction.Out => new(sandbox, [], outgoing),
            Direction.ConnectionsIn => new(sandbox, [.. SparedByFirewall.Union(incoming)], []),
            _ => new(sandbox, incoming, outgoing),
        };

    /// <param name="node">Whose rules they are.</param>
    /// <param name="toward">The other end; null for everybody.</param>
    /// <param name="slowness">Delay and loss, which are of packets that come in.</param>
    /// <param name="queue">The number of the packet queue.</param>
    public static SandboxRules Of(ISandbox node, IReadOnlyCollection<ISandbox>? toward, FaultOptions.Slowness slowness, ushort queue)
    {
        string[] ends =
        [
            .. slowness.Loss is { } loss ? [string.Create(CultureInfo.InvariantCulture, $"-m statistic --mode random --probability {loss:0.##########} {Drop}")] : Array.Empty<string>(),
            // Where nobody reads the queue, packets pass.
            .. slowness.Delays ? [$"-j NFQUEUE --queue-num {queue} --queue-bypass"] : Array.Empty<string>(),
        ];
        IReadOnlyList<string> incoming = toward is null ? [.. Spared(node, [], "-s", "-i"), .. ends]
            : [.. toward.Except([node]).SelectMany(other => ends.Select(end => $"-s {other.Address} {end}"))];
        return new(node.SandboxGroup, incoming, []);
    }

    /// <summary>Whose packets a rate limits, of those that go out.</summary>
    /// <param name="node">The sender.</param>
    /// <param name="toward">The other end; null for everybody.</param>
    public static SandboxRate Limited(ISandbox node, IReadOnlyCollection<ISandbox>? toward) => toward is null
        ? new(node.SandboxGroup, null, [])
        : new(node.SandboxGroup, [.. toward.Except([node]).Select(other => other.Address)], []);

    private static IEnumerable<string> Addresses(IReadOnlyList<ClusterNode> all, string clients, ClusterNode node, IReadOnlyCollection<ClusterNode> together, FaultOptions.Isolation isolation) =>
        IsolatedPeers.Of(all, node, together, isolation.From).Cast<ISandbox>().Select(other => other.Address).Concat(isolation.From.HasFlag(Peers.Clients) ? [clients] : []);

    public static IEnumerable<string> Spared(ISandbox node, IReadOnlyCollection<ISandbox> together, string side, string device) =>
        together.Where(other => other != node).Select(other => $"{side} {other.Address} -j RETURN").Prepend($"{device} lo -j RETURN");
}
