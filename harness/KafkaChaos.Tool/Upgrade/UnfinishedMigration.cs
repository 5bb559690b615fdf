namespace KafkaChaos.Tool;

/// <summary>What a team's files show of a migration to KRaft that has begun, and has not ended.</summary>
internal static class UnfinishedMigration
{
    public static bool HasBegun(Topology topology) => SignsIn(topology).Count > 0;

    /// <summary>The stages that a cluster has yet to take if it is to end on KRaft.</summary>
    /// <remarks>The first stage is never among them again, because it would take running controllers for leftovers.</remarks>
    public static UpgradeWork[] Remaining(Topology topology) => (topology.IsKRaft, HasBegun(topology)) switch
    {
        (false, false) => [UpgradeWork.Bridge, UpgradeWork.KRaft, UpgradeWork.End],
        (false, true) => [UpgradeWork.KRaft, UpgradeWork.End],
        (true, true) => [UpgradeWork.End],
        (true, false) => [],
    };

    public static IEnumerable<UpgradeObstacle> Doubts(Topology topology)
    {
        var step = topology.IsKRaft ? "every broker runs in KRaft mode" : "the controllers have copied the metadata";
        var what = $"A migration to KRaft has begun, and no file can tell whether {step}.";
        return new UpgradeObstacle(UpgradeUrgency.Unknown, what, RemedyFor(topology), "the import").IfAny(SignsIn(topology));
    }

    /// <summary>The voters that the files of brokers on ZooKeeper list, as pairs of an id and an address.</summary>
    public static List<(int Id, NodeAddress Address)> ListedVoters(Topology topology) =>
    [
        .. from entry in (HasBegun(topology) ? OriginalSettings.Of(topology).Find(MigrationSettings.Voters)?.Items : null) ?? []
           let parts = entry.Split('@')
           let id = int.TryParse(parts[0], out var number) ? number : -1
           let address = Uri.TryCreate($"tcp://{parts[^1]}", UriKind.Absolute, out var parsed) ? parsed : null
           where id >= 0 && address is { Port: > 0 }
           select (id, new NodeAddress { Host = address.IdnHost, QuorumPort = address.Port }),
    ];

    private static string RemedyFor(Topology topology)
    {
        var stated = OriginalSettings.Of(topology);
        var flag = stated.Find(MigrationSettings.Flag);
        if (stated.FactsOf(FactNames.Migrating).Exists(fact => fact.Value == "rollback"))
        {
            return "Your files ask for its rollback. Finish that, and plan again.";
        }

        if (topology.IsKRaft && topology.UnconfirmedValues.HasAny(Deciding.Cluster))
        {
            return "Brokers that are still on ZooKeeper count as another cluster. Plan for that one first, with --cluster.";
        }

        return !topology.IsKRaft && topology.Deployment.Operator is null && (flag is null || stated.IsOnlyOnSome(flag))
            ? $"Not every broker has {MigrationSettings.Flag}=true. First finish that stage with the steps that began it."
            : "The stages of a migration here begin after that. Keep the steps that began it, for a rollback.";
    }

    // A flag that was left behind means nothing to Kafka 4, or once the controllers have lost theirs.
    private static List<StatedSetting> SignsIn(Topology topology)
    {
        if (topology.Kafka is not { } kafka || VersionRule.NoZooKeeper.Holds(kafka.QualifiedVersion))
        {
            return [];
        }

        var stated = OriginalSettings.Of(topology);
        var knowsControllers = topology.IsKRaft && stated.All.Any(line => line.IsOfControllers);
        var flags = stated.All.Where(line => line.IsOfControllers || !knowsControllers)
            .Where(line => line.Name == MigrationSettings.Flag && (line.Value is null || EnsembleSettings.IsTrue(line.Value)));
        return [.. flags, .. stated.FactsOf(FactNames.Migrating)];
    }
}
