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
        var doubt = new UpgradeObstacle(
            UpgradeUrgency.Unknown,
            $"A migration to KRaft has begun, and no file can tell whether {step}.",
            $"Finish that with the steps that began it, or roll it back with them. --to {UpgradeGoal.KRaftWord} has the rest.",
            "the import");
        return doubt.IfAny(SignsIn(topology));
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
            .Where(line => line.Name == MigrationSettings.Flag && EnsembleSettings.IsTrue(line.Value));
        return [.. flags, .. stated.FactsOf(FactNames.Migrating)];
    }
}
