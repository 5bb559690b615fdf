using System.Text.Json.Serialization;
using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Nemeses;
using KafkaChaos.Probing;
using KafkaChaos.Runs;

namespace KafkaChaos;

/// <summary>A cluster at one moment. Nodes are given by name.</summary>
/// <remarks>The properties are also the keys of the JSON that <c>up</c> answers with.</remarks>
/// <param name="Nodes">In the topology's order.</param>
/// <param name="QuorumLeader">The voter that says it leads; null if none does.</param>
/// <param name="Controller">Null while there is none, or while the one that the metadata names is down.</param>
/// <param name="Partitions">Of all topics, in the order of their names.</param>
/// <param name="Faults">Those that are open, the oldest first, and then the cuts of connections.</param>
public sealed record ClusterSnapshot(
    IReadOnlyList<NodeSnapshot> Nodes,
    string? QuorumLeader,
    string? Controller,
    IReadOnlyList<PartitionSnapshot> Partitions,
    IReadOnlyList<FaultSnapshot> Faults)
{
    /// <summary>The voters that take no part in the quorum. A combined node votes long before its broker is up.</summary>
    internal IReadOnlyList<string> AbsentVoters { get; private init; } = [];

    /// <summary>Knows the generated names of the nodes; null unless a test has asked for it.</summary>
    internal Topology? Topology { private get; init; }

    /// <summary>The node with a name, such as <c>kafka-a-1</c>.</summary>
    /// <exception cref="KeyNotFoundException">There is none.</exception>
    public NodeSnapshot Node(string? name) => Nodes.FirstOrDefault(node => node.Name == name)
        ?? Nodes.FirstOrDefault(node => name is not null && Topology?.Resolve(Unit.Node, name) == node.Name)
        ?? throw new KeyNotFoundException(
            $"There is no node {name}. The nodes are {string.Join(", ", Nodes.Select(node => node.Name))}.");

    /// <summary>One partition, also of a topic that the test created.</summary>
    /// <exception cref="KeyNotFoundException">The brokers know none, or not yet.</exception>
    public PartitionSnapshot Partition(string topic, int partition)
    {
        ArgumentNullException.ThrowIfNull(topic);
        return Partitions.FirstOrDefault(known => known.Topic == topic && known.Partition == partition)
            ?? throw new KeyNotFoundException($"There is no partition {topic}/{partition}.");
    }

    /// <summary>The leaders, the nodes that are down, and the partitions that lack replicas.</summary>
    public override string ToString()
    {
        var down = Nodes.Where(node => !node.IsUp).Select(node => node.Name);
        var behind = Partitions.Where(partition => partition.Isr.Count < partition.Replicas.Count)
            .Select(partition => $"{partition.Topic}/{partition.Partition}");
        return $"quorum leader: {QuorumLeader ?? "none"}; controller: {Controller ?? "none"}; "
            + $"down: {List(down)}; not fully in sync: {List(behind)}";

        static string List(IEnumerable<string> names) => Planning.Names.Some([.. names.DefaultIfEmpty("none")]);
    }

    internal bool IsUp(string? name) => Nodes.Any(node => node.Name == name && node.IsUp);

    /// <param name="topology">Without spare nodes.</param>
    /// <param name="observed">What the pollers have recorded. It is newer than a broker's answer, so it goes first.</param>
    /// <param name="open">The steps whose faults hold.</param>
    /// <param name="told">A broker's answer, which also has the topics that the run doesn't poll.</param>
    internal static ClusterSnapshot Of(
        Topology topology, ClusterState observed, IReadOnlyList<OpenStep> open, IEnumerable<BrokerPartition> told)
    {
        var kafka = topology.Nodes.Where(node => node.Kind == NodeKind.Kafka).ToDictionary(node => node.Id, node => node.Name);
        var leaders = observed.Roles.Values.Where(role => role.Mode is MemberMode.Leader or MemberMode.Standalone);
        var polled =
            from state in observed.Partitions
            let replicas = observed.Assignments.GetValueOrDefault(state.Key)?.Replicas ?? []
            where replicas.Count > 0
            select new BrokerPartition(state.Key.Topic, state.Key.Partition, state.Value.Leader, replicas, state.Value.InSync);
        var partitions = polled.UnionBy(told, partition => (partition.Topic, partition.Partition))
            .OrderBy(partition => partition.Topic, StringComparer.Ordinal)
            .ThenBy(partition => partition.Partition);
        var controller = kafka.GetValueOrDefault(observed.Controller?.Broker ?? -1);
        return new(
            [.. topology.Nodes.Select(Describe)],
            leaders.Where(role => !IsGone(role.Node, role)).MaxBy(role => role.Epoch)?.Node,
            controller is null || IsGone(controller, observed.Controller) ? null : controller,
            [.. partitions.Select(WithNames)],
            [.. open.Select(step => new FaultSnapshot(step.Index + 1, FaultKind.Of(step.Fault).Key, step.Name, step.Nodes))])
        {
            AbsentVoters = [.. topology.Members.Select(voter => voter.Name).Where(IsAbsent)],
        };

        // The metadata names a lost node until its session ends, so only what was seen after its undo counts.
        bool IsGone(string node, HistoryEvent? seen) => open.Any(step =>
            step.Nodes.Contains(node) && Loses(step, node) && !(seen?.At > step.Undone.GetValueOrDefault(node)));

        bool Loses(OpenStep step, string node) =>
            step.Fault.TakesDown() || FaultOptions.Isolation.Loses(topology.NodeNamed(node).Kind, step.From, topology.IsKRaft);

        bool IsAbsent(string voter) => RoleOf(voter) is { Mode: MemberMode.Silent } || IsGone(voter, RoleOf(voter));

        MemberRole? RoleOf(string node) => observed.Roles.GetValueOrDefault(node);

        HistoryEvent? LastSeen(Node node) => node.IsBroker ? observed.Brokers.GetValueOrDefault(node.Id) : RoleOf(node.Name);

        NodeSnapshot Describe(Node node) => new(
            node.Name,
            node.Id,
            node.Zone,
            topology.DomainOf(node),
            RolesOf(node),
            !IsGone(node.Name, LastSeen(node)) && observed.IsUp(node) ? "up" : "down",
            [.. open.Where(step => step.Nodes.Contains(node.Name)).Select(step => FaultKind.Of(step.Fault).Key).Distinct()]);

        PartitionSnapshot WithNames(BrokerPartition partition) => new(
            partition.Topic,
            partition.Partition,
            kafka.GetValueOrDefault(partition.Leader),
            NamesOf(partition.Replicas),
            NamesOf(partition.InSync));

        string[] NamesOf(IEnumerable<int> brokers) => [.. brokers.Select(kafka.GetValueOrDefault).OfType<string>()];
    }

    private static string[] RolesOf(Node node) => node.Role switch
    {
        NodeRole.Broker => ["broker"],
        NodeRole.Combined => ["broker", "voter"],
        NodeRole.Observer => ["observer"],
        _ => ["voter"],
    };
}

