using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>Why the quorum or a partition could not go on at a moment: who was down, and what that costs by the rules of a plan.</summary>
internal sealed class OutageCauses(Trial trial, Timeline timeline)
{
    private readonly Lazy<NetworkCauses> _network = new(() => new NetworkCauses(trial, timeline));
    private readonly LinkCauses _links = new(trial, timeline);
    private readonly Lazy<HoldupCauses> _holdups = new(() => new HoldupCauses(trial, timeline));

    /// <returns>Null if enough voters were up, could write, and reached each other.</returns>
    public Reason? OfQuorum(TimeSpan at)
    {
        if (NoQuorum(at) is not { } cause)
        {
            return _holdups.Value.OfQuorum(at, down => Words(down, at)) ?? _links.OfQuorum(at);
        }

        // The layout is not to blame for a voter that should have been running.
        var refusing = QuorumRules.VotersOf(timeline.Modes.TopologyAt(at)).FirstOrDefault(voter => RefusalOf(voter.Name, at) is not null);
        return new(cause, refusing is null ? CuresAt(at, Acks.All).OfQuorum() : Remedies.RestoreFiles(refusing.Name));
    }

    /// <summary>A ZooKeeper voter that cannot write still votes.</summary>
    /// <returns>Null if none had a full disk then.</returns>
    public Reason? OfFullVoter(TimeSpan at)
    {
        var topology = timeline.Modes.TopologyAt(at);
        var full = QuorumRules.VotersOf(topology).FirstOrDefault(voter => HasFullDisk(voter.Name, at))?.Name;
        return topology.IsKRaft || full is null ? null : new(
            $"{full} has a full disk, but still votes. Who is elected by its vote waits for it in vain.",
            Remedies.FreeVoterDisk(full));
    }

    /// <param name="partition">Which could not be read or written.</param>
    /// <param name="acks">Of whom it was to be written.</param>
    /// <param name="at">When it should have gone on.</param>
    /// <returns>Null if neither its replicas nor the quorum explain it.</returns>
    public Reason? OfPartition(PartitionName partition, Acks acks, TimeSpan at)
    {
        var topic = timeline.Modes.TopologyAt(at).Topics.FirstOrDefault(topic => topic.Name == partition.Topic);
        if (topic is null
            || timeline.StateAt(partition, at) is not { } state
            || timeline.ReplicasAt(partition, at) is not { Count: > 0 } replicas)
        {
            return null;
        }

        var down = replicas.Where(id => !timeline.IsUp(id, at)).ToList();
        var (live, needed) = (replicas.Count - down.Count, Planner.Needed(topic, acks));
        var rule = $"acks=all needs {needed} (min.insync.replicas)";
        if (live < needed)
        {
            var cause = live == 0
                ? $"{All(replicas.Count)} of {partition} {(replicas.Count == 1 ? "was" : "were")} down: {Brokers(down)}."
                : $"{partition} had {live} of {replicas.Count} replicas, and {rule}. Down: {Brokers(down)}.";
            return new(NoQuorum(at) is { } also ? $"{also} {cause}" : cause, CuresAt(at, acks).OfWrites());
        }

        // Only the quorum can elect a leader, or take a dead follower out of the ISR.
        var isLed = timeline.IsUp(state.Leader, at);
        var needsQuorum = !isLed || (acks == Acks.All && state.InSync.Any(down.Contains));
        if (needsQuorum && OfQuorum(at) is { } quorum)
        {
            return quorum;
        }

        if (!isLed)
        {
            return state.InSync.All(down.Contains)
                ? new($"The replicas of {partition} that were in sync were down: {Brokers(state.InSync)}.")
                : null;
        }

        var liveInSync = state.InSync.Except(down).ToList();
        return liveInSync.Count >= needed ? null : new(
            $"{partition} had {liveInSync.Count} of {replicas.Count} replicas in sync, and {rule}. "
            + $"Missing: {Brokers(replicas.Except(liveInSync))}.");

        string Brokers(IEnumerable<int> ids) => Words([.. ids.Select(timeline.NameOf)], at);
    }

    /// <summary>The same for a client, which the network or a disk can hold up as well.</summary>
    public Reason? OfClient(PartitionName partition, Acks acks, TimeSpan at) =>
        _links.OfPartition(partition, acks, at)
        ?? Reason.Both(OfPartition(partition, acks, at), _network.Value.Of(partition, acks, at))
        ?? _holdups.Value.OfPartition(partition, acks, at);

    /// <summary>What holds a client up for a while, and would end without an undo.</summary>
    public Reason? OfDelay(PartitionName partition, Acks acks, TimeSpan at) =>
        _links.OfLaggingFollower(partition, acks, at) ?? NameCauses.Of(trial.History, at);

    /// <summary>The same for a consumer, or for a group, which also needs its coordinator.</summary>
    public Reason? OfReader(string reader, PartitionName partition, TimeSpan at)
    {
        var isGroup = trial.History.Of<ClientStarted>().Any(client => client.Group == reader);
        var hasLeader = timeline.StateAt(partition, at) is { } state && timeline.IsUp(state.Leader, at);
        return Reason.Both(OfClient(partition, Acks.Leader, at), isGroup && hasLeader ? OfGroupOffsets(at) : null);
    }

