using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Why the quorum or a partition could not go on at a moment: who was down, and what that costs by the rules of a plan.</summary>
internal sealed class OutageCauses(Trial trial, Timeline timeline)
{
    /// <returns>Null where enough voters were up.</returns>
    public Reason? OfQuorum(TimeSpan at)
    {
        var (topology, down) = (timeline.Modes.TopologyAt(at), Down(at));
        if (!topology.Members.Any() || Planning.Quorum.Survives(topology, down))
        {
            return null;
        }

        var voters = QuorumRules.VotersOf(topology).Select(voter => voter.Name).ToList();
        var gone = voters.Where(down.Contains).ToList();
        return new($"{gone.Count} of {voters.Count} {(topology.IsKRaft ? "controllers" : "ZooKeeper voters")} {(gone.Count == 1 ? "was" : "were")} down, so there was no quorum: {Words(gone, at)}.", new Cures(topology, Acks.All, down).OfQuorum());
    }

    /// <summary>A ZooKeeper member that cannot write still votes.</summary>
    /// <returns>Null where none had a full disk then.</returns>
    public Reason? OfFullVoter(TimeSpan at)
    {
        var topology = timeline.Modes.TopologyAt(at);
        return topology.IsKRaft || QuorumRules.VotersOf(topology).FirstOrDefault(voter => HasFullDisk(voter.Name, at)) is not { Name: var full } ? null
            : new($"{full} has a full disk, but still votes. Who is elected by its vote waits for it in vain.", $"Free that disk, or stop {full}.");
    }

    /// <param name="partition">Which could not be read or written.</param>
    /// <param name="acks">Of whom it was to be written.</param>
    /// <param name="at">When it should have gone on.</param>
    /// <returns>Null where its replicas do not explain it.</returns>
    public Reason? OfPartition(PartitionName partition, Acks acks, TimeSpan at)
    {
        var topology = timeline.Modes.TopologyAt(at);
        if (timeline.StateAt(partition, at) is not { } state || partition.Replicas is not { Count: > 0 } replicas || topology.Topics.FirstOrDefault(one => one.Name == partition.Topic) is not { } topic)
        {
            return null;
        }

        var lost = replicas.Where(id => !timeline.IsUp(id, at)).Select(timeline.NameOf).ToList();
        var (live, needed, led) = (replicas.Count - lost.Count, Planner.Needed(topic, acks), timeline.IsUp(state.Leader, at));
        if (live == 0)
        {
            return new($"{All(replicas.Count)} of {partition} {(replicas.Count == 1 ? "was" : "were")} down: {Words(lost, at)}.", new Cures(topology, acks, Down(at)).OfWrites());
        }

        // Only the quorum can elect a leader, or take a dead follower out of the ISR.
        var waitsForFollower = acks == Acks.All && live >= needed && state.InSync.Any(id => !timeline.IsUp(id, at));
        if ((!led || waitsForFollower) && OfQuorum(at) is { } quorum)
        {
            return quorum;
        }

        return live < needed ? new($"{partition} had {live} of {replicas.Count} replicas, and acks=all needs {needed} (min.insync.replicas). Down: {Words(lost, at)}.", new Cures(topology, acks, Down(at)).OfWrites())
            : !led && !state.InSync.Any(id => timeline.IsUp(id, at)) ? new($"The replicas of {partition} that were in sync were down: {Words([.. state.InSync.Select(timeline.NameOf)], at)}.")
            : led && state.InSync.Count < needed ? new($"{partition} had {state.InSync.Count} of {replicas.Count} replicas in sync, and acks=all needs {needed} (min.insync.replicas).")
            : null;
    }

    /// <summary>The same for a client, which the network can also keep from a healthy partition.</summary>
    public Reason? OfClient(PartitionName partition, Acks acks, TimeSpan at) =>
        OfPartition(partition, acks, at) ?? NetworkCauses.Of(trial, partition, at);

    /// <returns>Null unless enough brokers were down to take every replica of a group's offsets.</returns>
    public Reason? OfGroupOffsets(TimeSpan at)
    {
        const string Setting = "offsets.topic.replication.factor";
        var brokers = trial.Scenario.Topology.Brokers.Select(broker => broker.Name).ToList();
        var down = brokers.Intersect(Down(at)).ToList();
        var replicas = Trials.SettingsOf(trial.Scenario, trial.History).KafkaNumber(Setting);
        if (down.Count < replicas || down.Count == brokers.Count)
        {
            return null;
        }

        return new(
            $"{Setting} is {replicas}, and a group needs a live replica of its offsets. Down: {Words(down, at)}.",
            $"Set {Setting} to at least {down.Count + 1}. In a running cluster, also reassign __consumer_offsets.");
    }

    /// <summary>Such as <c>kafka-a-1 and kafka-b-1 (kill at 20 s)</c>.</summary>
    public string Words(IReadOnlyList<string> down, TimeSpan at) =>
        Names.And(down.GroupBy(node => Since(node, at)).Select(alike => $"{Names.And(alike)}{(alike.Key is null ? "" : $" ({alike.Key})")}"));

    /// <summary>Such as <c>Both replicas</c>.</summary>
    public static string All(int replicas) => replicas switch
    {
        1 => "The only replica",
        2 => "Both replicas",
        _ => $"All {replicas} replicas",
    };

    private bool HasFullDisk(string node, TimeSpan at) => timeline.Strikes.Any(one =>
        one.Requested.Fault == Fault.FillDisk && one.Hit(node) && one.First <= at && !(timeline.UndoOf(one, node)?.Effect <= at)
        && !timeline.Exits.Any(exit => exit.Node == node && exit.At >= one.First && exit.At <= at));

    private List<string> Down(TimeSpan at) => [.. trial.Scenario.Topology.Nodes.Where(node => !timeline.IsUp(node.Name, at)).Select(node => node.Name)];

    private string? Since(string node, TimeSpan at)
    {
        var strike = timeline.Strikes.LastOrDefault(one => one.First <= at && one.Hit(node));
        var exit = timeline.Exits.LastOrDefault(one => one.Node == node && one.At <= at);
        return strike is not null && (exit is null || !UnexpectedExits.All(trial, timeline).Contains(exit)) ? $"{FindingText.Fault(strike.Requested.Fault)} at {FindingText.Seconds(strike.EffectOn(node))}"
            : exit is null ? null : $"exited at {FindingText.Seconds(exit.At)}, {exit.Detail}";
    }
}
