using KafkaChaos.Model;

namespace KafkaChaos.Planning;

/// <summary>What a reader should know of a topology before any loss, beside <see cref="PlanWarnings"/>.</summary>
internal static class PlanNotes
{
    public static IReadOnlyList<string> Of(Topology topology, TopicAcks acks) =>
        [.. QuorumNotes.Of(topology), .. Places(topology), .. ZooKeeper(topology), .. Kafka(topology, acks), .. ObserverReplicas.Notes(topology)];

    private static IEnumerable<string> Places(Topology topology)
    {
        if (topology.Unknown.Contains(Unit.Domain))
        {
            yield break;
        }

        var populated = topology.Zones.Where(zone => topology.Nodes.Any(node => node.Zone == zone.Name)).ToList();
        var domains = populated.GroupBy(zone => zone.Domain).ToList();
        var shared = domains.Where(domain => domain.Count() > 1).ToList();
        foreach (var domain in shared)
        {
            var zones = Names.Zones(domain.Select(zone => zone.Name));
            var racks = topology.Brokers.Where(broker => topology.DomainOf(broker) == domain.Key).Select(topology.RackOf).Distinct().Count();
            yield return $"Zones {zones} are one site ({domain.Key}) and fail together."
                + (topology.Kafka is not { RackNames.Count: > 0 } ? $" Kafka spreads replicas over zones, so replicas in {zones} only look spread."
                    : racks > 1 ? $" Kafka spreads replicas over racks, and {domain.Key} has {racks}, so replicas there only look spread." : "");
        }

        if (domains.Count == 1)
        {
            yield return $"Every node is in {domains[0].Key}, so its loss stops the whole cluster.";
        }
    }

    private static IEnumerable<string> ZooKeeper(Topology topology)
    {
        var isOnDisk = topology.ZooKeeper is { } software
            && software.Settings.GetValueOrDefault("forceSync") is not "no"
            && VolatileData.Spares(topology, NodeKind.ZooKeeper);
        if (isOnDisk && topology.Ensemble.Any() && !topology.HidesVoters)
        {
            yield return "Acknowledged znodes survive a power loss (forceSync).";
        }
    }

    private static IEnumerable<string> Kafka(Topology topology, TopicAcks acks)
    {
        if (topology.Kafka is not { } kafka)
        {
            yield break;
        }

        var brokers = topology.Brokers.Count();
        var hasDisks = VolatileData.Spares(topology, NodeKind.Kafka);
        if (hasDisks && kafka.Metadata == MetadataMode.KRaft && VersionRule.EligibleLeaders.Holds(kafka.Version))
        {
            yield return LastReplica.Note(topology, acks);
        }

        var byAcks = topology.Topics.ToLookup(topic => acks.WeakestOf(topic.Name), topic => topic.Name);
        foreach (var weak in byAcks.Where(topics => topics.Key != Acks.All))
        {
            var where = byAcks.Count > 1 ? $" in {Names.Some([.. weak])}" : "";
            yield return $"Planned for acks={TopicAcks.NameOf(weak.Key)}{where}: "
                + "an acknowledgement doesn't cover other replicas, and min.insync.replicas doesn't apply.";
        }

        var transactions = TopicClass.TransactionState(topology, ClusterSettings.Of(topology));
        if (brokers > 1 && transactions.Replication <= brokers && transactions.MinInsyncReplicas >= transactions.Replication)
        {
            yield return $"Transactions: __transaction_state has {transactions.Replication} replicas and needs {transactions.MinInsyncReplicas} (transaction.state.log.replication.factor, transaction.state.log.min.isr), so if one of its brokers is lost, no transaction can end until it is back.";
        }

        if (brokers > 1)
        {
            yield return OfPreferredLeaders(topology.Kafka!);
        }
    }

    private static string OfPreferredLeaders(KafkaSoftware kafka)
    {
        if (kafka.Settings.GetValueOrDefault(Defaults.AutoRebalance) == "false")
        {
            return $"After a recovery, leaders stay where they moved until a preferred election ({Defaults.AutoRebalance}=false).";
        }

        return $"After a recovery, Kafka moves leaders back by itself ({Defaults.AutoRebalance}). "
            + "With acks=1, that can lose records.";
    }
}
