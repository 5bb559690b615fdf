namespace KafkaChaos.Tool;

/// <summary>A known bug that a cluster has before an upgrade, and that a later release or KRaft ends.</summary>
/// <param name="Id">Its key in Apache's tracker.</param>
/// <param name="What">The bug, in one sentence.</param>
/// <param name="Fix">What ends it, in one sentence.</param>
/// <param name="Command">The command that runs its scenario on a release with the bug, and on one with a fix, if any.</param>
internal sealed record FixedBug(string Id, string What, string Fix, string Command)
{
    /// <summary>Whether this upgrade leaves it as it is.</summary>
    internal bool Stays { get; private init; }

    /// <param name="topology">The cluster before the upgrade.</param>
    /// <param name="stages">Of the upgrade.</param>
    public static IEnumerable<FixedBug> Along(Topology topology, List<UpgradeStage> stages) =>
        from bug in KnownBug.Shown
        let to = stages.FindLast(stage => stage.Software == bug.Rule.Software)?.To
        let migrates = stages.Exists(stage => stage.Migration is not null)
        let fix = bug.Rule.Software == NodeKind.Kafka
            ? OfKafka(bug, topology.Kafka, to)
            : OfZooKeeper(bug, topology, to, migrates)
        where fix is not null
        select new FixedBug(bug.Id, Names.Sentence(bug.Rule.What), fix, $"{ToolName.Here} run {string.Join(' ', bug.Arguments)}")
        {
            Stays = to is null && !migrates,
        };

    private static string? OfKafka(KnownBug bug, KafkaSoftware? kafka, string? to)
    {
        if (kafka is null || to is null)
        {
            return null;
        }

        var hasIt = bug.Rule.Holds(kafka.QualifiedVersion) && (bug.Metadata is null || bug.Metadata == kafka.Metadata);
        return hasIt && !bug.Rule.Holds(to) ? $"{bug.Fix} fixed it." : null;
    }

    private static string? OfZooKeeper(KnownBug bug, Topology topology, string? to, bool migrates)
    {
        if (topology is not { ZooKeeper: { } zooKeeper, HidesVoters: false } || !bug.Rule.Holds(zooKeeper.Version))
        {
            return null;
        }

        if (bug.Fix is null)
        {
            return migrates ? "No later ZooKeeper is known to fix it, but the move to KRaft ends it." : null;
        }

        if (to is not null)
        {
            return bug.Rule.Holds(to) ? null : $"{bug.Fix} fixed it.";
        }

        return migrates
            ? $"{bug.Fix} fixed it, and the move to KRaft ends it, too."
            : $"{bug.Fix} fixed it, so it stays unless you upgrade ZooKeeper, too.";
    }
}
