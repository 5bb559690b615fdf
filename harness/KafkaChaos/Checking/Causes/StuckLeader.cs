using KafkaChaos.Histories;
using KafkaChaos.Model;
using KafkaChaos.Planning;

namespace KafkaChaos.Checking;

/// <summary>A broker that leads partitions and no longer changes their in-sync sets.</summary>
internal static class StuckLeader
{
    /// <returns>Null where the end shows none: several leaders lack replicas, or nobody else has these in sync.</returns>
    public static Reason? Of(Trial trial, Timeline timeline)
    {
        var states = timeline.Partitions.Where(partition => partition.Replicas is not null).Select(partition => (Partition: partition, State: timeline.StateAt(partition, timeline.End)!)).Where(one => one.State is not null).ToList();
        var lacking = states.FindAll(one => !one.Partition.IsWhole(one.State));
        if (lacking.Select(one => one.State.Leader).Distinct().ToList() is not [>= 0 and var leader])
        {
            return null;
        }

        var away = lacking.SelectMany(one => one.Partition.Replicas!.Except(one.State.InSync)).Distinct().ToList();
        if (!away.TrueForAll(id => timeline.IsUp(id, timeline.End) && states.Exists(one => one.State.Leader != leader && one.State.InSync.Contains(id))))
        {
            return null;
        }

        // A restart doesn't help against a network fault that was never healed.
        if (new NetworkCauses(trial, timeline).OfReplication(lacking[0].Partition, leader, away, timeline.End) is { } network)
        {
            return network;
        }

        var (name, migrated) = (timeline.NameOf(leader), trial.History.Of<FaultRequested>().Any(one => one.Fault == Fault.Migrate));
        var cause = $"{name} leads all of these partitions. "
            + $"It doesn't take {Names.And(away.Select(timeline.NameOf))} back, though other leaders did.";
        var hang = migrated ? " Kafka can hang like this when KRaft takes over from ZooKeeper." : "";
        return new(cause + hang, Remedies.RestartBroker(name), migrated ? ReasonCodes.KnownDefect : null);
    }
}
