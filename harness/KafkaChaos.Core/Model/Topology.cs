namespace KafkaChaos.Model;

/// <summary>Domains, zones and nodes, with the software and the topics that they carry.</summary>
/// <param name="Zones">At least one, in the order of the scenario.</param>
/// <param name="Nodes">Ordered by zone, ZooKeeper before Kafka; names are unique.</param>
/// <param name="ZooKeeper">Absent only where no node is a ZooKeeper.</param>
/// <param name="Kafka">Absent only where no node is a Kafka.</param>
/// <param name="Topics">Empty where there is no broker.</param>
internal sealed record Topology(
    IReadOnlyList<Zone> Zones,
    IReadOnlyList<Node> Nodes,
    ZooKeeperSoftware? ZooKeeper,
    KafkaSoftware? Kafka,
    IReadOnlyList<TopicLayout> Topics)
{
    /// <summary>Whether it describes a cluster that exists, and not one that a run starts: what it leaves out has the software's own defaults.</summary>
    internal bool Exists { get; init; }

    /// <summary>What nobody has said of it: which zones share a site, or where its nodes are. Then the zones of this topology are assumptions.</summary>
    internal IReadOnlyList<Unit> Unknown { get; init; } = [];

    /// <summary>The topics that Kafka made for itself in a cluster that exists; empty where its settings say what they would be.</summary>
    internal IReadOnlyList<TopicLayout> OwnTopics { get; init; } = [];

    /// <summary>Whether <see cref="OwnTopics"/> is what the cluster has even if it is empty.</summary>
    internal bool KnowsOwnTopics { get; init; }

    /// <summary>Whether somebody else runs the voters, and nobody can see them: those of the topology stand in for them.</summary>
    internal bool HasUnknownVoters { get; init; }

    /// <summary>Whether nobody has named its topics, so that those of the topology only stand in for them.</summary>
    internal bool HasUnknownTopics { get; init; }

    /// <summary>What an import assumed or could not read, although it could change what survives.</summary>
    internal IReadOnlyList<string> Unconfirmed { get; init; } = [];

    /// <summary>The values that the entries of <see cref="Unconfirmed"/> could change.</summary>
    internal Deciding UnconfirmedValues { get; init; } = Deciding.All;

    /// <summary>Whether nodes may share machines that the topology doesn't name.</summary>
    internal bool HasUnknownMachines { get; init; }

    /// <summary>The deciding values that are only assumed.</summary>
    internal Deciding UnknownValues => new (bool IsUnknown, Deciding Values)[]
    {
        (Unconfirmed.Count > 0, UnconfirmedValues),
        (HasUnknownMachines, Deciding.Machines),
        (Unknown.Contains(Unit.Zone), Deciding.Zones),
        (Unknown.Contains(Unit.Domain), Deciding.Sites),
        (HidesVoters, Deciding.Voters),
        (HasUnknownTopics, Deciding.Topics),
    }.Where(entry => entry.IsUnknown).Select(entry => entry.Values).Union();

    /// <summary>The ids of the brokers that were down when the cluster was imported.</summary>
    internal IReadOnlyList<int> DownBrokers { get; init; } = [];

    /// <summary>The nodes that can be seen to fail: in a run all, and of a cluster that exists not the stand-ins of its voters.</summary>
    internal IEnumerable<Node> Visible => HidesVoters ? Brokers : Nodes;

    /// <summary>Whether its quorum cannot be judged.</summary>
    internal bool HidesVoters => Exists && HasUnknownVoters;

    /// <summary>Of the sites that are apart; all others are beside each other.</summary>
    internal IReadOnlyList<SiteDistance> Distances { get; init; } = [];

    /// <summary>The other names of its sites; the long one of each comes first.</summary>
    internal IReadOnlyList<SiteAlias> SiteAliases { get; init; } = [];

    /// <summary>How its brokers are reached; null where they take anybody.</summary>
    internal ClusterSecurity? Security { get; init; }

    /// <summary>Where there are several, each zone is on one; empty where one machine runs all nodes.</summary>
    internal IReadOnlyList<Host> Hosts { get; init; } = [];

    /// <summary>By broker, a port of <c>localhost</c> that it advertises to clients who can't reach its own address.</summary>
    internal IReadOnlyDictionary<string, int>? LocalhostPorts { get; init; }

    /// <summary>The same for a test's separate connections, which have a listener of their own.</summary>
    internal IReadOnlyDictionary<string, int>? SeparatePorts { get; init; }

    /// <summary>What its brokers offer a team's own clients beside plaintext; null if nothing.</summary>
    internal ClientLogins? ClientLogins { get; init; }

    /// <summary>How the cluster that it describes is configured.</summary>
    internal Deployment Deployment { get; init; } = new();

    /// <summary>All settings that an import found; null if the topology doesn't list them.</summary>
    internal OriginalSettings? Original { get; init; }

    /// <summary>Null unless a run rehearses an upgrade on it.</summary>
    internal RehearsalSetup? Rehearsal { get; init; }

    /// <summary>Whether its nodes have the team's own files, which the steps edit by an upgrade's runbook.</summary>
    internal bool FollowsUpgradeRunbook => Rehearsal is not null && Deployment.IsRehearsed;

    /// <summary>The same without its spare nodes.</summary>
    internal Topology AtLaunch =>
        Nodes.Any(node => node.IsSpare) ? this with { Nodes = [.. Nodes.Where(node => !node.IsSpare)] } : this;

    /// <summary>Whether a run launches KRaft's quorum as a dynamic one. A runbook's rehearsal has its own rules.</summary>
    internal bool StartsDynamic =>
        this is { IsKRaft: true, Deployment: { IsDynamic: true, IsRehearsed: false }, Security: not { Encrypts: true } }
        && VersionRule.StaticQuorumBecomesDynamic.Holds(Kafka!.QualifiedVersion);

    /// <summary>The ZooKeepers and controllers that a node's configuration names.</summary>
    internal Topology KnownTo(Node node) => node.Quorum is { Voters: var voters }
        ? this with { Nodes = [.. Nodes.Where(other => voters.Contains(other.Name) || !other.CanVote)] }
        : AtLaunch;

    /// <summary>Every ZooKeeper, observers included.</summary>
    public IEnumerable<Node> Ensemble => Nodes.Where(node => node.Kind == NodeKind.ZooKeeper);

    /// <summary>The ZooKeepers that have a vote.</summary>
    public IEnumerable<Node> Voters => Nodes.Where(node => node.Role == NodeRole.Voter);

    /// <summary>The Kafkas that have a vote in KRaft's metadata quorum.</summary>
    public IEnumerable<Node> Controllers => Nodes.Where(node => node.IsController);

    /// <summary>Whether Kafka keeps its metadata in a quorum of its own controllers.</summary>
    public bool IsKRaft => Kafka is { Metadata: MetadataMode.KRaft };

    /// <summary>Those that keep the cluster's metadata between them, whether they vote or not: the ensemble, or KRaft's controllers.</summary>
    public IEnumerable<Node> Members => IsKRaft ? Controllers : Ensemble;

    /// <summary>The Kafkas that hold partitions.</summary>
    public IEnumerable<Node> Brokers => Nodes.Where(node => node.IsBroker);

    /// <summary>What its nodes are launched with: one of each software, and a migration's controllers' own.</summary>
    public IEnumerable<Release> Releases
    {
        get
        {
            if (ZooKeeper is { } zookeeper)
            {
                yield return new(NodeKind.ZooKeeper, zookeeper.Version);
            }

            if (Kafka is { } kafka)
            {
                yield return new(NodeKind.Kafka, kafka.QualifiedVersion);
            }

            if (Kafka?.ControllerVersion is { } ofControllers)
            {
                yield return new(NodeKind.Kafka, ofControllers);
            }
        }
    }

    /// <summary>What a node is launched with.</summary>
    public Release ReleaseOf(Node node) => node.IsController && Kafka?.ControllerVersion is { } version
        ? new(NodeKind.Kafka, version)
        : Releases.First(release => release.Kind == node.Kind);

    /// <summary>Who made the images of a software.</summary>
    public ImageFlavour FlavourOf(NodeKind kind) => (kind == NodeKind.ZooKeeper ? ZooKeeper?.Image : Kafka?.Image) ?? ImageFlavour.Any;

    /// <summary>The physical domain that a node stands in.</summary>
    public string DomainOf(Node node) => Zones.Single(zone => zone.Name == node.Zone).Domain;

    /// <summary>The node, machine, zone or domain that a node is, or is in.</summary>
    internal string PlaceOf(Node node, Unit unit) => unit switch
    {
        Unit.Node => node.Name,
        Unit.Machine => node.Machine ?? node.Name,
        Unit.Zone => node.Zone,
        _ => DomainOf(node),
    };

    /// <summary>The name of the place that a file or a caller means by any of its names.</summary>
    internal string Resolve(Unit unit, string word) => PlaceNames.Resolve(unit, word, Nodes, SiteAliases);

    /// <summary>A broker's <c>broker.rack</c>; a name of its own where brokers have none.</summary>
    internal string RackOf(Node broker) => Kafka switch
    {
        { Racks: false } => broker.Name,
        { RackNames: var racks } => racks.GetValueOrDefault(broker.Name, broker.Zone),
        _ => broker.Zone,
    };

    /// <summary>Whether any node is given a limit of CPU, memory or heap.</summary>
    internal bool StatesLimits => Nodes.Any(node => HardwareOf(node) is not { Cpu: null, MemoryBytes: null, HeapBytes: null });

    /// <summary>What a node has: its own over its software's; null where neither says.</summary>
    public Hardware HardwareOf(Node node)
    {
        var (own, common) = (node.Hardware, node.Kind == NodeKind.ZooKeeper ? ZooKeeper?.Hardware : Kafka?.Hardware);
        return new(
            own?.MemoryBytes ?? common?.MemoryBytes,
            own?.HeapBytes ?? common?.HeapBytes,
            own?.DiskBytes ?? common?.DiskBytes,
            own?.Disk ?? common?.Disk) { Sync = own?.Sync ?? common?.Sync, Cpu = own?.Cpu ?? common?.Cpu };
    }

    /// <exception cref="InvalidOperationException">No node has that name.</exception>
    public Node NodeNamed(string name) =>
        Nodes.FirstOrDefault(node => node.Name == name)
        ?? throw new InvalidOperationException($"no node is named {name}; there are {string.Join(", ", Nodes.Select(node => node.Name))}");

    /// <summary>The broker with that <c>broker.id</c> or <c>node.id</c>.</summary>
    public Node Broker(int id) => Brokers.Single(broker => broker.Id == id);
}