/// <summary>A node at one moment.</summary>
/// <param name="Name">As steps name it.</param>
/// <param name="Id">Kafka's node id, or ZooKeeper's <c>myid</c>.</param>
/// <param name="Zone">Where it stands.</param>
/// <param name="Site">Where its zone is.</param>
/// <param name="Roles">Some of <c>broker</c>, <c>voter</c> and <c>observer</c>.</param>
/// <param name="State"><c>up</c> if it is part of the cluster, or else <c>down</c>.</param>
/// <param name="Faults">The keys of its open faults, such as <c>power-off</c>.</param>
public sealed record NodeSnapshot(
    string Name, int Id, string Zone, string Site, IReadOnlyList<string> Roles, string State, IReadOnlyList<string> Faults)
{
    /// <summary>Whether it is part of the cluster.</summary>
    [JsonIgnore]
    public bool IsUp => State == "up";

    /// <summary>Its host and port for a client in the test, such as one that must use this ZooKeeper server.</summary>
    /// <remarks>Null for a KRaft controller that is no broker. A Kafka client goes on to the other brokers, too.</remarks>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Address { get; init; }

    /// <summary>Its name and its state.</summary>
    public override string ToString() => $"{Name} ({State})";
}

/// <summary>A partition as Kafka's metadata has it.</summary>
/// <param name="Topic">Its topic's name.</param>
/// <param name="Partition">Its number.</param>
/// <param name="Leader">Null while there is none. A lost broker stays the leader until its session ends.</param>
/// <param name="Replicas">The brokers, with the preferred leader first.</param>
/// <param name="Isr">The in-sync replicas.</param>
public sealed record PartitionSnapshot(
    string Topic, int Partition, string? Leader, IReadOnlyList<string> Replicas, IReadOnlyList<string> Isr)
{
    /// <summary>Its name, its leader and its in-sync replicas.</summary>
    public override string ToString() => $"{Topic}/{Partition} (leader {Leader ?? "none"}, ISR {string.Join(' ', Isr)})";
}

/// <summary>A fault that is not undone.</summary>
/// <param name="Step">The number of its step, from 1 since the start or the last <see cref="TestCluster.ResetAsync"/>.</param>
/// <param name="Fault">Its key in a scenario, such as <c>power-off</c>.</param>
/// <param name="As">The name that its request gave it; null if none.</param>
/// <param name="Nodes">Those that still have it.</param>
/// <remarks>The cut of a <see cref="TestConnection"/> has the step 0, the key <c>cut</c>, and its connection as its name.</remarks>
public sealed record FaultSnapshot(int Step, string Fault, string? As, IReadOnlyList<string> Nodes)
{
    /// <summary>Of a cut, how many bytes at least it has held back on sockets that were open before it; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? HeldBytes { get; init; }

    /// <summary>Of a cut, how long it has lasted; otherwise null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimeSpan? Length { get; init; }
}
