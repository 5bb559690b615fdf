using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>How a partial network partition stops a partition or the quorum, although every node lives.</summary>
internal sealed class LinkCauses(Trial trial, Timeline timeline)
{
    // One election can settle who leads despite the cut.
    private const int RepeatedElections = 2;

    // So long may a broker wait for a controller before it asks another one.
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(30);

    private TimeSpan Lag => Trials.SettingsOf(trial.Scenario, trial.History).ReplicaLagMost;

    /// <returns>Null unless no voter reached a quorum, or voters that missed each other kept electing.</returns>
    public Reason? OfQuorum(TimeSpan at)
    {
        var topology = timeline.Modes.TopologyAt(at);
        var voters = QuorumRules.VotersOf(topology).Select(voter => voter.Name).ToList();
        var cuts =
            from one in voters
            from other in voters.SkipWhile(voter => voter != one)
            let cut = timeline.Links.Between(one, other, at)
            where cut is not null
            select (One: one, Other: other, Request: cut);
        if (cuts.ToList() is not [var first, ..])
        {
            return null;
        }

        var apart = $"{first.One} and {first.Other} could not reach each other {StepOf(first.Request)}";
        var down = topology.Nodes.Select(node => node.Name).Where(node => !timeline.IsUp(node, at)).ToList();
        var network = new CutNetwork(
            topology, (one, other) => timeline.Links.Between(one.Name, other.Name, at) is not null, down);
        if (network.PossibleLeaders.Count == 0)
        {
            return new($"{apart}, and no voter reached a quorum.");
        }

        var epochBefore = timeline.LeaderAt(first.Request.At)?.Epoch;
        var elections = timeline.Roles
            .Where(role => role.Mode == MemberMode.Leader && role.At <= at && role.Epoch > epochBefore)
            .DistinctBy(role => role.Epoch)
            .Count();
        var preVote = network.PossibleLeaders.Any(network.CanBeDeposed) ? " From Kafka 4.0 on, pre-vote prevents that." : "";
        return elections >= RepeatedElections
            ? new($"{apart}, and the quorum elected a leader {elections} times.{preVote}")
            : null;
    }

    /// <returns>Null unless a cut stops the partition for as long as it lasts.</returns>
    public Reason? OfPartition(PartitionName partition, Acks acks, TimeSpan at)
    {
        if (timeline.StateAt(partition, at) is not { } state || timeline.ReplicasAt(partition, at) is not { } replicas)
        {
            return null;
        }

        var leader = timeline.NameOf(state.Leader);
        var missed = replicas.Select(timeline.NameOf)
            .Where(replica => timeline.Links.Between(leader, replica, at) is not null).ToList();
        var reached = replicas.Select(timeline.NameOf).Except(missed).Count(replica => timeline.IsUp(replica, at));
        var needed = Planner.Needed(trial.Scenario.Topology.Topics.First(topic => topic.Name == partition.Topic), acks);
        if (missed.Count > 0 && reached < needed)
        {
            return new($"{Misses(leader, partition, missed, at)}. It had {reached} of {replicas.Count} replicas, "
                + $"and acks=all needs {needed} (min.insync.replicas).");
        }

        var ofController = timeline.ControllerAt(at)?.Broker is { } id
            ? OfController(partition, state, timeline.NameOf(id), at)
            : null;
        var cut = missed.Count == 0 ? null : timeline.Links.Between(leader, missed[0], at);
        var isOverdue = at - cut?.At > (1.5 * Lag) + RequestTimeout;
        return Reason.Both(OfQuorum(at), ofController) ?? (isOverdue ? OfLaggingFollower(partition, acks, at) : null);
    }

    /// <returns>Null unless the leader waited for a follower that it could not reach, and had not dropped yet.</returns>
    public Reason? OfLaggingFollower(PartitionName partition, Acks acks, TimeSpan at)
    {
        if (acks != Acks.All || timeline.StateAt(partition, at) is not { } state
            || MissedInSync(state, at) is not [_, ..] missed)
        {
            return null;
        }

        var leader = timeline.NameOf(state.Leader);
        var cut = timeline.Links.Between(leader, missed[0], at)!;
        var former = timeline.ControllerAt(cut.At)?.Broker is { } id ? timeline.NameOf(id) : null;
        var waits = former is not null && timeline.Links.Between(leader, former, at) is not null
            ? $"It could not reach {former} either, which was the controller when the link was cut, to change the ISR."
            : $"With acks=all, writes wait until the ISR shrinks, "
                + $"after up to 1.5 times replica.lag.time.max.ms ({FindingText.Seconds(Lag)}).";
        return new($"{Misses(leader, partition, missed, at)}. {waits}");
    }

    private static string StepOf(FaultRequested cut) => $"(step {cut.Step + 1}, {FaultKind.Of(cut.Fault).Key})";

    private Reason? OfController(PartitionName partition, PartitionState state, string controller, TimeSpan at)
    {
        var leader = timeline.NameOf(state.Leader);
        if (timeline.Links.Between(leader, controller, at) is { } cut)
        {
            var missed = MissedInSync(state, at);
            var consequence = missed.Count > 0
                ? $"so it could not drop {Names.And(missed)} from the ISR"
                : "so it heard of no change";
            return new(
                $"{leader} led {partition} and could not reach the controller {controller} {StepOf(cut)}, {consequence}.");
        }

        var formerLeaders =
            from replica in timeline.ReplicasAt(partition, at)!
            let name = timeline.NameOf(replica)
            let apart = timeline.Links.Between(name, controller, at)
            where apart is not null && timeline.StateAt(partition, apart.At)?.Leader == replica
            select $"{name} could not reach the controller {controller} {StepOf(apart)}, "
                + $"so it did not learn that it no longer led {partition}.";
        return formerLeaders.FirstOrDefault() is { } cause ? new(cause) : null;
    }

    private List<string> MissedInSync(PartitionState state, TimeSpan at) =>
        [.. state.InSync.Select(timeline.NameOf).Where(replica => timeline.Links.Between(timeline.NameOf(state.Leader), replica, at) is not null)];

    private string Misses(string leader, PartitionName partition, List<string> missed, TimeSpan at) =>
        $"{leader} led {partition} and could not reach {Names.And(missed)} {StepOf(timeline.Links.Between(leader, missed[0], at)!)}";
}
