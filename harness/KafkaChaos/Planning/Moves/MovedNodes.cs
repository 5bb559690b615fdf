using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>Which of today's nodes stay, which leave, and which join. Every node has the id that the commands use.</summary>
internal sealed class MovedNodes
{
    private readonly Dictionary<string, Node> _byWantedName = [];

    public MovedNodes(Topology today, Topology wanted)
    {
        var running = today.Nodes.Select(node => node with { ExistingId = node.ExistingId ?? node.Id }).ToList();
        var unmatched = running.ToList();

        // An imported cluster has other names than a layout that somebody wrote, so a name is only the first choice.
        Match((node, other) => node.Name == other.Name);
        Match((node, other) => node.Machine == other.Machine && node.Machine is not null);
        Match((_, _) => true);

        var all = running.ToList();
        foreach (var node in wanted.Nodes.Where(node => !_byWantedName.ContainsKey(node.Name)))
        {
            // An id that was in use may still have a registration or a vote.
            var id = all.Where(other => other.Kind == node.Kind)
                .Select(other => other.ExistingId!.Value).DefaultIfEmpty().Max() + 1;
            var name = all.Exists(other => other.Name == node.Name) ? $"{node.Name}-new" : node.Name;
            all.Add(_byWantedName[node.Name] = node with { Name = name, Id = id, ExistingId = id });
        }

        (Leaving, Joining, Staying) = (unmatched, [.. all.Skip(running.Count)], [.. running.Except(unmatched)]);
        Zones = [.. today.Zones.UnionBy(wanted.Zones, zone => zone.Name)];

        void Match(Func<Node, Node, bool> isSame)
        {
            foreach (var node in wanted.Nodes.Where(node => !_byWantedName.ContainsKey(node.Name)))
            {
                if (unmatched.Find(other => (other.Role, other.Zone) == (node.Role, node.Zone) && isSame(node, other)) is { } same)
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

    /// <summary>The node that stands for one of the wanted layout.</summary>
    public Node OfWanted(string name) => _byWantedName[name];
}
