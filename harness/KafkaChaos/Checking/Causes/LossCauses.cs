using KafkaChaos.Histories;
using KafkaChaos.Model;

namespace KafkaChaos.Checking;

/// <summary>How an acknowledged record went.</summary>
/// <param name="Fault">The one that took it.</param>
/// <param name="Partition">Where it stood.</param>
/// <param name="At">When it was gone: the last broker that had it lost its data, or another came to lead.</param>
/// <param name="Holders">All that ever had it.</param>
/// <param name="Successor">Who led without it; null where no broker had it any more.</param>
internal sealed record LossCause(FaultSpan Fault, PartitionName Partition, TimeSpan At, IReadOnlyCollection<int> Holders, int? Successor);

/// <summary>Which fault took an acknowledged record: the one after which no broker had it any more, or another led that never had it.</summary>
internal sealed class LossCauses
{
    private readonly Timeline _timeline;
    private readonly Dictionary<int, FaultSpan> _spans;
    private readonly List<(TimeSpan At, int Step, int Broker)> _taken;
    private readonly Dictionary<(string Partition, bool ByAll, int States, int Taken), LossCause?> _known = [];

    public LossCauses(Trial trial, Timeline timeline)
    {
        _timeline = timeline;
        _spans = FaultSpan.All(trial.History).ToDictionary(span => span.Step);
        var ids = trial.Scenario.Topology.Brokers.ToDictionary(broker => broker.Name, broker => broker.Id);
        _taken = [.. trial.History.Of<FaultApplied>().Where(one => one.Fault.TakesData() && ids.ContainsKey(one.Node)).Select(one => (one.Effect, one.Step, ids[one.Node])).OrderBy(one => one.Effect)];
    }

    /// <param name="log">Where it stood.</param>
    /// <param name="at">When it was acknowledged.</param>
    /// <param name="byAll">By every in-sync replica, and not by the leader alone.</param>
    /// <returns>Null where no fault explains it.</returns>
    public LossCause? Of(PartitionLog log, TimeSpan at, bool byAll)
    {
        if (_timeline.Partitions.FirstOrDefault(one => one.Topic == log.Topic && one.Partition == log.Partition) is not { } partition || _timeline.StateAt(partition, at) is not { } state)
        {
            return null;
        }

        // An answer may be under way when its broker falls.
        var taken = _taken.FindAll(one => one.At > at - Timeline.ClockTolerance);
        var later = _timeline.StatesAfter(partition, at).ToList();
        var key = (log.Name, byAll, later.Count, taken.Count);
        return _known.TryGetValue(key, out var known) ? known : _known[key] = Find(partition, state, later, taken, byAll);
    }

    private LossCause? Find(PartitionName partition, PartitionState state, List<PartitionState> later, List<(TimeSpan At, int Step, int Broker)> taken, bool byAll)
    {
        var holders = (byAll ? state.InSync : [state.Leader]).ToHashSet();
        var (leader, had) = (state.Leader, holders.ToHashSet());
        foreach (var (at, step, broker, next) in taken.Select(one => (one.At, one.Step, one.Broker, Next: (PartitionState?)null)).Concat(later.Select(one => (one.At, -1, -1, (PartitionState?)one))).OrderBy(one => one.At))
        {
            if (next is null)
            {
                if (holders.Remove(broker) && holders.Count == 0)
                {
                    // Followers copy within milliseconds. If the same step took them too, acks=all would have lost as much.
                    if (state.InSync.All(replica => taken.Exists(loss => loss.Step == step && loss.Broker == replica)))
                    {
                        had.UnionWith(state.InSync);
                    }

                    return Cause(step, at, null);
                }
            }
            else if (next.Leader >= 0)
            {
                if (!holders.Contains(next.Leader))
                {
                    // It came to lead by the last fault that the one before it had, or else the last at all.
                    var strikes = _timeline.Strikes.Where(strike => strike.First <= at).ToList();
                    var struck = strikes.FindLast(strike => _timeline.BrokersOf(strike).Contains(leader)) ?? strikes.LastOrDefault();
                    return struck is null ? null : Cause(struck.Requested.Step, at, next.Leader);
                }

                holders.UnionWith(next.InSync);
                had.UnionWith(next.InSync);
                leader = next.Leader;
            }
        }

        return null;

        LossCause? Cause(int step, TimeSpan at, int? successor) => _spans.TryGetValue(step, out var fault) ? new(fault, partition, at, had, successor) : null;
    }
}
