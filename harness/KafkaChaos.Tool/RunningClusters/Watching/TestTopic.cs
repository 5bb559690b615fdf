using KafkaChaos.Importing;
using KafkaChaos.Probing;

namespace KafkaChaos.Tool;

/// <summary>How the topic is replicated that KafkaChaos writes to in a running cluster.</summary>
internal sealed record TestTopic(int Replication, int MinInSync)
{
    // Kafka's default of one replica is for a single broker, and would test no failover.
    private const int UsualReplication = 3;

    /// <summary>Takes what the file leaves open from the team's topics, or without any from the brokers.</summary>
    public static TestTopic Choose(ClusterAnswers cluster, WatchTopic wanted)
    {
        var settings = cluster.Brokers.Select(broker => broker.Settings).FirstOrDefault(known => known is not null);
        var defaultMinInSync = Numbers.Count(settings?.GetValueOrDefault("min.insync.replicas")) ?? 1;
        var layouts =
            from topic in TeamTopics(cluster)
            where !topic.Name.StartsWith("__", StringComparison.Ordinal)
            let minInSync = Numbers.Count(topic.Settings.GetValueOrDefault("min.insync.replicas")) ?? defaultMinInSync
            from replicas in topic.Replicas
            where replicas.Count == (wanted.Replication ?? replicas.Count)
            select new TestTopic(replicas.Count, minInSync);

        // Topics without a spare replica stop with any broker, which their own check reports.
        var usual = layouts.CountBy(layout => layout)
            .OrderByDescending(count => (count.Key.Replication > count.Key.MinInSync, count.Value))
            .ThenByDescending(count => (count.Key.Replication, count.Key.MinInSync))
            .Select(count => count.Key)
            .FirstOrDefault();
        var byDefault = Numbers.Count(settings?.GetValueOrDefault("default.replication.factor")) ?? UsualReplication;
        var replication = wanted.Replication ?? Math.Min(usual?.Replication ?? byDefault, cluster.Brokers.Count);
        return new(replication, wanted.MinInsyncReplicas ?? Math.Min(usual?.MinInSync ?? defaultMinInSync, replication));
    }

    /// <summary>All topics but those of KafkaChaos.</summary>
    public static IEnumerable<TopicAnswer> TeamTopics(ClusterAnswers cluster) =>
        cluster.Topics.Where(topic => !TopicPoller.IsNamedLikeARunTopic(topic.Name));
}
