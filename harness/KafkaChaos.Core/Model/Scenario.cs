namespace KafkaChaos.Model;

/// <summary>One question to a cluster, as read from one file.</summary>
/// <param name="Name">The file's name without its ending.</param>
/// <param name="Question">What the run answers.</param>
/// <param name="Topology">What is launched.</param>
/// <param name="Load">What is written to the topics; null where there is no broker.</param>
/// <param name="Steps">What is broken, in order; at least one.</param>
/// <param name="Expect">What must hold.</param>
internal sealed record Scenario(
    string Name,
    string Question,
    Topology Topology,
    Load? Load,
    IReadOnlyList<Step> Steps,
    Expectations Expect)
{
    /// <summary>The question of a test that has no scenario file of its own.</summary>
    internal const string QuestionOfTest = "Does the cluster bear what this test does to it?";

    /// <summary>All that it runs: what its nodes are launched with, what steps put in its place, and clients of Kafka's own.</summary>
    public IEnumerable<Release> Releases =>
        NodeReleases
            .Concat((Load?.Programs ?? []).Select(client => client.Program.JavaRelease).OfType<string>().Select(version => new Release(NodeKind.Kafka, version)))
            .Distinct();

    /// <summary>The same without those that only clients run.</summary>
    internal IEnumerable<Release> NodeReleases =>
        Topology.Releases.Union(Steps.Select(step => (step.Options as FaultOptions.Replacement)?.To).OfType<Release>());

    /// <summary>Whether it has steps, and none of them does anything to a node.</summary>
    internal bool ChangesOnlyLoad => Steps.Count > 0 && Steps.All(step => step.Fault == Fault.SetRate);

    /// <summary>Whether a step does something to a node.</summary>
    internal bool BreaksCluster => Steps.Count > 0 && !ChangesOnlyLoad;

    /// <summary>Words by which a batch chooses it; empty where it has none.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>For every random choice; recorded with the run.</summary>
    public int Seed { get; init; } = 1;

    /// <summary>Whether the seed has chosen which nodes play the parts of a repetition.</summary>
    internal bool HasSeededRounds { get; init; }

    /// <summary>How long the steps may take together; null for no limit.</summary>
    public TimeSpan? Deadline { get; init; }

    /// <summary>Whether a node that exits stays down until a step starts it.</summary>
    internal bool IsUnsupervised { get; init; }

    /// <summary>Whether it tests the software, and not its layout. Its outages are then no damage.</summary>
    internal bool TestsRelease { get; init; }

    /// <summary>Kafka's release at the launch, or without brokers, ZooKeeper's.</summary>
    internal Release TestedRelease => Topology.Releases.OrderBy(release => release.Kind != NodeKind.Kafka).First();

    /// <summary>Whether its load also has watches and ACLs in ZooKeeper.</summary>
    internal bool TestsEnsemble => TestsRelease && Topology.Ensemble.Count() > 1;

    /// <summary>Whether its load also has the offsets of idle consumer groups.</summary>
    internal bool TestsCoordinators => TestsRelease && Load is not null && Topology.Brokers.Count() > 1;

    /// <summary>The topics that its load also fills with records which are meant to expire.</summary>
    internal IReadOnlyList<TopicLayout> ExpiringTopics => TestsRelease && Load is { } load
        ? [.. Topology.Topics.Where(topic => topic.Settings.ContainsKey("retention.ms") && !load.Uses(topic.Name))]
        : [];

    /// <summary>Whether it has rounds of everyday work.</summary>
    internal bool DoesEverydayWork => WorksWith(NodeKind.Kafka) || WorksWith(NodeKind.ZooKeeper);

    /// <summary>The name of the Java clients that do everyday work.</summary>
    internal const string Worker = "kafkachaos-work";

    /// <summary>Whether its everyday work goes to a software. ZooKeeper gets it only where it is the subject.</summary>
    internal bool WorksWith(NodeKind software) => software == NodeKind.Kafka
        ? (TestsRelease || Topology.Rehearsal is not null) && Topology.Topics.Count > 0
        : Topology.Rehearsal?.Replaces(software) ?? (TestsRelease && Topology.Kafka is null);

    /// <summary>The ZooKeeper sessions that compete for a lock; null if there are none.</summary>
    internal LockLoad? Locks { get; init; }

    /// <summary>The team's own service, with the steps that aim at it; null if there is none.</summary>
    internal TeamService? Service { get; init; }

    /// <summary>Whether all of its steps aim at the service, so that it asks nothing about a failover.</summary>
    internal bool BreaksOnlyService => Steps.Count == 0 && Service?.Steps.Count > 0;

    /// <summary>What a run of it can't show, a sentence each; empty where nothing is said.</summary>
    internal IReadOnlyList<string> NotChecked { get; init; } = [];

    /// <summary>Null unless it is of an excerpt of a test's cluster. Then these steps came before its own.</summary>
    internal IReadOnlyList<Step>? EarlierSteps { get; init; }
}
