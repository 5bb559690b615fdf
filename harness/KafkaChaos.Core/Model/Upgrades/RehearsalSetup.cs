namespace KafkaChaos.Model;

/// <summary>What the rehearsal of an upgrade has of the team's cluster, beyond what every run has.</summary>
internal sealed record RehearsalSetup
{
    /// <summary>One topic for each distinct set of topic settings. They get some records, and no load.</summary>
    public IReadOnlyList<TopicLayout> SampleTopics { get; init; } = [];

    /// <summary>The brokers' settings that the stages change or delete on purpose.</summary>
    public IReadOnlyList<string> StageChanges { get; init; } = [];

    /// <summary>Whether nodes run the team's own code, which may hold production's addresses.</summary>
    public bool HasPlugIns { get; init; }

    /// <summary>What it lacks although an upgrade can fail by it, such as "your topics".</summary>
    public IReadOnlyList<string> Missing { get; init; } = [];

    /// <summary>The classes of the plug-ins that are <see cref="Missing"/>.</summary>
    public IReadOnlyList<string> MissingPlugIns { get; init; } = [];

    /// <summary>The software that gets another release. It writes snapshots often, so that the other has to read one.</summary>
    public IReadOnlyList<NodeKind> Replaced { get; init; } = [];

    /// <summary>Null for a cluster without ZooKeeper.</summary>
    public EnsembleSetup? Ensemble { get; init; }

    /// <summary>Tells the topology of a rehearsal what its steps replace. Any other stays as it is.</summary>
    public static Topology WithSteps(Topology topology, IEnumerable<Step> steps)
    {
        var targets = steps.Where(step => step.Fault == Fault.Upgrade)
            .Select(step => (step.Options as FaultOptions.Replacement)?.To)
            .OfType<Release>();
        var replaced = targets.Select(release => release.Kind).Distinct();
        return topology.Rehearsal is { } setup ? topology with { Rehearsal = setup with { Replaced = [.. replaced] } } : topology;
    }

    public bool Replaces(NodeKind kind) => Replaced.Contains(kind);
}