    /// <returns>Null unless the brokers that were down can leave a group's offsets with too few replicas.</returns>
    public Reason? OfGroupOffsets(TimeSpan at)
    {
        var (settings, layout) = (Trials.SettingsOf(trial.Scenario, trial.History), timeline.Modes.TopologyAt(at));
        var brokers = layout.Brokers.Select(broker => broker.Name).ToList();
        var down = brokers.Intersect(Down(at)).ToList();
        var offsets = TopicClass.Offsets(layout, settings);
        if (down.Count == 0 || down.Count == brokers.Count || offsets.Replication - down.Count >= offsets.MinInsyncReplicas)
        {
            return null;
        }

        // Racks can keep a replica out of what was lost.
        var cures = CuresOf(layout with { Kafka = layout.Kafka! with { Settings = settings.Kafka } }, Acks.All, Down(at), at);
        var needs = offsets.MinInsyncReplicas > 1
            ? $"{offsets.MinInsyncReplicas} live replicas of its offsets (min.insync.replicas)"
            : "a live replica of its offsets";
        return cures.GroupsSurvive ? null : new(
            $"offsets.topic.replication.factor is {offsets.Replication}, and a group needs {needs}. Down: {Words(down, at)}.",
            cures.OfGroups());
    }

    /// <summary>The changes that would have softened the loss of these nodes by the faults up to a moment.</summary>
    public Cures CuresOf(Topology topology, Acks acks, IReadOnlyCollection<string> lost, TimeSpan at)
    {
        return new(topology, acks, lost, [.. lost.Where(node => !TookWholeZones(LastStrike(node, at)))]);

        // Only then does a node get away by standing elsewhere.
        bool TookWholeZones(NodeLoss? strike)
        {
            var zones = topology.Nodes.Where(node => strike?.Hit(node.Name) == true).Select(node => node.Zone).ToHashSet();
            return strike is not null && topology.Nodes.All(node => !zones.Contains(node.Zone) || strike.Down.Contains(node.Name));
        }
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

    private string? NoQuorum(TimeSpan at)
    {
        var (topology, down) = (timeline.Modes.TopologyAt(at), Down(at));
        if (!topology.Members.Any() || Planning.Quorum.Survives(topology, down))
        {
            return null;
        }

        var voters = QuorumRules.VotersOf(topology).Select(voter => voter.Name).ToList();
        var gone = voters.FindAll(down.Contains);
        var subject = $"{gone.Count} of {voters.Count} {(topology.IsKRaft ? "controllers" : "ZooKeeper voters")}";
        return $"{subject} {(gone.Count == 1 ? "was" : "were")} down, so there was no quorum: {Words(gone, at)}.";
    }

    private Cures CuresAt(TimeSpan at, Acks acks) => CuresOf(timeline.Modes.TopologyAt(at), acks, Down(at), at);

    private NodeLoss? LastStrike(string node, TimeSpan at) =>
        timeline.Strikes.LastOrDefault(strike => strike.First <= at && strike.Hit(node));

    private bool HasFullDisk(string node, TimeSpan at) => timeline.Strikes.Any(one =>
        one.Requested.Fault.MayExit() && one.Hit(node) && one.First <= at && !(timeline.UndoOf(one, node)?.Effect <= at)
        && !timeline.Exits.Any(exit => exit.Node == node && exit.At >= one.First && exit.At <= at));

    /// <returns>Null unless the node is down since it refused to start on damaged files.</returns>
    private DamagedNode? RefusalOf(string node, TimeSpan at) => DamagedNode.All(trial.History).FindLast(damaged =>
        damaged.Node == node
        && damaged.Refusal?.At is { } refused
        && refused <= at
        && !trial.History.Of<NodeProcess>().Any(process =>
            process.Node == node && process.Change == ProcessChange.Started && process.At > refused && process.At <= at));

    private List<string> Down(TimeSpan at) =>
        [.. timeline.Modes.TopologyAt(at).Nodes.Where(node => !timeline.IsUp(node.Name, at)).Select(node => node.Name)];

    /// <summary>What took a node down; null if it was up.</summary>
    private string? Since(string node, TimeSpan at)
    {
        if (timeline.IsUp(node, at))
        {
            return null;
        }

        if (RefusalOf(node, at) is { } damaged)
        {
            return $"did not start, because {damaged.Words}";
        }

        var strike = LastStrike(node, at);
        var exit = timeline.Exits.LastOrDefault(exit => exit.Node == node && exit.At <= at);
        var endedByItself = exit is not null
            && (strike is null || (exit.At >= strike.First && UnexpectedExits.All(trial, timeline).Contains(exit)));
        return endedByItself ? $"exited at {FindingText.Seconds(exit!.At)}, {exit.Detail}"
            : strike is null ? null
            : $"{FindingText.Fault(strike.Requested.Fault)} at {FindingText.Seconds(strike.EffectOn(node))}";
    }
}
