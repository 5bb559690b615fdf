namespace KafkaChaos.Tool;

/// <summary>From Kafka 4.1 on, the command that finalizes an upgrade also makes a static quorum dynamic.</summary>
/// <remarks>No rehearsal shows a wrong address, because its controllers advertise the run's.</remarks>
internal static class DynamicQuorumChecks
{
    public const string Effect =
        "makes the quorum dynamic, so voters then reach each other at the addresses that they advertise";

    public static bool IsMadeDynamic(Topology today, UpgradeStage stage) => stage.Work == UpgradeWork.Finalize
        && today is not { IsKRaft: true, Deployment.IsDynamic: true }
        && VersionRule.StaticQuorumBecomesDynamic.Holds(stage.To);

    public static IEnumerable<UpgradeObstacle> Of(Topology today, IEnumerable<UpgradeStage> stages) =>
        from voter in today.Controllers
        where stages.Any(stage => IsMadeDynamic(today, stage))
        let advertised = voter.Address.AdvertisedHost
        where advertised is not null && advertised != voter.Address.Host
        group voter by advertised into alike
        select new UpgradeObstacle(
            alike.Key is "localhost" or "127.0.0.1" ? UpgradeUrgency.MustChange : UpgradeUrgency.Check,
            $"The last stage {Effect}. For {MoveFacts.Labels(alike)}, that is {alike.Key}.",
            "In advertised.listeners, give the controller listener the host that controller.quorum.voters has.",
            "seen with Kafka 4.3.1");
}
