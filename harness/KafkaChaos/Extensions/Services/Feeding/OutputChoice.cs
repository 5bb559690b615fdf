using KafkaChaos.Histories;

namespace KafkaChaos.Extensions.Services;

/// <summary>The way of one input through a service.</summary>
/// <param name="From">Null for an HTTP request.</param>
/// <param name="To">Where its output was written.</param>
internal sealed record OutputRoute(ServicePartition? From, ServicePartition To);

/// <param name="Leader">A broker's id.</param>
/// <param name="Replicas">In the order of their assignment.</param>
internal sealed record PartitionBrokers(int Leader, IReadOnlyList<int> Replicas);

/// <summary>A partition whose leader can be cut off so that a service can't write, but can still read and commit.</summary>
/// <param name="Partition">One that the service writes to.</param>
/// <param name="NewLeader">The replica that must lead it for that; null if its leader will do, or no replica would.</param>
internal sealed record OutputChoice(ServicePartition Partition, int? NewLeader)
{
    /// <param name="routes">At least one.</param>
    /// <param name="brokers">Of the partitions in the routes.</param>
    /// <param name="coordinator">Of the service's group; null without one.</param>
    public static OutputChoice Of(
        IReadOnlyList<OutputRoute> routes, IReadOnlyDictionary<ServicePartition, PartitionBrokers> brokers, int? coordinator)
    {
        var candidates =
            from written in routes.GroupBy(route => route.To)
            let leader = brokers[written.Key].Leader
            from replica in brokers[written.Key].Replicas
            let blocked = replica == coordinator ? 0 : written.Count(route => IsReadElsewhere(route, replica))
            orderby blocked > 0 descending, replica == leader descending, blocked descending, written.Count() descending
            select new OutputChoice(written.Key, replica == leader ? null : replica);
        return candidates.First();

        bool IsReadElsewhere(OutputRoute route, int broker) => route.From is null || brokers[route.From].Leader != broker;
    }
}
