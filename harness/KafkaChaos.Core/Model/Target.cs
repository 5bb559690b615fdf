namespace KafkaChaos.Model;

/// <summary>A role that a node may hold; looked up at the moment of a fault.</summary>
internal enum Role
{
    /// <summary>Leads the ZooKeeper ensemble.</summary>
    ZooKeeperLeader,

    /// <summary>Kafka's controller; in KRaft, the one that leads the metadata quorum.</summary>
    Controller,
}

/// <summary>What a random choice is made among.</summary>
internal enum Unit
{
    /// <summary>One node.</summary>
    Node,

    /// <summary>All nodes of one zone.</summary>
    Zone,

    /// <summary>All nodes of one physical domain.</summary>
    Domain,

    /// <summary>All nodes of one machine. A node of which the topology names none has one by itself.</summary>
    Machine,
}

/// <summary>Where a fault goes. Resolved to nodes when its step is due. <c>The</c> makes one.</summary>
public closed record Target
{
    private Target()
    {
    }

    /// <summary>Narrows to nodes of one kind.</summary>
    public NodeKind? Only { get; init; }

    /// <summary>Whether it depends on who holds a role or leads a partition.</summary>
    internal bool IsLookedUp => Innermost is HolderOf or LeaderOf or CoordinatorOf or OutputLeader or FollowersOf;

    /// <summary>Whether it takes whoever stands in some zones or sites.</summary>
    internal bool IsOfPlaces => this is Zones or Domains or ZoneOf or DomainOf or Random { Unit: Unit.Zone or Unit.Domain };

    /// <summary>What the machine, zone or domain is of; else itself. Not public, for a record shows what is, and would without an end.</summary>
    internal Target Innermost => this switch
    {
        ZoneOf zone => zone.Inner.Innermost,
        DomainOf domain => domain.Inner.Innermost,
        MachineOf machine => machine.Inner.Innermost,
        _ => this,
    };

    /// <summary>These nodes, such as <c>kafka-a-1</c>.</summary>
    internal static Target Node(params string[] names) => new Nodes(names);

    /// <summary>Every node on these machines.</summary>
    internal static Target Machine(params string[] names) => new Machines(names);

    /// <summary>Every node of these zones.</summary>
    internal static Target Zone(params string[] names) => new Zones(names);

    /// <summary>Every node of these sites.</summary>
    internal static Target Site(params string[] names) => new Domains(names);

    /// <summary>Every node of the sites of another target. It is the same as <see cref="DomainOf"/>.</summary>
    internal static Target SiteOf(Target inner) => new DomainOf(inner);

    /// <summary>The broker that coordinates a consumer group at the moment of the fault.</summary>
    internal static Target GroupCoordinator(string groupId) => new CoordinatorOf(InternalTopics.Offsets, groupId);

    /// <summary>The broker that coordinates a producer's transactions at the moment of the fault.</summary>
    internal static Target TransactionCoordinator(string transactionalId) =>
        new CoordinatorOf(InternalTopics.Transactions, transactionalId);

    /// <summary>The replicas of a partition that don't lead it at the moment of the fault.</summary>
    internal static Target Followers(string topic, int partition) => new FollowersOf(new LeaderOf(topic, partition));

    /// <summary>All KRaft controllers, also those that are brokers, too.</summary>
    internal static Target Controllers() => new Voters(OnlyControllers: true);

    /// <summary>Nodes by name.</summary>
    /// <param name="Names">At least one.</param>
    internal sealed record Nodes(IReadOnlyList<string> Names) : Target;

    /// <summary>Every node on machines.</summary>
    /// <param name="Names">At least one.</param>
    internal sealed record Machines(IReadOnlyList<string> Names) : Target;

    /// <summary>Every node of zones.</summary>
    /// <param name="Names">At least one.</param>
    internal sealed record Zones(IReadOnlyList<string> Names) : Target;

    /// <summary>Every node of physical domains.</summary>
    /// <param name="Names">At least one.</param>
    internal sealed record Domains(IReadOnlyList<string> Names) : Target;

    /// <summary>The same, with another target in place of its reference to an earlier step, if it has one.</summary>
    internal Target WithReference(Func<SameAs, Target> replace) => this switch
    {
        SameAs same => replace(same),
        ZoneOf zone => zone with { Inner = zone.Inner.WithReference(replace) },
        DomainOf domain => domain with { Inner = domain.Inner.WithReference(replace) },
        MachineOf machine => machine with { Inner = machine.Inner.WithReference(replace) },
        _ => this,
    };

    /// <summary>The node that holds a role.</summary>
    internal sealed record HolderOf(Role Role) : Target;

    /// <summary>Every node on the machines of another target.</summary>
    internal sealed record MachineOf(Target Inner) : Target;

    /// <summary>Every node of the zones of another target.</summary>
    internal sealed record ZoneOf(Target Inner) : Target;

    /// <summary>Every node of the domains of another target.</summary>
    internal sealed record DomainOf(Target Inner) : Target;

    /// <summary>The broker that leads a partition at the moment of the fault.</summary>
    public sealed record LeaderOf(string Topic, int Partition) : Target;

    /// <summary>One node, machine, zone or domain, chosen with the scenario's seed at the moment of the fault.</summary>
    internal sealed record Random(Unit Unit) : Target;

    /// <summary>The nodes that an earlier, named step went to.</summary>
    internal sealed record SameAs(string Step) : Target;

    /// <summary>The other replicas of a leader's partition, whether they are in sync or not.</summary>
    /// <param name="Leader">A <see cref="LeaderOf"/>, <see cref="CoordinatorOf"/> or <see cref="OutputLeader"/>.</param>
    internal sealed record FollowersOf(Target Leader) : Target;

    /// <summary>All ZooKeeper voters and KRaft controllers that the cluster has at the moment of the fault.</summary>
    internal sealed record Voters(bool OnlyControllers) : Target
    {
        public string Word => OnlyControllers ? "controllers" : "voters";

        public bool Includes(Node node) => node.IsController || (!OnlyControllers && node.Role == NodeRole.Voter);
    }

    /// <summary>Is only written. A scenario reads it as the <see cref="HolderOf"/> that fits its metadata mode.</summary>
    internal sealed record QuorumLeader : Target;

    /// <summary>The leader of a partition that a team's service was seen to write to in the warm-up.</summary>
    internal sealed record OutputLeader(string Service) : Target;

    /// <summary>The leader of the partition of an internal topic to which Kafka hashes an id.</summary>
    /// <param name="Topic">One of <see cref="InternalTopics"/>.</param>
    /// <param name="Id">A group id or a transactional id.</param>
    internal sealed record CoordinatorOf(string Topic, string Id) : Target
    {
        public bool IsOfGroup => Topic == InternalTopics.Offsets;

        public string Subject => IsOfGroup ? $"group {Id}" : $"transactional id {Id}";

        /// <summary>Whether another broker is meant, so that the group can go on committing.</summary>
        public bool IsSpared { get; init; }

        /// <summary>Chooses that broker. If it can, it spares the controller, too.</summary>
        public static string Bystander(Topology topology, string coordinator, string? controller) => topology.Brokers
            .Select(broker => broker.Name).OrderBy(name => name == coordinator).ThenBy(name => name == controller).First();
    }
}
