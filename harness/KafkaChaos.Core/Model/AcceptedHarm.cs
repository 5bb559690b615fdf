namespace KafkaChaos.Model;

/// <summary>What the loss of a place may do to its subject.</summary>
internal enum PlaceHarm
{
    /// <summary>It stops until the place is back.</summary>
    Outage,

    /// <summary>What was acknowledged can be lost.</summary>
    RecordLoss,
}

/// <summary>Why a subject suffers.</summary>
internal enum HarmCause
{
    /// <summary>Too few voters or replicas are left.</summary>
    FewLeft,

    /// <summary>Without a quorum, a replica that has lost its latest records may lead.</summary>
    NoQuorum,

    UncleanElections,
    AcksOne,
    AcksZero,

    /// <summary>The data doesn't outlive a restart.</summary>
    NoDisk,

    /// <summary>Its internal topic can't be written even with all brokers.</summary>
    CannotStart,
}

internal enum SubjectKind
{
    /// <summary>A part of the cluster.</summary>
    Part,

    Topic,
}

/// <summary>What suffers: a part of the cluster, or a topic.</summary>
internal sealed record HarmSubject(SubjectKind Kind, string Name)
{
    public static HarmSubject Quorum { get; } = new(SubjectKind.Part, "quorum");

    public static HarmSubject Groups { get; } = new(SubjectKind.Part, "groups");

    public static HarmSubject Transactions { get; } = new(SubjectKind.Part, "transactions");

    public static IReadOnlyList<HarmSubject> OfCluster { get; } =
        [Quorum, Groups, Transactions, DataOf(NodeKind.Kafka), DataOf(NodeKind.ZooKeeper)];

    public static HarmSubject DataOf(NodeKind software) =>
        new(SubjectKind.Part, software == NodeKind.Kafka ? "kafka-data" : "zookeeper-data");

    public static HarmSubject Topic(string name) => new(SubjectKind.Topic, name);
}

/// <summary>How many voters, or replicas of the partition that is hit hardest, outlive a loss.</summary>
internal readonly record struct Survivors(int Count, int Of)
{
    public override string ToString() => FormattableString.Invariant($"{Count} of {Of}");
}

/// <summary>One harm with its cause, as the plan predicts it, or as a team accepts it.</summary>
/// <param name="Unit">The kind of the place whose loss does it.</param>
/// <param name="Place">Its name in the topology; null for any place of that kind.</param>
/// <param name="Harm">What happens.</param>
internal sealed record AcceptedHarm(Unit Unit, string? Place, PlaceHarm Harm) : AcceptedLine
{
    /// <summary>What it means that a team has no transactions: nothing that happens to them is harm.</summary>
    public static AcceptedHarm NoTransactions { get; } = new(Unit.Node, null, PlaceHarm.Outage)
    {
        Subject = HarmSubject.Transactions,
        Cause = HarmCause.CannotStart,
        Reason = "There are none.",
    };

    /// <summary>Null if the line names only a place. A scenario may, because its steps say what else happens.</summary>
    public HarmSubject? Subject { get; init; }

    public HarmCause Cause { get; init; }

    /// <summary>Null if the cause doesn't depend on it.</summary>
    public Survivors? Left { get; init; }

    /// <summary><c>min.insync.replicas</c>; null unless a lower one would lose records sooner.</summary>
    public int? Minimum { get; init; }

    /// <summary>Such as <c>site east</c> or <c>any node</c>.</summary>
    public string Without => Place is null ? $"any {Unit.Noun()}" : $"{Unit.Noun()} {Place}";

    /// <summary>The names of the places of a kind. Sites and zones that are only assumed have none.</summary>
    public static List<string> PlacesIn(Topology topology, Unit unit)
    {
        var isAssumed = unit is Unit.Zone or Unit.Domain
            && (topology.Unknown.Contains(unit) || topology.Unknown.Contains(Unit.Zone));
        return isAssumed ? [] : [.. topology.AtLaunch.Visible.Select(node => topology.PlaceOf(node, unit)).Distinct()];
    }

    /// <summary>The same with the name that its place has in a topology. A line may have another of its names.</summary>
    public AcceptedHarm NamedAsIn(Topology topology) => Place is null ? this : this with { Place = topology.Resolve(Unit, Place) };

    public bool IsIn(Topology topology) => Place is null || PlacesIn(topology, Unit).Contains(topology.Resolve(Unit, Place));

    /// <summary>Whether another harm is this one or a milder one, wherever it comes from.</summary>
    public bool IsAsBadAs(AcceptedHarm other)
    {
        var hasCause = Cause == other.Cause || (Cause, other.Cause)
            is (HarmCause.CannotStart, HarmCause.FewLeft)
            or (HarmCause.FewLeft, HarmCause.NoQuorum)
            or (HarmCause.AcksZero, HarmCause.AcksOne);
        var hasFewer = other.Left?.Count < Left?.Count || other.Left?.Of < Left?.Of || other.Minimum < Minimum;
        return Subject == other.Subject && Harm == other.Harm && hasCause && !hasFewer;
    }

    /// <summary>Whether these nodes are the whole place and no more. A site with one zone is that zone, too.</summary>
    /// <remarks>A plan leaves out the voters that a provider hides, but a run has them.</remarks>
    public bool IsLossOf(IReadOnlyCollection<string> nodes, Topology topology) =>
        nodes.All(NamesAmong(topology.AtLaunch.Nodes, topology).Contains)
        && NamesAmong(topology.AtLaunch.Visible, topology).TrueForAll(nodes.Contains)
        && IsIn(topology);

    /// <summary>Such as <c>an outage when site east is lost</c>.</summary>
    public override string ToString() => $"{(Harm == PlaceHarm.Outage ? "an outage" : "a loss of records")} when {Without} is lost";

    private List<string> NamesAmong(IEnumerable<Node> nodes, Topology topology) =>
        [.. nodes.Where(node => topology.PlaceOf(node, Unit) == NamedAsIn(topology).Place).Select(node => node.Name)];
}
