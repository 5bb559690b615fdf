using KafkaChaos.Histories;

namespace KafkaChaos.Tool;

/// <summary>Says how the nodes, the quorum and the controller are now.</summary>
internal sealed class ClusterWords(Topology topology, ClusterSnapshot snapshot, FaultLedger faults)
{
    // A node with several faults is drawn with the first of these. The classes and words are the report's.
    private static readonly (NodeState State, TargetLook Look)[] Looks =
    [
        (NodeState.Off, new("dark", "no power")),
        (NodeState.Dead, new("dead", "down")),
        (NodeState.Paused, new("frozen", "frozen")),
        (NodeState.Isolated, new("cut", "isolated")),
        (NodeState.Full, new("full", "disk full")),
        (NodeState.DiskStalled | NodeState.DiskSlow, new("held", "waits for its disk")),
        (NodeState.Slow, new("slow", "slow network")),
        (NodeState.Unresolved, new("slow", "no name in DNS")),
    ];

    private readonly List<string> _down = [.. snapshot.Nodes.Where(node => node.State != "up").Select(node => node.Name)];

    private readonly Dictionary<string, int> _led =
        snapshot.Partitions.Select(partition => partition.Leader).OfType<string>().CountBy(leader => leader).ToDictionary();

    /// <summary>The nodes that are not part of the cluster now.</summary>
    public IReadOnlyList<string> Down => _down;

    // KRaft's leader is its controller, although the metadata says so only a moment later.
    public LiveWords Controller => (HasQuorum, topology.IsKRaft ? snapshot.QuorumLeader : snapshot.Controller) switch
    {
        _ when topology.Kafka is null => LiveWords.Unknown("No brokers"),
        (true, { } controller) => LiveWords.Good(controller),
        (true, _) when topology.IsKRaft || topology.Brokers.Any(broker => !_down.Contains(broker.Name)) =>
            LiveWords.Doubtful("Being elected"),
        _ => LiveWords.Bad("None"),
    };

    public LiveWords Quorum
    {
        get
        {
            var voters = QuorumRules.VotersOf(topology).Select(voter => voter.Name).ToList();
            var needed = topology.ZooKeeper is { Groups.Count: > 0 }
                ? "in groups"
                : $"{Plurals.Count(Planning.Quorum.Majority(voters.Count))} needed";
            var present = voters.Except(snapshot.AbsentVoters).Count();
            var votes = $"{Plurals.Count(present)} of {Plurals.Count(voters.Count, "voter")} left, {needed}";

            return (HasQuorum, snapshot.QuorumLeader) switch
            {
                (false, _) =>
                    LiveWords.Bad(voters.Intersect(faults.RemainingIn(NodeState.Isolated)).Any() ? "None in reach" : "None", votes),
                (_, null) => LiveWords.Doubtful("Being elected", votes),
                (_, var leader) => LiveWords.Good(leader, votes),
            };
        }
    }

    // A leader says that it leads until it misses its followers, so the voters are counted, too.
    private bool HasQuorum => Planning.Quorum.Survives(topology, snapshot.AbsentVoters);

    public TargetLook LookOf(LiveTarget target)
    {
        if (target.Unit == Unit.Node)
        {
            return LookOf(snapshot.Nodes.First(node => node.Name == target.Name));
        }

        var words = target.Nodes.Select(node => FaultOf(node)?.Text ?? "not ready").Distinct().ToList();
        return target.Nodes.All(_down.Contains) ? new("lost", words is [var only] ? only : "down") : new("", "");
    }

    private TargetLook LookOf(NodeSnapshot node)
    {
        var fault = FaultOf(node.Name);
        if (_down.Contains(node.Name))
        {
            // The snapshot has a fault until its undo is proved.
            return fault ?? new("starting", node.Faults.Count > 0 ? "starting" : "not ready");
        }

        string?[] words =
        [
            fault?.Text,
            node.Name == snapshot.QuorumLeader && HasQuorum ? "quorum leader" : null,
            node.Name == snapshot.Controller && node.Name != snapshot.QuorumLeader && HasQuorum ? "controller" : null,
            _led.TryGetValue(node.Name, out var count) ? $"leads {Plurals.Count(count, "partition")}" : null,
        ];
        var text = string.Join(", ", words.OfType<string>().DefaultIfEmpty(Names.And(node.Roles)));
        return new(fault?.Style ?? "up", text);
    }

    private TargetLook? FaultOf(string node) =>
        Looks.Where(look => faults.RemainingIn(look.State).Contains(node)).Select(look => look.Look).FirstOrDefault();
}
