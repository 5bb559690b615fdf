using KafkaChaos.Clusters;
using KafkaChaos.Model;

namespace KafkaChaos.Nemeses;

/// <summary>Whose packets an isolation of one node drops, by name.</summary>
/// <param name="Incoming">Of what the node receives.</param>
/// <param name="Outgoing">Of what it sends.</param>
internal sealed record CutOff(IReadOnlySet<string> Incoming, IReadOnlySet<string> Outgoing)
{
    // In place of a node: the run's clients, and all that are neither. No node has a space in its name.
    private const string Clients = "the clients";
    private const string Anybody = "anybody else";

    /// <summary>Whether answers on the node's own connections still arrive.</summary>
    private bool IsFirewall { get; init; }

    /// <param name="all">Every node.</param>
    /// <param name="node">Who is isolated.</param>
    /// <param name="together">The nodes of the same target.</param>
    /// <param name="isolation">From whom, and which way.</param>
    /// <param name="otherEnd">The nodes of <see cref="FaultOptions.Isolation.Others"/>.</param>
    public static CutOff Of(
        IReadOnlyList<INode> all,
        INode node,
        IReadOnlyCollection<INode> together,
        FaultOptions.Isolation isolation,
        IReadOnlyList<INode>? otherEnd = null)
    {
        HashSet<string> others =
        [
            .. (otherEnd ?? []).Select(other => other.Name),
            .. IsolatedPeers.Of(all, node, together, isolation.From).Select(other => other.Name),
            .. isolation.From == Peers.All ? [Clients, Anybody] : isolation.From.HasFlag(Peers.Clients) ? [Clients] : Array.Empty<string>(),
        ];
        var dropsOutgoing = isolation.Direction is Direction.Both or Direction.Out;
        return new(isolation.Direction == Direction.Out ? [] : others, dropsOutgoing ? others : [])
        {
            IsFirewall = isolation.IsFirewall,
        };
    }

    /// <summary>Why this would change nothing where others hold; null where it would.</summary>
    public string? Objection(IReadOnlyCollection<CutOff> others)
    {
        if (Incoming.Count + Outgoing.Count == 0)
        {
            return "there is nobody that it could be cut from";
        }

        var asStrict = others.Where(other => IsFirewall || !other.IsFirewall).ToList();
        var isCovered = Incoming.All(address => asStrict.Exists(other => other.Incoming.Contains(address)))
            && Outgoing.All(address => asStrict.Exists(other => other.Outgoing.Contains(address)));
        return isCovered ? "it is isolated at least so already" : null;
    }
}
