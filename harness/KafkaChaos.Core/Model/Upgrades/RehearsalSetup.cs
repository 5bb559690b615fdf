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

    /// <summary>The releases that a later stage replaces. They write snapshots often, so that the next one reads one.</summary>
    public IReadOnlyList<Release> OldReleases { get; init; } = [];

    /// <summary>Null for a cluster without ZooKeeper.</summary>
    public EnsembleSetup? Ensemble { get; init; }

    /// <summary>Gives the topology of a rehearsal its <see cref="OldReleases"/>. Any other stays as it is.</summary>
    public static Topology WithOldReleases(Topology topology, IEnumerable<Step> steps)
    {
        var targets = steps.Where(step => step.Fault == Fault.Upgrade)
            .Select(step => (step.Options as FaultOptions.Replacement)?.To)
            .OfType<Release>();
        var old = topology.Releases.Concat(targets).Distinct().GroupBy(release => release.Kind)
            .SelectMany(releases => releases.SkipLast(1));
        return topology.Rehearsal is { } setup ? topology with { Rehearsal = setup with { OldReleases = [.. old] } } : topology;
    }

    public bool Replaces(NodeKind kind) => OldReleases.Any(release => release.Kind == kind);

    public bool IsOld(NodeKind kind, string? version) =>
        OldReleases.Any(release => release.Kind == kind && release.QualifiedVersion == version);
}
