using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Which of today's nodes stay, which leave, and which join.</summary>
internal sealed class MovedNodes
{
    private const int HighestServerId = 254;

    private readonly Dictionary<string, Node> _byWantedName = [];

    public MovedNodes(Topology today, Topology wanted, bool hidesAddresses = false)
    {
        var running = today.Nodes.ToList();
        var unmatched = running.ToList();

        // An imported cluster has other names than a layout that somebody wrote, so a name decides only after the facts.
        Match((node, other) => node.ExistingId == other.ExistingId && node.ExistingId is not null);
        Match((node, other) => node.Address.Host == other.Address.Host && node.Address.Host is not null);
        Match((node, other) => node.Name == other.Name);
        Match((node, other) => node.HostName == other.HostName);
        Match((node, other) => node.Machine == other.Machine && node.Machine is not null);
        Match((_, _) => true);

        var all = running.ToList();
        foreach (var node in wanted.Nodes.Where(node => !_byWantedName.ContainsKey(node.Name)))
        {
            var alike = all.FindAll(other => other.Kind == node.Kind);
            var name = Free(node.Name);
            all.Add(_byWantedName[node.Name] = node with
            {
                Name = name,
                HostName = Free(node.HostName),
                Id = alike.Select(other => other.Id).DefaultIfEmpty().Max() + 1,
                ExistingId = NewId(node, alike, today, wanted),
                Address = AddressOf(node with { Name = name }, alike),
            });
        }

        var shown = all.ToDictionary(node => node.Name, node => hidesAddresses ? node with { Address = new() } : node);
        _byWantedName = _byWantedName.ToDictionary(match => match.Key, match => shown[match.Value.Name]);
        (Leaving, Joining, Staying) = (Shown(unmatched), Shown(all.Skip(running.Count)), Shown(running.Except(unmatched)));
        Zones = [.. today.Zones.UnionBy(wanted.Zones, zone => zone.Name)];

        string Free(string name) => all.Exists(other => other.Name == name || other.HostName == name) ? $"{name}-new" : name;

        List<Node> Shown(IEnumerable<Node> nodes) => [.. nodes.Select(node => shown[node.Name])];

        void Match(Func<Node, Node, bool> isSame)
        {
            foreach (var node in wanted.Nodes.Where(node => !_byWantedName.ContainsKey(node.Name)))
            {
                if (unmatched.Find(other => CanBeSame(node, other) && isSame(node, other)) is { } same)
                {
                    unmatched.Remove(same);
                    _byWantedName[node.Name] = same;
                }
            }
        }
    }

    public IReadOnlyList<Node> Staying { get; }

    public IReadOnlyList<Node> Leaving { get; }

    public IReadOnlyList<Node> Joining { get; }

    /// <summary>Those of both layouts.</summary>
    public IReadOnlyList<Zone> Zones { get; }

    public IEnumerable<Node> Today => Staying.Concat(Leaving);

    public IEnumerable<Node> Wanted => Staying.Concat(Joining);

    public IEnumerable<Node> All => Today.Concat(Joining);

    public bool ChangesVoters => Joining.Concat(Leaving).Any(node => node.CanVote);

    /// <summary>The node whose configuration is the best start for a new one; null if none has its software.</summary>
    public static Node? ModelOf(Node node, IEnumerable<Node> running) => running.Where(other => other.Kind == node.Kind)
        .MaxBy(other => (other.Role == node.Role, node.IsBroker ? other.IsBroker : other.CanVote));

    /// <summary>The node that stands for one of the wanted layout.</summary>
    public Node OfWanted(string name) => _byWantedName[name];

    private static bool CanBeSame(Node node, Node other) => (node.Role, node.Zone) == (other.Role, other.Zone)
        && (node.ExistingId ?? other.ExistingId) == (other.ExistingId ?? node.ExistingId)
        && (node.Address.Host ?? other.Address.Host) == (other.Address.Host ?? node.Address.Host);

    /// <returns>Null if nobody knows which ids are in use.</returns>
    private static int? NewId(Node node, List<Node> alike, Topology today, Topology wanted)
    {
        if (node.ExistingId is { } asked && alike.TrueForAll(other => other.ExistingId != asked))
        {
            return asked;
        }

        if (alike.Exists(other => other.ExistingId is null))
        {
            return null;
        }

        // An id in a gap may have been in use, and still have a registration or a vote. So gaps come last.
        var highest = node.Kind == NodeKind.ZooKeeper ? HighestServerId : Deployment.HighestBrokerId(today);
        var taken = alike.Concat(wanted.Nodes.Where(other => other.Kind == node.Kind))
            .Select(other => other.ExistingId).OfType<int>().ToHashSet();
        var last = taken.Where(id => id <= highest).DefaultIfEmpty().Max();
        return last < highest ? last + 1 : Enumerable.Range(1, taken.Count + 1).First(id => !taken.Contains(id));
    }

    // A new node gets the ports and the unit of its like, unless the wanted layout names others.
    private static NodeAddress AddressOf(Node node, List<Node> alike)
    {
        var voter = alike.Find(other => node.CanVote && other.CanVote)?.Address;
        var server = node.IsBroker ? alike.Find(other => other.IsBroker)?.Address : node.IsController ? null : voter;
        var like = alike.Find(other => other.Role == node.Role)?.Address.Service;
        var isBound = node.Kind == NodeKind.ZooKeeper && voter?.ClientHost is not null;
        return node.Address with
        {
            Port = node.Address.Port ?? server?.Port,
            QuorumPort = node.Address.QuorumPort ?? voter?.QuorumPort,
            ElectionPort = node.Address.ElectionPort ?? voter?.ElectionPort,
            ClientHost = node.Address.ClientHost ?? (isBound ? MoveFacts.HostOf(node) : null),
            Service = node.Address.Service == new NodeService() ? new(like?.Unit, like?.ConfigFile) : node.Address.Service,
        };
    }
}
