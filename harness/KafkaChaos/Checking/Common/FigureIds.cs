namespace KafkaChaos.Checking;

/// <summary>The values of <see cref="Figure.Id"/>. Verdict files contain them, so they never change.</summary>
internal static class FigureIds
{
    public const string LostRecords = "lost-records";
    public const string QuorumElectionTime = "quorum-election-time";
    public const string QuorumLeaderSeen = "quorum-leader-seen";
    public const string LongestQuorumGap = "longest-quorum-gap";
    public const string ControllerElectionTime = "controller-election-time";
    public const string SlowestLeaderElection = "slowest-leader-election";
    public const string RecoveryTime = "recovery-time";

    /// <summary>A finding has one for each partition.</summary>
    public const string LeaderElectionTime = "leader-election-time";

    /// <summary>A finding has one for each producer and partition.</summary>
    public const string WritePause = "write-pause";

    /// <summary>A finding has one for each consumer.</summary>
    public const string LongestDelivery = "longest-delivery";
}
