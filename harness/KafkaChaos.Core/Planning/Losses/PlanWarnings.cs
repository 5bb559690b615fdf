using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What of a topology somebody should change, whatever is lost.</summary>
internal static class PlanWarnings
{
    public static IEnumerable<string> Of(Topology topology, TopicAcks acks) =>
    [
        .. new VolatileData(topology).Warnings,
        .. ControllerMinimum(topology), .. QuorumNotes.Warnings(topology), .. ZooKeeper(topology),
        .. Session(topology), .. Kafka(topology, acks), .. Releases(topology), .. HardwareAdvice.Of(topology),
    ];

    /// <summary>Whoever follows advice on min.insync.replicas must know this.</summary>
    public static IEnumerable<string> ControllerMinimum(Topology topology)
    {
        if (topology.Kafka is { HasEligibleLeaders: true } && MinimumConflict.Of(topology) is { } conflict)
        {
            yield return $"min.insync.replicas is {conflict.OfControllers}, not the brokers' {conflict.OfBrokers}: "
                + $"with eligible leader replicas, Kafka takes it from the controllers' files. {conflict.Remedy}";
        }
    }

    // A plan needs no run, so it is made for every release. Its rules were never compared with these, though.
    private static IEnumerable<string> Releases(Topology topology) => topology.Releases
        .Where(release => SupportedReleases.Of(release, topology) is ReleaseSupport.Refused or ReleaseSupport.Newer)
        .Select(release => $"{SupportedReleases.Caveat(release, topology)}. It may behave differently than this plan says.");

    private static IEnumerable<string> ZooKeeper(Topology topology)
    {
        if (topology.ZooKeeper is not { } software || !topology.Ensemble.Any() || topology.HidesVoters)
        {
            yield break;
        }

        if (software.Settings.GetValueOrDefault("forceSync") is "no")
        {
            yield return "With forceSync=no, ZooKeeper acknowledges writes before they are on disk, so a power loss can take acknowledged znodes.";
        }

        if (!EnsembleSettings.Of(topology).HasAssumedRelease && KnownBug.OfZnodes(software.Version) is [_, ..] bugs)
        {
            var harms =
                from bug in bugs
                group bug.Id by bug.Harm into ids
                select $"{WordsOf(ids.Key)} ({Names.And(ids)})";
            yield return $"{ProjectVersion.Name(NodeKind.ZooKeeper, software.Version)} can {string.Join(", and ", harms)}. "
                + $"{KnownBug.FixOf(bugs)} fixes that.";
        }
    }

    /// <summary>Completes "It can ...".</summary>
    public static string WordsOf(BugHarm harm) =>
        harm == BugHarm.LostZnodes ? "lose acknowledged znodes" : "let its servers diverge";

    private static IEnumerable<string> Session(Topology topology)
    {
        var settings = ClusterSettings.Of(topology);
        if (topology.Kafka is { Metadata: MetadataMode.ZooKeeper } && settings.Session != settings.SessionAsked)
        {
            yield return $"Brokers ask for a session of {Durations.ExactSeconds(settings.SessionAsked)} "
                + $"and ZooKeeper grants {Durations.ExactSeconds(settings.Session)}: by default 2 to 20 ticks of "
                + $"{Durations.ExactSeconds(settings.Tick)} (minSessionTimeout, maxSessionTimeout).";
        }
    }

    private static IEnumerable<string> Kafka(Topology topology, TopicAcks acks)
    {
        if (topology.Kafka is not { } kafka)
        {
            yield break;
        }

        var settings = ClusterSettings.Of(topology);
        var brokers = topology.Brokers.Count();
        var mostInZone = topology.Brokers.CountBy(broker => broker.Zone).Select(zone => zone.Value).DefaultIfEmpty().Max();
        var unplaced = topology.Topics.Where(topic => topic is { Placement: null, Replication: > 1 }).ToList();
        if (!kafka.Racks && mostInZone > 1 && unplaced.Count > 0)
        {
            var many = unplaced.Exists(topic => topic.Replication <= mostInZone) ? "all" : "several";
            yield return $"Rack awareness is off, so {many} replicas of a partition may be in one zone. "
                + "The table assumes the worst placement. Its reasons give the chance for a random one.";
        }

        if (settings.AsksForUncleanElections && !settings.HasUncleanElections)
        {
            yield return $"unclean.leader.election.enable=true has no effect: KRaft acts on it from Kafka {VersionRule.UncleanElectionInKRaft.Since} on, and this is {ProjectVersion.Name(NodeKind.Kafka, kafka.Version)}.";
        }
        else if (settings.HasUncleanElections)
        {
            yield return "unclean.leader.election.enable=true: a replica that lacks acknowledged records can become leader. Then they are gone.";
        }

        if (topology.Topics.Where(topic => topic.UncleanElections == true).Select(topic => topic.Name).ToList() is { Count: > 0 } unclean)
        {
            var effect = settings.CanElectUncleanly
                ? "a replica that lacks acknowledged records can become leader"
                : $"KRaft acts on it only from Kafka {VersionRule.UncleanElectionInKRaft.Since} on";
            yield return $"{Names.Some(unclean)}: unclean.leader.election.enable=true is set for the topic, and {effect}.";
        }

        var replicasOfNewTopics = settings.KafkaNumber("default.replication.factor", absent: 1);
        if (topology.HasUnknownTopics && replicasOfNewTopics == 1 && brokers > 1)
        {
            yield return "A topic that is created without a replication factor has 1 replica (default.replication.factor), and doesn't survive the loss of its broker.";
        }

        if (topology.Exists && !kafka.Settings.ContainsKey("offsets.topic.replication.factor") && brokers is > 0 and < 3)
        {
            yield return $"offsets.topic.replication.factor is left at Kafka's default of 3 with {Plurals.Count(brokers, "broker")}: no consumer group can start. (KafkaChaos sets {brokers} in a run.)";
        }

        foreach (var topic in TopicClass.Of(topology.Topics.Where(topic => acks.StrictestOf(topic.Name) == Acks.All)))
        {
            if (topic.MinInsyncReplicas == topic.Replication && topic.Replication > 1)
            {
                yield return $"{Names.Some(topic.Topics)}: min.insync.replicas is no less than the replication of {topic.Replication}, so the loss of any replica stops acks=all.";
            }
        }
    }
}
