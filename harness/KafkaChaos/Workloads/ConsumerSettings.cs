using Confluent.Kafka;
using KafkaChaos.Model;

namespace KafkaChaos.Workloads;

/// <summary>The settings of a consumer's client.</summary>
internal static class ConsumerSettings
{
    public static ConsumerConfig Of(ConsumerLoad load, ClusterAccess access, string name)
    {
        var config = ClientSettings.Bounded(new ConsumerConfig(), access, name);

        // librdkafka wants a group of every consumer; one whose partitions are assigned never joins its own.
        config.GroupId = load.Group ?? name;
        config.EnableAutoCommit = load.Group is not null;
        config.AutoOffsetReset = AutoOffsetReset.Earliest;
        config.EnablePartitionEof = true;
        config.IsolationLevel = load.Committed ? IsolationLevel.ReadCommitted : IsolationLevel.ReadUncommitted;
        config.StatisticsIntervalMs = load.Rack is null ? null : FetchSourceWatch.IntervalMs;
        return ClientSettings.With(config, ClientDefaults.Effective(load));
    }
}
